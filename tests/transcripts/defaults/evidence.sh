# `gate` and `apply` say GO only on a recent export that shows what the moves need, and beside an unedited script.

## An export in which no instance was read gets no GO, unless --unchecked asks for it
# Tier: thorough
plan_patch
gate complete.json | labelled Verdict Exit
#> GO  the export matches the plan; next is step 1 of 11: Set replica N1 of Sales AG to manual failover
gate login-refused.json | labelled Verdict Problem Next Exit
#> No go. The export lacks facts that a remaining move needs.
#> Problem  it is unknown whether Sales still has its data on N2: the export lacks its replicas
#>          it is unknown what state N1 is in today: it could not be read
#>          it is unknown what state N2 is in today: it could not be read
#> Next     collect again with an account that can read every node and instance; to go on without these facts, add --unchecked
#> [exit 2]
callboard apply plan.json --current login-refused.json | labelled Verdict Exit
#> REFUSED  the export lacks facts that a remaining move needs
#> [exit 2]
gate login-refused.json --unchecked | labelled Verdict Exit
#> GO  the export matches the plan; next is step 1 of 11: Set replica N1 of Sales AG to manual failover; --unchecked allows moves that were not checked
gate complete.json --unchecked | grep unchecked
#> Note     --unchecked was not needed

## An earlier export does not stand in for a server that could not be read today, and a refusal replaces an earlier GO
# Tier: thorough
plan_patch
mkdir both; cp complete.json both; sed 's/2027-01-05T11:2/2027-01-05T11:3/g' login-refused.json > both/later.json
gate complete.json -o verdict.txt > /dev/null; gate both -o verdict.txt | labelled Verdict Problem Exit; head -1 verdict.txt
#> No go. The export lacks facts that a remaining move needs.
#> Problem  it is unknown what state N1 is in today: it could not be read
#>          it is unknown what state N2 is in today: it could not be read
#> [exit 2]
#> No go. The export lacks facts that a remaining move needs.

## The target of a move is not compared with a primary whose lists are missing
# Tier: thorough
pair -e "s/^replica-server-name.*/&\ncompared = ['login']/" > now.toml; sed '0,/^compared/{/^compared/d}' now.toml > today.toml
callboard plan now.toml --change patch --update KB1 -o plan.json > /dev/null
gate today.toml | labelled Verdict Problem Exit
#> No go. The export lacks facts that a remaining move needs.
#> Problem  it is unknown whether Sales still works on N2: the export lacks facts that the plan had
#> [exit 2]

## A patch is not planned without the replicas, and one that was gets GO only once they are read
plan_patch
callboard plan login-refused.json --change patch --update KB1 -o plan.json | labelled Verdict Problem Exit
#> NOT READY  blocked until a missing fact is collected
#> Problem  The replicas: not collected. Get the replica query, and import its result:
#>            callboard import --query -o replicas.sql
#> [exit 1]
callboard plan login-refused.json --change patch --update KB1 --unchecked -o plan.json | labelled Verdict Exit
#> UNKNOWN  whether the plan is safe: rolling patch in 6 steps, with an outage, can be rolled back
gate login-refused.json | labelled Verdict Exit
#> No go. The export lacks facts that a remaining move needs.
#> [exit 2]

## An export gets no GO after 24 hours, unless --max-age allows it
# Tier: thorough
plan_patch
CALLBOARD_NOW=2027-01-06T11:21Z gate complete.json | grep -e ^GO -e CALLBOARD_NOW
#> GO  the export matches the plan; next is step 1 of 11: Set replica N1 of Sales AG to manual failover
#> Note     the export's age is counted up to 2027-01-06 11:21 UTC, which CALLBOARD_NOW sets
export CALLBOARD_NOW=2027-01-06T11:22Z
gate complete.json | labelled Verdict Problem Note Next Exit
#> No go. The export is too old.
#> Problem  the export of N1 is from 2027-01-05 11:21 UTC, 1 day ago
#> Note     the export's age is counted up to 2027-01-06 11:22 UTC, which CALLBOARD_NOW sets
#> Next     export again, or allow its age with --max-age
#> [exit 2]
callboard apply plan.json --current complete.json | labelled Verdict Exit
#> STALE  the export is too old
#> [exit 3]
gate complete.json --max-age 7d | labelled Verdict Exit
#> GO  the export matches the plan; next is step 1 of 11: Set replica N1 of Sales AG to manual failover
gate complete.json --max-age 7 | head -1
#> error: invalid value '7' for '--max-age <TIME>': write a time with its unit, such as 90m, 36h or 7d

## An export whose time cannot be read does not pass for a fresh one
# Tier: thorough
plan_patch
sed -E 's/2027-01-05T[0-9:.+Z]*/yesterday/g' complete.json > damaged.json
gate damaged.json | labelled Verdict Exit
#> No go. The export was not read completely, and its age is unknown.
#> [exit 2]

## An export from the future is refused, unless the clock is set
# Tier: thorough
plan_patch
sed 's/2027-01-05T/9027-01-05T/g' complete.json > future.json
CALLBOARD_NOW= gate future.json | labelled Verdict Exit
#> No go. The export is dated in the future.
#> [exit 2]
gate future.json | labelled Verdict Exit
#> GO  the export matches the plan; next is step 1 of 11: Set replica N1 of Sales AG to manual failover
CALLBOARD_NOW=tomorrow gate future.json
#> error: invalid `CALLBOARD_NOW`: write a time with its zone, such as 2027-01-05T12:00Z
#> [exit 2]

## An edited script beside the plan is refused, but other line ends, a signature or another version are no edit
# Tier: thorough
plan_patch
callboard apply plan.json --backend script > /dev/null; mv apply.ps1 written.ps1
try() { sed "$1" written.ps1 > apply.ps1; gate complete.json | labelled Verdict Exit | cut -c 1-45; }
try 's/FAILOVER_MODE = MANUAL/FAILOVER_MODE = EXTERNAL/'
#> No go. The script is not the approved one.
#> [exit 2]
try '$a #Requires -Modules Other'
#> No go. The script is not the approved one.
#> [exit 2]
try 's/\r$//'
#> GO  the export matches the plan; next is step
sed -i 's/$/\r/' checklist.md; callboard apply plan.json --backend script | labelled Verdict Exit
#> WRITTEN  the script is apply.ps1, with checklist.md and ansible.yml beside it
try '$a # SIG # Begin signature block\n# AAAA\n# SIG # End signature block'
#> GO  the export matches the plan; next is step
try "s/^\(    Release   = \).*/\1'0.2.7'/"
#> GO  the export matches the plan; next is step

## A begun run that only restores is not held up by an old export
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', read-at = '2020-01-01T00:00:00Z' }, { name = 'N2' }]
group = [{ name = 'A', priority = 1000 }, { name = 'B', priority = 1000 }]
END
sed 's/1000/3000/g' now.toml > desired.toml; sed 's/1000/3000/' now.toml > halfway.toml
callboard plan now.toml desired.toml -o plan.json > /dev/null
gate now.toml | labelled Verdict Exit
#> No go. The export is too old.
#> [exit 2]
gate halfway.toml | grep -e ^GO -e ago
#> GO  the export matches the plan; next is step 2 of 2: Set Priority of B to 3000
#> Warning  the export of N1 is from 2020-01-01 00:00 UTC, 1461 days ago
