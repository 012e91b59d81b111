# What `compare` measures where an estate is not the textbook one.

## Loads that are stated are not replaced by assumed ones, even without a capacity
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i '/^name = "SQL Server"$/a load = { cpu = 4 }' ssis-same-role.toml
callboard compare ssis-same-role.toml shipped:k2d -v | grep -m1 'before: N1'
#>               before: N1 4 cpu (SQL Server)

## A stand-alone SSIS service adds load only where it runs, and other services add none
take scenarios/estates/ssis-not-clustered.toml scenarios/estates/stand-alone
cat >> ssis-not-clustered.toml <<'END'
[[node]]
name = 'N3'
service = [{ name = 'Spooler' }, { name = 'MsDtsServer130', start-type = 'Manual' }]
END
callboard compare ssis-not-clustered.toml shipped:k2d -v | grep -A2 '^2 load'
#> 2 load above node capacity
#>   same        SSIS and SQL Server share N1; for figures, state `capacity` and `load`
#>     - stays the same after the loss of any one node

## Without a client outside the cluster one is assumed
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
sed -i 's/"WS1"/"N2"/' ssis-own-role.toml
callboard compare shipped:k2 ssis-own-role.toml -v | grep -m1 -A1 '^  different  '
#>   different   denied-double-hop (assumed): connect ok: SSIS cannot pass the user's credentials to SQL Server on another server (double hop)
#>               before: client computer (assumed) denied-double-hop; SSIS node C1, N2 allowed (connect ok: the client runs on the SSIS node (no double hop)); SQL Server node N1 allowed (connect ok: the client runs on the SQL Server node, which Microsoft's double-hop rule does not block)

## Clients are listed together only if they get the same answer
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
cat >> ssis-same-role.toml <<'END'
[[client]]
name = 'Guest'
[[client]]
name = 'Colleague'
groups = ['CONTOSO\OPS']
[[client]]
name = 'Typo'
groups = ['CONTOSO\OPS']
connects-to = 'SQLV9'
[[client]]
name = 'Direct'
groups = ['CONTOSO\OPS']
connects-to = 'N1'
END
callboard compare ssis-same-role.toml shipped:k2d -v | grep -m1 'before: client'
#>               before: client computer Guest denied-dcom (connect denied-dcom: the user has no DCOM access to SSIS on this node (Access is denied)); client computer Direct, C1, Colleague allowed (connect ok: SSIS and SQL Server count as one server (no double hop)); client computer Typo unavailable (connect unavailable: no server answers at the name typed in Management Studio); node of both N1 allowed; other node N2 allowed

## The move of SSIS is over when SSIS is back, although Agent takes longer
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i 's/^"SQL Server Agent" = "5s"/"SQL Server Agent" = "30s"/' ssis-same-role.toml
callboard compare ssis-same-role.toml shipped:k2d | grep '^SSIS downtime'
#> SSIS downtime when it moves           52 s       22 s
