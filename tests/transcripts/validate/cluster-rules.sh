# What validate says of roles, resources, the witness and the registry of a cluster, whatever it runs.

## A failback window needs hours from 0 to 23, and failback counts however it is allowed
# Tier: thorough
check CLU006 shipped:bare <<'END' | grep -vE '^(Fix|Try)'
change.group = [
    { name = 'G', failback-window-start = 22, failback-window-end = 24 },
    { name = 'H', auto-failback-type = 'allow' },
    { name = 'I', auto-failback-type = true },
    { name = 'J', auto-failback-type = 'Prevent' },
]
END
#> Warning  CLU006 s.toml:4: role `G` has the hour 24 in its failback window, which is not from 0 to 23
#> Warning  CLU006 s.toml:5: role `H` allows failback, which has no effect because it has no preferred owners
#>          CLU006 s.toml:6: role `I` allows failback, which has no effect because it has no preferred owners

## A failback window with the hour 24 is no window, so the role fails back at once
# Tier: thorough
scenario shipped:n3 <<'END'
change.group = [{ name = 'A', preferred-owners = ['N1'], auto-failback-type = 1, failback-window-start = 22, failback-window-end = 24 }]
script = [{ at = '0s', do = 'node-power-off', target = 'N1', lasts = '1min' }]
expect.final = { A = 'Online@N1' }
END
callboard run s.toml | head -1
#> PASS  A test: 1 of 1 expectation met

## FailureConditionLevel 0 is excused only by a maintenance mode other than 0
# Tier: thorough
for mode in 0 1; do
    check CLU023 shipped:k2 "change.resource = [{ name = 'SQL Server', failure-condition-level = 0, maintenance-mode = $mode }]"
done
#> Problem  the cluster never restarts "SQL Server" or fails it over when it fails, because its FailureConditionLevel is 0 (CLU023)
#>          see s.toml:3
#> Try      set FailureConditionLevel back to 3 (the default) after the maintenance
#> NO ERRORS

## A role with one owner gets the advice for availability groups only if the group itself is the limit
# Tier: thorough
with_owners() {
    check CLU003 shipped:bare "change.resource = [{ name = 'AG', type = 'SQL Server Availability Group', group = 'G', possible-owners = [$1] }," \
        "{ name = 'IP', type = 'IP Address', group = 'G', possible-owners = ['N1'] }]"
}
with_owners "'N1'"
#> Warning  CLU003 shipped:bare: only `N1` can own role `G`: if that node fails, the role cannot fail over
#> Try      in SQL Server, give it a synchronous replica with automatic failover, or acknowledge CLU003
with_owners "'N1', 'N2'"
#> Warning  CLU003 shipped:bare: only `N1` can own role `G`: if that node fails, the role cannot fail over
#> Try      allow its listener and addresses on the node of every replica, as SQL Server does

## A role without any owner shows which resource has none
scenario shipped:bare "change.resource = [{ name = 'App', type = 'Generic Application', group = 'G', possible-owners = ['Elsewhere'] }]"
labels CLU002
#> has no possible owner

## A cycle is reported at the dependency that closes it
check CLU001 shipped:bare <<'END'
change.resource = [
    { name = 'Disk', type = 'Physical Disk', group = 'G', depends-on = ['Disk'] },
    { name = 'Front', type = 'Generic Application', group = 'G', depends-on = [
        'Disk',
        'Back',
    ] },
    { name = 'Back', type = 'Generic Application', group = 'G', depends-on = ['Front'] },
]
END
#> Error    CLU001 s.toml:4: `Disk` depends on itself
#>          CLU001 s.toml:7: `Front` and `Back` depend on each other, so none of them can come online
#> Try      remove one dependency of the cycle

## A role that overloads the only other node that is up is reported once
check CLU008 shipped:n3 <<'END'
change.nodes.capacity.cpu = 4
change.node = [{ name = 'N3', state = 'Down' }, { name = 'N2', capacity.cpu = 2 }]
change.resource = [{ name = 'a1', load.cpu = 3 }]
END
#> Warning  CLU008 s.toml:4: if `N1` fails, the load of a1 is 3 cpu on `N2`, which has only 2
#> Try      add capacity to the node, lower the load, or keep a role off this node

## A network name in the core group is foreign only if the cluster's own name is there too
# Tier: thorough
names() {
    scenario shipped:bare "change.resource = [{ name = 'Files', type = 'Network Name', group = 'Cluster Group' }," \
        "{ name = 'Clustername', type = 'Network Name', dns-name = '$1', group = '$2' }]"
    findings s.toml --only CLU026 | head -3
}
names bare 'Cluster Group'
#> Warning  CLU026 s.toml:3: `Files` is in the core group `Cluster Group`, so its failure can move the cluster name and the witness
#> Try      move the resource to another role
names other 'Cluster Group'
#> NO ERRORS
names bare G
#> NO ERRORS

## PendingTimeout is compared with the DeadlockTimeout of the resource's own type
# Tier: thorough
check CLU013 shipped:bare <<'END'
change.resource-type = [{ name = 'Physical Disk', deadlock-timeout = '1min' }]
change.resource = [{ name = 'App', type = 'Generic Service', service-name = 'App', group = 'G', pending-timeout = '4min' }]
END
#> Warning  CLU013 s.toml:3: PendingTimeout of `Witness` is 3 min, but DeadlockTimeout limits it to 1 min
#> Try      raise DeadlockTimeout to the same value, or lower PendingTimeout

## A retry period of 0 is always too short, and one of "never" is long enough for any restart period
# Tier: thorough
check CLU014 shipped:k2 <<'END'
change.resource = [
    { name = 'SSIS', retry-period-on-failure = 0, restart-period = 0 },
    { name = 'SQL IP', retry-period-on-failure = 1, restart-period = 0 },
    { name = 'SQLV1', retry-period-on-failure = -1, restart-period = '49d' },
]
END
#> Warning  CLU014 s.toml:4: RetryPeriodOnFailure of `SSIS` (0 s) is too short for its RestartPeriod (0 s)
#> Try      set RetryPeriodOnFailure to at least RestartPeriod, in whole minutes

## A distributed network name serves a transaction coordinator as its name
# Tier: thorough
check CLU016 shipped:bare <<'END'
change.resource = [
    { name = 'DNN', type = 'Distributed Network Name', group = 'G' },
    { name = 'DTC', type = 'Distributed Transaction Coordinator', group = 'G', depends-on = ['DNN'] },
]
END
#> Error    CLU016 s.toml:5: Distributed Transaction Coordinator `DTC` cannot come online, because it depends on no Physical Disk
#> Try      add a Physical Disk of the same role to its dependencies

## An address without a network counts unless it is stated to be offline
# Tier: thorough
with_state() {
    check CLU028 shipped:bare "change.network = [{ name = 'Public', nodes = ['N1'] }, { name = 'Private', role = 1 }]" \
        "change.resource = [{ name = 'IP', type = 'IP Address', group = 'G', state = '$1' }]"
}
with_state Online
#> Warning  CLU028 s.toml:4: role `G` cannot come online on N2, because `N2` has no client network for `IP`
#> Try      give the role an address in a client network of each owner, joined by `or`, or remove those possible owners
with_state Offline
#>

## An unused disk in the role of SQL Server is not said to stay behind
# Tier: thorough
check CLU027 shipped:stand-alone "change.resource = [{ name = 'SQL Server', depends-on = ['SQLV1'] }]"
#> NO ERRORS

## A service that SQL Server depends on is no side service
# Tier: thorough
check CLU030 shipped:stand-alone <<'END'
change.resource = [
    { name = 'Keys', type = 'Generic Application', group = 'SQLG' },
    { name = 'Backup', type = 'Generic Application', group = 'SQLG' },
    { name = 'SQL Server', depends-on = ['Disk S', 'SQLV1', 'Keys'] },
]
END
#> Warning  CLU030 s.toml:5: by default, repeated failures of `Backup` fail over its whole role and interrupt `SQL Server`
#> Try      set its RestartAction to 1 (`restart-action = 1`), or give it a separate role

## Only enabled rules for different nodes keep roles apart, and only roles with resources count, each once
check CLU018 shipped:bare <<'END'
change.windows-server = '2022'
change.cluster.cluster-enforced-anti-affinity = 1
change.group = [{ name = 'G', anti-affinity-class-names = ['Web', 'web'] }, { name = 'H' }, { name = 'Empty' }]
change.resource = [{ name = 'g', type = 'Generic Application', group = 'G' }, { name = 'h', type = 'Generic Application', group = 'H' }]
change.affinity-rule = [
    { name = 'Apart', type = 'DifferentNode', groups = ['G', 'H', 'Empty'] },
    { name = 'Disabled', type = 'DifferentNode', groups = ['G', 'H'], enabled = 0 },
    { name = 'Together', type = 'SameNode', groups = ['G', 'H'] },
]
END
#> Warning  CLU018 s.toml:8: anti-affinity `Apart` needs a separate node for each of G, H and has only 2, so one stays offline if a node fails (event 1639)
#> Try      add a node, or set ClusterEnforcedAntiAffinity to 0 so that they can share one

## A disk witness must be in the core group, have NTFS or ReFS, and hold no files
# Tier: thorough
check CLU017 shipped:k2 <<'END'
change.resource = [{ name = 'Witness', group = 'SQLG', file-system = 'FAT32', folder = [{ path = 'Q:\Packages' }] }]
END
#> Warning  CLU017 s.toml:3: the witness `Witness` is in role `SQLG`, not in the core group
#> Try      use a witness in `Cluster Group` that no role uses
#> Warning  CLU017 s.toml:3: the witness `Witness` is formatted with FAT32
#> Try      use a disk with NTFS, or with ReFS on Windows Server 2012 and later
#> Warning  CLU017 s.toml:3: the witness `Witness` holds files of a role
#> Try      move the files to a disk of their role

## The site of a witness is that of its own share, and matters to a cluster of two sites
# Tier: thorough
with_sites() {
    check CLU007,CLU017 shipped:m4w <<END
change.windows-server = '2019'
change.node = [{ name = 'N1', site = 'East' }, { name = 'N2', site = 'East' }, { name = 'N3', site = 'West' }, { name = 'N4', site = '$1' }]
change.share = [{ path = '\\\\FS1\\ssis', site = 'North' }, { path = '\\\\FS2\\witness', site = 'East' }]
change.resource = [{ name = 'Witness', share-path = '\\\\FS2\\witness' }]
END
}
with_sites West
#> Warning  CLU017 s.toml:6: the witness `Witness` is in site `East`, so it fails together with the nodes there
#> Try      if roles must fail over between the sites by themselves, move the witness to a third site; otherwise it belongs in the main site
#> Warning  CLU007 shipped:m4w: the cluster can stop if it loses site `East` with the witness in it
#> Try      move the witness to a separate site
with_sites South
#> Warning  CLU007 shipped:m4w: the cluster can stop if it loses site `East` with the witness in it
#> Try      move the witness to a separate site

## The loss of quorum is reported at the step that causes it, not at a client's request in between
# Tier: thorough
check CLU007 shipped:k2 <<'END'
script = [
    { at = '0s', do = 'witness-loss' },
    { at = '60s', do = 'node-power-off', target = 'N2' },
    { at = '61s', do = 'client-list', target = 'C1', store = 'msdb' },
]
END
#> Error    CLU007 s.toml:5: at 1 min 5.6 s the cluster stops: the remaining nodes have 0 of 1 votes and need 1
#> Try      keep the witness online, reorder the steps, or leave more time between them

## Registry settings that differ are shown only if both are numbers, because text may be a secret
# Tier: thorough
key='SYSTEM\CurrentControlSet\Services\App\Parameters'
registry n1.reg "$key" '@="a"' "$key" '"Port"=dword:50' "$key" '"Pin"="1234"' "$key" '"Code"=dword:1' \
    "$key" '"Key"=hex:0a,0b' "$key" '"Host"="web"'
registry n2.reg "$key" '@="b"' "$key" '"Port"=dword:51' "$key" '"Pin"=dword:1' "$key" '"Code"="1234"' \
    "$key" '"Key"=hex:0a,0c' "$key" '"Host"="WEB"'
with_checkpoint_of() {
    check CLU029 shipped:bare "$OWN_EXPORTS" "change.checkpoint = [{ resource = '$1', key = '$key' }]" \
        "change.resource = [{ name = 'App', type = 'Generic Service', service-name = 'App', group = 'G' }]" | grep -vE '^(Fix|Try)'
}
# The checkpoint of another role does not help.
with_checkpoint_of Witness
#> Warning  CLU029 s.toml:3: the registry value `(Default)` differs between `N1` and `N2`, and no checkpoint of `App` covers it
#>          CLU029 s.toml:3: the registry value `Code` differs between `N1` and `N2`, and no checkpoint of `App` covers it
#>          CLU029 s.toml:3: the registry value `Key` differs between `N1` and `N2`, and no checkpoint of `App` covers it
#>          CLU029 s.toml:3: the registry value `Pin` differs between `N1` and `N2`, and no checkpoint of `App` covers it
#>          CLU029 s.toml:3: the registry value `Port` is 80 on `N1` but 81 on `N2`, and no checkpoint of `App` covers it
with_checkpoint_of App
#> NO ERRORS

## The key of an instance is found under any instance ID, and one that nothing names is not dropped
# Tier: thorough
sql='SOFTWARE\Microsoft\Microsoft SQL Server'
with_key() {
    key=$1 && shift
    for node in 1 2; do registry n$node.reg "$key\\MSSQLServer" "\"LoginMode\"=dword:$node" "$@"; done
    check CLU029 shipped:stand-alone "$OWN_EXPORTS" | head -1
}
with_key "$sql\\MSSQL13.PROD07" "$sql\\Instance Names\\SQL" '"MSSQLSERVER"="MSSQL13.PROD07"'
#> Warning  CLU029 s.toml:3: the registry value `LoginMode` is 1 on `N1` but 2 on `N2`, and no checkpoint of `SQL Server` covers it
with_key "$sql\\MSSQL.1" "$sql\\MSSQL.1" '@="MSSQLSERVER"'
#> Warning  CLU029 s.toml:3: the registry value `LoginMode` is 1 on `N1` but 2 on `N2`, and no checkpoint of `SQL Server` covers it
with_key 'SOFTWARE\Wow6432Node\Microsoft\Microsoft SQL Server\MSSQL10_50.MSSQLSERVER'
#> Warning  CLU029 s.toml:3: the registry value `LoginMode` is 1 on `N1` but 2 on `N2`, and no checkpoint of `SQL Server` covers it
with_key "$sql\\MSSQL13.PROD07"
#> Warning  CLU029 s.toml:3: the registry value `LoginMode` is 1 on `N1` but 2 on `N2`, and the exports do not say whether its key belongs to `SQL Server`
with_key "$sql\\MSSQL13.PROD07" "$sql\\Instance Names\\SQL" '"OTHER"="MSSQL13.PROD07"'
#> NO ERRORS

## Of the registry of SQL Server only settings are compared, not what it records
key='SOFTWARE\Microsoft\Microsoft SQL Server\MSSQL13.MSSQLSERVER'
for node in 1 2; do
    value="\"Value\"=dword:$node"
    registry n$node.reg "$key\\MSSQLServer" "\"LoginMode\"=dword:$node" "$key\\MSSQLServer\\CurrentVersion" "$value" "$key\\Setup" "$value"
done
check CLU029 shipped:stand-alone "$OWN_EXPORTS"
#> Warning  CLU029 s.toml:3: the registry value `LoginMode` is 1 on `N1` but 2 on `N2`, and no checkpoint of `SQL Server` covers it
#> Try      make `SOFTWARE\Microsoft\Microsoft SQL Server\MSSQL13.MSSQLSERVER\MSSQLServer` the same on every possible owner, or add it as a registry checkpoint

## A rule is explained by its name in any letter case
# Tier: thorough
callboard explain Double-Hop | head -1
#> # DEL001 · double-hop

## An acknowledgment counts in any letter case; one that can't apply or names no rule is reported
# Tier: thorough
check SYN,CLU003,CLU016 shipped:bare <<'END'
change.resource = [{ name = 'Files', type = 'Network Name', group = 'G', possible-owners = ['N1'] }]
change.acknowledge = [
    { rule = 'clu003', reason = 'a test system' },
    { rule = 'CLU016', reason = 'the address comes later' },
    { rule = 'CLU009', reason = 'once there was one node' },
    { rule = 'CLU999', reason = 'a slip' },
    { reason = 'no rule' },
]
END
#> Error    SYN006 s.toml:8: no rule is named `CLU999`
#> Try      did you mean `CLU009`?
#> Error    SYN005 s.toml:9: an acknowledgment has no `rule`
#> Try      name the rule: `rule = "SSIS001"`
#> Error    CLU016 s.toml:3: Network Name `Files` cannot come online, because it depends on no IP Address
#> Try      add an IP Address of the same role to its dependencies
notes SYN012,CLU009,CLU016,CLU003
#> info[SYN012]: the acknowledgment of CLU016 does not apply to an error
#>  --> s.toml:6:14
#>   = help: you can acknowledge only warnings; fix the error, or skip the rule with --ignore
#> info[SYN012]: the acknowledgment of CLU009 matches no finding
#>  --> s.toml:7:14
#>   = help: remove it if you no longer need it
#> info[CLU003]: only `N1` can own role `G`: if that node fails, the role cannot fail over
#>    = help: acknowledged: a test system

## An address without a network fails a scenario only with a stricter --fail-on, because the run shows it
# Tier: thorough
scenario shipped:bare "change.network = [{ name = 'Private', role = 1 }]" "expect.final = { N1 = 'Up' }" \
    "change.resource = [{ name = 'IP', type = 'IP Address', group = 'G' }]"
callboard run s.toml | head -1
#> PASS  A test: 1 of 1 expectation met
callboard run s.toml --fail-on warning | grep -e ^FAIL -e CLU028
#> FAIL  validation finds 1 error; 1 of 1 expectation met in `A test`
#> Error    role G cannot come online on any node, because N1 has no client network for IP (CLU028)

## The default RestartPeriod is that of the release
# Tier: thorough
check CLU014 shipped:k2 "change.windows-server = '2025'" "change.resource = [{ name = 'SSIS', retry-period-on-failure = '10min' }]"
#>

## A witness on an address of the cluster itself is reported
for host in 192.0.2.10 127.0.0.1; do
    check CLU017 shipped:k2 "change.quorum = { quorum-type = 'Majority', quorum-resource = 'W' }" \
        "change.resource = [{ name = 'W', type = 'File Share Witness', group = 'Cluster Group', share-path = '\\\\$host\\w' }]"
done
#> Warning  CLU017 s.toml:4: the witness `W` is a share on `192.0.2.10`, which is online only while this cluster runs
#> Try      use a share on a file server outside the cluster
#> Warning  CLU017 s.toml:4: the witness `W` is a share on the node `localhost`, so it fails together with that node
#> Try      use a share on a file server outside the cluster

## The site of a witness is not that of a share whose name begins alike
# Tier: thorough
check CLU007,CLU017 shipped:m4w <<'END'
change.windows-server = '2019'
change.node = [{ name = 'N1', site = 'East' }, { name = 'N2', site = 'East' }, { name = 'N3', site = 'West' }, { name = 'N4', site = 'West' }]
change.share = [{ path = '\\FS1\witness', site = 'North' }, { path = '\\FS1\witness2', site = 'East' }]
change.resource = [{ name = 'Witness', share-path = '\\FS1\witness2' }]
END
#> Warning  CLU017 s.toml:6: the witness `Witness` is in site `East`, so it fails together with the nodes there
#> Try      if roles must fail over between the sites by themselves, move the witness to a third site; otherwise it belongs in the main site
#> Warning  CLU007 shipped:m4w: the cluster can stop if it loses site `East` with the witness in it
#> Try      move the witness to a separate site

## Each repeated checkpoint is reported, also after another resource has taken the key
# Tier: thorough
cat > k.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'A', type = 'Generic Application', group = 'G' }, { name = 'B', type = 'Generic Application', group = 'G' }]
checkpoint = [
    { resource = 'A', key = 'SOFTWARE\One' },
    { resource = 'A', key = 'software\one' },
    { resource = 'B', key = 'SOFTWARE\ONE' },
    { resource = 'A', key = 'Software\One' },
    { resource = 'B', key = 'SOFTWARE\Two' },
]
END
callboard validate k.toml | grep -o 'CLU0\(19\|25\) *k.toml:[0-9]*'
#> CLU019 k.toml:7
#> CLU019 k.toml:9
#> CLU025 k.toml:8
#> CLU025 k.toml:9
