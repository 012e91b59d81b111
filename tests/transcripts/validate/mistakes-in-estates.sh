# Every mistake in the names and values of an estate is reported at its line, with what to do.

## Nodes need different NodeIDs, and their services need different names
# Tier: thorough
check SYN,CLU011,CLU022 shipped:bare <<'END'
change.resource = [{ name = 'Web', type = 'Generic Service', group = 'G', service-name = 'W3SVC' }]
[[change.node]]
name = 'N3'
node-id = 2
service = [{ start-type = 'Manual' }, { name = 'W3SVC' }, { name = 'w3svc ' }]
[[change.node]]
name = ' '
END
#> Error    SYN003 s.toml:6: NodeID 2 is given twice
#>          SYN005 s.toml:7: a service has no `name`
#> Try      set `name` to the service name, not the display name
#> Error    SYN003 s.toml:7: the service `w3svc` is listed twice on this node
#> Try      list a service once per node
#> Error    CLU011 s.toml:9: a node has no name
#> Try      add `name = "..."`
notes CLU022
#> info[CLU022]: service `W3SVC` on `N3` has no `start-type` in the file, and may be set to Automatic
#>  --> s.toml:7:48
#>   = help: set the startup type to Manual on every possible owner

## Names that refer to nothing get the nearest name
check SYN shipped:k2 <<'END'
change.checkpoint = [{ resource = 'SISS', key = 'SOFTWARE\Shop' }]
change.ssis = { resource = 'SSIS2', group = 'SQLH' }
change.promise = [{ group = 'SQL', is = 'Online', after = 'any-one-loss' }, { client = 'C2', can = 'list-msdb', after = 'any-one-loss' }]
change.resource = [{ name = 'SQL IP', network = 'Cluster Network 2' }]
change.timings.online = { 'Physical Disc' = '1s' }
change.group = [{ name = 'SQLG', default-owner = 'N3' }]
change.cluster.lower-quorum-priority-node-id = 3
change.assumptions = { or-wiat = 'first', retry-mode = 'twice' }
END
#> Error    SYN006 s.toml:3: no resource is named `SISS`
#> Try      did you mean `SSIS`?
#> Error    SYN006 s.toml:4: no resource is named `SSIS2`
#> Try      did you mean `SSIS`?
#> Error    SYN006 s.toml:4: no role is named `SQLH`
#> Try      did you mean `SQLG`?
#> Error    SYN006 s.toml:5: no role is named `SQL`
#> Try      did you mean `SQLG`?
#> Error    SYN006 s.toml:5: no client is named `C2`
#> Try      did you mean `C1`?
#> Error    SYN006 s.toml:6: no network is named `Cluster Network 2`
#> Try      did you mean `Cluster Network 1`?
#> Error    SYN006 s.toml:7: no resource type is named `Physical Disc`
#> Try      did you mean `Physical Disk`?
#> Error    SYN006 s.toml:8: no node is named `N3`
#> Try      did you mean `N1`?
#> Error    SYN006 s.toml:9: no node has the NodeID 3
#> Try      without `node-id`, a node's NodeID is its position in the file
#> Error    SYN006 s.toml:10: no assumption is named `or-wiat`
#> Try      did you mean `or-wait`?
#> Error    SYN003 s.toml:10: `twice` is not a valid value for `retry-mode`
#> Try      use one of series, once

## An unknown resource type is a warning, with the nearest name
# Tier: thorough
check SYN shipped:k2 "change.resource = [{ name = 'Backup', type = 'Generic Aplication', group = 'SQLG' }]"

#> Warning  SYN006 s.toml:3: `Generic Aplication` is not a resource type that callboard simulates
#> Try      did you mean `Generic Application`?
## Values that Windows shows for "none" are no mistake
# Tier: thorough
check SYN shipped:k2 "change.cluster.lower-quorum-priority-node-id = 0" "change.group = [{ name = 'SQLG', default-owner = -1 }]"
#> NO ERRORS

## A file must have a copy, and lie on a volume of the disk that lists it
check SYN shipped:bare <<'END'
change.resource = [
    { name = 'Witness', file = [{ path = 'Q:\a.xml' }] },
    { name = 'CSV 1', type = 'Physical Disk', group = 'G', volumes = ['C:\ClusterStorage\V1'], folder = [{ path = 'C:\ClusterStorage\V1' }] },
    { name = 'CSV 2', type = 'Physical Disk', group = 'G', volumes = ['t', '1'], folder = [{ path = 'C:\ClusterStorage\V1\Packages' }] },
]
END
#> Error    SYN003 s.toml:4: `Q:\a.xml` is listed under `Witness`, whose volumes are: none
#> Try      correct the path, or list its drive letter or mount point under the disk's `volumes`
#> Error    SYN005 s.toml:4: the file `Q:\a.xml` has no local copy to read
#> Try      add `from = "..."`, relative to this file
#> Error    SYN003 s.toml:6: `C:\ClusterStorage\V1\Packages` is listed under `CSV 2`, whose volumes are: `1`, `T:`
#> Try      correct the path, or list its drive letter or mount point under the disk's `volumes`

## A configuration file on a Cluster Shared Volume is read on every node, whoever owns the disk
configuration c.xml server=SQLV1 'store=S:\Packages'
entry n1.reg 'C:\ClusterStorage\V1\MsDtsSrvr.ini.xml'
cp n1.reg n2.reg
scenario shipped:k2 <<END
$OWN_EXPORTS
change.ssis.intended.configuration-file = 'C:\ClusterStorage\V1\MsDtsSrvr.ini.xml'
expect.final = { SSIS = 'Online@N1 (as-intended)', CSV = 'Online@N2' }
[[change.resource]]
name = 'CSV'
type = 'Physical Disk'
group = 'Cluster Group'
volumes = ['C:\ClusterStorage\V1']
file = [{ path = 'C:\ClusterStorage\V1\MsDtsSrvr.ini.xml', from = 'c.xml' }]
END
callboard run s.toml | head -1
#> PASS  A test: 2 of 2 expectations met

## The quorum type must fit the witness, and Majority fits every one
# Tier: thorough
quorum() { check SYN shipped:"$1" "change.quorum = { $2 }"; }
quorum k2 "quorum-type = 'Majority'"
#> NO ERRORS
quorum m2w "quorum-type = 'Majority'"
#> NO ERRORS
quorum m2w "quorum-type = 'DiskOnly'"
#> Error    SYN003 s.toml:3: quorum type `DiskOnly` does not match this `quorum-resource`
#> Try      remove `quorum-type`; callboard derives it from the witness
quorum m2w "quorum-type = 'Unanimous'"
#> Error    SYN003 s.toml:3: `Unanimous` is not a valid value for this key
#> Try      one of: NodeMajority, NodeAndDiskMajority, NodeAndFileShareMajority, NodeAndCloudMajority, Majority, DiskOnly
quorum m2w "unset = ['quorum-resource']"
#> Error    SYN005 shipped:m2w: this quorum type needs a `quorum-resource`
#> Try      add `quorum-resource = "..."`, a resource of `Cluster Group`
quorum m2w "quorum-resource = 'App'"
#> Error    SYN003 s.toml:3: `App` cannot be a witness
#> Try      a witness is a Physical Disk, a File Share Witness or a Cloud Witness

## Keys of a later release are reported and do nothing
# Tier: thorough
scenario shipped:m2 <<'END'
change.windows-server = '2008 R2'
change.cluster = { cluster-group-wait-delay = 5, group-dependency-timeout = 5, hang-recovery-action = 5 }
END
findings s.toml --only SYN011
#> Warning  SYN011 s.toml:4: `cluster-group-wait-delay` has no effect on Windows Server 2008 R2
#> Try      it needs Windows Server 2012 or later; remove it, or correct `windows-server`
#> Warning  SYN011 s.toml:4: `group-dependency-timeout` has no effect on Windows Server 2008 R2
#> Try      it needs Windows Server 2016 or later; remove it, or correct `windows-server`
#> Warning  SYN011 s.toml:4: `hang-recovery-action = 5` has no effect on Windows Server 2008 R2
#> Try      it needs Windows Server 2012 or later; remove it, or correct `windows-server`
# The default of this release applies, which stops the machine; with 5 nothing would end the hang.
scenario shipped:m3 "change.windows-server = '2008 R2'" "change.cluster.hang-recovery-action = 5" \
    "script = [{ at = '0s', do = 'service-hang', target = 'ClusSvc', node = 'N1' }]" "expect.by = [{ object = 'N1', state = 'Down', within = '80s' }]"
callboard run s.toml | head -1
#> PASS  A test: 1 of 1 expectation met

## Health properties of SQL Server came with 2012, which waits 60 s for a silent server
# Tier: thorough
for release in '2008 R2' 2012; do
    check SYN011 shipped:stand-alone "change.sql-server = '$release'" "change.resource = [{ name = 'SQL Server', failure-condition-level = 3 }]"
done
#> Warning  SYN011 s.toml:4: `failure-condition-level` has no effect on SQL Server 2008 R2
#> Try      it needs SQL Server 2012 or later; remove it, or correct `sql-server`
#> NO ERRORS
scenario shipped:stand-alone "change.sql-server = '2012'" "script = [{ at = '1s', do = 'service-hang', target = 'SQL Server' }]" \
    "expect.by = [{ object = 'SQL Server', state = 'Failed', at = '65s' }]"
callboard run s.toml | head -1
#> PASS  A test: 1 of 1 expectation met

## Values outside their range are refused, and the limit itself is allowed
check SYN shipped:k2 <<'END'
change.network = [{ name = 'Public', role = 2 }]
change.node = [{ name = 'N1', state = 'Down' }]
change.timings.online = { 'Physical Disk' = '366d', 'IP Address' = '367d' }
change.transfer = { package-size = '2 TB', link-speed = 10 }
change.resource = [{ name = 'Disk S', folder = [{ path = 'S:\Packages', grant = [{ to = 'Everyone', rights = ['Wirte'] }] }] }]
END
#> Error    SYN003 s.toml:3: `2` is not a valid value for `role`
#> Try      one of: 0 (None), 1 (Cluster), 3 (ClusterAndClient)
#> Error    SYN003 s.toml:5: this is not a valid timing
#> Try      a number of milliseconds, "5s", { uniform = ["3s", "8s"] } or { exponential = "5s" }, at most a year
#> Error    SYN003 s.toml:6: `2 TB` is not a valid amount
#> Try      1 to 1099511627776 B, or a text with one of the units B, KB, MB, GB
#> Error    SYN003 s.toml:6: `10` is outside the range of this key
#> Try      1000 to 10000000000000 bps, or a text with one of the units bps, Kbps, Mbps, Gbps
#> Error    SYN003 s.toml:7: `Wirte` is not a folder permission
#> Try      did you mean `Write`?
#> Error    SYN003 shipped:k2: `SQLG` is owned by `N1`, which is down
#> Try      set `owner-node` to a node that is up

## Accounts need different names and known flags
check SYN shipped:bare <<'END'
change.directory.account = [
    { name = ' ' },
    { name = 'svc-sql', user-account-control = ['TRUSTED_FOR_DELEGATON'] },
    { name = 'CONTOSO\SVC-SQL' },
]
END
#> Error    SYN005 s.toml:4: an account of the directory has no `name`
#> Try      set `name` to its sAMAccountName
#> Error    SYN003 s.toml:5: `TRUSTED_FOR_DELEGATON` is not a userAccountControl flag that callboard knows
#> Try      did you mean `TRUSTED_FOR_DELEGATION`?
#> Error    SYN003 s.toml:6: the account `SVC-SQL` is listed twice
#> Try      list each account once

## Group sets need different names and roles, and must not wait for themselves
cat > e.toml <<'END'
windows-server = '2022'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
group-set = [
    { groups = ['G'] },
    { name = 'Data', groups = ['g'], depends-on = ['Front'] },
    { name = 'Front', depends-on = ['Data', 'Cache'] },
    { name = 'Alone', depends-on = ['Alone'] },
]
affinity-rule = [{ name = 'Apart', type = 'DifferentNode' }, { name = 'apart' }]
END
findings e.toml --only SYN
#> Error    SYN005 e.toml:5: this group set has no `name`
#> Try      add `name = "..."`
#> Error    SYN003 e.toml:6: `Data` depends on itself
#> Try      remove one `depends-on` to break the cycle
#> Error    SYN003 e.toml:6: `g` is listed twice, but a role can be in only one group set
#> Try      remove one of the entries
#> Error    SYN003 e.toml:7: `Front` depends on itself
#> Try      remove one `depends-on` to break the cycle
#> Error    SYN006 e.toml:7: no group set is named `Cache`
#> Try      known: Data, Front, Alone
#> Error    SYN003 e.toml:8: `Alone` depends on itself
#> Try      remove one `depends-on` to break the cycle
#> Error    SYN003 e.toml:10: more than one affinity rule is named `Apart`
#> Try      give each a different name
#> Error    SYN005 e.toml:10: an affinity rule has no `type`
#> Try      one of: SameNode, DifferentNode, SameFaultDomain, DifferentFaultDomain
#> Error    SYN003 e.toml:10: more than one affinity rule is named `apart`
#> Try      give each a different name

## A promise must say what holds and after what
check SYN shipped:k2 <<'END' | grep -v 'see docs'
change.promise = [
    { resource = 'SSIS', after = 'any-one-loss' },
    { group = 'SQLG', is = 'Online', package = 'CleanUp', after = 'any-one-loss' },
    { client = 'C1', can = 'load-msdb', after = 'any-one-loss' },
    { client = 'C1', can = 'list-msdb', after = 'any-one-los' },
]
END
#> Error    SYN005 s.toml:4: a promise needs `is` with either `resource` or `group`
#> Error    SYN005 s.toml:5: a promise needs `client` and `can` together
#> Error    SYN005 s.toml:6: a promise needs a `package` to load-msdb
#> Error    SYN003 s.toml:7: `any-one-los` is not a valid value for this key
#> Try      did you mean `any-one-loss`?

## Rates need both times, a crew, and verbs that are faults
check SYN shipped:k2 <<'END'
[change.rates]
mttf = '1000h'
crews = 0
failure = [
    { do = 'dns-loss', mttr = '1h' },
    { do = 'ad-loss', mttf = '1h', mttr = '1h', repair = 'singly' },
    { do = 'pause', target = 'N1', mttf = '1h' },
    { do = 'fail', target = 'SSIS', mttf = '1h', mttr = '1h' },
]
END
#> Error    SYN005 s.toml:4: the rates of nodes have only one of `mttf` and `mttr`
#> Try      set both the mean time to failure (`mttf`) and the mean time to repair (`mttr`)
#> Error    SYN003 s.toml:5: repairs need at least one crew
#> Try      set 1 or more, or remove the key so that every repair starts immediately
#> Error    SYN005 s.toml:7: the failure `dns-loss` has no `mttf`
#> Try      set its mean time to failure
#> Error    SYN003 s.toml:8: `singly` is not a repair mode
#> Try      use "together" to repair all targets at once, or "each" to repair them separately
#> Error    SYN003 s.toml:9: `pause` is not a fault
#> Try      one of: node-power-off, network-cut, witness-loss, service-kill, service-hang, dll-hang, disk-path-loss, disk-corrupt, ip-conflict, dns-loss, ad-loss, fail
#> Error    SYN002 s.toml:10: `fail` needs no repair, because it ends immediately
#> Try      remove `mttr`
check SYN shipped:k2 "change.rates = { mttf = 0, mttr = '1h' }"
#> Error    SYN003 s.toml:3: this is not a valid rate
#> Try      a mean such as "1000h", or { fixed = "4h" }, { uniform = ["3h", "8h"] }, { exponential = "4h" }, from a millisecond to ten thousand years

## A recurring package needs a schedule within the limits
# Tier: thorough
runs() { check SYN shipped:k2 "change.rates.package-run = [" "$@" "]"; }
load="target = 'SSIS', package = 'Load'"
runs "{ $load, lasts = { uniform = ['1d', '31d'] } },"
#> Error    SYN005 s.toml:4: a recurring package needs `every`
#> Try      set how often it starts (`every`) and how long it runs (`lasts`)
#> Error    SYN003 s.toml:4: this is not a valid duration for `lasts`
#> Try      a duration such as "1h", or { uniform = ["20min", "2h"] }, { exponential = "1h" }, from a millisecond to 30 days
runs "{ $load, every = '1s', lasts = '30d' }," "{ $load, every = '1s', lasts = '408000s' },"
#> NO ERRORS
runs "{ $load, every = '1s', lasts = '30d' }," "{ $load, every = '1s', lasts = '408001s' },"
#> Error    SYN008 s.toml:4: 3000001 packages would run at the same time; the limit is 3000000
#> Try      remove those that matter least

## A question of a lesson needs 2 to 8 choices, one explanation, and something to simulate
# Tier: thorough
# Writes a lesson whose question has the keys $1 and $2 choices.
lesson() {
    printf "title = 'T'\nabout = 'A'\n[[step]]\nheading = 'H'\n[step.question]\ntext = 'Q'\n$1\nchoice = [\n" > l.toml
    for n in $(seq "$2"); do echo "{ text = 'c', means = '$n'$([ $n = "${3:-1}" ] && echo ", because = 'B'") },"; done >> l.toml
    echo ] >> l.toml
    findings l.toml
}
for choices in 1 2 8 9; do lesson "scenario = 's.toml'\nclient = 'C1'" $choices; done
#> Error    SYN003 l.toml:5: a question needs 2 to 8 choices, each with a different result
#> NO ERRORS
#> NO ERRORS
#> Error    SYN003 l.toml:5: a question needs 2 to 8 choices, each with a different result
lesson "scenario = 's.toml'\nclient = 'C1'\nat = '1s'" 2 none
#> Error    SYN003 l.toml:5: a question needs `scenario` with `client` or `state-of` (and `at`), or `table` with `case`
#>          SYN003 l.toml:5: exactly one choice must have `because`
lesson "scenario = 's.toml'\nstate-of = 'N1'\nat = 'soon'" 2
#> Error    SYN003 l.toml:5: a question needs `scenario` with `client` or `state-of` (and `at`), or `table` with `case`

## A wrong timing that no resource uses gets a warning
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
[timings.online]
'Network Name' = 'nonsense'
'SQL Server' = { uniform = ['2s', '1s'] }
END
callboard validate estate.toml | labelled Verdict Error Warning
#> FIX NEEDED  1 problem in estate.toml
#> Warning  SYN003 estate.toml:4: this is not a valid timing
#> Warning  SYN003 estate.toml:5: this is not a valid timing
#> Warning  CLU009 estate.toml:2: `N1` is the only node, so nothing can fail over
sed -i "2a group = [{ name = 'G' }]\nresource = [{ name = 'R', type = 'network name', group = 'G' }]" estate.toml
callboard validate estate.toml | without_next | grep SYN003
#> Error    SYN003 estate.toml:6: this is not a valid timing
#> Warning  SYN003 estate.toml:7: this is not a valid timing
