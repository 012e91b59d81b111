# `gate` reads the progress file beside the plan.

## An export that is behind the progress file gets a warning
# Tier: thorough
callboard plan shipped:replica-pair --change patch --update KB1 -o plan.json > /dev/null
hash=$(sed -n 's/^  "hash": "\(.*\)",$/\1/p' plan.json); short=$(echo "$hash" | cut -c 1-12)
printf 'change 1=done\r\nchange 2=done\r\nmade=3\r\nway=on\r\n' > "progress-$short.txt"
callboard gate plan.json --approved "$hash" --current shipped:replica-pair | grep -e ^GO -e progress- | sed "s/$short/HASH/"
#> GO  the export matches the plan; next is step 1 of 11: Set replica N1 of Sales AG to manual failover
#> Warning  progress-HASH.txt records step 3 as done, which the export does not show; if the export is older than that run, export again

## After drift, a begun run is sent to its script, and not to a new plan
# Tier: thorough
callboard plan shipped:replica-pair --change patch --update KB1 -o plan.json > /dev/null
hash=$(sed -n 's/^  "hash": "\(.*\)",$/\1/p' plan.json); short=$(echo "$hash" | cut -c 1-12)
sed 's/^name = "N2"/&\nnode-weight = 0/' "$PROJECT/scenarios/estates/replica-pair.toml" > today.toml
callboard gate plan.json --approved "$hash" --current today.toml | labelled Note Next
printf 'change 1=done\r\nmade=1\r\nway=on\r\n' > "progress-$short.txt"
callboard gate plan.json --approved "$hash" --current today.toml | labelled Note Next
#> Next     do not run it; review the differences, and make a new plan
#> Next     the change has begun; its script lists what is changed, and how to continue or roll back:
#>            .\apply.ps1 -WhatIf

## A finished DR test is not taken for one that is due
callboard plan shipped:two-data-centers --change dr-test -o plan.json > /dev/null
hash=$(sed -n 's/^  "hash": "\(.*\)",$/\1/p' plan.json); short=$(echo "$hash" | cut -c 1-12)
printf 'finished=2027-01-04 22:10:00Z\r\nmade=9\r\nway=on\r\n' > "progress-$short.txt"
callboard gate plan.json --approved "$hash" --current shipped:two-data-centers | grep progress- | sed "s/$short/HASH/"
#> Note     progress-HASH.txt records that this DR test finished at 2027-01-04 22:10:00Z; for another test, plan it again

## During an outage, a begun patch may bring its node back, even with an old export, and starts no further move
# Tier: thorough
sed '/^name = "N1"$/a read-at = "2023-12-31T23:00:00Z"' "$PROJECT/scenarios/estates/replica-pair.toml" > before.toml
callboard plan before.toml --change patch --update KB1 -o plan.json > /dev/null
hash=$(sed -n 's/^  "hash": "\(.*\)",$/\1/p' plan.json)
sed 's/"AUTOMATIC"/"MANUAL"/; s/^owner-node = "N2"/owner-node = "N1"/; /^name = "N2"$/a state = "Paused"' before.toml > halfway.toml
sed '/^name = "N1"$/a service = [{ name = "MSSQLSERVER", start-type = "Automatic", stopped = true }]' halfway.toml > stopped.toml
sed '/^name = "SALESLSN"$/a state = "Failed"' halfway.toml > failed.toml
callboard gate plan.json --approved "$hash" --current stopped.toml | labelled Next Exit
callboard gate plan.json --approved "$hash" --current stopped.toml --max-age 30m | grep -A 1 '^To do'
callboard gate plan.json --approved "$hash" --current failed.toml | labelled Next Exit
#> Next     finish the work that has begun, and end the outage before step 6:
#>            .\apply.ps1 -StopBefore 6,7
#> To do    the steps before step 6 interrupt nothing, and may still run:
#>            .\apply.ps1 -StopBefore 6,7
#> Next     make a new plan, unless the change has begun; then its script lists what is changed, and how to continue or roll back:
#>            .\apply.ps1 -WhatIf
#> [exit 2]
