## A log that is full already is a no for a run that touches its role. A yes names it only if the role can run on the node.
# Tier: thorough
take scenarios/estates/contoso.toml scenarios/estates/contoso
sed -i 's/used-mb = 1024/used-mb = 20480/; s/free-mb = 230400/free-mb = 0/' contoso.toml
callboard what-if contoso.toml lose SQL2 | labelled Verdict
callboard what-if contoso.toml lose SQL3 | labelled Verdict
#> NO  if SQL2 loses power, Orders does not work: the log of Orders is already full
#> YES  the cluster survives if SQL3 loses power; however, the log of Orders is already full
callboard what-if contoso.toml move Documents to SQL1 | labelled Verdict
#> YES  you can move role Documents to SQL1
## A service that can start on no node gets a no, and the answer has the reason.
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i 's/service-name = "MsDtsServer130"/service-name = "MsDtsServer"/' ssis-same-role.toml
callboard what-if ssis-same-role.toml lose N1 | labelled Verdict Problem Cause Note
#> NO  if N1 loses power, SSIS of role SQLG is still offline
#> Problem  broken now: SSIS of role SQLG is offline
#> Cause    the SSIS resource has the service name MsDtsServer, but the service of this version is MsDtsServer130 (SSIS009)
#> Note     one mistake above comes from Microsoft's instructions, which are out of date
## Ordered downtime keeps its verdict, and the first line states it if it is long.
# Tier: thorough
callboard what-if shipped:ssis-same-role offline SQLG then online SQLG at=72h | labelled Verdict
#> YES  the cluster survives if you take role SQLG offline and you bring role SQLG online, after about 3 days of downtime
## The cluster does not watch the Agent of a replica, so its jobs stop unnoticed.
gzip -dc "$PROJECT/tests/tables/lived-in/erp.json.gz" > erp.json
callboard what-if erp.json service-hang SQLSERVERAGENT node=ERP1 lasts=72h | labelled Verdict Impact
#> YES  the cluster survives if SQLSERVERAGENT on ERP1 hangs for 72 h; however, jobs stop on ERP1
#> Impact   the cluster does not watch SQL Server Agent on ERP1; until it works again, no job runs there, not even a log backup
## If only SSIS stays offline, the problem does not say that its whole role does.
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i '/name = "N2"/,/MSSQLSERVER/s/start-type = "Manual"/start-type = "Disabled"/' ssis-same-role.toml
callboard validate ssis-same-role.toml | labelled Problem
#> Problem  SSIS in SQLG stays offline if N1 fails
## A cluster that is broken now keeps that reason in its row beside a new problem.
# Tier: thorough
take scenarios/estates/contoso.toml scenarios/estates/contoso
sed -i 's/used-mb = 1024/used-mb = 20480/; s/free-mb = 230400/free-mb = 0/' contoso.toml
callboard report contoso.toml -o before.json > /dev/null
sed -i 's/"AUTOMATIC"/"MANUAL"/' contoso.toml
callboard report contoso.toml --since before.json | labelled Table
#> CLUSTER  RESULT      READ     SINCE  WHY
#> Contoso  BROKEN NOW  no date  new    replica "SQL2\SHOP" is set to manual failover, and 3 more; still broken: the log of Orders on "SQL2\SHOP" is full and cannot grow, so writes fail (error 9002)
## A VirtualServerName that is no network name of its role gets a warning; another letter case does not.
# Tier: thorough
take scenarios/estates/contoso.toml scenarios/estates/contoso
for name in SQLOLD finance; do sed "/^type = .SQL Server.$/a virtual-server-name = '$name'" contoso.toml > e.toml; callboard validate e.toml | grep -c CLU082; done
#> 1
#> 0
## A failover names it, also if only SQL Server Agent has it.
# Tier: thorough
take scenarios/estates/contoso.toml scenarios/estates/contoso
sed "/^type = .SQL Server Agent.$/a virtual-server-name = 'SQLOLD'" contoso.toml > e.toml
callboard what-if e.toml lose SQL1 | grep -c 'VirtualServerName SQLOLD'
#> 1
## Without a `dns-name`, the name of the resource counts, unless the key was not read or the name is only a label.
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed "/^type = .SQL Server.$/a virtual-server-name = 'SQLOLD'" ssis-same-role.toml > stale.toml
sed 's/SQLOLD/sqlv1/' stale.toml > right.toml
sed '/^name = "SQLV1"/a unknown = ["dns-name"]' stale.toml > unread.toml
sed 's/"SQLV1"/"SQL Network Name (SQLV1)"/' stale.toml > label.toml
for estate in stale right unread label; do echo "$estate $(callboard validate $estate.toml | grep -c '^Warning  CLU082')"; done
#> stale 1
#> right 0
#> unread 0
#> label 0
## A missing dependency in the same role does not hide it.
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed "/^type = .SQL Server.$/a virtual-server-name = 'SQLOLD'" ssis-same-role.toml | sed '/^depends-on = \["SQL Server"\]/d' > e.toml
callboard validate e.toml | grep -o 'VirtualServerName `SQLOLD`\|does not depend on `SQL Server`' | LC_ALL=C sort
#> VirtualServerName `SQLOLD`
#> does not depend on `SQL Server`
