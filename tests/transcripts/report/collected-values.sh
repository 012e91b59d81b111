## SQL Server fails with the shared volume of its databases, but not when that changes its owner
# Tier: thorough
take tests/fixtures/shared-volume.toml
for step in 'lose Volume1' 'offline Volume1' 'lose N2' 'move Volume1 to=N1' 'lose N1'; do callboard what-if shared-volume.toml $step | sed -n 1p; done
#> NO  if all nodes lose Volume1, Sales and Volume1 stay offline
#> NO  do not take role Volume1 offline yet
#> YES, BUT  the cluster survives when N2 loses power only if nothing else fails
#> YES  you can move role Volume1 to N1
#> YES, BUT  the cluster survives when N1 loses power only if nothing else fails

## A disk without databases is not needed
take tests/fixtures/shared-volume.toml
callboard what-if shared-volume.toml offline Backup | sed -n 1p
callboard validate shared-volume.toml | sed -n 1p
#> YES  you can take Backup offline
#> NO ERRORS  in shared-volume.toml

## A part that the collector did not run is not checked, and the last line has the date
take tests/tables/every-value/group.json
tr -d '\n' <group.json | sed 's/"accounts": \[[^]]*\],//' >short.json
callboard report short.json | grep -E '^(NOTHING|Not checked|Simulated)'
#> NOTHING TO FIX  SALESCLU survives the loss of any one server or the witness
#> Not checked  the states and SPNs of accounts: the collector did not run its part `accounts`; `callboard import --collector` writes the whole script
#> Simulated from short.json, read on 2026-06-01; your cluster was not touched. More: -v
