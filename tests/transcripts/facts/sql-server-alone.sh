# What a DBA has: the result of the query, the listings of dbatools, and the script of a group.

## A database that dbatools lists on the primary is missing on a replica whose listing lacks it
# Tier: thorough
answer() { { dba_replicas; cat; } > dba.txt && callboard what-if dba.txt --windows-server 2019 lose N1 | grep -e ^warning -e ^Cause -e ^Data; }
{ dba_database N1 Orders Audit; dba_database N2 orders; } | answer
#> Cause    N1 is down, and no replica of Sales takes over: N2 has not joined the database Audit
#> Data     a failover to N2 can lose data in Sales: it has not joined Audit, so all of it would be missing
{ dba_database N1 Orders Audit; dba_database N2 Audit Orders; } | answer
#> Data         no committed data is lost: N2 was synchronized
# An instance that was not asked lacks nothing.
dba_database N1 Orders Audit | answer
#> Data         no committed data is lost: N2 was synchronized
# Without the listing of the primary, that of another replica tells.
{ dba_replica N3 Secondary; dba_database N3 Orders Audit; dba_database N2 Orders; } | answer | grep ^warning
#>

## A database that is suspended on the primary reaches no secondary
# Tier: thorough
results '/^N1 .*Old bills/ s/CONNECTED 0 1/CONNECTED 1 1/'
callboard report results.txt -o page.html | grep -e ^warning -e ^Problem -e '^NOTHING TO FIX'
#> Problem      broken now: replica "FCI1\DR" of "Sales EU" is not synchronizing, and is at least 4 s behind
#> Problem      broken now: replica N2 of "Sales EU" is not synchronizing
verdict results.txt
#> no

## A warning of the import that the estate cannot show leaves open whether there is anything to fix
# Tier: thorough
headline() { results "$1" && callboard report results.txt -o page.html | labelled Verdict Caution Problem Warning; }
headline ''
#> UNKNOWN  no problem found in CLU1, but some facts are missing
headline '/^N1 .*Old bills/ s/SYNCHRONIZED/NOT SYNCHRONIZING/'
#> UNKNOWN  no problem found in CLU1, but some facts are missing
#> Caution      import warning at results.txt:4: the primary replica `N1` of `Sales EU` shows database `Old bills` as NOT SYNCHRONIZING
#> Warning      replica N1 of "Sales EU" is NOT SYNCHRONIZING, so it gets no changes (CLU040)
headline s/NORMAL_QUORUM/FORCED_QUORUM/
#> BROKEN NOW  CLU1 has 1 active problem
#> Problem      broken now: the cluster runs with forced quorum
grep -q 'forced quorum' page.html && echo 'The page says so.'
#> The page says so.
callboard plan results.txt --change fix | labelled Verdict Caution Problem
#> NO STEPS  nothing can be scripted: the problems need a manual fix or a decision
#> Caution  Unknown: whether the cluster survives the loss of subnet "198.51.100.0/24": `callboard what-if` shows what is missing.
#> Problem  broken now: the cluster runs with forced quorum

## A listener without an address that is online is a finding, and what a failover does to it is unknown
# Tier: thorough
for state in OFFLINE FAILED; do
    results "s/ ONLINE\$/ $state/"
    callboard validate results.txt | grep 'CLU040'
    callboard report results.txt -o page.html | grep -e ^warning -e ^Problem
    verdict results.txt
done
#> Problem  broken now: "Sales EU_saleslsn" of role "Sales EU" is offline (CLU040)
#> Problem      broken now: "Sales EU_saleslsn" of role "Sales EU" is offline
#> unknown
#> Problem  broken now: "Sales EU_saleslsn" of role "Sales EU" is offline (CLU040)
#> Problem      broken now: "Sales EU_saleslsn" of role "Sales EU" is offline
#> unknown

## A distributed listener is named as its port, and only the port of the instance is unfit
# Tier: thorough
for port in 6789 1433; do
    results "/198.51.100.40/d; s/saleslsn 1433 .*/saleslsn $port NULL NULL NULL/"
    callboard validate results.txt | labelled Verdict Warning
    verdict results.txt
done
#> NO ERRORS  in results.txt, and 1 note
#> yes-if
#> 1 WARNING  in results.txt; -v adds 1 note
#> Warning  CLU051 results.txt: the distributed network name `1433` is not named as a free port, which SQL Server reads from its name
#> unknown

## SQL Server does not show probe ports, which decides only in one subnet of Azure
# Tier: thorough
results '/^FCI1/d; /198.51.100.40/d'
printf '%s\n' Name,OwnerNode,State 'Sales EU,N1,Online' > roles.csv
callboard import results.txt -o alone > /dev/null && callboard import results.txt roles.csv -o with-roles > /dev/null
for estate in alone with-roles; do for platform in on-premises azure aws; do
    sed "1a platform = '$platform'" $estate/estate.toml > cloud.toml
    echo $estate $platform $(verdict cloud.toml) $(callboard validate cloud.toml | without_next | grep -o 'CLU05.')
done; done
#> alone on-premises yes-if
#> alone azure unknown CLU052
#> alone aws no CLU050
#> with-roles on-premises yes-if
#> with-roles azure unknown CLU052
#> with-roles aws no CLU050

## A probe port on which SQL Server listens is of no use
# Tier: thorough
results '/^FCI1/d; /198.51.100.40/d' && callboard import results.txt > /dev/null
probe() {
    sed "1a platform = 'azure'
s/^address = \"192.0.2.40\"/&\nprobe-port = $1/; s/^dns-name = .*/&\nport = $2/" imported/estate.toml > cloud.toml
    verdict cloud.toml && callboard validate cloud.toml | sed -n '/CLU05/,+1 s/.*\(clients\|use \)/\1/p'
}
probe 1433 1433
#> no
#> clients cannot reach `Sales EU_saleslsn` after a failover to N2: `Sales EU_192.0.2.40` has the probe port 1433, on which SQL Server listens itself
#> use a free port, such as 59999, here and in the probe of the load balancer
probe 5022 1433 | head -2
#> no
#> clients cannot reach `Sales EU_saleslsn` after a failover to N2: `Sales EU_192.0.2.40` has the probe port 5022, on which SQL Server listens itself
probe 50001 50001 | head -1
#> no
probe 59999 1433
#> yes-if

## A replica is on the node that has the first 15 characters of its name, or the other way round
# Tier: thorough
replica_on() {
    results "s/^N2 SYNC/$1 SYNC/; s/^N2 N2 N2/$1 $2 $2/; s/^N2 /$2 /; ${3:-}"
    rm -rf imported && callboard import results.txt | labelled Note Assumed | grep 'replica `'
    grep -e ^replica-server -e ^virtual-server imported/estate.toml | grep -v -e FCI1 -e '"N1"'
    callboard validate imported/estate.toml | head -1 && verdict imported/estate.toml
}
replica_on SQL-PRODUCTION-02 SQL-PRODUCTION-
#> replica-server-name = "SQL-PRODUCTION-02"
#> NO ERRORS  in imported/estate.toml, and 1 note
#> yes-if
replica_on SQL-PRODUCTION- SQL-PRODUCTION-02
#> replica-server-name = "SQL-PRODUCTION-"
#> NO ERRORS  in imported/estate.toml, and 1 note
#> yes-if

## A replica with one node and another name was renamed, if its failover mode or its endpoint shows that
# Tier: thorough
replica() {
    results "s/^N2 SYNC/OLD\\\\A SYNC/; s/^N2 N2 N2/OLD\\\\A N2 N2/; $1"
    rm -rf imported && callboard import results.txt | labelled Note Assumed | grep 'replica `'
    grep -e ^replica-server -e ^virtual-server imported/estate.toml | grep -v -e FCI1 -e '"N1"'
    callboard validate imported/estate.toml | labelled Verdict && verdict imported/estate.toml
}
replica 's/n2.alma/other.alma/'
#>          assumed: replica `OLD\A` of `Sales EU` has an earlier name of its node; the estate calls it `N2\A`, but REPLICA ON needs `OLD\A`
#> replica-server-name = 'N2\A'
#> NO ERRORS  in imported/estate.toml, and 1 note
#> yes-if
replica '/^OLD/ s/COMMIT AUTOMATIC/COMMIT MANUAL/' | grep ^replica
#> replica-server-name = 'N2\A'
# A failover cluster instance can have one node too.
replica '/^OLD/ s/COMMIT AUTOMATIC/COMMIT MANUAL/; s/n2.alma/old.alma/' | grep -e ^replica -e ^virtual
#> virtual-server-name = "OLD"
#> replica-server-name = 'OLD\A'

## The replica on which a script creates the group is assumed to be the primary, and no rule relies on that
# Tier: thorough
first() { rm -rf imported && callboard import create.sql --windows-server 2019 | labelled Note Assumed | grep 'the primary of'; grep -m 1 ^replica-server imported/estate.toml; }
check() { callboard validate imported/estate.toml --show skipped | without_next | grep CLU042; }
{ echo ':Connect n2.alma.example,51433'; create_script; } > create.sql && first && check
#>          assumed: the primary of `Sales` is still `N2`, on which the script creates it
#> replica-server-name = "N2"
#>   CLU042   unknown          Sales: `owner-node` was not read
create_script > create.sql && first && check
#> replica-server-name = "DR1"
#>   CLU042   unknown          Sales: `owner-node` was not read
# Whichever is the primary, one automatic replica has no partner.
create_script | sed '/N2/ s/AUTOMATIC/MANUAL/' > create.sql && first > /dev/null && check
#> Problem  Sales cannot fail over automatically, because no two of its replicas have the failover mode AUTOMATIC (CLU042)

## A script whose lines end in CR alone is read like any other
{ printf '%s\n' '-- By the wizard' ':Connect N2'; create_script; } > plain.sql && callboard import plain.sql -o plain > /dev/null
tr '\n' '\r' < plain.sql > cr.sql && { cat cr.sql; echo; } > edited.sql
for name in cr edited; do callboard import $name.sql -o $name > /dev/null && cmp plain/estate.toml $name/estate.toml && echo same; done
#> same
#> same

## A replica that gets no data is not called suspended, because the estate states no cause
# Tier: thorough
for change in 's/ CONNECTED/ DISCONNECTED/' 's/SYNCHRONIZED/REVERTING/' 's/CONNECTED 0 1/CONNECTED NULL 0/'; do
    results "/^FCI1/d; /^N2 .*Old bills/ $change"
    callboard what-if results.txt lose N1 | labelled Cause
    callboard what-if results.txt failover 'Sales EU' to N2 | labelled 'To do' Try Next
done
#> Cause    N1 is down, and no replica of "Sales EU" takes over: N2 is NOT SYNCHRONIZING
#> Try      reconnect N2 or resume data movement to it and wait until it is synchronized
#> Next     see all problems and their fixes:
#>            callboard report results.txt
#> Cause    N1 is down, and no replica of "Sales EU" takes over: database Old bills is REVERTING on N2, and would not start after a forced failover
#> Try      wait until "Old bills" synchronizes on N2, or reseed it; do not force a failover, after which it would not start
#> Next     see all problems and their fixes:
#>            callboard report results.txt
#> Cause    N1 is down, and no replica of "Sales EU" takes over: N2 has not joined the database Old bills
#> Try      seed or restore "Old bills" on N2, and join the AG there
#> Next     see all problems and their fixes:
#>            callboard report results.txt

## Every command says what the result of a failed query is, and explain knows the missing permission
# Tier: thorough
printf '%s\n' 'Msg 300, Level 14, State 1, Line 4' \
    "VIEW SERVER PERFORMANCE STATE permission was denied on object 'server', database 'master'." \
    'Msg 297, Level 16, State 1, Line 4' 'The user does not have permission to perform this action.' > denied.txt
echo 'Sqlcmd: Error: Microsoft ODBC Driver 17 for SQL Server : Login timeout expired.' > away.txt
printf '%s\n' 'member_name member_type_desc' '----------- ----------------' '' '(0 rows affected)' > empty.txt
for command in 'validate denied.txt' 'hop denied.txt' 'sweep denied.txt' 'report away.txt' 'report empty.txt'; do
    callboard $command | grep -o 'it is [^;]*'
done
#> it is a result of a query that failed
#> it is a result of a query that failed
#> it is a result of a query that failed
#> it is a result of a query that failed
#> it is a result of a query that failed
callboard explain denied.txt | grep ' · '
#> KNOWN  SQL error 300 · the login lacks a permission on the server
echo 'Meldung 300, Ebene 14, Status 1, Zeile 4' | callboard explain - | grep ' · '
#> KNOWN  SQL error 300 · the login lacks a permission on the server

## Access that is denied to a witness gets the advice for its kind
# Tier: thorough
for kind in 'Cloud Witness' 'File Share Witness'; do
    callboard explain "Cluster resource '$kind' of type '$kind' in clustered role 'Cluster Group' failed. The error code was '0x5' ('Access is denied.')." | grep -m 1 ' · '
done
#> KNOWN  event 1069 · a resource failed: the cloud witness is denied access to its storage account
#> KNOWN  event 1069 · a resource failed: the file share witness could not be set up

## Replicas of which a secondary knows nothing have an unknown state, and only the primary can say that one has not joined
rows() {
    echo 'replica_server_name,availability_mode_desc,failover_mode_desc,role_desc,database_name,is_failover_ready,synchronization_state_desc,is_database_joined,name'
    echo 'N1,SYNCHRONOUS_COMMIT,AUTOMATIC,NULL,Orders,NULL,NULL,0,Sales'
    echo "N2,SYNCHRONOUS_COMMIT,AUTOMATIC,$1,Orders,1,SYNCHRONIZED,1,Sales"
}
for role in SECONDARY RESOLVING PRIMARY; do
    rows $role > $role.csv
    callboard import $role.csv --windows-server 2022 -o $role > /dev/null 2>&1
    echo "$role: $(grep -m 1 synchronization-state $role/estate.toml)"
done
#> SECONDARY: unknown = ["synchronization-state"]
#> RESOLVING: unknown = ["synchronization-state"]
#> PRIMARY: synchronization-state = "NOT SYNCHRONIZING"

## A group that dbatools lists without a Windows cluster gets no replicas
listing() {
    printf 'SqlInstance       : N1\nAvailabilityGroup : Sales\nPrimaryReplica    : N1\nClusterType       : %s\n\n' "$1"
    printf 'SqlInstance       : N1\nAvailabilityGroup : Sales\nName              : %s\nRole              : %s\nAvailabilityMode  : SynchronousCommit\nFailoverMode      : %s\n\n' \
        N1 Primary "$2" N2 Secondary "$2"
}
for kind in 'None Manual' 'External External' 'Wsfc Manual'; do
    listing $kind > listing.txt
    echo "$kind: $(callboard import listing.txt --windows-server 2022 -o "$kind" --format json 2>&1 | grep -c -m 1 'not managed by a Windows')"
done
#> None Manual: 1
#> External External: 1
#> Wsfc Manual: 0
