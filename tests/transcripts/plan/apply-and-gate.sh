# How `plan` keeps a plan, and what `apply` and `gate` make of the file.

## A plan goes into a JSON file that is new, empty or a plan, and never over an export
# Tier: thorough
: > plan.json
callboard plan shipped:ag2 shipped:ag2 -o plan.json | head -n 1
callboard plan shipped:ag2 shipped:ag2 -o plan.json | head -n 1
#> NOTHING TO DO  the cluster is already in the desired state
#> NOTHING TO DO  the cluster is already in the desired state
echo '[{"Name":"N1"}]' > nodes.json
callboard plan shipped:ag2 shipped:ag2 -o nodes.json
#> error: cannot write `nodes.json`: it is not a plan, and may be an export: name another file
#> [exit 2]

## With a format, or another ending, the file gets what the screen would
# Tier: thorough
callboard plan shipped:ag2 shipped:ag2 -o plan.txt
head -n 1 plan.txt
#> NOTHING TO DO  the cluster is already in the desired state
#> Wrote plan.txt.
#> NOTHING TO DO  the cluster is already in the desired state
callboard plan shipped:ag2 shipped:ag2 -o plan.json --format brief
head -n 1 plan.json
#> NOTHING TO DO  the cluster is already in the desired state
#> Wrote plan.json.
#> warning: `plan.json` is not JSON; --help lists the formats of the command
#> yes: the cluster is already in the desired state

## A plan is for one cluster, and an override needs a reason in words
# Tier: thorough
printf '%s\n' "windows-server = '2019'" "cluster = { name = 'TEST' }" "node = [{ name = 'N1' }]" > test.toml
sed s/TEST/PROD/ test.toml > prod.toml
callboard plan test.toml prod.toml
#> error: the estates describe two clusters, TEST and PROD; a plan changes one
#> [exit 3]
callboard plan test.toml test.toml --override '...' | head -n 1
#> error: invalid value '...' for '--override <REASON>': say why

## A plan without steps writes no script
# Tier: thorough
callboard plan shipped:ag2 shipped:ag2 -o plan.json > /dev/null
callboard apply plan.json --backend script
ls
#> NO STEPS  nothing to do: the plan has no steps
#>
#> Next     nothing to do
#> The plan was simulated again; your cluster was not touched.
#> plan.json

## A file that is no plan, or was edited, is refused
echo '{"schema":"apply/1"}' > result.json
callboard apply result.json
#> error: cannot read `result.json`: it is not a whole plan; make one with `callboard plan CURRENT DESIRED -o plan.json`
#> [exit 2]
callboard plan shipped:m2w --change patch --update KB1 -o plan.json > /dev/null
sed -i 's/"Drain N2"/"Drain N1"/' plan.json
callboard apply plan.json
#> error: cannot read `plan.json`: it was edited: its content does not fit its hash; make the plan again
#> [exit 2]

## A rehearsal writes nothing, says how far an export has come, and takes no switch of the script
# Tier: thorough
take scenarios/estates/m2w.toml
sed '/^type = /a restart-delay = 100' m2w.toml > new.toml
callboard plan m2w.toml new.toml -o plan.json > /dev/null
callboard apply plan.json --current m2w.toml
ls
#> READY  rehearsed again, and nothing blocks the plan: 2 steps
#>
#> Change   Change the role Cluster Group and the role G (changes 2 settings)
#> Outage   Nothing is interrupted.
#> Note     the export matches the plan; next is step 1 of 2: Set RestartDelay of App to 100
#>          the age of the export is unknown: it records no time
#>
#> Next     write the script and the checklist:
#>            callboard apply plan.json --backend script
#> The plan was simulated again; your cluster was not touched.
#> m2w.toml
#> new.toml
#> plan.json
callboard apply plan.json --backend script --undo
#> error: invalid `--backend`: --what-if, --step, --undo, --done and --run-sql are for --backend powershell
#> [exit 2]

## A script that was signed and a check list that was ticked stay, and a script with more code is refused
# Tier: thorough
callboard plan shipped:m2w --change patch --update KB1 -o plan.json > /dev/null
callboard apply plan.json --backend script > /dev/null
printf '\r\n# SIG # Begin signature block\r\n# SIG # End signature block\r\n' >> apply.ps1
sed -i 's/^- \[ \] Before/- [x] Before/' checklist.md
callboard apply plan.json --backend script
tail -n 1 apply.ps1 | tr -d '\r'
grep -m 1 -F '[x]' checklist.md
#> WRITTEN  the script is apply.ps1, with checklist.md and ansible.yml beside it
#>
#> Note     the page for the change board has the SHA-256 of this script:
#>            callboard report plan.json
#>
#> Next     right before the change, test the cluster as it is then:
#>          1 write the collector, and copy it to a node with apply.ps1:
#>              callboard import --collector -o collect.ps1
#>          2 take a fresh export there, in Windows PowerShell:
#>              .\collect.ps1
#>          3 test that export, with the approved hash:
#>              callboard gate plan.json --approved HASH --current EXPORT --script apply.ps1
#>          4 after a GO, preview the script on the node:
#>              .\apply.ps1 -WhatIf
#> The plan was simulated again; your cluster was not touched.
#> # SIG # End signature block
#> - [x] Before: Roles on N2: none
echo 'Restart-Computer' >> apply.ps1
callboard apply plan.json --backend script
#> error: cannot write `apply.ps1`: it belongs to another plan, or was edited: choose another folder with -o
#> [exit 2]

## The gate takes the approved hash in capitals too, and no other
# Tier: thorough
take scenarios/estates/m2w.toml
sed '/^type = /a restart-delay = 100' m2w.toml > new.toml
hash=$(callboard plan m2w.toml new.toml -o plan.json | sed -n 's/^Approve  *//p' | tr a-f A-F)
callboard gate plan.json --approved "$hash" --current new.toml
#> GO  the export matches the end of the plan: nothing is left to do
#>
#> Note     the age of the export is unknown: it records no time
#>
#> Next     nothing to do
#> The plan was simulated again; your cluster was not touched.
callboard gate plan.json --approved 0123abcd --current new.toml
#> No go. The approved hash does not match this plan.
#>
#> Problem  plan.json is another plan than the one that was approved
#> Next     use the approved plan, or have this one reviewed
#> [exit 2]

## PowerShell is started only with --yes or --what-if, and gets the switches
# Tier: thorough
callboard plan shipped:m2w --change patch --update KB1 -o plan.json > /dev/null
printf '%s\n' '#!/bin/sh' 'case "$*" in *" -All "*) echo "Access is denied." ;; *) echo "started with $*" >&2 ;; esac' > powershell
chmod +x powershell
run() { callboard apply plan.json --backend powershell --powershell ./powershell "$@"; }
run --yes; ls apply.ps1
#> REFUSED  today's cluster could not be checked
#>
#> Problem  the collector failed (Access is denied.)
#>
#> Next     run collect.ps1 yourself, signed if this server requires that, and pass its file with --current; to go on without a check, add --unchecked
#> The plan was simulated again; your cluster was not touched.
#> [exit 2]
#> ls: cannot access 'apply.ps1': No such file or directory
run --unchecked
#> Warning: the collector failed (Access is denied.), so today's cluster was not checked.
#> To check it, run collect.ps1 yourself, signed if this server requires that, and pass its file with --current.
#> Wrote apply.ps1, checklist.md and ansible.yml.
#> error: nothing was changed: nobody is here to agree; add --yes, or preview with --what-if
#> [exit 2]
run --yes --step --unchecked
#> Warning: the collector failed (Access is denied.), so today's cluster was not checked.
#> To check it, run collect.ps1 yourself, signed if this server requires that, and pass its file with --current.
#> PowerShell ended (exit status: 0) without a result for this plan, so it is unknown what was changed. Today's cluster was not checked (--unchecked): the collector failed (Access is denied.).
#> Run the same command with --what-if: it shows how far the plan has come.
#> started with -NoProfile -NonInteractive -File FOLDER/apply.ps1 -Json -Step -Unchecked
#> [exit 1]
run --what-if --undo | grep started
#> started with -NoProfile -NonInteractive -File FOLDER/apply.ps1 -Json -WhatIf -Undo

## Without a result for this plan a run counts as a change, and a preview does not
callboard plan shipped:m2w --change patch --update KB1 -o plan.json > /dev/null
callboard apply plan.json --format json > rehearsed.json
printf '%s\n' '#!/bin/sh' 'cat result.json' > powershell
chmod +x powershell
run() { callboard apply plan.json --backend powershell --powershell ./powershell --unchecked --format json "$@"; }
sed 's/"plan": "/&0/' rehearsed.json > result.json
run --yes | grep -m 3 -E '"(exit|changed|outcome)"'
#>   "exit": 1,
#>   "changed": true,
#>       "outcome": "not-reached",
sed 's,apply/1,apply/2,' rehearsed.json > result.json
run --what-if | grep -E '"(exit|changed)"'
#>   "exit": 1,
#>   "changed": false,

## What the script reports is shown step by step
callboard plan shipped:m2w --change patch --update KB1 -o plan.json > /dev/null
callboard apply plan.json --format json |
    sed -E 's/"message": .*/"message": "Nothing was changed.",/; 0,/"after": \[\]/s//"after": ["Node N2: Paused"]/' > result.json
printf '%s\n' '#!/bin/sh' 'case "$*" in *-Json*) cat result.json ;; esac' > powershell
chmod +x powershell
callboard apply plan.json --backend powershell --powershell ./powershell --unchecked --what-if
#> Warning: the collector failed without a message, so today's cluster was not checked.
#> To check it, run collect.ps1 yourself, signed if this server requires that, and pass its file with --current.
#> Wrote apply.ps1, checklist.md and ansible.yml.
#> Nothing was changed. Today's cluster was not checked (--unchecked): the collector failed without a message.
#> Step 1, preview: Drain N2
#>   Node N2: Up -> Paused

## A closed gate stops the hand-over, and an override opens it and is shown
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'ClusSvc', start-type = 'Automatic' }] }]
END
sed s/Automatic/Disabled/ now.toml > new.toml
callboard plan now.toml new.toml -o plan.json > /dev/null
callboard apply plan.json --backend script
#> REFUSED  this plan is blocked by a safety check
#>
#> Problem  With the start type Disabled, ClusSvc on N1 does not start when the cluster needs it. To take a node out of service, change its `state` or remove it.
#>
#> Next     fix the problem, and make a new plan
#> The plan was simulated again; your cluster was not touched.
#> [exit 1]
hash=$(callboard plan now.toml new.toml --override 'a drill' -o plan.json | sed -n 's/^Approve  *//p')
callboard gate plan.json --approved "$hash" --current now.toml
#> GO  the export matches the plan; next is step 1 of 1: Set the start type of ClusSvc on N1 to Disabled
#>
#> Caution  The safety checks are overridden: a drill
#> Note     the age of the export is unknown: it records no time
#>
#> Next     run the plan's script
#> The plan was simulated again; your cluster was not touched.

## What has broken since the plan is a warning, if no step relies on it
# Tier: thorough
take scenarios/estates/replica-pair.toml
sed 's/^databases.*/databases = ["Orders", "Stock"]/' replica-pair.toml > now.toml
threshold() { sed 's/^name = "Sales"/&\nfailover-threshold = 5/' "$1"; }
approve() { threshold "$1" > new.toml; hash=$(callboard plan "$1" new.toml -o plan.json | sed -n 's/^Approve  *//p'); }
gate() { sed "\$a $2" "$1" > today.toml; callboard gate plan.json --approved "$hash" --current today.toml | labelled Warning Exit; }
approve now.toml
gate now.toml 'redo-time = 12'
gate now.toml 'synchronization-state = "NOT SYNCHRONIZING"'
gate now.toml 'redo-time = 1200'
gate new.toml 'missing-databases = ["Stock"]'
#> Warning  new since the plan: replica N2 of Sales is not synchronizing
#> Warning  new since the plan: a failover to replica N2 of Sales would need about 20 min of redo (assumed limit: 5 min)
#> Warning  new since the plan: database Stock is not joined on replica N2 of Sales
sed '$a missing-databases = ["Stock"]' now.toml > broken.toml
approve broken.toml
gate now.toml 'missing-databases = ["Stock"]'
gate now.toml 'missing-databases = ["Orders", "Stock"]'
callboard apply plan.json --current today.toml | labelled Warning Exit
#> Warning  new since the plan: database Orders is not joined on replica N2 of Sales
#> Warning  new since the plan: database Orders is not joined on replica N2 of Sales
gate broken.toml '[cluster]\nfix-quorum = 1'
#> Warning  new since the plan: the cluster runs with forced quorum
sed 's/^databases.*/&\nrequired-synchronized-secondaries-to-commit = 1/' now.toml > strict.toml
approve strict.toml
gate strict.toml 'synchronization-state = "NOT SYNCHRONIZING"'
#> Warning  new since the plan: role Sales is Online, but cannot commit, because each commit needs more synchronized secondaries (1) than a failure leaves
#>          new since the plan: replica N2 of Sales is not synchronizing

## A replica that the plan has taken down is not new
take scenarios/estates/replica-pair.toml
sed 's/^name = "N2"/&\nstate = "Down"/; s/owner-node = "N2"/owner-node = "N1"/' replica-pair.toml > down.toml
hash=$(callboard plan replica-pair.toml down.toml -o plan.json | sed -n 's/^Approve  *//p')
echo 'synchronization-state = "NOT SYNCHRONIZING"' >> down.toml
callboard gate plan.json --approved "$hash" --current down.toml | labelled Verdict Warning
#> GO  the export matches the end of the plan: nothing is left to do
