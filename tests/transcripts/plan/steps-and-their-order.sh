# Which steps two estates lead to, in which order, and what is left to a person.

## What no step can set is named, unless it only states the default
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'Agent' }] }, { name = 'N2' }]
group = [{ name = 'G', owner-node = 'N1' }]
resource = [{ name = 'A', type = 'Physical Disk', group = 'G' }, { name = 'B', type = 'Physical Disk', group = 'G' }]
END
cat > new.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', node-id = 1, service = [{ name = 'Agent', restart-service-after = '60s' }] }, { name = 'N2' }]
group = [{ name = 'G', owner-node = 'N1', default-owner = 'N2', persistent-state = 1 }]
resource = [
    { name = 'A', type = 'Physical Disk', group = 'G', persistent-state = true },
    { name = 'B', type = 'Physical Disk', group = 'G', persistent-state = 0 },
]
END
callboard plan now.toml new.toml | without_basis
#> NO STEPS  the plan leaves out 3 settings that you edited
#>
#> Caution  Left out, and not rehearsed: change restart-service-after of service Agent of node N1 to 60s.
#>          Left out, and not rehearsed: change persistent-state of resource B to 0; to stop or start a resource, change its `state`.
#>          Left out, and not rehearsed: change default-owner of role G to N2; the cluster sets that itself.
#>
#> Next     make these changes by hand, or take them out of the desired estate

## The same share under another name is the same witness
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
quorum = { quorum-resource = 'FSW' }
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Cluster Group' }]
resource = [{ name = 'FSW', type = 'File Share Witness', group = 'Cluster Group', share-path = '\\FS1\old' }]
END
sed s/FSW/Witness/ now.toml > renamed.toml
callboard plan now.toml renamed.toml | without_basis
#> NO STEPS  nothing to change by script; the rest is manual work
#>
#> Next     Rename the witness FSW to Witness, if you want that name.
sed s/old/new/ renamed.toml > moved.toml
callboard plan now.toml moved.toml --show steps | sed -n '1p; /^steps/,$p'
#> READY  1 step, no outage, takes about 1 s, can be rolled back
#> steps
#>   1. Make the share \\FS1\new the witness (script, 1 s)
#>      Witness: the share \\FS1\old -> the share \\FS1\new
#>      Interrupts nothing. Rollback: back to the share \\FS1\old.

## A new disk becomes the witness from Available Storage, and one that is there needs no move
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Cluster Group' }, { name = 'Available Storage' }]
END
cat now.toml - > new.toml <<'END'
quorum = { quorum-resource = 'Q' }
resource = [{ name = 'Q', type = 'Physical Disk', group = 'Cluster Group' }]
END
callboard plan now.toml new.toml | sed -n '1p; /^[0-9]/p'
#> READY  3 steps, no outage, can be rolled back
#> 1  Create the resource Q in the role Available Storage, offline  manual  -           remove it
#> 2  Bring Q online                                                script  -           stop it
#> 3  Make the disk Q the witness                                   script  -           remove it
echo "resource = [{ name = 'Q', type = 'Physical Disk', group = 'Available Storage' }]" >> now.toml
sed -i "/^quorum/s/ }/, quorum-type = 'DiskOnly' }/" new.toml
callboard plan now.toml new.toml --show steps | sed -n '/^steps/,$p'
#> steps
#>   1. Make only the disk Q the witness (script, 1 s)
#>      Witness: none -> only the disk Q
#>      Interrupts nothing. Rollback: remove it.

## A person connects and disconnects networks, but not for a node that joins
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
network = [{ name = 'LAN', nodes = ['N1', 'N2'] }, { name = 'Old' }]
END
sed "s/Old/New/; s/'N2'\]/'N2', 'N3']/; s/{ name = 'N2' }/&, { name = 'N3', service = [{ name = 'Agent' }] }/" now.toml > new.toml
callboard plan now.toml new.toml | sed -n '1p; /^[0-9]/p'
#> UNKNOWN  whether the plan is safe: 3 steps, outage unknown, can be rolled back
#> 1  Connect the network New     manual  -              remove it
#> 2  Add the node N3             script  -              evict it
#> 3  Disconnect the network Old  manual  not simulated  add it again

## A role without a stated owner stays on a node that was paused, and leaves one that is to be
# Tier: thorough
cat > up.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', state = 'Up' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'G', owner-node = 'N1' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G' }]
END
sed s/Up/Paused/ up.toml > paused.toml
sed "s/, owner-node = 'N1'//" paused.toml > anywhere.toml
callboard plan paused.toml anywhere.toml | head -n 1
#> NOTHING TO DO  the cluster is already in the desired state
callboard plan up.toml anywhere.toml | grep '^[0-9]'
#> 1  Move the role G to N2  script  Disk (4 s)  back to N1
#> 2  Drain N1               script  -           resume it
sed s/Paused/Down/ anywhere.toml > down.toml
callboard plan paused.toml down.toml | grep '^[0-9]'
#> 1  Move the role G to N2           script  Disk (4 s)  no rollback
#> 2  Stop the Cluster service on N1  script  -           back to Paused

## A role on a node that may not own it is not moved unasked
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'G', owner-node = 'N1' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G', possible-owners = ['N2'], state = 'Offline' }]
END
sed "s/, owner-node = 'N1'//" now.toml > new.toml
callboard plan now.toml new.toml | head -n 1
#> NOTHING TO DO  the cluster is already in the desired state

## Patching skips a node that is down, and without a named update has no way back
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }, { name = 'N4', state = 'Down' }]
group = [{ name = 'G', owner-node = 'N1' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G' }]
END
callboard plan now.toml --change patch --since 2026-03-14T20:00Z | without_next | grep -v ^Approve
#> READY  rolling patch in 9 steps, with an outage, no full rollback
#> Problem  broken now: server N4 is down
#> Try      find out why N4 is down, and start it
#> Outage   Disk is offline for about 4 s
#> Risk     While N2 is paused or down, the whole cluster could stop if N1 or N3 fails. Likewise for N3 and N1 in place of N2.
#> To do    Update N4 yourself: it is down.
#>          G ends up on N2. To move it back, plan with --fail-back.
#> Rollback steps 2, 5 and 8 cannot be rolled back
#> Time     allow for 3 installations and restarts (not estimated)
#> #  STEP                   HOW           INTERRUPTS  ROLLBACK
#> 1  Drain N2               script        -           resume it
#> 2  Update and restart N2  manual on N2  -           no rollback
#> 3  Resume N2              script        -           drain it again
#> 4  Drain N3               script        -           resume it
#> 5  Update and restart N3  manual on N3  -           no rollback
#> 6  Resume N3              script        -           drain it again
#> 7  Drain N1               script        Disk (4 s)  resume it
#> 8  Update and restart N1  manual on N1  -           no rollback
#> 9  Resume N1              script        -           drain it again

## A folder with packages is never deleted, and an empty one goes with its rights
cat > now.toml <<'END'
windows-server = '2019'
[[node]]
name = 'N1'
folder = [
    { path = 'C:\Empty', grant = [{ to = 'CONTOSO\ops', rights = ['Read'] }] },
    { path = 'C:\Store', packages = ['Load'], grant = [{ to = 'CONTOSO\ops', rights = ['Read'] }] },
    { path = 'C:\Parent' },
]
END
printf '%s\n' "windows-server = '2019'" "node = [{ name = 'N1', folder = [{ path = 'C:\\Parent\\Child' }] }]" > new.toml
callboard plan now.toml new.toml | without_next | grep -v ^Approve
#> READY  2 steps, no outage, takes about 2 s, can be rolled back
#> Change   Change the node N1 (changes 2 settings)
#> To do    Delete C:\Store on N1 when nobody needs it.
#> #  STEP                                                              HOW           INTERRUPTS  ROLLBACK
#> 1  Create the folder C:\Parent\Child on N1, and set its permissions  script on N1  -           delete it if it is empty
#> 2  Delete the empty folder C:\Empty on N1                            script on N1  -           add it again

## Missing folders are made from the top down, but not a mount point
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'Disk', type = 'Physical Disk', group = 'G', volumes = ['M:\Mounts\Data'], file = [] }]
END
sed 's/file = \[\]/folder = [{ path = "M:\/Mounts\/Data\/A\/B" }]/' now.toml > new.toml
callboard plan now.toml new.toml --show steps | sed -n '/^steps/,$p'
#> steps
#>   1. Create the folder M:\Mounts\Data\A\B, and set its permissions (script on the owner of G, 2 s)
#>      Folder M:\Mounts\Data\A on Disk: none -> present
#>      Folder M:\Mounts\Data\A\B on Disk: none -> present
#>      Interrupts nothing. Rollback: delete it if it is empty.

## A separate monitor needs a restart, and what has lost its last alternative stops too
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [
    { name = 'A', type = 'IP Address', group = 'G', separate-monitor = 0 },
    { name = 'B', type = 'IP Address', group = 'G', state = 'Offline' },
    { name = 'Name', type = 'Network Name', group = 'G', depends-on = '[A] or [B]' },
]
END
sed 's/monitor = 0/monitor = 1/' now.toml > new.toml
callboard plan now.toml new.toml | sed -n '1p; /^Outage/p; /^[0-9]/p'
#> READY  5 steps, with an outage, takes about 15 s, can be rolled back
#> Outage   Name is offline for about 15 s
#> 1  Take Name offline              script  Name (1 s)  start it
#> 2  Take A offline                 script  Name (2 s)  start it
#> 3  Set SeparateMonitor of A to 1  script  Name (1 s)  back to 0
#> 4  Bring A online                 script  Name (2 s)  stop it
#> 5  Bring Name online              script  Name (7 s)  stop it

## An alternative goes without an outage only while another one that stays is online
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [
    { name = 'A', type = 'IP Address', group = 'G', address = '192.0.2.1' },
    { name = 'B', type = 'IP Address', group = 'G', state = 'Online' },
    { name = 'Name', type = 'Network Name', group = 'G', depends-on = '[A] or [B]' },
]
END
steps() { callboard plan "$@" | sed -n '1p; /^Outage/p; /DNS/p; /^[0-9]/p'; }
sed "/name = 'A'/d; s/\[A\] or //" now.toml > only-b.toml
steps now.toml only-b.toml
#> READY  3 steps, no outage, takes about 4 s, can be rolled back
#> To do    Check that DNS has the addresses of Name; Update-ClusterNetworkNameResource registers them.
#> 1  Take A offline                     script  -           start it
#> 2  Set the dependencies of Name to B  script  -           back to (A or B)
#> 3  Remove the resource A              script  -           add it again
sed s/Online/Offline/ now.toml > b-offline.toml
steps b-offline.toml only-b.toml
#> READY  6 steps, with an outage, takes about 15 s, can be rolled back
#> Outage   Name is offline for about 8 s
#> 1  Bring B online                     script  -           stop it
#> 2  Take Name offline                  script  Name (1 s)  start it
#> 3  Set the dependencies of Name to B  script  Name (1 s)  back to (A or B)
#> 4  Bring Name online                  script  Name (6 s)  stop it
#> 5  Take A offline                     script  -           start it
#> 6  Remove the resource A              script  -           add it again
sed "s/^]/{ name = 'C', type = 'IP Address', group = 'G', address = '192.0.2.3' }]/; s/\[B\]/[C]/" only-b.toml > c.toml
steps now.toml c.toml
#> READY  7 steps, with an outage, takes about 20 s, can be rolled back
#> Outage   Name is offline for about 8 s
#> 1  Create the resource C in the role G, offline  script  -           remove it
#> 2  Bring C online                                script  -           stop it
#> 3  Take Name offline                             script  Name (1 s)  start it
#> 4  Set the dependencies of Name to C             script  Name (1 s)  back to (A or B)
#> 5  Bring Name online                             script  Name (6 s)  stop it
#> 6  Take A offline                                script  -           start it
#> 7  Remove the resource A                         script  -           add it again

## A resource that would drag a provider along is removed before the provider changes its role
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }, { name = 'H' }]
resource = [
    { name = 'Disk', type = 'Physical Disk', group = 'G' },
    { name = 'App', type = 'Generic Application', group = 'G', depends-on = 'Disk', command-line = 'app' },
]
END
sed "/App/d; s/group = 'G'/group = 'H'/" now.toml > new.toml
callboard plan now.toml new.toml | sed -n '1p; /^Outage/p; /^[0-9]/p'
#> READY  3 steps, with an outage, takes about 4 s, can be rolled back
#> Outage   App is offline from step 1 on
#> 1  Take App offline           script  App (1 s)   start it
#> 2  Remove the resource App    script  App (1 s)   add it again
#> 3  Move Disk into the role H  script  -           move it back

## A resource whose type was not read is not made anew
cat > new.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'App', type = 'Generic Application', group = 'G', command-line = 'app' }]
END
sed "s/type = .*/group = 'G', unknown = ['type'] }]/" new.toml > now.toml
callboard plan now.toml new.toml | labelled Problem Unknown Table
#> Problem  CommandLine of App: not collected. Look up the value, and add it to the current estate file:
#>            Get-ClusterResource -Name 'App' | Get-ClusterParameter -Name CommandLine | Format-List *
#>          Resource App: not collected. Look up the value, and add it to the current estate file:
#>            Get-ClusterResource -Name 'App' | Format-List *
#>          The step "Move App into the role G" cannot be done: the resource App already exists.

## The undo of a removal sets again only what is no default
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G', priority = 1000 }]
END
sed /^group/d now.toml > new.toml
callboard plan now.toml new.toml --show steps | sed -n '/^steps/,$p'
#> steps
#>   1. Remove the role G (script, 1 s)
#>      Priority of G: 1000, which the rollback restores
#>      Owner node of G: N1, which the rollback restores
#>      Role G: present -> none
#>      Interrupts nothing. Rollback: add it again.

## SSIS outside the cluster restarts only where its entry changes
entry() {
    printf '%s\n' 'Windows Registry Editor Version 5.00' "[HKEY_LOCAL_MACHINE\\SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile]" "$@"
}
entry '@="C:\\old.xml"' > old.reg
entry '@="C:\\new.xml"' > new.reg
entry '@="C:\\old.xml"' '"Note"="checked"' > noted.reg
estate() {
    echo "windows-server = '2019'"
    for node in N1 N2 N3; do
        printf '%s\n' '[[node]]' "name = '$node'" "registry = '$1.reg'" "service = [{ name = 'MsDtsServer130', $2 }]"
        shift 2
    done
}
estate old "account = 'LocalSystem'" old "account = 'LocalSystem'" old "account = 'LocalSystem'" > now.toml
estate new "account = 'LocalSystem'" new "account = 'NetworkService'" noted "account = 'LocalService'" > new.toml
callboard plan now.toml new.toml | sed -n '1p; /^[0-9]/p'
#> READY  11 steps, restarts SSIS, can be rolled back
#> 1   Stop MsDtsServer130 on N1                                 script on N1  SSIS on N1  start it
#> 2   Stop MsDtsServer130 on N2                                 script on N2  SSIS on N2  start it
#> 3   Run MsDtsServer130 on N2 as NT AUTHORITY\NETWORK SERVICE  manual on N2  -           back to LocalSystem
#> 4   Point SSIS on N1 to C:\new.xml                            script on N1  -           the old value
#> 5   Start MsDtsServer130 on N1                                script on N1  -           stop it
#> 6   Point SSIS on N2 to C:\new.xml                            script on N2  -           the old value
#> 7   Start MsDtsServer130 on N2                                script on N2  -           stop it
#> 8   Set the registry value Note on N3                         script on N3  -           remove it
#> 9   Stop MsDtsServer130 on N3                                 script on N3  SSIS on N3  start it
#> 10  Run MsDtsServer130 on N3 as NT AUTHORITY\LOCAL SERVICE    manual on N3  -           back to LocalSystem
#> 11  Start MsDtsServer130 on N3                                script on N3  -           stop it

## A plan carries the registry keys of SSIS and of checkpoints, and no others
# Tier: thorough
cat > node.reg <<'END'
Windows Registry Editor Version 5.00
[HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS]
"Version"="13"
[HKEY_LOCAL_MACHINE\SOFTWARE\App\Jobs]
"Count"="9"
[HKEY_LOCAL_MACHINE\SOFTWARE\Contoso]
"Password"="made up"
END
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', registry = 'node.reg' }]
group = [{ name = 'G' }]
resource = [{ name = 'App', type = 'Generic Application', group = 'G' }]
checkpoint = [{ resource = 'App', key = 'SOFTWARE\App' }, { resource = 'App', key = 'SOFTWARE\Plugins' }]
END
callboard plan estate.toml estate.toml --format json | grep -oE '(Version|Count|Password)\\"=' | sort -u
#> Count\"=
#> Version\"=

## A node that is evicted leaves its networks by itself
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
network = [{ name = 'LAN', nodes = ['N1', 'N2', 'N3'] }]
END
sed "s/, { name = 'N3' }//; s/, 'N3'//" now.toml > new.toml
callboard plan now.toml new.toml | grep '^[0-9]'
#> 1  Evict the node N3  script  -           add it again

## A service that the plan installs gets the account of the desired estate
printf '%s\n' "windows-server = '2019'" "node = [{ name = 'N1' }]" > current.toml
cat > new.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'Agent', start-type = 'Manual', account = 'CONTOSO\svc' }] }]
END
callboard plan current.toml new.toml --format checklist | grep -F 'CONTOSO'
#> - [ ] When you install Agent on N1, let it log on as CONTOSO\svc.
