# `apply` and `gate` test today's cluster, and strand no change that has begun.

## A collector that hangs is reported, and no scenario is said to pass
# Tier: thorough
pair; callboard what-if pair.toml lose N1 --save-scenario s.toml > /dev/null
callboard plan pair.toml moved.toml --scenarios s.toml -o plan.json > /dev/null
printf '%s\n' '#!/bin/sh' 'case "$*" in *" -All "*) exec tail -f /dev/null ;; *) touch started ;; esac' > powershell; chmod +x powershell
callboard apply plan.json --backend powershell --powershell ./powershell --collect-timeout 1 --yes | labelled Verdict Problem Exit; ls started
#> REFUSED  today's cluster could not be checked
#> Problem  the collector timed out after 1 s (--collect-timeout)
#> [exit 2]
#> ls: cannot access 'started': No such file or directory
callboard apply plan.json --backend powershell --powershell ./powershell --collect-timeout 1 --yes --unchecked --format json | grep scenario; ls started
#> Warning: the collector timed out after 1 s (--collect-timeout), so today's cluster was not checked, and the plan's scenarios did not run on it.
#>     "Warning: the collector timed out after 1 s (--collect-timeout), so today's cluster was not checked, and the plan's scenarios did not run on it.",
#> started

## Redo stops the start of a patch, and not its middle
pair; callboard what-if pair.toml lose N1 --save-scenario s.toml > /dev/null
callboard plan pair.toml --change patch --update KB1 --scenarios s.toml -o plan.json > /dev/null
echo 'redo-time = "40min"' >> pair.toml
callboard apply plan.json --current pair.toml | labelled Verdict
#> STALE  the export shows a new problem that affects the plan
sed -i 's/AUTOMATIC/MANUAL/; s/^name = "N2"/&\nstate = "Paused"/; s/owner-node = "N2"/owner-node = "N1"/' pair.toml
callboard apply plan.json --current pair.toml | labelled Verdict Warning
#> READY  rehearsed again, and nothing blocks the plan: 11 steps
#> Warning      synchronization or redo is behind on N2; these results hold once it has caught up

## Halfway, a failing scenario stops the next failover, and neither a resume nor automatic failover
# Tier: thorough
pair; callboard what-if pair.toml lose N1 --save-scenario s.toml > /dev/null
callboard plan pair.toml --change patch --update KB1 --scenarios s.toml -o plan.json > /dev/null
halfway() { sed "s/AUTOMATIC/MANUAL/; s/^name = .$1./&\nstate = 'Paused'/; s/owner-node = .*/owner-node = '$2'/; s/^name = .SALESLSN./&\nonline-time = '2min'/" pair.toml > now.toml; }
halfway N2 N1; callboard apply plan.json --current now.toml | labelled Verdict 'To do' Try
#> STALE  the export shows a new problem that affects the plan
#> To do    the steps before step 6 interrupt nothing, and may still run:
#>            .\apply.ps1 -StopBefore 6,7
halfway N1 N2; callboard apply plan.json --current now.toml | labelled Verdict Warning Result
#> READY  rehearsed again, and nothing blocks the plan: 11 steps
#> Result       no scenario passes after the change
#> Warning      scenario `The cluster survives if N1 loses power` fails after the change; it fails today too
#>              Sales should be back within 50 s, but it is down for 2 min 22.6 s, including 2 min to start SALESLSN and 20.6 s before the cluster starts it again, starting with Sales on N1 (s.toml:16)

## The script of another plan is named, and the next step avoids it
# Tier: thorough
callboard plan shipped:m2w --change patch --update KB1 -o plan.json > /dev/null; callboard apply plan.json --backend script > /dev/null
callboard plan shipped:m2w --change patch --update KB1 -o plan.json | grep -c 'another plan'
#> 0
callboard plan shipped:m2w --change patch --update KB2 -o plan.json > answer; grep 'another plan' answer
$(grep 'callboard apply' answer) | labelled Verdict | sed 's/change-[0-9a-f]*/change-HASH/'
#> Warning  the apply.ps1 beside this plan belongs to another plan; keep it for the rollback of that one
#> WRITTEN  the script is change-HASH/apply.ps1, with checklist.md and ansible.yml beside it
