# `diff` of runs: how they are paired, and what is compared.

## A question that a client asks several times at one moment is compared each time
scenario() {
  cat <<END
title = 'Morning'
estate = 'shipped:k2'
script = [
  { at = '1s', do = 'client-list', target = 'C1', store = 'msdb' },
  { at = '1s', do = '$1', target = '$2' },
  { at = '1s', do = 'client-list', target = 'C1', store = 'msdb' },
  { at = '1s', do = 'client-list', target = 'C1', store = 'msdb' },
  { at = '2s', do = 'client-list', target = 'C1', store = 'msdb' },
]
END
}
scenario pause N2 > a.toml
scenario service-kill SSIS > b.toml
callboard diff a.toml b.toml --show differences | sed -n '/^a  /,$p'
#> a  a.toml
#> b  b.toml
#>
#> in Morning
#>   client          C1 list msdb at 1000 ms (2) allowed -> unavailable
#>   client          C1 list msdb at 1000 ms (3) allowed -> unavailable
#>   client          C1 list msdb at 2000 ms allowed -> unavailable
#>   outage          SSIS 0 s -> 9.5 s
#>
#> no difference in 0 of 1 run

## Two single runs are paired whatever their titles, but one run is not paired with one of several
for title in Monday Tuesday Friday; do
  printf "title = '$title'\nestate = 'shipped:m2w'\nscript = [{ at = '1s', do = 'fail', target = 'App' }]\n" > $title.toml
done
sed -i "s/do = 'fail', target = 'App'/do = 'move', target = 'G'/" Tuesday.toml
callboard diff Monday.toml Tuesday.toml --show differences | grep '^in '
#> in Monday | Tuesday
"$PROGRAM" run Tuesday.toml Friday.toml --format json > several.json 2> /dev/null
callboard diff Monday.toml several.json
#> error: `Monday.toml` and `several.json` have nothing in common to compare
#> [exit 4]

## Further runs of one title are numbered from 2
# Tier: thorough
for name in first second; do
  printf "title = 'Drill'\nestate = 'shipped:m2w'\nscript = [{ at = '1s', do = 'fail', target = 'App' }]\n" > $name.toml
done
"$PROGRAM" run first.toml --format json > one.json 2> /dev/null
"$PROGRAM" run first.toml second.toml --format json > two.json 2> /dev/null
callboard diff one.json two.json --show differences | sed -n '/^a  /,$p'
#> a  one.json
#> b  two.json
#> only in b  run Drill (2)
#>
#> no difference in 1 of 1 run

## JSON of another schema is refused, even if it has runs
# Tier: thorough
printf "title = 'Drill'\nestate = 'shipped:m2w'\n" > drill.toml
"$PROGRAM" run drill.toml --format json > runs.json 2> /dev/null
sed 's|"runs/1"|"runs/2"|' runs.json > later.json
callboard diff runs.json later.json
#> error: cannot read `later.json`: it is neither runs/1 nor what-if/1: `runs/2` has no runs here
#> [exit 2]
callboard what-if shipped:m2w fail App --format json | sed 's|"what-if/1"|"what-if/2"|' > later.json
callboard diff runs.json later.json
#> error: cannot read `later.json`: it is neither runs/1 nor what-if/1: `what-if/2` has no runs here
#> [exit 2]

## what-if --diff lists the last change of each thing that ends otherwise, in the order of time
callboard what-if shipped:m2w node-power-off N1 --diff --format lines
#> t=5600 node=N1 action=down rule=wsfc:W-NODE-04,wsfc:W-RG-01,wsfc:W-RG-06
#> t=12600 resource=Witness node=N2 action=online rule=wsfc:W-RES-02
#> t=12600 group="Cluster Group" node=N2 action=online rule=wsfc:W-GRP-01
#> t=12600 resource=App node=N2 action=online rule=wsfc:W-RES-02
#> t=12600 group=G node=N2 action=online rule=wsfc:W-GRP-01

## Outages in a stored run that add up to more than a number can hold count as the longest time
cat > o.json <<'END'
{"schema": "what-if/1", "run": {"title": "Long", "clients": [],
 "final": {"resources": {"App": {"state": "Online", "node": "N1"}}},
 "outages": [{"object": "App", "from_ms": 0, "to_ms": 18446744073709551615}, {"object": "App", "from_ms": 0, "to_ms": 5}]}}
END
sed 's/"to_ms": 5/"to_ms": 0/' o.json > longest.json
"$PROGRAM" diff o.json longest.json --format json | grep -o '"same": *[0-9]*' | tr -d ' '
#> "same":1

## A resource that a stored run calls an alternative is neither better nor worse
cat > a.json <<'END'
{"schema": "what-if/1", "run": {"title": "Move", "clients": [], "outages": [], "alternatives": ["West"],
 "final": {"resources": {"West": {"state": "Online", "node": "N1"}}}}}
END
sed 's/Online/Offline/' a.json > b.json
callboard diff a.json b.json | awk '$2 ~ /West/ { print $1, $2 }'
#> differs West

## The standby address of another subnet is neither better nor worse in stored runs
# Tier: thorough
callboard what-if shipped:two-subnets witness-loss --format json > a.json
callboard what-if shipped:two-subnets move 'SQL Server (MSSQLSERVER)' --format json > b.json
callboard diff a.json b.json -v | awk '/^(better|worse) +"?Cluster IP/ { n++ } END { print n + 0 }'
#> 0
