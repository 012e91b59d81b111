## A site that is only for recovery is a limit of the design, and nobody is told to move votes
cp "$PROJECT/scenarios/estates/two-data-centers.toml" e.toml
diagnose
callboard validate e.toml | grep -A 1 "^note  *CLU007"
#> Nothing to fix. It survives the loss of any one server, the witness or site "Recovery". Roles are back within about 30 s.
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> By design, a person must act if site "Main" is lost or if network "Main network" fails. The report has the steps.
#> note    CLU007   e.toml:8: the cluster can stop if it loses site `Main`
#>         fix      that is by design, since no role can fail over from there by itself: practice forcing quorum

## A site from which a role fails over by itself must be survived
pair 's/{ name = "N1" }/{ name = "N1", site = "A" }, { name = "N3", site = "A" }/' 's/{ name = "N2" }/{ name = "N2", site = "B" }/' '/Witness/d'
diagnose
#> 1 mistake: the whole cluster can stop if site "A" fails, because too few votes are left, and there is no witness.
#> It survives the loss of any one server or site "B". Roles are back within about 30 s. It does not survive the loss of site "A".
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> By design, a person must act if network "Cluster Network 1" fails or if disk "Disk" is lost. The report has the steps.
#> To do: Decide whether the other site must take over by itself. If so, give both sites the same number of votes, with a witness in a third place; if not, acknowledge CLU007. Not simulated.

## A replica that gets no data comes first, with its lag
cp "$PROJECT/scenarios/estates/two-data-centers.toml" e.toml
sed -i 's/^estimated-data-loss = .*/estimated-data-loss = "9d"\nsynchronization-state = "NOT SYNCHRONIZING"/' e.toml
diagnose
#> Broken now: replica N3 of "Orders" gets no data, is at least 9 days behind, and falls further behind.
#> It survives the loss of any one server, the witness or site "Recovery". Roles are back within about 30 s.
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> By design, a person must act if site "Main" is lost or if network "Main network" fails. The report has the steps.
#> To do: Find out why N3 gets no data: read connected_state_desc in sys.dm_hadr_availability_replica_states and suspend_reason_desc in sys.dm_hadr_database_replica_states. Not simulated.

## A suspended partner is no mistake of the setup, and a patch plan names it
pair '/server-name = "N2"/s/ }/, synchronization-state = "NOT SYNCHRONIZING" }/'
diagnose
callboard plan e.toml --change patch | grep '^Broken now'
#> Broken now: replica N2 of "Sales" gets no data.
#> Until that is repaired, it does not survive the loss of N1.
#> It survives the loss of N2 or the witness.
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> By design, a person must act if network "Cluster Network 1" fails or if disk "Disk" is lost. The report has the steps.
#> To do: Find out why N2 gets no data: read connected_state_desc in sys.dm_hadr_availability_replica_states and suspend_reason_desc in sys.dm_hadr_database_replica_states. Not simulated.
#> Broken now: replica N2 of "Sales" gets no data.

## A node that is down does not hide the mistake behind it
pair 's/{ name = "N2" }/{ name = "N2", state = "Down" }/' 's/"IP Address"/&, possible-owners = ["N1"]/'
diagnose
#> Broken now: server N2 is down.
#> Until that is repaired, it does not survive the loss of N1 or the witness.
#> 1 mistake: "Files" stays offline if N1 fails, because only N1 may own "IP".
#> It does not survive the loss of N1.
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> By design, a person must act if network "Cluster Network 1" fails or if disk "Disk" is lost. The report has the steps.
#> To do: Find out why N2 is down, and start it. Not simulated.
#>        Let N2 own "IP". Simulated: "Files" then recovers from that failure within about 40 s.
#>        Plan it: callboard plan e.toml --change fix

## A failed witness is broken now
pair 's/"Cloud Witness"/&, state = "Failed"/'
diagnose | head -n 2
#> Broken now: the witness "Witness" is not online, so it has no vote.
#> Until that is repaired, it does not survive the loss of N1 or N2.

## A role whose resources all have one owner is meant for one node
pair '/group = "Files" }/s/ }/, possible-owners = ["N1"] }/'
diagnose
#> Nothing to fix, but 1 warning to read. It survives the loss of N2 or the witness.
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> By design, a person must act if N1 loses power, if network "Cluster Network 1" fails or if disk "Disk" is lost. The report has the steps.

## A role for one node does not hide that the cluster needs a witness
pair '/group = "Files" }/s/ }/, possible-owners = ["N1"] }/' '/Witness/d'
diagnose | grep 'mistake\|To do'
#> 1 mistake: the whole cluster can stop if N1 or N2 fails, because too few votes are left, and there is no witness.
#> To do: Your decision: Set up a file share or cloud witness outside the servers and sites of the cluster. Simulated: the cluster then keeps quorum.

## Manual failover is a mistake until it is acknowledged
pair '/server-name = "N2"/s/AUTOMATIC/MANUAL/'
diagnose | grep 'mistake\|To do'
echo 'acknowledge = [{ rule = "CLU042", reason = "the DBA decides" }]' >> e.toml
diagnose
#> 1 mistake: "Sales" stays offline if N1 fails, because replica N2 has manual failover.
#> To do: Set replica N2 of "Sales" to automatic failover. Simulated: "Sales" then recovers from that failure within about 30 s.
#> Nothing to fix. It survives the loss of N2 or the witness.
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> By design, a person must act if N1 loses power, if network "Cluster Network 1" fails, if disk "Disk" is lost or if "AG" crashes. The report has the steps.

## Synchronous commit to another site is a decision, and is not planned
pair 's/{ name = "N2" }/{ name = "N2", subnet = "far" }/' '/server-name = "N2"/s/"SYNC.*"/"ASYNCHRONOUS_COMMIT", failover-mode = "MANUAL"/'
callboard plan e.toml --change fix | head -n 3
#> No step to plan: what is wrong needs a person.
#> It leaves 1 mistake: "Sales" stays offline if N1 fails, because replica N2 is asynchronous.
#> To do: Your decision: Set replica N2 of "Sales" to synchronous commit. Set replica N2 of "Sales" to automatic failover. Simulated: "Sales" then recovers from that failure within about 30 s. The price: commits wait for the secondary, and get slower.

## Quorum counts in a cluster without roles
printf 'node = [{ name = "N1" }, { name = "N2" }]\nwindows-server = "2022"\n' > e.toml
diagnose | head -n 1
#> 1 mistake: the whole cluster can stop if N1 or N2 fails, because too few votes are left, and there is no witness.

## An unread fact is never "nothing to fix"
pair 's/"IP Address"/&, unknown = ["possible-owners"]/'
diagnose | grep -v '^By design'
callboard plan e.toml --change fix --format brief | head -n 2
#> No mistake found, but not everything is known. It survives the loss of N2 or the witness.
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> Unknown for N1 only: the result depends on a fact that was not read (`possible-owners` of "IP").
#> Unknown: `possible-owners` of "IP"; run this on any node, and import the output: Get-ClusterResource | Get-ClusterOwnerNode | Format-List *
#> unknown: No step to plan: no mistake was found, but not everything is known.
#> Unknown for N1 only: the result depends on a fact that was not read (`possible-owners` of "IP").

## `sweep` names the cure of a broken promise
pair 's/"IP Address"/&, possible-owners = ["N1"]/'
echo 'promise = [{ group = "Files", is = "Online", after = "any-one-loss" }]' >> e.toml
callboard sweep e.toml | grep -A 1 'Let N2'
#>        Let N2 own "IP". Simulated: "Files" then recovers from that failure within about 40 s.
#>        Plan it: callboard plan e.toml --change fix

## A chain of calls that fails on the present owner is broken now
cp "$PROJECT/scenarios/estates/double-hop/listener-with-two-accounts.toml" e.toml
diagnose | head -n 1
sed -i 's/owner-node = "N1"/owner-node = "N2"/' e.toml
diagnose | head -n 1
#> 1 mistake: a chain of calls breaks if N1 fails: with "Sales" on N2, Anna cannot log on to "Orders".
#> Broken now: 1 chain of calls fails.
