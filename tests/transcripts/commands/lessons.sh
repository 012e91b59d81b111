# Lessons as a page and as JSON. On a terminal they ask instead.

## Without a name the lessons are listed
callboard lesson
#> double-hop          The double hop
#> checkpoint-order    The order of steps around a registry checkpoint
#> owners              Possible owners and preferred owners
#> failover-threshold  The failover threshold
#> quorum              Quorum: which nodes keep running
#> no-failover         Why the availability group did not fail over
#>
#> To start one: callboard lesson NAME
#> For the lab in a browser: callboard lesson double-hop -o lab.html

## A question shows who is where and what is done, and its answer only what is watched
callboard lesson owners --answers > page
sed -n '/^2\. /,/^3\. /p' page | grep -v '^3\. '
#> 2. Only one possible owner
#>
#>    Setup:
#>      N1: role SQLG with SQL Server and SSIS
#>      N2: role Cluster Group
#>
#>    Actions:
#>               0 s  N1: node-power-off N1
#>
#>    Question: SQL Server and SSIS are in role SQLG on N1. SQL Server may run on both nodes. The only
#>    possible owner of SSIS is N1. N1 loses power. What happens to SQL Server?
#>      a) It comes online on N2, without SSIS.
#>      b) It does not run.
#>      c) It tries to start on N2 and fails.
#>
#> 2. Only one possible owner
#>
#>    b) It does not run.
#>
#>    file    shipped:s05-one-narrow-owner (One resource with too few possible owners keeps SQL Server
#>            offline on a node that could run it)
#>
#>          time
#>           |
#>      0 s  +-- N1: node-power-off N1
#>      2 s  +-- N2: no heartbeat from N1: 2 missed in a row, and the threshold is 5
#>      5 s  +-- N2: N1 unreachable: 5 heartbeats missed, one every 1 s
#>    5.6 s  +-- N1: N1 Up -> Down: the other nodes removed it from cluster membership
#>    5.6 s  +-- N1: SQL Server Online -> Offline: its owner node is down
#>    5.6 s  +-- N1: SSIS Online -> Offline: its owner node is down
#>    5.6 s  +-- N1: SQLG cannot fail over: no other node that is up is a possible owner of all its
#>           |   resources
#>    5.6 s  +-- N2: SQLG failed over N1 -> N2: another node owns it now
#>    5.6 s  +-- N2: SQLG Online -> Offline: it follows the state of its resources
#>           |
#>           v
#>
#>    A role moves as a whole, and N2 is not a possible owner of SSIS. So the role stays offline,
#>    although N2 could run SQL Server.
#>
#>    rule    A new owner must be up, not paused, isolated or quarantined, and a possible owner of
#>            every resource that it needs.
#>    rule    If no other node can own a role, it stays on its node, or stays offline if that node is
#>            lost.
#>    rule    CLU003: every role should have at least two possible owner nodes
#>    source  Failover Cluster API: ClusResGroup.Move
#>            https://learn.microsoft.com/previous-versions/windows/desktop/mscs/clusresgroup-move
#>

## The answer to a question about a moment ends at that moment
callboard lesson checkpoint-order --answers > page
sed -n '/^Answers/,$p' page | sed -n '/^4\. /,/  v$/p'
#> 4. Bring the resource online, edit on its owner node, restart it
#>
#>    b) With the wrong file.
#>
#>    file    shipped:s10-edit-while-online (The other safe order: bring the resource online, edit the
#>            registry on its owner node, then restart it)
#>
#>         time
#>          |
#>     0 s  +-- N1: registry checkpoint added: SOFTWARE\Microsoft\Microsoft SQL
#>          |   Server\130\SSIS\ServiceConfigFile (it starts with the values on the owner node)
#>     0 s  +-- N1: online SSIS
#>     0 s  +-- N1: service MsDtsServer130 started: its resource comes online
#>     0 s  +-- N1: MsDtsServer130 reads C:\Program Files\Microsoft SQL
#>          |   Server\130\DTS\Binn\MsDtsSrvr.ini.xml: ServerName ., StorePath ..\Packages (the
#>          |   registry points to this file, which the service reads only at startup)
#>     5 s  +-- N1: SSIS OnlinePending -> Online: took 5 s
#>    10 s  +-- N1: registry edited C:\Program Files\Microsoft SQL
#>          |   Server\130\DTS\Binn\MsDtsSrvr.ini.xml -> S:\SSIS\MsDtsSrvr.ini.xml: the resource is
#>          |   online, so the cluster saves the change to the checkpoint
#>    10 s  +-- N1: registry checkpoint saved: the resource is online, so the cluster saves the change
#>          |   to the checkpoint
#>    11 s  +-- N2: registry edited C:\Program Files\Microsoft SQL
#>          |   Server\130\DTS\Binn\MsDtsSrvr.ini.xml -> S:\SSIS\MsDtsSrvr.ini.xml: the resource is not
#>          |   online on this node, so the checkpoint will overwrite this change
#>          |
#>          v

## Paragraphs and lists of a lesson are wrapped to 100 columns
callboard lesson double-hop | sed -n '/^2\. /,/^3\. /p'
#> 2. A web site, as installed
#>
#>    Setup:
#>      WS1: Anna
#>      WEB1: Shop, runs as WEB1$, called as HTTP/WEB1.contoso.example
#>      DB1: Orders, runs as svc-sql, called as MSSQLSvc/DB1.contoso.example:1433
#>
#>    Question: Nobody has set up delegation. Anna opens the site from her desk. What happens?
#>      a) Orders sees Anna.
#>      b) Orders sees the account of the web server, WEB1$.
#>      c) Orders sees ANONYMOUS LOGON, and refuses it.
#>      d) Shop refuses Anna, so Orders is never asked.
#>
#> 3. The developer tries it on the server

## A lesson in JSON has its questions, and their answers only on request
callboard lesson double-hop --format json | grep '"answer"' | uniq -c
#>      11           "answer": null
callboard lesson double-hop --format json --answers > lesson.json
grep -e '"heading"' -e '"result"' -e '"question": null' lesson.json
#>         "heading": "Why one hop works and two do not",
#>         "question": null
#>         "heading": "A web site, as installed",
#>             "result": "anonymous",
#>         "heading": "The developer tries it on the server",
#>             "result": "as-user",
#>         "heading": "Three kinds of delegation",
#>         "question": null
#>         "heading": "Constrained delegation",
#>             "result": "as-user",
#>         "heading": "An SPN on the wrong account",
#>             "result": "refused",
#>         "heading": "The same two hops in a cluster: SSIS",
#>         "question": null
#>         "heading": "Microsoft's rule has two conditions",
#>         "question": null
#>         "heading": "A client outside the cluster, one role",
#>             "result": "allowed",
#>         "heading": "A client outside the cluster, two roles",
#>             "result": "denied-double-hop",
#>         "heading": "A client on the SSIS node, two roles",
#>             "result": "allowed",
#>         "heading": "A client on the SQL Server node, two roles",
#>             "result": "allowed",
#>         "heading": "SSIS outside the cluster",
#>             "result": "denied-double-hop",
#>         "heading": "What Kerberos allows, and what Microsoft supports",
#>             "result": "SQL Server sees the user",
#>         "heading": "The SSIS catalog",
#>             "result": "anonymous",
grep -m1 -B1 -A2 '"at": "client-as"' lesson.json
#>                 "t_ms": 0,
#>                 "at": "client-as",
#>                 "node": null,
#>                 "text": "alice to krbtgt, as alice: forwardable ticket issued",

## A node without a role is shown as such, and a long answer is wrapped
callboard lesson quorum --answers > page
grep -m1 'no role' page
#>      P2: no role
grep -v https:// page | wc -L
#> 100
