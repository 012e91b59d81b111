## While a node of the larger site is away, the other site and the link to it must not fail
two_sites
verdict estate.toml patch A3
callboard what-if estate.toml shutdown A3 --show risks | grep '^risk'
#> YES, BUT  you can patch A3 only if nothing else fails
#> Outage   no role is interrupted
#> Risk     while A3 is unavailable, the whole cluster would stop if site Far or the link to site Far failed
#> risk  site-loss Far; without A3; offline: Mail
#> risk  network-cut between=A1+A2+A3,B1+B2; without A3; offline: Mail

## A node of the smaller site changes nothing
# Tier: thorough
two_sites
verdict estate.toml patch B1
#> YES  you can patch B1
#> Outage   no role is interrupted
#> Risk     no new single point of failure

## With dynamic quorum the far site counts too, because it may keep the deciding vote
two_sites
sed -i '/dynamic-quorum/d' estate.toml
verdict estate.toml patch A3
#> YES, BUT  you can patch A3 only if nothing else fails
#> Outage   no role is interrupted
#> Risk     while A3 is unavailable, the whole cluster would stop if site Far failed

## Without sites, the link between two subnets is tried
# Tier: thorough
two_sites
sed -i 's|site = "Near"|subnet = "192.0.2.0/24"|; s|site = "Far"|subnet = "198.51.100.0/24"|' estate.toml
verdict estate.toml shutdown A3
#> YES, BUT  you can shut down A3 only if nothing else fails
#> Outage   no role is interrupted
#> Risk     until A3 is back, the whole cluster would stop if the link to the subnet of B1 and B2 failed

## A plan warns of the site as well
# Tier: thorough
two_sites
callboard plan estate.toml --change patch | labelled Risk
#> Risk     While A2 is paused or down, the whole cluster could stop if site Far or the link between the sites or subnets fails. Likewise for A3 and A1 in place of A2.

## And of a change after which the other site decides
two_sites
sed 's/name = "A[23]"/&, node-weight = 0/' estate.toml > desired.toml
callboard plan estate.toml desired.toml | grep 'loss of site'
#> Risk     Afterwards the loss of site Far leaves Mail Service offline.

## Without roles, quorum is what one more failure can cost
# Tier: thorough
pair
sed -i '/"Sales"/d' estate.toml
verdict estate.toml patch N2
verdict estate.toml lose witness
#> YES, BUT  you can patch N2 only if nothing else fails
#> Outage   no role is interrupted
#> Risk     while N2 is unavailable, the whole cluster would stop if N1 or the witness failed
#> YES, BUT  the cluster survives when the witness fails only if nothing else fails
#> Outage   no role is interrupted
#> Risk     until that is repaired, the whole cluster would stop if N1 or N2 failed
sed -i 's/{ name = "N2" }/&, { name = "N3" }, { name = "N4" }, { name = "N5" }/; /^network/d' estate.toml
verdict estate.toml patch N2
#> YES  you can patch N2
#> Outage   no role is interrupted
#> Risk     no new single point of failure

## The next failover must not break a chain of calls
take scenarios/estates/double-hop/listener-with-two-accounts.toml
cat listener-with-two-accounts.toml - > estate.toml <<'END'
[[node]]
name = "N3"
service = [{ name = "MSSQLSERVER", account = 'CONTOSO\svc-sql1' }]
[[replica]]
availability-group = "Sales AG"
replica-server-name = "N3"
availability-mode = "SYNCHRONOUS_COMMIT"
failover-mode = "AUTOMATIC"
END
sed -i '/^name = "Sales"$/a preferred-owners = ["N1", "N3", "N2"]' estate.toml
verdict estate.toml service-kill MSSQLSERVER node=N3 | grep ' if .* failed'
#> Risk     afterwards, authentication through Sales could break if N1 failed

## A plan with many warnings shows the risk to data before a promise that is broken today as well
# Tier: thorough
callboard plan shipped:contoso --change patch | labelled Risk Warning Data Note
#> Risk     While SQL1 is paused or down, Documents, Finance and Orders could stop working if SQL2 fails, and a forced failover could lose data. Likewise for SQL2 in place of SQL1.
#> Warning  From step 1 to step 14, Orders availability group has no automatic failover.
#>          A recovery objective is missed, with or without this change: DBA can list packages in msdb within 180s after losing a node.
#> Note     a failure right after steps 1 to 13 would miss a recovery objective
