# Restarts, time limits, leases, services and checkpoints of single resources.

## PendingTimeout counts from the last report of a service that hangs while it starts
# Tier: thorough
take scenarios/estates/bare.toml
failed() {
    { cat bare.toml; printf "[[resource]]\nname = 'S'\ntype = 'Generic Service'\ngroup = 'G'\nservice-name = 'App'\nstate = 'Offline'\n"
      printf "online-time = '%s'\npending-timeout = '10s'\nreports-progress-every = '%s'\n" $1 $2; } > estate.toml
    callboard what-if estate.toml online S then service-hang S at=1s --format lines | grep -m1 'resource=S .*failed'
}
failed 25s 4s
#> t=34000 resource=S node=N1 action=failed rule=wsfc:W-RES-04,wsfc:W-RES-05,wsfc:W-RES-06,wsfc:W-RES-07
failed 25s 10s
#> t=30000 resource=S node=N1 action=failed rule=wsfc:W-RES-04,wsfc:W-RES-05,wsfc:W-RES-06,wsfc:W-RES-07
failed 25s 11s
#> t=10000 resource=S node=N1 action=failed rule=wsfc:W-RES-04,wsfc:W-RES-05,wsfc:W-RES-06,wsfc:W-RES-07

## A resource whose DLL hangs deadlocks once, counted from the first call
callboard what-if shipped:n3 offline A then dll-hang a1 then online A at=10s then offline A at=1min --format lines | grep 'resource=a1' | tail -n +3
#> t=3000 resource=a1 node=N1 action=dll-hang
#> t=10000 resource=a1 node=N1 action=online-pending rule=wsfc:W-RES-08,wsfc:W-RES-11
#> t=60000 resource=a1 node=N1 action=offline-pending rule=wsfc:W-RES-10,wsfc:W-RES-11
#> t=310000 resource=a1 node=N1 action=call-deadlocked rule=wsfc:W-HP-06
#> t=310000 resource=a1 node=N1 action=offline rule=wsfc:W-HP-06,wsfc:W-HP-07,wsfc:W-HP-08

## A DLL that hung during maintenance is first called when the maintenance is over
# Tier: thorough
for mode in 1 2; do
    callboard what-if shipped:n3 set a1 property=maintenance-mode value=$mode then dll-hang a1 at=1s \
        then set a1 property=maintenance-mode value=0 at=200s --format lines | grep -E 'maintenance-changed|deadlock'
done
#> t=0 resource=a1 node=N1 action=maintenance-changed to=on rule=wsfc:W-RES-14
#> t=200000 resource=a1 node=N1 action=maintenance-changed to=off rule=wsfc:W-RES-14
#> t=360000 resource=a1 node=N1 action=call-deadlocked rule=wsfc:W-HP-06
#> t=0 resource=a1 node=N1 action=maintenance-changed to=on rule=wsfc:W-RES-14
#> t=200000 resource=a1 node=N1 action=maintenance-changed to=off rule=wsfc:W-RES-14
#> t=540000 resource=a1 node=N1 action=call-deadlocked rule=wsfc:W-HP-06

## Ending the maintenance of a healthy resource does it no harm
callboard what-if shipped:n3 set a1 property=maintenance-mode value=2 then set a1 property=maintenance-mode value=0 --horizon 1h \
    --format lines | grep resource=a1
#> t=0 resource=a1 node=N1 action=property-set to="maintenance-mode = 2"
#> t=0 resource=a1 node=N1 action=maintenance-changed to=on rule=wsfc:W-RES-14
#> t=1000 resource=a1 node=N1 action=property-set to="maintenance-mode = 0"
#> t=1000 resource=a1 node=N1 action=maintenance-changed to=off rule=wsfc:W-RES-14

## SeparateMonitor holds from the next time a resource comes online
# Tier: thorough
failed() {
    callboard what-if shipped:k2 set SSIS property=separate-monitor value=1 "$@" then dll-hang SSIS --format lines |
        grep 'resource=.*action=failed'
}
failed
#> t=305000 resource="Disk S" node=N1 action=failed rule=wsfc:W-HP-06,wsfc:W-HP-07,wsfc:W-HP-08
#> t=305000 resource="SQL IP" node=N1 action=failed rule=wsfc:W-HP-06,wsfc:W-HP-07,wsfc:W-HP-08
#> t=305000 resource="SQL Server" node=N1 action=failed rule=wsfc:W-HP-06,wsfc:W-HP-07,wsfc:W-HP-08
#> t=305000 resource="SQL Server Agent" node=N1 action=failed rule=wsfc:W-HP-06,wsfc:W-HP-07,wsfc:W-HP-08
#> t=305000 resource=SQLV1 node=N1 action=failed rule=wsfc:W-HP-06,wsfc:W-HP-07,wsfc:W-HP-08
#> t=305000 resource=SSIS node=N1 action=failed rule=wsfc:W-HP-06,wsfc:W-HP-07,wsfc:W-HP-08
failed then restart SSIS
#> t=316000 resource=SSIS node=N1 action=failed rule=wsfc:W-HP-06,wsfc:W-HP-07,wsfc:W-HP-08

## The lease of an availability group runs from the first standstill, of SQL Server or of its machine
# Tier: thorough
story() { callboard what-if shipped:ag "$@" --format lines | grep -E 'hang|fault-ended|resource=AG1.*failed'; }
story service-hang AG1 then node-hang N1 lasts=2s at=4s
#> t=0 resource=AG1 node=N1 action=service-hang
#> t=4000 node=N1 action=node-hang
#> t=6000 node=N1 action=fault-ended verb=node-hang
#> t=10000 resource=AG1 node=N1 action=failed rule=observed:O-026
story node-hang N1 lasts=15s then service-hang AG1 lasts=11s at=1s
#> t=0 node=N1 action=node-hang
#> t=1000 resource=AG1 node=N1 action=service-hang
#> t=12000 resource=AG1 node=N1 action=fault-ended verb=service-hang
#> t=15000 node=N1 action=fault-ended verb=node-hang
#> t=15000 resource=AG1 node=N1 action=failed rule=observed:O-026
story node-hang N1 lasts=8s then service-hang AG1 lasts=2s at=1s
#> t=0 node=N1 action=node-hang
#> t=1000 resource=AG1 node=N1 action=service-hang
#> t=3000 resource=AG1 node=N1 action=fault-ended verb=service-hang
#> t=8000 node=N1 action=fault-ended verb=node-hang

## The lease of an availability group does not expire while the group goes offline or its node is off
# Tier: thorough
story() { callboard what-if shipped:ag service-hang AG1 "$@" at=1s --format lines | grep 'resource=AG1'; }
story then offline AG1
#> t=0 resource=AG1 node=N1 action=service-hang
#> t=1000 resource=AG1 node=N1 action=offline
#> t=1000 resource=AG1 node=N1 action=offline-pending rule=wsfc:W-RES-10,wsfc:W-RES-11
#> t=181000 resource=AG1 node=N1 action=offline rule=wsfc:W-RES-04,wsfc:W-RES-05,wsfc:W-RES-06,wsfc:W-RES-07
story then lose N1
#> t=0 resource=AG1 node=N1 action=service-hang
#> t=21600 resource=AG1 node=N1 action=offline rule=wsfc:W-RES-02,wsfc:W-NODE-04
#> t=21600 resource=AG1 node=N2 action=online-pending rule=wsfc:W-DEP-03
#> t=23600 resource=AG1 node=N2 action=online rule=wsfc:W-RES-02

## An availability group whose lease expires during a move does not hold the move up
take scenarios/estates/ag.toml
printf "restart-threshold = 0\n[[resource]]\nname = 'Feed'\ntype = 'Generic Application'\ngroup = 'AG'\n" >> ag.toml
printf "depends-on = ['AG1']\noffline-time = '100s'\n" >> ag.toml
callboard what-if ag.toml move role:AG then service-hang AG1 at=1s --format lines | grep -E 'resource=AG1|group-moved'
#> t=1000 resource=AG1 node=N1 action=service-hang
#> t=11000 resource=AG1 node=N1 action=failed rule=observed:O-026
#> t=100000 resource=AG1 node=N1 action=offline rule=wsfc:W-DEP-07
#> t=100000 group=AG node=N2 action=group-moved from=N1 to=N2 rule=wsfc:W-MOVE-01
#> t=100000 resource=AG1 node=N2 action=online-pending rule=wsfc:W-DEP-03
#> t=102000 resource=AG1 node=N2 action=online rule=wsfc:W-RES-02

## The Service Control Manager restarts a service only by assumption, and not one that runs or whose machine is off
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'Spooler', restart-service-after = '100s' }] }, { name = 'N2' }, { name = 'N3' }]
END
story() { callboard what-if estate.toml service-kill Spooler node=N1 "$@" --horizon 5min --format lines | grep 'service-started' || echo 'not started'; }
story
#> not started
printf "[assumptions]\nscm-recovery = 'on'\n" >> estate.toml
story
#> t=100000 service=Spooler node=N1 action=service-started rule=wsfc:W-GS-08
story then lose N1 at=1s
#> not started
story then lose N1 lasts=1s at=1s
#> t=62000 service=Spooler node=N1 action=service-started rule=ssis:F-01

## A service that is not installed on the owner can't be killed
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'S', type = 'Generic Service', group = 'G', service-name = 'Feed' }]
END
callboard what-if estate.toml service-kill S | without_next
#> NO  if S crashes, a step is refused or fails
#> Problem  the cluster refuses `service-kill`, because the service is not running
#>          broken now: S of role G is offline
#> Try      correct the service name, or install the service: no node has `Feed`
#> Warning  another problem: the service Feed of S is not installed on N1 (CLU021)
#> Note     the cluster also has this problem: the whole cluster can stop if N1 fails

## A service that crashes on the side that has lost does not harm its successor
# Tier: thorough
callboard what-if shipped:k2d node-hang N2 then service-kill MsDtsServer130 node=N2 at=1min --horizon 3min --format lines | tail -3
#> t=26600 group=ISG node=N1 action=online rule=wsfc:W-GRP-01
#> t=60000 service=MsDtsServer130 node=N2 action=service-kill
#> t=60000 service=MsDtsServer130 node=N2 action=service-stopped rule=wsfc:W-GS-04

## The hang of a service ends with its process, so its stated end is not reported
# Tier: thorough
callboard what-if shipped:k2 service-hang SSIS lasts=1min then service-kill SSIS at=10s --format lines | grep -E 'hang|kill|fault|resource=SSIS'
#> t=0 resource=SSIS node=N1 action=service-hang
#> t=10000 resource=SSIS node=N1 action=service-kill
#> t=15000 resource=SSIS node=N1 action=failed rule=wsfc:W-HP-01,wsfc:W-HP-05,wsfc:W-GS-04
#> t=15500 resource=SSIS node=N1 action=online-pending rule=wsfc:W-RST-02,wsfc:W-RST-03
#> t=20500 resource=SSIS node=N1 action=online rule=wsfc:W-RES-02

## A package can't start while SSIS is offline
callboard what-if shipped:k2 offline SSIS then package-run SSIS package=CleanUp lasts=1min --format lines | grep package
#> t=6000 package=CleanUp action=refused verb=package-run

## A registry change is lost if the checkpoint is removed or the resource stops before it is saved
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
echo "checkpoint-save-lag-ms = '10s'" >> ssis-same-role.toml
key='SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'
saved() { callboard what-if ssis-same-role.toml registry-edit N1 "key=$key" 'data=S:\New.xml' "$@" --format lines | grep checkpoint-saved || echo 'not saved'; }
saved
#> t=10000 checkpoint="SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile" node=N1 action=checkpoint-saved rule=wsfc:W-CHK-02
saved then offline SSIS at=1s
#> not saved
saved then checkpoint-remove SSIS "key=$key" at=1s
#> not saved

## A file is edited on the node that has its disk, and not on a node that is off
# Tier: thorough
edit() { callboard what-if shipped:k2d "$@" --format lines | grep 'file='; }
edit file-edit 'P:\SSIS\MsDtsSrvr.ini.xml'
#> t=0 file="P:\\SSIS\\MsDtsSrvr.ini.xml" node=N2 action=file-edited
edit lose N1 then file-edit 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml' node=N1
#> t=47000 file="C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Binn\\MsDtsSrvr.ini.xml" action=refused verb=file-edit

## A resource that waits to go offline stays online when it, or a dependent, is brought online in time
# Tier: thorough
story() { callboard what-if shipped:k2 offline 'Disk S' then online "$1" at=1s --format lines | grep -E 'refused|resource="(Disk S|SQL Server)"'; }
story 'Disk S'
#> t=0 resource="Disk S" node=N1 action=offline
#> t=1000 resource="Disk S" node=N1 action=online
#> t=5000 resource="SQL Server" node=N1 action=offline-pending rule=wsfc:W-DEP-07
#> t=15000 resource="SQL Server" node=N1 action=offline rule=wsfc:W-RES-02
story 'SQL Server'
#> t=0 resource="Disk S" node=N1 action=offline
#> t=1000 resource="SQL Server" node=N1 action=online

## Bringing a role online while it moves does not stop the move
# Tier: thorough
callboard what-if shipped:k2 move SQLG then online SQLG at=1s --format lines | grep -E 'group=SQLG|Disk S'
#> t=0 group=SQLG node=N1 action=move
#> t=0 group=SQLG node=N1 action=move-started to=N2 rule=wsfc:W-MOVE-01
#> t=0 group=SQLG node=N1 action=offline-attempted rule=wsfc:W-GRP-04
#> t=1000 group=SQLG node=N1 action=online
#> t=15000 resource="Disk S" node=N1 action=offline-pending rule=wsfc:W-DEP-07
#> t=17000 resource="Disk S" node=N1 action=offline rule=wsfc:W-RES-02
#> t=17000 group=SQLG node=N1 action=offline rule=wsfc:W-GRP-01
#> t=17000 group=SQLG node=N2 action=group-moved from=N1 to=N2 rule=wsfc:W-MOVE-01
#> t=17000 group=SQLG node=N2 action=online-attempted rule=wsfc:W-GRP-04
#> t=17000 resource="Disk S" node=N2 action=online-pending rule=wsfc:W-DEP-03
#> t=27000 resource="Disk S" node=N2 action=online rule=wsfc:W-RES-02
#> t=52000 group=SQLG node=N2 action=online rule=wsfc:W-GRP-01

## A failed resource is not restarted on a node that has stopped being a possible owner
# Tier: thorough
callboard what-if shipped:k2 set SSIS property=restart-delay value=10s then fail SSIS at=10s \
    then set SSIS property=possible-owners 'value=["N2"]' at=11s --show timeline | grep 'not restarted'
#>       20 s  N1   SSIS is not restarted (next try at 1 h 20 s): that node cannot bring the role online

## Where paused nodes may restart resources, the restart threshold is the reason for giving up
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
reason() { callboard what-if ssis-same-role.toml pause N1 then fail SSIS then fail SSIS --show timeline | grep 'not restarted'; }
reason
#>        1 s  N1   SSIS is not restarted (next try at 1 h 1 s): its node is paused, so nothing can come online there
echo "paused-node-allows-restart = 'true'" >> ssis-same-role.toml
reason
#>        7 s  N1   SSIS is not restarted (next try at 1 h 7 s): it reached its restart threshold (1) on this node {1638@N1}

## With a restart-success of 0 no restart works
take scenarios/estates/app3.toml
printf '[rates]\nrestart-success = 0\n' >> app3.toml
callboard what-if app3.toml fail App --seed 1 --format lines | grep resource=App
#> t=0 resource=App node=N1 action=fail
#> t=0 resource=App node=N1 action=failed rule=wsfc:W-HP-05
#> t=500 resource=App node=N1 action=online-pending rule=wsfc:W-RST-02,wsfc:W-RST-03
#> t=700 resource=App node=N1 action=failed rule=wsfc:W-GS-02
#> t=700 resource=App node=N1 action=offline rule=wsfc:W-FO-02,wsfc:W-RES-09
#> t=700 resource=App node=N2 action=online-pending rule=wsfc:W-DEP-03
#> t=900 resource=App node=N2 action=online rule=wsfc:W-RES-02

## Only SQL Server has a service account of its own
callboard what-if shipped:k2 set SSIS property=service-account 'value=CONTOSO\svc' | labelled Verdict Unknown Caution Problem Cause Outage
#> error: `service-account` has no effect on `SSIS`, whose type is Generic Service; its service has an `account` on each node; change that in a copy of the estate, and run `callboard plan`

## Resources that fail with their monitor on a paused node start once their role has arrived
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'G' }]
resource = [{ name = 'A', type = 'Generic Application', group = 'G' }, { name = 'B', type = 'Generic Application', group = 'G' }]
END
callboard what-if estate.toml pause N1 then dll-hang A --format lines | grep -E 'action=(failed|group-moved|online-)'
#> t=360000 resource=A node=N1 action=failed rule=wsfc:W-HP-06,wsfc:W-HP-07,wsfc:W-HP-08
#> t=360000 resource=B node=N1 action=failed rule=wsfc:W-HP-06,wsfc:W-HP-07,wsfc:W-HP-08
#> t=360000 group=G node=N2 action=group-moved from=N1 to=N2 rule=wsfc:W-FO-01,wsfc:W-FO-02,wsfc:W-RST-06
#> t=360000 group=G node=N2 action=online-attempted rule=wsfc:W-GRP-04
#> t=360000 resource=A node=N2 action=online-pending rule=wsfc:W-DEP-03
#> t=360000 resource=B node=N2 action=online-pending rule=wsfc:W-DEP-03

## Setting PersistentState back to 1 after a role was taken offline makes it start with the cluster
# Tier: thorough
callboard what-if shipped:n3 offline A then set A property=persistent-state value=1 then set a1 property=persistent-state value=1 \
    then lose N1 N2 N3 then start N1 N2 N3 --format lines | grep group=A
#> t=0 group=A node=N1 action=offline
#> t=0 group=A node=N1 action=offline-attempted rule=wsfc:W-GRP-04
#> t=2000 group=A node=N1 action=offline rule=wsfc:W-GRP-01
#> t=3000 group=A node=N1 action=property-set to="persistent-state = 1"
#> t=71900 group=A node=N1 action=online-attempted rule=wsfc:W-GRP-04
#> t=81900 group=A node=N1 action=online rule=wsfc:W-GRP-01

## A registry checkpoint can be neither added nor removed while the cluster is down
callboard what-if shipped:k2d node-power-off N2 --then node-power-off N1 --then checkpoint-add SSIS 'key=SOFTWARE\X' --then checkpoint-remove SSIS 'key=SOFTWARE\X' --show timeline > answer.txt
sed -n 's/^ *[0-9.]* s .*\(checkpoint-[a-z]*\) .*refused: /\1: /p' answer.txt
#> checkpoint-add: the cluster is down
#> checkpoint-remove: the cluster is down
