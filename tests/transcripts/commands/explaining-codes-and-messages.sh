# How `explain` finds the page for a code, a source or a pasted message.

## A source shows what it says, how far to trust it, and the rules that rest on it
callboard explain WSFC:w-disk-01
#> W-DISK-01
#>
#> Only the node with the reservation can use a disk, unless it is a Cluster Shared Volume.
#>
#> grade     documented
#>
#> sources   How the Cluster service reserves a disk and brings it online: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/cluster-service-reserves-brings-disk
#>
#> rules
#>   CLU027   SQL Server should depend on the disks of its databases
callboard explain TENSION:t4
#> tension:T4
#>
#> The procedure adds the checkpoint first, then changes the value while the resource is offline.
#>
#> decided   SSIS018 reports that the change is lost; you can still simulate that order
#>
#> sources   Integration Services (SSIS) in a Cluster (procedure 2, step 9): https://learn.microsoft.com/sql/integration-services/service/integration-services-ssis-in-a-cluster
#>           Integration Services (SSIS) in a Cluster (procedure 3, step 5): https://learn.microsoft.com/sql/integration-services/service/integration-services-ssis-in-a-cluster
#>           Failover Cluster API: Checkpointing: https://learn.microsoft.com/previous-versions/windows/desktop/mscs/checkpointing
#>
#> rules
#>   SSIS018  the registry checkpoint and every node must have the same configuration path
callboard explain seed:001
#> seed:001
#>
#> The page's title.
#>
#> sources   Integration Services (SSIS) in a Cluster: https://learn.microsoft.com/sql/integration-services/service/integration-services-ssis-in-a-cluster

## Advice with a message of its own shows the cause and the fix
callboard explain ssis:D-10 | cut -c1-100
#> ssis:D-10
#>
#> Management Studio must match the release of the SSIS service.
#>
#> cause     Another version of Management Studio looks for a service that is not installed. It fails w
#> fix       Use the version of Management Studio that matches the SQL Server release of the SSIS servi
#>
#> sources   Integration Services Service (SSIS Service): https://learn.microsoft.com/sql/integration-s
#>           Azure self-help for SQL Server virtual machines: Issue in SSIS Service

## A rule's code inside a message counts only when the message is unknown
# Tier: thorough
callboard explain 'what about SSIS006 here' | head -1
#> # SSIS006 · sql-server-not-required
callboard explain 'Login failed for user SSIS006' | head -1
#> KNOWN  SQL Server received the account name, and refused the login

## Only a word that looks like a rule's code is answered with the nearest rule
# Tier: thorough
callboard explain CLU999
#> error: no rule is named `CLU999`; did you mean CLU009?
#> [exit 2]
callboard explain CLU | cut -d';' -f1
#> NO MATCH  callboard does not know this message
#>
#> Note     you can also describe a symptom, such as "the AG did not fail over" or "the log keeps growing"
#>
#> Next     give `callboard explain` SQL Server's ERRORLOG files and cluster.log
#>            Get-ClusterLog -UseLocalTime -Destination .
#> Source: the built-in error reference
#> error: no match for `CLU`
#> [exit 4]
callboard explain CLUX12 | cut -d';' -f1
#> NO MATCH  callboard does not know this message
#>
#> Note     you can also describe a symptom, such as "the AG did not fail over" or "the log keeps growing"
#>
#> Next     give `callboard explain` SQL Server's ERRORLOG files and cluster.log
#>            Get-ClusterLog -UseLocalTime -Destination .
#> Source: the built-in error reference
#> error: no match for `CLUX12`
#> [exit 4]
callboard explain 99999 | cut -d';' -f1
#> NO MATCH  callboard does not know this message
#>
#> Note     you can also describe a symptom, such as "the AG did not fail over" or "the log keeps growing"
#>
#> Next     give `callboard explain` SQL Server's ERRORLOG files and cluster.log
#>            Get-ClusterLog -UseLocalTime -Destination .
#> Source: the built-in error reference
#> error: no match for `99999`
#> [exit 4]

## A long text that matches nothing is quoted by its beginning
# Tier: thorough
callboard explain "$(printf 'z%.0s' $(seq 60))" | cut -d';' -f1
#> NO MATCH  callboard does not know this message
#>
#> Note     you can also describe a symptom, such as "the AG did not fail over" or "the log keeps growing"
#>
#> Next     give `callboard explain` SQL Server's ERRORLOG files and cluster.log
#>            Get-ClusterLog -UseLocalTime -Destination .
#> Source: the built-in error reference
#> error: no match for `zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz`
#> [exit 4]
callboard explain "$(printf 'z%.0s' $(seq 61))" | cut -d';' -f1
#> NO MATCH  callboard does not know this message
#>
#> Note     you can also describe a symptom, such as "the AG did not fail over" or "the log keeps growing"
#>
#> Next     give `callboard explain` SQL Server's ERRORLOG files and cluster.log
#>            Get-ClusterLog -UseLocalTime -Destination .
#> Source: the built-in error reference
#> error: no match for `zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz...`
#> [exit 4]

## An error number is found in each way that tools print it
# Tier: thorough
found() { callboard explain "$1" | grep -e ' · ' -e 'no match' | cut -d';' -f1; }
found 'it ended with 80070005'
#> KNOWN  error 5 · Windows denied access
found 'it ended with -2147024891'
#> KNOWN  error 5 · Windows denied access
found 'it ended with 2147942405'
#> KNOWN  error 5 · Windows denied access
found 'it ended with 0x5'
#> KNOWN  error 5 · Windows denied access
found 'stopped 0x9e'
#> KNOWN  stop 0x9E · Windows stopped because a cluster process hung
found 'stopped 158'
#> error: no match for `stopped 158`
found 'it ended with error5'
#> KNOWN  error 5 · Windows denied access

## A hexadecimal number is never an event
callboard explain 0x46f | cut -d';' -f1
#> NO MATCH  callboard does not know this message
#>
#> Note     you can also describe a symptom, such as "the AG did not fail over" or "the log keeps growing"
#>
#> Next     give `callboard explain` SQL Server's ERRORLOG files and cluster.log
#>            Get-ClusterLog -UseLocalTime -Destination .
#> Source: the built-in error reference
#> error: no match for `0x46f`
#> [exit 4]

## A word such as `error` holds for a list of numbers, and ends with it
# Tier: thorough
found() { callboard explain "$1" | labelled Verdict Table | cut -d';' -f1; }
found 'errors 53 or 2'
#> KNOWN  error 2 · a file or folder was not found
#> ALSO IN YOUR TEXT  MEANING
#> error 53           the computer of a network path was not found
found 'error 53 in line 2'
#> KNOWN  error 53 · the computer of a network path was not found

## Zeros or a hyphen before a small number change nothing
# Tier: thorough
callboard explain 00001135 | head -1
#> KNOWN  event 1135 · a node was removed from cluster membership
callboard explain SQLV1-1135 | head -1
#> KNOWN  event 1135 · a node was removed from cluster membership

## A message with a slip is found from three words on, and a word of under four letters is taken as it is
# Tier: thorough
found() { callboard explain "$1" | labelled Verdict Table | cut -d';' -f1; }
found 'anonymus authority'
#> NO MATCH  callboard does not know this message
#> error: no match for `anonymus authority`
found 'anonymus logon authority'
#> 1 MESSAGE  mentions "anonymus logon authority". Is it the one that you got?
#> ID               MEANING
#> anonymous logon  double hop: SQL Server sees an anonymous logon instead of the user
found 'access iz denied'
#> NO MATCH  callboard does not know this message
#> error: no match for `access iz denied`

## One word alone finds the titles that have it, unless there are too many
# Tier: thorough
found() { callboard explain "$1" | labelled Verdict Table | cut -d';' -f1; }
found quorum
#> 5 MESSAGES  mention "quorum". Which one did you get?
#> ID                  MEANING
#> SQL error 41125     after forced quorum, only a forced failover is possible
#> not part of quorum  SQL Server does not see its node as a member of a cluster with quorum
#> error 5925          this node has no quorum
#> event 1177          the Cluster service stopped because quorum was lost
#> event 5396          the Cluster service stopped because other nodes were started with forced quorum
found cluster
#> 149 MESSAGES  mention "cluster". Which one did you get?
#> ID                           MEANING
#> setup: cluster verification  SQL Server Setup finds no successful cluster validation
#> setup: resource offline      SQL Server Setup could not bring a cluster resource online
#> setup: cluster call          the cluster refused a request of SQL Server Setup
#> setup: cluster WMI           Setup cannot query the cluster through WMI
#> setup: cluster offline       Setup cannot reach the cluster on every node
#> SQL error 19421              the cluster did not renew the lease in time
#> SQL error 19471              the cluster could not create the network name of the listener
#> SQL error 41000              SQL Server can't open the cluster
#> SQL error 41005              SQL Server can't open the cluster resource of an availability group
#> SQL error 41009              the cluster refused a change to a resource
#> SQL error 41048              SQL Server has lost its cluster, so its replicas go offline
#> SQL error 41066              the cluster could not bring a resource of the availability group online
#> SQL error 41093              a replica went offline because its cluster resource did
#> SQL error 41105              the cluster does not know the resource type for availability groups
#> SQL error 41131              the cluster could not bring the availability group online
#> ... and 134 more rows (-v)

## A few words find a title only if it has all of them
# Tier: thorough
found() { callboard explain "$1" | labelled Verdict Table | cut -d';' -f1; }
found 'file share witness'
#> 3 MESSAGES  mention "file share witness". Which one did you get?
#> ID                   MEANING
#> event 1559           the file share witness is on a node of the cluster
#> event 1562           the file share witness failed
#> share witness setup  the file share witness could not be set up
found 'file share witness printer'
#> NO MATCH  callboard does not know this message
#> error: no match for `file share witness printer`

## Of several messages in one text each is found once, and a whole one makes guessing needless
# Tier: thorough
found() { callboard explain "$1" | labelled Verdict Table; }
found "Class not registered. Login failed for user 'NT AUTHORITY\\ANONYMOUS LOGON'"
#> KNOWN  anonymous logon · double hop: SQL Server sees an anonymous logon instead of the user
#> ALSO IN YOUR TEXT    MEANING
#> REGDB_E_CLASSNOTREG  a COM component is not installed
found 'Access is denied. Class not registred'
#> KNOWN  error 5 · Windows denied access
found 'error 5: Acess is denied'
#> KNOWN  error 5 · Windows denied access

## A percent sign before a word is no placeholder
# Tier: thorough
callboard explain '%Access is denied' | head -1
#> 13 MATCHES  the likeliest is error 5 · Windows denied access

## Slips are put right only in a text of up to 64 words
# Tier: thorough
found() { callboard explain "Class not registred $(seq -s ' ' -f 'x%g' $1)" | grep -o -e '.* · .*' -e 'no match'; }
found 61
#> LIKELY  REGDB_E_CLASSNOTREG · a COM component is not installed
found 62
#> no match

## The event that only says that something failed comes after the error that says why
# Tier: thorough
callboard explain 'event 1069 error 1060' | labelled Verdict Table
#> KNOWN  error 1060 · the computer has no service with this name
#> ALSO IN YOUR TEXT  MEANING
#> event 1069         a resource failed

## A misspelled Kerberos name is put right
# Tier: thorough
callboard explain KDC_ERR_BADOPTON | grep ' · '
#> LIKELY  KDC_ERR_BADOPTION · the domain controller refused delegation

## An entry is found by its source in any letter case
# Tier: thorough
callboard explain DELEGATION:d-43 | grep 'received the account'
#> KNOWN  SQL Server received the account name, and refused the login
callboard explain d-43 | grep 'received the account'
#> KNOWN  SQL Server received the account name, and refused the login

## The remark about commands stands only on pages that have commands
# Tier: thorough
for asked in CLU027 SYN001 M-4 M-1; do
  echo "$asked: $(callboard explain $asked | grep -c 'example names')"
done
#> CLU027: 1
#> SYN001: 0
#> M-4: 1
#> M-1: 0

## `rules` lists the rules, and `--about` says where they come from
callboard rules | grep CLU009
#> CLU009   warning  a cluster should have at least two nodes
callboard rules --about | head -3
#> rules derived from   Configure the Integration Services Service as a Cluster Resource
#> asset id             367835aa-9855-4791-a989-b3d08402ad4c
#> technology           integration-services (article)

## The man page of a command has the options that all commands share
# Tier: thorough
callboard man validate | grep -e '^.TH' -e 'fB.-.-confine' | tail -1
#> \fB\-\-confine\-to\fR \fI<FOLDER>\fR

## A text of more than a megabyte is read up to there, also where that is inside a character
# Tier: thorough
{ printf 'Access is denied.'; yes 'é' | tr -d '\n' | head -c 1100000; } | callboard explain - | head -1
#> 13 MATCHES  the likeliest is error 5 · Windows denied access
