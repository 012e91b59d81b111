# What closes the gate of a plan, and what only seems to.

## Each old value that was not read is named once, with the command that reads it
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'G [1]', unknown = ['priority'] }]
resource = [
    { name = 'IP', type = 'IP Address', group = 'G [1]', probe-port = 1, unknown = ['possible-owners', 'restart-action'] },
    { name = 'Name', type = 'Network Name', group = 'G [1]', depends-on = 'IP', unknown = ['host-record-ttl'] },
]
END
sed -E "s/, unknown = [^}]*/ /; s/probe-port = 1/&, restart-delay = 100/" now.toml > new.toml
callboard plan now.toml new.toml --override 'in a hurry' --show gate | sed -n '1p; /^gate/,$p' | grep -vE 'Period|Time|Interval|Action|Threshold|Monitor'
#> NOT READY  blocked until a missing fact is collected
#> gate
#>   Priority of G [1]: not collected. Look up the value, and add it to the current estate file: Get-ClusterGroup | Where-Object { $_.Name.Equals('G [1]') } | Format-List *
#>   RestartDelay of IP: not collected. Look up the value, and add it to the current estate file: Get-ClusterResource -Name 'IP' | Format-List *
#>   Possible owners of IP: not collected. Look up the value, and add it to the current estate file: Get-ClusterResource -Name 'IP' | Get-ClusterOwnerNode | Format-List *
#>   HostRecordTTL of Name: not collected. Look up the value, and add it to the current estate file: Get-ClusterResource -Name 'Name' | Get-ClusterParameter -Name HostRecordTTL | Format-List *
#> [exit 1]

## What a list leaves unread is not taken for missing
cat > now.toml <<'END'
windows-server = '2019'
unknown = ['node', 'resource', 'checkpoint', 'quorum']
node = [{ name = 'N1', unknown = ['state'] }]
group = [{ name = 'G' }]
END
cat > new.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', state = 'Paused' }, { name = 'N2' }]
group = [{ name = 'G' }]
resource = [{ name = 'App', type = 'Generic Application', group = 'G', command-line = 'app' }]
checkpoint = [{ resource = 'App', key = 'SOFTWARE\App' }]
END
callboard plan now.toml new.toml --format json | sed -En '/"unread": \[/,/]/s/^ *"(.*): not collected.*/\1/p'
#> Node N2
#> Witness
#> Resource App
#> Node N1

## A witness that was not read, or whose path was not, is not replaced
# Tier: thorough
cat > new.toml <<'END'
windows-server = '2019'
quorum = { quorum-resource = 'FSW' }
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Cluster Group' }]
resource = [{ name = 'FSW', type = 'File Share Witness', group = 'Cluster Group', share-path = '\\FS1\w' }]
END
gate() { callboard plan "$@" --show gate | sed -n '/^gate/,$p'; }
sed "s/, share-path = '[^']*'//" new.toml > no-path.toml
gate no-path.toml new.toml
#> gate
#>   Witness: not collected. Look up the value, and add it to the current estate file: Get-ClusterQuorum | Format-List *; (Get-ClusterQuorum).QuorumResource | Get-ClusterParameter
#>   Before you start, give the computer account of the cluster Change and Read on the share \\FS1\w.
#> [exit 1]
sed "/^resource/d; s/quorum-resource = 'FSW'/unknown = ['quorum-resource']/" new.toml > unread.toml
gate unread.toml new.toml
#> gate
#>   Witness: not collected. Look up the value, and add it to the current estate file: Get-ClusterQuorum | Format-List *; (Get-ClusterQuorum).QuorumResource | Get-ClusterParameter
#>   Before you start, give the computer account of the cluster Change and Read on the share \\FS1\w.
#> [exit 1]
sed "/^resource/d; /^quorum/d" new.toml > none.toml
{ cat none.toml; echo "unknown = ['quorum']"; } > unread.toml
gate unread.toml new.toml
#> gate
#>   Witness: not collected. Look up the value, and add it to the current estate file: Get-ClusterQuorum | Format-List *; (Get-ClusterQuorum).QuorumResource | Get-ClusterParameter
#>   Before you start, give the computer account of the cluster Change and Read on the share \\FS1\w.
#> [exit 1]

## A new witness needs the path of a share
printf '%s\n' "windows-server = '2019'" "node = [{ name = 'N1' }, { name = 'N2' }]" "group = [{ name = 'Cluster Group' }]" > now.toml
cat now.toml - > new.toml <<'END'
quorum = { quorum-resource = 'FSW' }
resource = [{ name = 'FSW', type = 'File Share Witness', group = 'Cluster Group' }]
END
gate() { callboard plan "$@" --show gate | sed -n '/^gate/,$p'; }
gate now.toml new.toml
#> gate
#>   The desired estate does not say where the witness is: add `share-path`.
#> [exit 1]
sed -i "/^resource/s/ }/, share-path = 'D:\\\\Witness' }/" new.toml
gate now.toml new.toml
#> gate
#>   The witness needs a path like \\SERVER\share, not D:\Witness.
#>   Warning: CLU017: The witness `FSW` has the SharePath `D:\Witness`, which is not a network path.
#>   Before you start, give the computer account of the cluster Change and Read on the share D:\Witness.
#> [exit 1]

## Services, the registry and files that were not read are not changed
echo '<a/>' > a.xml
printf '%s\n' 'Windows Registry Editor Version 5.00' '[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile]' \
    '@="C:\\a.xml"' '[HKEY_LOCAL_MACHINE\SOFTWARE\App]' '"Mode"="new"' > new.reg
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', unknown = ['service', 'file'] }, { name = 'N2' }, { name = 'N3', service = [{ name = 'MsDtsServer130' }] }]
group = [{ name = 'G' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G', unknown = ['volumes'] }]
checkpoint = [{ resource = 'Disk', key = 'SOFTWARE\App' }]
END
cat > new.toml <<'END'
windows-server = '2019'
node = [
    { name = 'N1', registry = 'new.reg', service = [{ name = 'Agent' }], file = [{ path = 'C:\a.xml', from = 'a.xml' }] },
    { name = 'N2', registry = 'new.reg' },
    { name = 'N3', registry = 'new.reg', service = [{ name = 'MsDtsServer130' }] },
]
group = [{ name = 'G' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G', volumes = ['S:'], folder = [{ path = 'S:\Store' }] }]
checkpoint = [{ resource = 'Disk', key = 'SOFTWARE\App' }]
END
callboard plan now.toml new.toml --format json | sed -En '/"unread": \[/,/^    ]/s/^ *"(.*): not collected.*/\1/p'
#> Start type of Agent on N1
#> Service Agent on N1, outside the cluster
#> The setting volumes of the resource Disk
#> File C:\\a.xml on N1
#> Folder S:\\Store on Disk
#> Registry value Mode in SOFTWARE\\App on N1
#> Registry key SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile on N1
#> Registry value Mode in SOFTWARE\\App on N2
#> Registry value Mode in SOFTWARE\\App on N3
#> Registry key SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile on N3

## A stop needs the dependencies of the others in its role, and a start its own
# Tier: thorough
cat > online.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }, { name = 'H' }]
resource = [
    { name = 'App', type = 'Generic Application', group = 'G', state = 'Online', unknown = ['depends-on'] },
    { name = 'Neighbor', type = 'Generic Application', group = 'G', unknown = ['depends-on'] },
    { name = 'Stranger', type = 'Generic Application', group = 'H', unknown = ['depends-on'] },
]
END
sed s/Online/Offline/ online.toml > offline.toml
callboard plan online.toml offline.toml --show gate | sed -n '/^gate/,$p'
#> gate
#>   Dependencies of Neighbor: not collected. Look up the value, and add it to the current estate file: Get-ClusterResource -Name 'Neighbor' | Get-ClusterResourceDependency | Format-List *
#> [exit 1]
callboard plan offline.toml online.toml --show gate | sed -n '/^gate/,$p'
#> gate
#>   Dependencies of App: not collected. Look up the value, and add it to the current estate file: Get-ClusterResource -Name 'App' | Get-ClusterResourceDependency | Format-List *
#> [exit 1]

## A new resource needs what it cannot start without, and nothing that is optional
printf '%s\n' "windows-server = '2019'" "node = [{ name = 'N1' }]" "group = [{ name = 'G' }]" > now.toml
{ cat now.toml; echo "resource = [{ name = 'IP', type = 'IP Address', group = 'G', unknown = ['pending-timeout'] }]"; } > new.toml
callboard plan now.toml new.toml --show gate | sed -n '/^gate/,$p'
#> gate
#>   The new resource IP does not start without its Address: add `address` to the desired estate.
#> [exit 1]

## An address that was wrong or shared before, or is empty, or comes by DHCP, closes no gate
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
network = [{ name = 'LAN', address = '192.0.2.0', address-mask = '255.255.255.0' }]
group = [{ name = 'G' }]
resource = [
    { name = 'Outside', type = 'IP Address', group = 'G', network = 'LAN', address = '198.51.100.1' },
    { name = 'Twin', type = 'IP Address', group = 'G', address = '198.51.100.1' },
    { name = 'Leased 1', type = 'IP Address', group = 'G', network = 'LAN', address = '0.0.0.0' },
    { name = 'Leased 2', type = 'IP Address', group = 'G', network = 'LAN', address = '192.0.2.2' },
    { name = 'Used', type = 'IP Address', group = 'G', address = '192.0.2.3' },
    { name = 'Spare', type = 'IP Address', group = 'G', address = '192.0.2.4', state = 'Offline' },
    { name = 'Emptied', type = 'IP Address', group = 'G', address = '192.0.2.5', state = 'Offline' },
]
END
sed 's/192.0.2.2/0.0.0.0/; s/192.0.2.4/192.0.2.3/; s/192.0.2.5//' now.toml > new.toml
callboard plan now.toml new.toml | head -n 1
#> READY  5 steps, with an outage, takes about 7 s, can be rolled back; however, Emptied and Spare of role G are already offline

## SQL Server may lose one disk with a warning, and all only with an override
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [
    { name = 'Data', type = 'Physical Disk', group = 'G' },
    { name = 'Logs', type = 'Physical Disk', group = 'G' },
    { name = 'IP', type = 'IP Address', group = 'G' },
    { name = 'Name', type = 'Network Name', group = 'G', depends-on = 'IP' },
    { name = 'SQL', type = 'SQL Server', group = 'G', depends-on = ['Data', 'Logs', 'Name'] },
]
END
sed "s/'Data', 'Logs', /'Data', /" now.toml > one.toml
callboard plan now.toml one.toml | labelled Verdict Outage Warning
#> READY  5 steps, with an outage, can be rolled back
#> Outage   SQL is offline for as long as the manual steps take
#> Warning  `SQL` does not depend on `Logs`, so a move can take that disk away while SQL Server writes to it. (CLU036)
#>          a problem afterwards: the whole cluster can stop if N1 fails, because it has no other server
sed "s/'Data', 'Logs', //" now.toml > none.toml
callboard plan now.toml none.toml --show gate | sed -n '/^gate/,$p'
#> gate
#>   The plan introduces the warning CLU035: `SQL` depends on no disk, so it can start before `Data` and `Logs` and lose its databases at a move.
#> [exit 1]

## A step that loses quorum closes the gate
cat > now.toml <<'END'
windows-server = '2019'
cluster = { dynamic-quorum = 0 }
node = [{ name = 'N1' }, { name = 'N2' }]
END
callboard plan now.toml --change patch --update KB1 --show gate | sed -n '/^gate/,$p'
#> gate
#>   In step 2 the cluster loses quorum.
#>   In step 5 the cluster loses quorum.
#> [exit 1]

## An error that the plan brings closes the gate, even if it is acknowledged
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [
    { name = 'IP', type = 'IP Address', group = 'G' },
    { name = 'Name', type = 'Network Name', group = 'G', depends-on = 'IP' },
]
END
sed "s/, depends-on = 'IP'//" now.toml > new.toml
echo "acknowledge = [{ rule = 'CLU016', reason = 'change 4711' }]" >> new.toml
callboard plan now.toml new.toml | labelled Unknown Problem
#> Problem  The plan introduces the error CLU016: Network Name `Name` cannot come online, because it depends on no IP Address.

## A role that fails on a node already today closes no gate
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'Web', start-type = 'Manual' }] }, { name = 'N2', service = [{ name = 'Web', start-type = 'Disabled' }] }]
group = [{ name = 'G', owner-node = 'N1' }]
resource = [{ name = 'Web', type = 'Generic Service', group = 'G', service-name = 'Web', restart-action = 1, restart-delay = 100 }]
END
sed s/100/200/ now.toml > new.toml
callboard plan now.toml new.toml | head -n 1
#> READY  1 step, no outage, takes about 1 s, can be rolled back

## A promise about two faults is tried with two, and one about any number stays open
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }, { name = 'N4' }, { name = 'N5' }]
group = [{ name = 'G', owner-node = 'N1' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G', possible-owners = ['N1', 'N2', 'N3'] }]
promise = [{ group = 'G', is = 'Online', after = 'any-two-losses' }]
END
sed "s/, 'N3'\]/]/" now.toml > new.toml
callboard plan now.toml new.toml --show gate | sed -n '/^gate/,$p'
#> gate
#>   A recovery objective that is met today would be missed: G is Online eventually after losing two nodes.
#> [exit 1]
sed s/any-two-losses/any-losses/ now.toml > any.toml
sed "s/'N3'\]/'N3', 'N4']/" any.toml > new.toml
callboard plan any.toml new.toml | labelled Unknown Problem
#> Unknown  whether this objective is met in every case: G is Online eventually after losing nodes; run `callboard sweep` on the desired estate

## A promise about any fault is also tried with the failure of a resource, even if only the desired estate makes it
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
network = [{ name = 'LAN' }, { name = 'Heartbeat' }]
group = [{ name = 'G', owner-node = 'N1' }]
resource = [{ name = 'App', type = 'Generic Application', group = 'G', restart-action = 2 }]
END
sed 's/restart-action = 2/restart-action = 0/' now.toml > new.toml
echo "promise = [{ group = 'G', is = 'Online', within = '10min', after = 'any-one-fault' }]" >> new.toml
callboard plan now.toml new.toml --show gate | sed -n '/^gate/,$p'
#> gate
#>   A recovery objective that is met today would be missed: G is Online within 600s after one fault.
#>   Warning: CLU081: The cluster never restarts `App` after a failure, because its RestartAction is 0.
#> [exit 1]

## The limit is 1,000 settings
# Tier: thorough
roles() {
    echo "windows-server = '2019'"
    echo "node = [{ name = 'N1' }]"
    for number in $(seq 143); do printf '[[group]]\nname = "G%s"\n%b' "$number" "$1"; done
}
roles '' > now.toml
roles 'priority = 0\nfailover-period = 1\nfailover-threshold = 1\nauto-failback-type = 1\nfailback-window-start = 1\nfailback-window-end = 2\nresiliency-period = 1\n' > new.toml
callboard plan now.toml new.toml
#> error: the estates differ in 1001 settings, and the limit is 1000; make several plans
#> [exit 2]
# One setting fewer. A cluster that is down refuses the first step, so nothing long is rehearsed.
sed -i "s/'N1'/&, state = 'Down'/" now.toml new.toml
sed -i '$d' new.toml
callboard plan now.toml new.toml | labelled Verdict Problem
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  The step "Change 7 settings of G1" cannot be done: the cluster is down.

## Unread class names say nothing against a role whose other properties were read
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G', failover-period = 6, unknown = ['anti-affinity-class-names'] }]
END
sed 's/= 6/&, priority = 3000/' now.toml > new.toml
callboard plan now.toml new.toml | head -n 1
#> READY  1 step, no outage, takes about 1 s, can be rolled back

## A role is not moved to where none of its addresses can be online
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
network = [{ name = 'LAN' }, { name = 'East', nodes = ['N1'] }, { name = 'West', nodes = ['N2'] }]
group = [{ name = 'G', owner-node = 'N1' }]
resource = [
    { name = 'A', type = 'IP Address', group = 'G', network = 'East' },
    { name = 'B', type = 'IP Address', group = 'G', network = 'West' },
    { name = 'Name', type = 'Network Name', group = 'G', depends-on = '[A] or [B]' },
]
END
sed "s/owner-node = 'N1'/owner-node = 'N3'/" now.toml > new.toml
callboard plan now.toml new.toml --show gate | sed -n '/^gate/,$p'
#> gate
#>   Step 2 takes G to N3, but the role has no IP address in the subnet of N3. To fix it, give "G" an address in the subnet of N3, or remove N3 from the possible owners.
#>   The desired estate has the role G on N3, where Name cannot be online. Look at `owner-node`, possible owners, networks and services.
#>   The plan leaves Name offline.
#> [exit 1]

## Steps that do not end in the desired estate close the gate for good
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2', state = 'Up' }]
group = [{ name = 'G', owner-node = 'N1' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G' }]
END
# The drain takes the role away again.
sed "s/Up/Paused/; s/owner-node = 'N1'/owner-node = 'N2'/" now.toml > new.toml
callboard plan now.toml new.toml --override 'in a hurry' --show gate | sed -n '/^gate/,$p'
#> gate
#>   Owner node of G ends as N1, not as N2.
#>   Warning: Afterwards the loss of N1 leaves Disk offline.
#>   Warning: While N2 is paused or down, G could stop working if N1 fails.
#> [exit 1]

## No way out of a failure counts on the node that was lost
callboard plan shipped:m2 --change patch --update KB1 --show gate | sed -n '/^gate/,$p'
#> gate
#>   If N1 is lost in step 4, App would stay offline until that is repaired. Make sure first that another node can take over.
#>   Warning: While N2 is paused or down, the whole cluster could stop if N1 fails.
#>   Warning: While N1 is paused or down, the whole cluster could stop if N2 fails.
#>   G ends up on N2. To move it back, plan with --fail-back.
#> [exit 1]

## A new role is not blamed for the wrong configuration of SSIS in another
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
cp k2/server-is-dot.ini.xml k2/MsDtsSrvr.ini.xml
{ cat ssis-same-role.toml; printf '%s\n' '[[group]]' "name = 'Reports'"; } > new.toml
callboard plan ssis-same-role.toml new.toml | head -n 1
#> READY  1 step, no outage, takes about 1 s, can be rolled back

## A step in the role of SSIS that breaks a promise to a client says so
# Tier: thorough
take scenarios/estates/ssis-own-role.toml scenarios/estates/k2d scenarios/estates/k2
printf '%s\n' '[[promise]]' "client = 'C1'" "can = 'list-file-system'" "after = 'any-one-loss'" >> ssis-own-role.toml
sed "/^name = \"SSIS\"/a possible-owners = ['N2']" ssis-own-role.toml > new.toml
callboard plan ssis-own-role.toml new.toml --show failures | grep -A1 'If you stop here'
#>      If you stop here: Nothing is offline. The cluster has 3 of 3 votes, and needs 2.
#>        A recovery objective is missed: C1 can list packages in the package folder eventually after losing a node.

## An error that a plan brings names the file as the user knows it
# Tier: thorough
echo '<a/>' > a.xml
printf '%s\n' "windows-server = '2019'" "node = [{ name = 'N1' }]" > current.toml
cat > new.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', file = [{ path = 'C:\Store\a.xml', from = 'a.xml' }] }]
END
callboard plan current.toml new.toml | grep SSIS021
#> Problem  The plan introduces the error SSIS021: `C:\Store\a.xml` is not a configuration file of the SSIS service.

## A step that breaks a chain of calls blocks the plan, with the client and the cause
# Tier: thorough
take scenarios/estates/double-hop/listener-with-two-accounts.toml
# Step 6 fails over to N2, whose account does not have the listener's SPN.
callboard plan listener-with-two-accounts.toml --change patch | labelled Verdict Problem Cause
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  in step 6, an authentication path breaks: with Sales on N2, Anna cannot log on to Orders on N2
#> Cause    the ticket for MSSQLSvc/SALESLSN.contoso.example:1433 is encrypted for CONTOSO\svc-sql1, but Orders decrypts it with the key of CONTOSO\svc-sql2 (KRB_AP_ERR_MODIFIED)
#>          authentication breaks if N1 fails: with Sales on N2, Anna cannot log on to Orders on N2
sed 's/svc-sql2/svc-sql1/' listener-with-two-accounts.toml > one-account.toml
callboard plan one-account.toml --change patch --format json | awk '/"client-refused"/ { n++ } END { print n + 0 }'
#> 0
