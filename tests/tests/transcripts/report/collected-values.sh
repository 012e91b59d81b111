## SQL Server fails with the shared volume of its databases, but not when that changes its owner
take tests/tests/fixtures/shared-volume.toml
for step in 'lose Volume1' 'offline Volume1' 'lose N2' 'move Volume1 to=N1' 'lose N1'; do callboard what-if shared-volume.toml $step | sed -n 1p; done
#>

## A disk without databases is not needed
take tests/tests/fixtures/shared-volume.toml
callboard what-if shared-volume.toml offline Backup | sed -n 1p
callboard validate shared-volume.toml | sed -n 1p
#>

## A part that the collector did not run is not checked, and the last line has the date
take tests/values/group.json
tr -d '\n' <group.json | sed 's/"accounts": \[[^]]*\],//' >short.json
callboard report short.json | grep -E '^(NOTHING|Not checked|Simulated)'
#>
