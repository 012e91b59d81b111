# The fix of a fault starts at its root, and does nothing that cannot be reversed without need.

## The connection comes before the join, and the join before the resume, in report and what-if alike
# Tier: thorough
trio '' "$suspended, $unjoined, connect-error = 'error 10060'"
callboard report e.toml 2> /dev/null | labelled Fix Try
#> Try          check that N2 runs, and that it and the primary reach each other's endpoints; then seed or restore Cards on N2, and join the AG there; then correct the cause in its error log, such as a full disk, then run `ALTER DATABASE [Orders] SET HADR RESUME` on N2
callboard what-if e.toml failover Sales to N2 | labelled Problem 'To do' Try
#> Problem  SQL Server refuses (41142): N2 is DISCONNECTED; Sales stays online on N1
#> Try      fail over to N3 instead, or check that N2 runs, and that it and the primary reach each other's endpoints; then seed or restore Cards on N2, and join the AG there; then correct the cause in its error log, such as a full disk, then run `ALTER DATABASE [Orders] SET HADR RESUME` on N2

## The root can be on the primary
trio 'endpoint-stopped = true' "$stalled" "$stalled"
callboard what-if e.toml failover Sales to N2 | labelled 'To do' Try
#> Try      start the endpoint of N1:
#>            ALTER ENDPOINT [Hadr_endpoint] STATE = STARTED -- If the endpoint has another name, use that of sys.database_mirroring_endpoints.
trio "suspended-databases = ['Orders'], suspend-reason = 'SUSPEND_FROM_USER'" "$stalled" "$stalled"
callboard what-if e.toml failover Sales to N2 | labelled 'To do' Try
#> Try      resume data movement of Orders on N1:
#>            ALTER DATABASE [Orders] SET HADR RESUME

## A resume ends a suspension, and no other fault
for fault in "$suspended" "$unjoined" "$stalled, endpoint-stopped = true" "$stalled, connect-error = 'error 10060'"; do
    trio '' "$fault"
    callboard what-if e.toml resume Sales node=N2 then failover Sales to N2 | labelled Verdict
done
#> YES  the cluster survives if you resume data movement of Sales to N2 and you fail over Sales to N2
#> NO  if you resume data movement of Sales to N2 and you fail over Sales to N2, a step is refused or fails
#> NO  if you resume data movement of Sales to N2 and you fail over Sales to N2, a step is refused or fails
#> NO  if you resume data movement of Sales to N2 and you fail over Sales to N2, a step is refused or fails

## A recovery does not resume a replica that has not joined
trio '' '' "$unjoined" "$one_required"
callboard what-if e.toml lose N2 | labelled Recover Try
#> Recover  bring N2 back; Sales is then online with no data loss (simulated)

## A group that cannot commit is called that, and still has a primary to lose
# Tier: thorough
trio '' "$suspended" "$unjoined" "$one_required"
callboard report e.toml 2> /dev/null | grep -A1 'cannot commit'
#> Problem      broken now: role Sales is Online, but cannot commit
#> Cause        too few secondaries are synchronized
for fault in 'lose N1' 'reboot N1' 'service-kill Sales'; do callboard what-if e.toml $fault | labelled Verdict; done
#> NO  if N1 loses power, Sales stays offline
#> NO  do not restart N1 yet
#> NO  if the SQL Server of Sales crashes, Sales stays offline

## The table offers no forced failover to a copy that would not start
trio '' "$stalled, reverting-databases = ['Cards']" "$stalled, suspect-databases = ['Cards']"
callboard report e.toml 2> /dev/null | grep '^N1 is lost'
#> N1 is lost                         manual: bring it back; Sales stays offline  until you act   since last backup

## Neither a recovery nor a fix plan resumes a node in the middle of an upgrade
# Tier: thorough
trio '' 'sql-server = "2022"'; sed -i 's/{ name = "N2"/&, state = "Paused"/' e.toml
callboard what-if e.toml lose N1 | labelled Recover Try
#> Recover  follow these steps; Sales is then online with no data loss (simulated):
#>          1 fail over Sales to N3; run on N3:
#>              ALTER AVAILABILITY GROUP [Sales] FAILOVER
callboard plan e.toml --change fix | grep -c 'Resume node'
#> 0

## In a cloud, a Manual instance may have a startup task
# Tier: thorough
trio; sed -i 's/{ name = "N2"/&, service = [{ name = "MSSQLSERVER", start-type = "Manual" }]/' e.toml
callboard plan e.toml --change fix | labelled Verdict
#> READY  1 step, no outage, takes about 1 s, can be rolled back
sed -i '1i platform = "azure"' e.toml
callboard report e.toml 2> /dev/null | labelled Fix Try
#> Fix          manual step: set the startup type of the service MSSQLSERVER on N2 to Automatic:
#>                Invoke-Command -ComputerName 'N2' { Set-Service -Name 'MSSQLSERVER' -StartupType Automatic }
#>              this resolves it, and causes no new problem (simulated)
#>              side effect: if a startup task creates the tempdb folder and then starts SQL Server, it would start too early; keep Manual in that case

## In a cloud, a tempdb folder can be lost again
trio; sed -i '1i platform = "azure"' e.toml
sed -i "s/{ name = \"N2\"/&, service = [{ name = 'MSSQLSERVER', missing-folders = ['D:\\\\TempDB'] }]/" e.toml
callboard plan e.toml --change fix | grep 'side effect'
#>          side effect: a temporary disk loses the folder again when the machine is deallocated or moved, so on such a disk a startup task must create it

## Advice on a login names the other group that needs it as it is
trio
sed -i 's/^group = \[/&{ name = "Mail", owner-node = "N2" }, /; /"Sales",.*\(databases\|replica-server\)/{p; s/Sales/Mail/g; s/"Cards", "Orders"/"Letters"/}' e.toml
cat >> e.toml <<'END'
server-object = [
    { kind = "login", name = "app", availability-group = "Sales", differs-on = ["N2"] },
    { kind = "login", name = "app", availability-group = "Mail", differs-on = ["N1", "N3"] },
]
END
callboard what-if e.toml failover Sales to N2 | grep 'drop login'
#> Fix          manual step: choose one SID for all servers, for example: drop login "app" on N2, and copy it from N1; then map its users in the databases of Mail again, with ALTER USER ... WITH LOGIN
