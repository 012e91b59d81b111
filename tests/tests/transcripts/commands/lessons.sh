# Lessons as a page and as JSON. On a terminal they ask instead.

## Without a name the lessons are listed
callboard lesson
#> double-hop        The double hop
#> checkpoint-order  The order of steps around a registry checkpoint
#> owners            Possible owners and preferred owners
#> budget            The failover threshold
#> quorum            Quorum: which nodes keep running
#> no-failover       Why the availability group did not fail over
#>
#> To start one: callboard lesson NAME
#> For the lab in a browser: callboard lesson double-hop --format html -o lab.html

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
#>    result  Offline@N2
#>
#>          time
#>           |
#>      0 s  +-- N1: node-power-off N1
#>      2 s  +-- N2: no heartbeat from N1: 2 missed in a row, and the threshold is 5 [wsfc:W-HB-04]
#>      5 s  +-- N2: N1 unreachable: 5 heartbeats missed, one every 1 s [wsfc:W-HB-01 wsfc:W-HB-02]
#>    5.6 s  +-- N1: N1 Up -> Down: the other nodes removed it from cluster membership [wsfc:W-NODE-04
#>           |   wsfc:W-RG-01 wsfc:W-RG-06]
#>    5.6 s  +-- N1: SQL Server Online -> Offline: its owner node is down [wsfc:W-RES-02
#>           |   wsfc:W-NODE-04]
#>    5.6 s  +-- N1: SSIS Online -> Offline: its owner node is down [wsfc:W-RES-02 wsfc:W-NODE-04]
#>    5.6 s  +-- N1: SQLG cannot fail over: no other node that is up is a possible owner of all its
#>           |   resources [wsfc:W-PLC-02 wsfc:W-PLC-07]
#>    5.6 s  +-- N2: SQLG failed over N1 -> N2: another node owns it now [wsfc:W-PLC-07]
#>    5.6 s  +-- N2: SQLG Online -> Offline: it follows the state of its resources [wsfc:W-GRP-01]
#>           |
#>           v
#>
#>    A role moves as a whole, and N2 is not a possible owner of SSIS. So the role stays offline,
#>    although N2 could run SQL Server.
#>
#>    seed:057          B6 Possible Owners: add or remove nodes (documented)
#>    wsfc:W-PLC-02     A new owner must be up, not paused, isolated or quarantined, and a possible
#>                      owner of every resource. (documented)
#>    wsfc:W-PLC-07     If no other node can own a role, it stays on its node, or stays offline if that
#>                      node is lost. (documented)
#>    CLU003            every role should have at least two possible owner nodes (documented)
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
#>    result  Online@N1 (wrong configuration: wrong-file)
#>
#>         time
#>          |
#>     0 s  +-- N1: registry checkpoint added: SOFTWARE\Microsoft\Microsoft SQL
#>          |   Server\130\SSIS\ServiceConfigFile (it starts with the values on the owner node)
#>          |   [wsfc:W-CHK-06 ssis:D-06]
#>     0 s  +-- N1: online SSIS
#>     0 s  +-- N1: service MsDtsServer130 started: its resource comes online [wsfc:W-GS-02
#>          |   tension:T14]
#>     0 s  +-- N1: MsDtsServer130 reads C:\Program Files\Microsoft SQL
#>          |   Server\130\DTS\Binn\MsDtsSrvr.ini.xml: ServerName ., StorePath ..\Packages (the
#>          |   registry points to this file, which the service reads only at startup) [wsfc:W-GS-02
#>          |   tension:T14]
#>     5 s  +-- N1: SSIS OnlinePending -> Online: took 5 s [wsfc:W-RES-02]
#>    10 s  +-- N1: registry edited C:\Program Files\Microsoft SQL
#>          |   Server\130\DTS\Binn\MsDtsSrvr.ini.xml -> S:\SSIS\MsDtsSrvr.ini.xml: the resource is
#>          |   online, so the cluster saves the change to the checkpoint [wsfc:W-CHK-02]
#>    10 s  +-- N1: registry checkpoint saved: the resource is online, so the cluster saves the change
#>          |   to the checkpoint [wsfc:W-CHK-02]
#>    11 s  +-- N2: registry edited C:\Program Files\Microsoft SQL
#>          |   Server\130\DTS\Binn\MsDtsSrvr.ini.xml -> S:\SSIS\MsDtsSrvr.ini.xml: the resource is not
#>          |   online on this node, so the checkpoint will overwrite this change [wsfc:W-CHK-03]
#>          |
#>          v

## Paragraphs and lists of a lesson are wrapped to 100 columns
callboard lesson double-hop | sed -n '/^2\. /,/^3\. /p'
#> 2. Microsoft's rule has two conditions
#>
#>    Management Studio cannot manage the packages in msdb when BOTH of these are true:
#>
#>    - Condition one: SSIS and SQL Server run on separate servers or separate virtual servers. Two
#>      roles count as separate even on the same node, because the next move can separate them.
#>    - Condition two: the client runs neither SSIS nor SQL Server.
#>
#>    Microsoft calls this the double-hop scenario. If either condition is false, the rule blocks
#>    nothing.
#>
#>    Three points are easy to miss:
#>
#>    - Hop 1 still works. Management Studio connects to SSIS, and only msdb is refused.
#>    - The error comes from SQL Server: Login failed for user 'NT AUTHORITY\ANONYMOUS LOGON'. "Access
#>      is denied" while connecting to SSIS is a different problem: DCOM permissions at hop 1.
#>    - The rule does not block a client on the SQL Server computer. SSIS would still have to pass on
#>      the credentials, and Microsoft says nothing more about this case. So do not count on it
#>      working.
#>
#>    For each question below, check both conditions. The request is blocked only if both are true.
#>
#> 3. A client outside the cluster, one role

## A lesson in JSON has its questions, and their answers only on request
callboard lesson double-hop --format json | grep '"answer"' | uniq -c
#>       6           "answer": null
callboard lesson double-hop --format json --answers > lesson.json
grep -e '"heading"' -e '"result"' -e '"question": null' lesson.json
#>         "heading": "Why one hop works and two do not",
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
#>         "heading": "What Kerberos allows, and what Microsoft supports",
#>         "question": null
#>         "heading": "The KDC, with an empty list",
#>             "result": "SQL Server sees an anonymous logon",
#>         "heading": "The KDC, with SQL Server in the list",
#>             "result": "SQL Server sees the user",
grep -m1 -B1 -A2 '"at": "client-as"' lesson.json
#>                 "t_ms": 0,
#>                 "at": "client-as",
#>                 "node": null,
#>                 "text": "alice to krbtgt, as alice: ticket issued, forwardable, initial, pre-authent",

## A node without a role is shown as such, and a long answer is wrapped
callboard lesson quorum --answers > page
grep -m1 'no role' page
#>      P2: no role
grep -v https:// page | wc -L
#> 100
