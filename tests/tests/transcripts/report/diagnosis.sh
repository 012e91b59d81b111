## A site that is only for recovery is a limit of the design, and nobody is told to move votes
cp "$PROJECT/scenarios/estates/two-data-centers.toml" e.toml
diagnose
callboard validate e.toml --only CLU007 | labelled Note Fix
#> NOTHING TO FIX  "Two data centers" survives the loss of any one server, the witness or site Recovery
#> IF                                                    RESULT
#> any one server, the witness or site Recovery is lost  back within about 30 s
#> site Main is lost                                     needs a person, by design
#> network "Main network" fails                          needs a person, by design
#> Note     CLU007 e.toml:8: the cluster can stop if it loses site `Main`
#> Fix      that is by design, since no role can fail over from there by itself: practice forcing quorum

## A site from which a role fails over by itself must be survived
pair 's/{ name = "N1" }/{ name = "N1", site = "A" }, { name = "N3", site = "A" }/' 's/{ name = "N2" }/{ name = "N2", site = "B" }/' '/Witness/d'
diagnose
#> FIX NEEDED  "e" does not survive the loss of site A
#> Problem  the whole cluster can stop if site A fails
#> Cause    too few votes are left, and there is no witness
#> Fix      decide whether the other site must take over by itself; if so, give both sites the same number of votes, with a witness in a third place; if not, acknowledge CLU007 (not simulated)
#> IF                                 RESULT
#> any one server or site B is lost   back within about 30 s
#> network "Cluster Network 1" fails  needs a person, by design
#> disk Disk is lost                  needs a person, by design

## A replica that gets no data comes first, with its lag
cp "$PROJECT/scenarios/estates/two-data-centers.toml" e.toml
sed -i 's/^estimated-data-loss = .*/estimated-data-loss = "9d"\nsynchronization-state = "NOT SYNCHRONIZING"/' e.toml
diagnose
#> BROKEN NOW  "Two data centers" has 1 fault today
#> Problem  broken now: replica N3 of Orders gets no data, is at least 9 days behind, and falls further behind
#> Fix      find out why N3 gets no data: read connected_state_desc in sys.dm_hadr_availability_replica_states and suspend_reason_desc in sys.dm_hadr_database_replica_states (not simulated)
#> IF                                                    RESULT
#> any one server, the witness or site Recovery is lost  back within about 30 s
#> site Main is lost                                     needs a person, by design
#> network "Main network" fails                          needs a person, by design

## A suspended partner is no mistake of the setup, and a patch plan names it
pair '/server-name = "N2"/s/ }/, synchronization-state = "NOT SYNCHRONIZING" }/'
diagnose
callboard plan e.toml --change patch | labelled Problem
#> BROKEN NOW  "e" has 1 fault today
#> Problem  broken now: replica N2 of Sales gets no data
#> Fix      find out why N2 gets no data: read connected_state_desc in sys.dm_hadr_availability_replica_states and suspend_reason_desc in sys.dm_hadr_database_replica_states (not simulated)
#> Risk     until that is repaired, it does not survive the loss of N1
#> IF                                 RESULT
#> N2 or the witness is lost          survives
#> network "Cluster Network 1" fails  needs a person, by design
#> disk Disk is lost                  needs a person, by design
#> Problem  the step "Fail AG over to N2" cannot be done: N2 never becomes SYNCHRONIZED, because data movement to it is suspended

## A node that is down does not hide the mistake behind it
pair 's/{ name = "N2" }/{ name = "N2", state = "Down" }/' 's/"IP Address"/&, possible-owners = ["N1"]/'
diagnose
#> BROKEN NOW  "e" has 1 fault today
#> Problem  broken now: server N2 is down
#> Fix      find out why N2 is down, and start it (not simulated)
#> Problem  Files stays offline if N1 fails
#> Cause    only N1 may own IP
#> Fix      let N2 own IP
#>          Files then recovers from that failure within about 40 s (simulated)
#> Risk     until that is repaired, it does not survive the loss of N1 or the witness
#>          it does not survive the loss of N1
#> IF                                 RESULT
#> network "Cluster Network 1" fails  needs a person, by design
#> disk Disk is lost                  needs a person, by design

## A failed witness is broken now
pair 's/"Cloud Witness"/&, state = "Failed"/'
diagnose | labelled Verdict Problem Risk
#> BROKEN NOW  "e" has 1 fault today
#> Problem  broken now: the witness Witness is not online, so it has no vote
#> Risk     until that is repaired, it does not survive the loss of N1 or N2

## A role whose resources all have one owner is meant for one node
pair '/group = "Files" }/s/ }/, possible-owners = ["N1"] }/'
diagnose
#> NOTHING TO FIX  in "e", but the page has 1 warning to read
#> IF                                 RESULT
#> N2 or the witness is lost          survives
#> N1 loses power                     needs a person, by design
#> network "Cluster Network 1" fails  needs a person, by design
#> disk Disk is lost                  needs a person, by design

## A role for one node does not hide that the cluster needs a witness
pair '/group = "Files" }/s/ }/, possible-owners = ["N1"] }/' '/Witness/d'
diagnose | labelled Problem Cause Fix
#> Problem  the whole cluster can stop if N1 or N2 fails
#> Cause    too few votes are left, and there is no witness
#> Fix      your decision: set up a file share or cloud witness outside the servers and sites of the cluster
#>          the cluster then keeps quorum (simulated)

## Manual failover is a mistake until it is acknowledged
pair '/server-name = "N2"/s/AUTOMATIC/MANUAL/'
diagnose | labelled Problem Cause Fix
echo 'acknowledge = [{ rule = "CLU042", reason = "the DBA decides" }]' >> e.toml
diagnose
#> Problem  Sales stays offline if N1 fails
#> Cause    replica N2 has manual failover
#> Fix      set replica N2 of Sales to automatic failover
#>          Sales then recovers from that failure within about 30 s (simulated)
#> NOTHING TO FIX  "e" survives the loss of N2 or the witness
#> IF                                 RESULT
#> N2 or the witness is lost          survives
#> N1 loses power                     needs a person, by design
#> network "Cluster Network 1" fails  needs a person, by design
#> disk Disk is lost                  needs a person, by design
#> AG crashes                         needs a person, by design

## Synchronous commit to another site is a decision, and is not planned
pair 's/{ name = "N2" }/{ name = "N2", subnet = "far" }/' '/server-name = "N2"/s/"SYNC.*"/"ASYNCHRONOUS_COMMIT", failover-mode = "MANUAL"/'
callboard plan e.toml --change fix | labelled Verdict Problem Cause Fix
#> NO STEPS  no step to plan: what is wrong needs a person
#> Problem  left to you: Sales stays offline if N1 fails
#> Cause    replica N2 is asynchronous
#> Fix      your decision: set replica N2 of Sales to synchronous commit; then set replica N2 of Sales to automatic failover
#>          Sales then recovers from that failure within about 30 s (simulated)
#>          the price: commits wait for the secondary, and get slower

## Quorum counts in a cluster without roles
printf 'node = [{ name = "N1" }, { name = "N2" }]\nwindows-server = "2022"\n' > e.toml
diagnose | labelled Verdict Problem Cause
#> FIX NEEDED  "e" does not survive the loss of N1 or N2
#> Problem  the whole cluster can stop if N1 or N2 fails
#> Cause    too few votes are left, and there is no witness

## An unread fact is never "nothing to fix"
pair 's/"IP Address"/&, unknown = ["possible-owners"]/'
diagnose
callboard plan e.toml --change fix | labelled Verdict Caution Unknown
#> UNKNOWN  no mistake found in "e", but not everything is known
#> Unknown  the possible owners of IP
#> IF                                 RESULT
#> N2 or the witness is lost          survives
#> network "Cluster Network 1" fails  needs a person, by design
#> disk Disk is lost                  needs a person, by design
#> NO STEPS  no step to plan: no mistake was found, but not everything is known
#> Caution  unknown for N1 only: the result depends on a fact that was not read (`possible-owners` of IP)

## `sweep` names the cure of a broken promise
pair 's/"IP Address"/&, possible-owners = ["N1"]/'
echo 'promise = [{ group = "Files", is = "Online", after = "any-one-loss" }]' >> e.toml
callboard sweep e.toml | labelled Fix 'To do' Next
#> Fix      let N2 own IP; simulated: Files then recovers from that failure within about 40 s
#> To do    start with the first broken promise:
#>            callboard what-if e.toml node-power-off N1
#> Next     plan the fix:
#>            callboard plan e.toml --change fix

## A chain of calls that fails on the present owner is broken now
cp "$PROJECT/scenarios/estates/double-hop/listener-with-two-accounts.toml" e.toml
diagnose | labelled Verdict Problem Cause
sed -i 's/owner-node = "N1"/owner-node = "N2"/' e.toml
diagnose | labelled Verdict Problem Cause
#> FIX NEEDED  "e" does not survive the loss of N1
#> Problem  a chain of calls breaks if N1 fails: with Sales on N2, Anna cannot log on to Orders
#> BROKEN NOW  "e" has 1 fault today
#> Problem  broken now: 1 chain of calls fails
