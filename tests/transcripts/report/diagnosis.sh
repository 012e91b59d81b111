## A site that is only for recovery is a limit of the design, and nobody is told to move votes
# Tier: thorough
cp "$PROJECT/scenarios/estates/two-data-centers.toml" e.toml
diagnose
callboard validate e.toml --only CLU007 | labelled Note Fix Try
#> NOTHING TO FIX  "Two data centers" survives the loss of any one server, the witness or site Recovery
#> FAILURE                                       RECOVERY               DOWNTIME (RTO)    DATA LOSS (RPO)
#> site Main is lost                             forced failover to N3  until you act     about 4 s
#> N1 is lost                                    automatic              about 30 s        none
#> N2, N3, the witness or site Recovery is lost  automatic              none              none
#> network "Main network" fails                  forced failover to N3  until you act     about 25 s
#> any other component fails                     automatic              up to about 80 s  none
#> Note     CLU007 e.toml:8: the cluster can stop if it loses site `Main`
#> Try      practice forcing quorum; recovery from that loss is manual by design

## A site from which a role fails over by itself must be survived
# Tier: thorough
pair 's/{ name = "N1" }/{ name = "N1", site = "A" }, { name = "N3", site = "A" }/' 's/{ name = "N2" }/{ name = "N2", site = "B" }/' '/Witness/d'
diagnose
#> FIX NEEDED  "e" does not survive the loss of site A
#> Problem      the whole cluster can stop if site A fails
#> Cause        too few votes are left for quorum, and there is no witness
#> Try          decide whether the other site must take over automatically; if so, give both sites the same number of votes, with a witness in a third site; if not, acknowledge CLU007
#> FAILURE                            RECOVERY             DOWNTIME (RTO)    DATA LOSS (RPO)
#> site A is lost                     forced quorum on N2  until you act     none
#> N1 is lost                         automatic            about 30 s        none
#> N3, N2 or site B is lost           automatic            none              none
#> network "Cluster Network 1" fails  manual               until you act     none
#> disk Disk is lost                  manual               until you act     since last backup
#> any other component fails          automatic            up to about 75 s  none

## A replica that gets no data comes first, with its lag
# Tier: thorough
cp "$PROJECT/scenarios/estates/two-data-centers.toml" e.toml
sed -i 's/^estimated-data-loss = .*/estimated-data-loss = "9d"\nsynchronization-state = "NOT SYNCHRONIZING"/' e.toml
diagnose
#> BROKEN NOW  "Two data centers" has 1 active problem
#> Problem      broken now: replica N3 of Orders is not synchronizing, and is at least 9 days behind
#> Try          find out why N3 is not synchronizing: check connected_state_desc in sys.dm_hadr_availability_replica_states and suspend_reason_desc in sys.dm_hadr_database_replica_states
#> Risk         the primary's log cannot be truncated, and grows until N3 synchronizes again
#> FAILURE                                       RECOVERY               DOWNTIME (RTO)    DATA LOSS (RPO)
#> site Main is lost                             forced failover to N3  until you act     about 9 days
#> N1 is lost                                    automatic              about 30 s        none
#> N2, N3, the witness or site Recovery is lost  automatic              none              none
#> network "Main network" fails                  forced failover to N3  until you act     about 9 days
#> any other component fails                     automatic              up to about 80 s  none

## A suspended partner is no mistake of the setup, and a patch plan names it
# Tier: thorough
pair '/server-name = "N2"/s/ }/, synchronization-state = "NOT SYNCHRONIZING" }/'
diagnose
callboard plan e.toml --change patch | labelled Problem Cause
#> BROKEN NOW  "e" has 1 active problem
#> Problem      broken now: replica N2 of Sales is not synchronizing
#> Try          find out why N2 is not synchronizing: check connected_state_desc in sys.dm_hadr_availability_replica_states and suspend_reason_desc in sys.dm_hadr_database_replica_states
#> Risk         until what is broken now is repaired, the loss of N1 needs manual recovery
#>              the primary's log cannot be truncated, and grows until N2 synchronizes again
#> FAILURE                            RECOVERY               DOWNTIME (RTO)    DATA LOSS (RPO)
#> N1 is lost                         forced failover to N2  until you act     possible
#> N2 or the witness is lost          automatic              none              none
#> the network of N1 fails            forced failover to N2  until you act     possible
#> network "Cluster Network 1" fails  manual                 until you act     none
#> disk Disk is lost                  manual                 until you act     since last backup
#> the SQL Server of AG crashes       manual                 until you act     none
#> any other component fails          automatic              up to about 35 s  none
#> Problem  the step "Fail AG over to N2" cannot be done
#> Cause    SQL Server refuses (41142): N2 is NOT SYNCHRONIZING; Sales stays online on N1

## A node that is down does not hide the mistake behind it
# Tier: thorough
pair 's/{ name = "N2" }/{ name = "N2", state = "Down" }/' 's/"IP Address"/&, possible-owners = ["N1"]/'
diagnose
#> BROKEN NOW  "e" has 1 active problem, and 1 more in its configuration
#> Problem      broken now: server N2 is down (CLU042)
#> Try          find out why N2 is down, and start it
#> Problem      Files stays offline if N1 fails
#> Cause        the possible owners of IP are limited to N1
#> Fix          add N2 as a possible owner of IP:
#>                Get-ClusterResource -Name 'IP' | Set-ClusterOwnerNode -Owners 'N1', 'N2'
#>              with this fix, Files recovers automatically in about 40 s, once nothing else is broken (simulated)
#> Risk         until what is broken now is repaired, the loss of N1 or the witness needs manual recovery
#> Risk         the primary's log cannot be truncated, and grows until N2 synchronizes again
#> FAILURE              RECOVERY                                             DOWNTIME (RTO)  DATA LOSS (RPO)
#> N1 is lost           manual: bring it back; Files and Sales stay offline  until you act   possible
#> the witness is lost  forced quorum on N1                                  until you act   none
#> ... and 4 more rows (-v)

## A failed witness is broken now
# Tier: thorough
pair 's/"Cloud Witness"/&, state = "Failed"/'
diagnose | labelled Verdict Problem Risk
#> BROKEN NOW  "e" has 1 active problem
#> Problem      broken now: the witness Witness is not online, so it has no vote
#> Risk         until what is broken now is repaired, the loss of N1 or N2 needs manual recovery

## A role whose resources all have one owner is meant for one node
# Tier: thorough
pair '/group = "Files" }/s/ }/, possible-owners = ["N1"] }/'
diagnose
#> NOTHING TO FIX  "e" survives the loss of N2 or the witness; review 1 warning
#> FAILURE                                                        RECOVERY                                    DOWNTIME (RTO)    DATA LOSS (RPO)
#> N1 is lost                                                     manual: bring it back; Files stays offline  until you act     none
#> N2 or the witness is lost                                      automatic                                   none              none
#> network "Cluster Network 1" fails, or the network of N1 fails  manual                                      until you act     none
#> disk Disk is lost                                              manual                                      until you act     since last backup
#> any other component fails                                      automatic                                   up to about 75 s  none

## A role for one node does not hide that the cluster needs a witness
# Tier: thorough
pair '/group = "Files" }/s/ }/, possible-owners = ["N1"] }/' '/Witness/d'
diagnose | labelled Problem Cause Fix Try
#> Problem      the whole cluster can stop if N1 or N2 fails
#> Cause        too few votes are left for quorum, and there is no witness
#> Fix          manual step: add a file share or cloud witness outside the cluster's servers and sites
#>              the cluster then keeps quorum (simulated)

## Manual failover is a mistake until it is acknowledged
# Tier: thorough
pair '/server-name = "N2"/s/AUTOMATIC/MANUAL/'
diagnose | labelled Problem Cause Fix Try
echo 'acknowledge = [{ rule = "CLU042", reason = "the DBA decides" }]' >> e.toml
diagnose
#> Problem      Sales stays offline if N1 fails
#> Cause        replica N2 is set to manual failover
#> Fix          set replica N2 of Sales to automatic failover:
#>                ALTER AVAILABILITY GROUP [AG] MODIFY REPLICA ON N'N2' WITH (FAILOVER_MODE = AUTOMATIC) -- Run on N1.
#>              with this fix, Sales recovers automatically in about 30 s (simulated)
#> NOTHING TO FIX  "e" survives the loss of N2 or the witness
#> FAILURE                                                        RECOVERY               DOWNTIME (RTO)    DATA LOSS (RPO)
#> N1 is lost                                                     manual failover to N2  until you act     none
#> N2 or the witness is lost                                      automatic              none              none
#> network "Cluster Network 1" fails, or the network of N1 fails  manual                 until you act     none
#> disk Disk is lost                                              manual                 until you act     since last backup
#> the SQL Server of AG crashes                                   manual                 until you act     none
#> any other component fails                                      automatic              up to about 35 s  none

## Synchronous commit to another site is a decision, and is not planned
# Tier: thorough
pair 's/{ name = "N2" }/{ name = "N2", subnet = "far" }/' '/server-name = "N2"/s/"SYNC.*"/"ASYNCHRONOUS_COMMIT", failover-mode = "MANUAL"/'
callboard plan e.toml --change fix | labelled Verdict Problem Cause Fix Try
#> NO STEPS  nothing can be scripted: the problems need a manual fix or a decision
#> Problem  needs a manual fix: Sales stays offline if N1 fails
#> Cause    replica N2 is asynchronous
#>          replica N2 is set to manual failover
#> Fix      manual step: set replica N2 of Sales to synchronous commit; then set replica N2 of Sales to automatic failover
#>          with this fix, Sales recovers automatically in about 30 s (simulated)
#>          side effect: commit latency rises, because commits wait for the secondary

## Quorum counts in a cluster without roles
# Tier: thorough
printf 'node = [{ name = "N1" }, { name = "N2" }]\nwindows-server = "2022"\n' > e.toml
diagnose | labelled Verdict Problem Cause
#> FIX NEEDED  "e" does not survive the loss of N1 or N2
#> Problem  the whole cluster can stop if N1 or N2 fails
#> Cause    too few votes are left for quorum, and there is no witness

## An unread fact is never "nothing to fix"
# Tier: thorough
pair 's/"IP Address"/&, unknown = ["possible-owners"]/'
diagnose
callboard plan e.toml --change fix | labelled Verdict Caution Unknown
#> UNKNOWN  no problem found in "e", but some facts are missing
#> Unknown      whether the cluster survives the loss of N1
#>              the possible owners of IP
#> FAILURE                            RECOVERY   DOWNTIME (RTO)    DATA LOSS (RPO)
#> N1 is lost                         unknown    unknown           unknown
#> N2 or the witness is lost          automatic  none              unknown
#> network "Cluster Network 1" fails  manual     until you act     unknown
#> disk Disk is lost                  manual     until you act     since last backup
#> the network of N1 fails            unknown    unknown           unknown
#> any other component fails          automatic  up to about 75 s  unknown
#> NO STEPS  no problem was found, but some facts are missing
#> Caution  Unknown: whether the cluster survives the loss of N1. That depends on a fact that was not collected (`possible-owners` of "IP").

## `sweep` names the cure of a broken promise
# Tier: thorough
pair 's/"IP Address"/&, possible-owners = ["N1"]/'
echo 'promise = [{ group = "Files", is = "Online", after = "any-one-loss" }]' >> e.toml
callboard sweep e.toml | labelled Fix Try 'To do' Next
#> Fix      add N2 as a possible owner of IP:
#>            Get-ClusterResource -Name 'IP' | Set-ClusterOwnerNode -Owners 'N1', 'N2'
#>          with this fix, Files recovers automatically in about 40 s (simulated)
#> To do    start with the first missed objective:
#>            callboard what-if e.toml node-power-off N1
#> Next     plan the fix:
#>            callboard plan e.toml --change fix

## A chain of calls that fails on the present owner is broken now
cp "$PROJECT/scenarios/estates/double-hop/listener-with-two-accounts.toml" e.toml
diagnose | labelled Verdict Problem Cause
sed -i 's/owner-node = "N1"/owner-node = "N2"/' e.toml
diagnose | labelled Verdict Problem Cause
#> FIX NEEDED  "e" does not survive the loss of N1
#> Problem      authentication breaks if N1 fails: with Sales on N2, Anna cannot log on to Orders on N2
#> BROKEN NOW  "e" has 1 active problem
#> Problem      broken now: 1 authentication path fails
