# Files that are far larger, or far more wrong, than any real one.

## Of one rule in one file 200 findings are listed, and the rest is counted
# Tier: thorough
with_owners() {
    printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n[[group]]\nname = 'G'\npreferred-owners = [\n%s]\n" "$(seq -f "'X%g'," "$1")" > e.toml
    findings e.toml --only SYN | grep -o 'no node is named `X20.`\|[0-9]* more'
}
with_owners 200
#> no node is named `X200`
with_owners 201
#> no node is named `X200`
#> 1 more

## Unknown keys beyond the first 200 are counted too
{ echo "windows-server = '2019'" && echo "node = [{ name = 'N1' }]" && seq -f 'key%g = 1' 205; } > e.toml
findings e.toml --only SYN | tail -1
#> Error    SYN002 e.toml:203: 5 more findings of this rule in this file are not listed

## A mistake that is met several times is one finding
# Tier: thorough
# The type's interval is read once for each disk.
check SYN shipped:k2 "change.resource-type = [{ name = 'Physical Disk', is-alive-poll-interval = 0 }]"
#> Error    SYN003 s.toml:3: `0` is outside the range of `is-alive-poll-interval`
#> Try      1 to 4294967295 milliseconds, or a text with a unit such as "15min"

## Very long names are cut in messages, advice and objects
long=$(printf 'x%.0s' $(seq 1200))
scenario shipped:bare "change.node = [{ name = '$long' }]" "change.group = [{ name = 'G', owner-node = '${long}y' }]"
callboard validate s.toml --only SYN --format json | grep -E '"(message|object|help)".*xxx' | sed 's/xxx*/x.../'
#>       "message": "no node is named `x...…",
#>       "object": "x...…",
#>       "help": "known: N1, N2, x...…",

## A finding points to at most 32 other places
# Tier: thorough
scenario shipped:bare "change.resource = [" "$(seq -f "{ name = 'R%g', type = 'Physical Disk', group = 'G', possible-owners = ['N1'] }," 40)" "]"
callboard validate s.toml --only CLU003 --format json | grep -c 'can run only on N1'
#> 32

## A cluster has at most 64 nodes
# Tier: thorough
printf "windows-server = '2019'\nnode = [%s]\ngroup = [{ name = 'G', owner-node = 'N65' }]\nnetwork = [{ name = 'LAN', nodes = ['N65'] }]\n" \
    "$(seq -f "{ name = 'N%g' }," 65)" > e.toml
findings e.toml --only SYN
#> Error    SYN003 e.toml:66: the estate has 65 nodes, but a cluster can have at most 64
#> Try      describe one cluster per estate

## An estate of more than 60,000 entries is refused, also by way of a scenario or a what-if
# Tier: thorough
{ echo "node = [" && yes '{},' | head -60000 && echo "]"; } > e.toml
findings e.toml
#> Error    SYN008 e.toml:60001: the estate exceeds the limit of 60000 entries
#> Try      describe one cluster per estate
check SYN e.toml '' | head -1
#> Error    SYN008 e.toml:60001: the estate exceeds the limit of 60000 entries
callboard what-if e.toml witness-loss | grep ^error
#> error[SYN008]: the estate exceeds the limit of 60000 entries
#> error: fix the errors in `e.toml` first

## An estate with more than 60,000 packages is refused
# Tier: thorough
printf "windows-server = '2019'\n[[node]]\nname = 'N1'\n[[node.folder]]\npath = 'C:/P'\npackages = [%s]\n" "$(seq -f "'%g'," 60001)" > e.toml
findings e.toml --only SYN
#> Error    SYN008 e.toml:1: the estate has too many clients, folders, checkpoints and registry values
#> Try      remove what the simulation does not need; in registry exports, keep only the keys of the services

## An estate with too many clients for its folders is refused
# Tier: thorough
printf "windows-server = '2019'\nclient = [%s]\n[[node]]\nname = 'N1'\nfolder = [%s]\n" \
    "$(seq -f "{ name = 'C%g' }," 1415)" "$(seq -f "{ path = 'C:/%g' }," 1415)" > e.toml
findings e.toml --only SYN
#> Error    SYN008 e.toml:1: the estate has too many clients, folders, checkpoints and registry values
#> Try      remove what the simulation does not need; in registry exports, keep only the keys of the services

## Nodes whose services were not read can't be given more than 60,000 together
# Tier: thorough
printf "windows-server = '2019'\ngroup = [{ name = 'G' }]\nnode = [%s]\nresource = [%s]\n" \
    "$(seq -f "{ name = 'N%g', unknown = ['service'] }," 64)" \
    "$(seq 938 | sed "s/.*/{ name = 'R&', type = 'File Server', group = 'G', service-name = 'App&' },/")" > e.toml
findings e.toml --only SYN | head -2
#> Error    SYN008 e.toml:1: the nodes would have more than 60000 services together
#> Try      list the services of each node

## At most 10,000 failures have rates
# Tier: thorough
for count in 10000 10001; do
    check SYN shipped:m2 "change.rates.failure = [" "$(yes "{ do = 'fail', target = 'App', mttf = 1 }," | head -$count)" "]"
done
#> NO ERRORS
#> Error    SYN008 s.toml:10004: too many failures to sample (10001); the limit is 10000
#> Try      remove those that matter least

## A script has at most 30,000 steps
# Tier: thorough
check SYN shipped:bare "script = [" "$(yes "{ at = 0, do = 'dns-loss' }," | head -30001)" "]"
#> Error    SYN008 s.toml:30004: the script has 30001 steps; the limit is 30000
#> Try      split the scenario

## Checkpoints may not cover more than two million values together
# Tier: thorough
# No node has more than half of the values, which keeps the estate itself below the limit.
for node in 1 2; do registry n$node.reg 'SYSTEM\CurrentControlSet\Services\App\Parameters' "$(seq -f "\"$node-%g\"=\"\"" 1001)"; done
check SYN shipped:bare "$OWN_EXPORTS" \
    "change.resource = [$(seq -f "{ name = 'R%g', type = 'File Server', group = 'G' }," 1000)]" \
    "change.checkpoint = [$(seq -f "{ resource = 'R%g', key = 'SYSTEM' }," 1000)]" | head -1
#> Error    SYN008 s.toml:1: the estate has too many clients, folders, checkpoints and registry values

## Misspelled names get the nearest name until half a million names have been compared
# Tier: thorough
cat > e.toml <<END
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Monthly Sales Reports' }, $(seq -f "{ name = '%g' }," 4999)]
group-set = [{ name = 'S', groups = [$(seq -f "'Monthly Sales Reports%g'," 10 99) $(seq -f "'%gMonthly Sales Reports'," 10 29)] }]
END
findings e.toml --only SYN | grep -c 'did you mean'
#> 100
