## Restarting a secondary names its readers, although routing has another replica
# Tier: thorough
gzip -dc "$PROJECT/tests/tables/lived-in/shop.json.gz" > shop.json
callboard what-if shop.json reboot SHOPRPT | grep -E '^YES|PBIGW01'
callboard what-if shop.json patch SHOP2 | grep -c PBIGW01
callboard what-if shop.json drain SHOPRPT | grep -c PBIGW01
callboard plan shop.json --change patch -o plan.json | grep -oE '^READY|In step.*PBIGW01.*'
callboard report plan.json -o plan.html > /dev/null
grep -o '>readers on PBIGW01<' plan.html

#> YES  you can restart SHOPRPT
#> Impact   readers on PBIGW01 lose their connections to SHOPRPT
#> 0
#> 0
#> READY
#> In step 4, readers on PBIGW01 lose their connections to SHOPRPT.
#> >readers on PBIGW01<
## Closing or removing a secondary names its readers, and another setting does not
callboard example two-data-centers -o base.toml > /dev/null
{ cat base.toml; echo 'readers = ["REPORTS1"]'; echo 'allow-connections = "ALL"'; } > open.toml
sed 's/"ALL"/"NO"/' open.toml > closed.toml
awk '/^\[\[replica/ && ++seen == 3 { exit } { print }' open.toml > removed.toml
{ cat open.toml; echo 'session-timeout = 20'; } > timeout.toml
for file in closed removed timeout; do callboard plan open.toml $file.toml | grep -oE '^READY|After step.*REPORTS1.*'; done

#> READY
#> After step 1, readers on REPORTS1 can no longer read from N3.
#> READY
#> After step 1, readers on REPORTS1 can no longer read from N3.
#> READY
## A network that the cluster does not use may carry the shared disks
# Tier: thorough
for name in ssis-before replica-pair; do callboard example $name -o $name.toml > /dev/null 2>&1; done
printf '[[network]]\nname = "%s"\nrole = %s\n' Public 3 Private 1 iSCSI 0 | tee -a ssis-before.toml >> replica-pair.toml
callboard what-if ssis-before.toml network-cut iSCSI lasts=5min --fail-on unknown | grep -E '^YES|disk-path-loss'
callboard what-if ssis-before.toml network-cut N1 on=iSCSI | grep 'what-if.*disk-path-loss'
callboard what-if ssis-before.toml network-cut Private | grep -c disk-path-loss
callboard what-if replica-pair.toml network-cut iSCSI | grep -c disk-path-loss

#> YES  the cluster survives if network "iSCSI" fails for 5 min
#> Caution  this assumes that no shared disk is reached over the network "iSCSI"; if it carries storage, simulate `disk-path-loss`:
#>            callboard what-if ssis-before.toml disk-path-loss 'Disk S' Witness lasts=300s
#>            callboard what-if ssis-before.toml disk-path-loss 'Disk S' Witness node=N1
#> 0
#> 0
## Only a move of an availability group gets Microsoft's advice
# Tier: thorough
callboard what-if shipped:replica-pair move Sales | grep -E '^YES|Microsoft'
callboard what-if shipped:replica-pair failover Sales | grep -c Microsoft
callboard what-if shipped:ssis-same-role move SQLG | grep -c 'Microsoft advises'

#> YES  you can move role Sales
#> Caution      Microsoft advises a failover in SQL Server, not a move of an AG in Failover Cluster Manager
#> 0
#> 0
## A database that a plan adds has no past log backups to miss
gzip -dc "$PROJECT/tests/tables/lived-in/erp.json.gz" > erp.json
callboard import erp.json -o erp > /dev/null
sed 's/^databases = \[/&"Stock", /' erp/estate.toml > erp/desired.toml
callboard validate erp/desired.toml | grep -o CLU076 | head -n 1
callboard plan erp/estate.toml erp/desired.toml -v | grep -oE '^READY|CLU076'

#> CLU076
#> READY
## A change of structure leads to plan
callboard what-if shipped:replica-pair remove witness
callboard what-if shipped:replica-pair set SALESLSN port=1533 | grep -o 'callboard plan' | head -n 1

#> error: to simulate the removal of the witness, give `plan` an edited copy of the estate file:
#>   1. callboard example shipped:replica-pair -o current.toml
#>   2. copy current.toml to desired.toml, and in the copy delete [quorum] and the witness's [[resource]]
#>   3. callboard plan current.toml desired.toml
#> See "Will this change cause downtime?" in the manual: docs/downtime.md
#> [exit 2]
#> callboard plan
## A node that is called "all" keeps its name
callboard example replica-pair -o pair.toml > /dev/null
sed 's/"N2"/"all"/' pair.toml > all.toml
callboard what-if all.toml patch all | grep '^Outage'
#> Outage   no role is interrupted
