# How the words after `what-if` are read as the steps of a script.

## The sides of a cut may be written as lists without quotes, as Windows PowerShell hands them over
cut_between() { callboard what-if shipped:m4w network-cut "between=$1" | labelled Verdict Caution Problem Outage; }
cut_between '[[N1,N2],[N3,N4]]'
#> YES  the cluster survives if the network from N1 and N2 to N3 and N4 fails
#> Outage   no role is interrupted
cut_between '[N1,[N2,N3,N4]]'
#> YES  the cluster survives if the network from N1 to N2, N3 and N4 fails
#> Outage   G is offline for about 1 s, N1 -> N2

## Words are one name only if they aren't each a name already
# Tier: thorough
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }, { name = 'Shop' }, { name = 'Web Shop' }, { name = 'Web Cache' }, { name = 'to' }, { name = 'then' }, { name = 'A=1' }]
END
offline() { callboard what-if e.toml offline "$@" --format lines | grep -o ' group=.* action=[a-z-]*'; }
offline Web Shop
#>  group=Web node=N1 action=offline
#>  group=Shop node=N1 action=offline
offline Web Cache
#>  group="Web Cache" node=N1 action=offline
offline to then A=1
#>  group=to node=N1 action=offline
#>  group=then node=N1 action=offline
#>  group="A=1" node=N1 action=offline

## A verb is needed after `then`
callboard what-if shipped:m2 pause N1 then
#> error: the verb is missing; for example `node-power-off N1`
#> [exit 2]

## A name of both a node and a resource means the resource for `fail`
# Tier: thorough
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'Web' }]
group = [{ name = 'G' }]
resource = [{ name = 'Web', type = 'Generic Application', group = 'G' }]
END
callboard what-if e.toml fail Web | labelled Verdict Caution Problem Outage
#> YES  the cluster survives if Web fails
#> Outage   G is offline for about 2 s, back on N1

## Before Windows Server 2012 a node is patched without a drain
take scenarios/estates/m2w.toml
sed -i 's/2012 R2/2008 R2/' m2w.toml
key_events m2w.toml patch N1 | grep ' you '
#> 0 s you pause N1
#> 1 s you restart N1
#> 63 s you resume N1

## A key of the quorum is set on the cluster, also if a role has the cluster's name
# Tier: thorough
take scenarios/estates/m2w.toml
sed -i 's/"G"/"CLU"/' m2w.toml
key_events m2w.toml set CLU property=arbitration-delay value=20 then lose N1 | grep witness
#> 26.6 s N2 wins the witness and keeps quorum

## A warning about a step is not listed with the errors
# Tier: thorough
take scenarios/estates/m2w.toml
sed -i 's/2012 R2/2008 R2/' m2w.toml
callboard what-if m2w.toml drain N3
#> error: no node is named `N3`; did you mean `N1`?
#> [exit 2]

## Steps and the horizon may lie up to 100 years ahead
ask() { callboard what-if shipped:m2 pause N1 "$@" | head -1; }
ask --at 100years --horizon 100years
#> YES  you can pause N1
ask --at 101years
#> error: `--at` or `lasts` is more than 100 years; check its unit
ask --horizon 101years
#> error: `--horizon 101years` is more than 100 years; use a shorter time; a few hours are usually enough

## An estate that Windows would refuse is reported before the words are read
# Tier: thorough
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'n1' }]
END
callboard what-if e.toml pause N7 | grep -e ^error -e ^callboard
#> error[CLU011]: two nodes are named `n1` (Windows ignores case)
#> error: fix the errors in `e.toml` first

## A mistyped node is called a node
# Tier: thorough
callboard what-if shipped:m3 lose N7
callboard what-if shipped:m3 reboot N7
callboard what-if shipped:m3 failover N7
callboard what-if shipped:m3 stop N7
#> error: no node is named `N7`; did you mean `N1`?
#> [exit 2]
#> error: no node is named `N7`; did you mean `N1`?
#> [exit 2]
#> error: no node is named `N7`; did you mean `N1`?
#> [exit 2]
#> error: no node is named `N7`; did you mean `N1`?
#> [exit 2]

## An everyday word in place of a key gets the command, and a wrong name its own error
callboard what-if shipped:k2 set N1 votes=0 | head -2
#> error: what-if does not take these words; to simulate a node without a vote, run:
#>   callboard what-if shipped:k2 set N1 node-weight=0
callboard what-if shipped:k2 set N11 node-weight=0 | head -1
#> error: no node, role or resource is named `N11`; did you mean `N1`?
