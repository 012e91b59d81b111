# How `serve` shares one cluster through a state file, exports it, and writes its modules.

## A later process finds the cluster as the earlier ones left it
# Tier: thorough
printf '%s\n' '{"do":"move","name":"Role","to":"N2","wait":-1}' '{"do":"pause","name":"N1"}' |
    callboard serve shipped:ag2 --state state > /dev/null
echo '{"do":"set","of":"ClusterGroup","name":"Role","property":"Priority","value":3000}' |
    callboard serve shipped:ag2 --state state > /dev/null
callboard serve shipped:ag2 --state state --export now
#> Wrote now/estate.toml.
grep -A3 -e '^name = "N1"' -e '^name = "Role"' now/estate.toml
#> name = "N1"
#> state = "Paused"
#>
#> [[node]]
#> --
#> name = "Role"
#> owner-node = "N2"
#> priority = 3000
#>

## A running process does what another has asked before it answers, and does it once
# Tier: thorough
mkfifo requests answers
callboard serve shipped:ag2 --state state < requests > answers &
exec 3> requests 4< answers
ask() { echo "$1" >&3; head -n 1 <&4 | grep -o '"clock":[0-9]*'; }
other() { echo "$1" | callboard serve shipped:ag2 --state state | grep -o '"clock":[0-9]*'; }
ask '{"do":"sleep","elapsed":1}'
other '{"do":"sleep","elapsed":20}'
ask '{"do":"sleep","elapsed":300}'
other '{"do":"sleep","elapsed":4000}'
ask '{"do":"sync"}'
ask '{"do":"sync"}'
#> "clock":1
#> "clock":21
#> "clock":321
#> "clock":4321
#> "clock":4321
#> "clock":4321
# A line that is still being written waits until it is whole.
printf '\n{"do":"sleep",' >> state
ask '{"do":"sync"}'
printf '"elapsed":50000}' >> state
ask '{"do":"sync"}'
echo >> state
ask '{"do":"sync"}'
#> "clock":4321
#> "clock":4321
#> "clock":54321
: > state
echo '{"do":"sleep","elapsed":1}' >&3
exec 3>&-
cat <&4
#> error: cannot write `state`: somebody has emptied it
#> [exit 2]

## What a killed process left of a line does not spoil the next request
# Tier: thorough
echo '{"do":"sleep","elapsed":1000}' | callboard serve shipped:ag2 --state state > /dev/null
printf '\n{"do":"sleep","elap' >> state
echo '{"do":"sleep","elapsed":200}' | callboard serve shipped:ag2 --state state > /dev/null
echo '{"do":"sync"}' | callboard serve shipped:ag2 --state state | grep -o '"clock":[0-9]*'
#> "clock":1200

## Looking is kept in the state file, and lets time pass, only while something is under way
# Tier: thorough
callboard serve shipped:ag2 --state state <<'END' | grep -o '"clock":[0-9]*'
{"do":"sync","elapsed":5}
{"do":"move","name":"Role","to":"N2"}
{"do":"sync","elapsed":70}
END
#> "clock":0
#> "clock":0
#> "clock":70
grep '"do"' state
#> {"do":"move","name":"Role","to":"N2"}
#> {"do":"sync","elapsed":70}

## A look shows what has changed by itself in the meantime, and nothing twice
# Tier: thorough
callboard serve shipped:ag2 <<'END' | sed -E '1,2d; s/.*("Name":"Role","OwnerNode":"[^"]*").*("State":"[^"]*").*/\1 \2/'
{"do":"sync"}
{"do":"move","name":"Role","to":"N2"}
{"do":"sleep","elapsed":60000}
{"do":"sync"}
END
#> "Name":"Role","OwnerNode":"N2" "State":"Online"
#> {"changed":{},"clock":60000,"result":null}

## The state of another estate is refused, and so is what is no file
# Tier: thorough
callboard serve shipped:ag2 --state state
callboard serve shipped:ag3 --state state
#> error: cannot read `state`: it is not the state of this estate with this --spare; name a new file
#> [exit 2]
mkfifo pipe
callboard serve shipped:ag2 --state pipe
#> error: cannot read `pipe`: it is not a regular file
#> [exit 2]

## An export needs a state that exists, and never replaces an estate
# Tier: thorough
callboard serve shipped:ag2 --state state --export now
#> error: cannot read `state`: there is no such file
#> [exit 2]
callboard serve shipped:ag2 --state state
mkdir now && echo '# mine' > now/estate.toml
callboard serve shipped:ag2 --state state --export now
#> error: cannot write `now/estate.toml`: an export never replaces an estate: name an empty folder
#> [exit 2]

## A request without an end is refused at 16 MiB
# Tier: thorough
head -c 16777216 /dev/zero | callboard serve shipped:ag2
#> error: a request is longer than 16 MiB
#> [exit 2]

## Older modules of callboard are replaced, and Microsoft's of the same name are not
callboard serve --module modules
#> Wrote modules/CimCmdlets/CimCmdlets.psd1 and 41 more files.
#> In PowerShell 7: $env:CALLBOARD_CLUSTER = 'estate.toml'; Import-Module FOLDER/modules/FailoverClusters
echo "@{ Author = 'callboard'; ModuleVersion = '0.0.1' }" > modules/FailoverClusters/FailoverClusters.psd1
echo '# older' > modules/FailoverClusters/FailoverClusters.psm1
callboard serve --module modules > /dev/null
grep -c -e "'0.0.1'" -e '^# older' modules/FailoverClusters/FailoverClusters.ps[dm]1
#> modules/FailoverClusters/FailoverClusters.psd1:0
#> modules/FailoverClusters/FailoverClusters.psm1:0
echo "@{ Author = 'Microsoft Corporation' }" > modules/FailoverClusters/FailoverClusters.psd1
callboard serve --module modules
#> error: cannot write `modules/FailoverClusters/FailoverClusters.psd1`: it belongs to another module: name an empty folder
#> [exit 2]
