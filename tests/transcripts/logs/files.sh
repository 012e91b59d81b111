## Each command says what a file is, and which command takes it
file LOG/ERRORLOG; start 01:00:00 N1; stop 02:00:00
printf 'Z7\253\357\n\0\0\2' > LOG/AlwaysOn_health_0_1.xel; printf 'ElfFile\0\0\1' > System.evtx
printf '# Patching\nparam($Node)\n' > patch.ps1; printf 'SELECT name FROM sys.databases\nGO\n' > sizes.sql
echo '<html><title>Failover Cluster Validation Report</title></html>' > report.htm
take scenarios/estates/ag2.toml
for name in LOG/ERRORLOG LOG/*.xel patch.ps1 sizes.sql report.htm; do callboard report $name -o page.html; done
#> error: cannot read `LOG/ERRORLOG`: it is an error log or event log; give it to `callboard explain`
#> [exit 2]
#> error: cannot read `LOG/AlwaysOn_health_0_1.xel`: it is an Extended Events file; give it to `callboard explain`
#> [exit 2]
#> error: cannot read `patch.ps1`: it is a PowerShell script; callboard reads what a script prints: save that, and give it to `callboard import`
#> [exit 2]
#> error: cannot read `sizes.sql`: it is a T-SQL script that creates no availability group; run the query of `callboard import --query`, and import its result
#> [exit 2]
#> error: cannot read `report.htm`: it is a validation report; it has no roles and no votes, so run the script of `callboard import --collector` on a node
#> [exit 2]
callboard validate LOG/ERRORLOG; callboard run - < LOG/ERRORLOG; callboard sweep LOG
#> 1 ERROR  in LOG/ERRORLOG
#>
#> Error    SYN001 LOG/ERRORLOG:1: it is an error log or event log
#> Try      give it to `callboard explain`
#>
#> Next     read more about the first finding:
#>            callboard explain SYN001
#> Only files were checked, not your cluster. More: -v
#> [exit 1]
#> error: cannot read `-`: it is an error log or event log; give it to `callboard explain`
#> [exit 2]
#> note: `LOG` has logs; to read them, run: callboard explain LOG
#> error: cannot read `LOG`: it is a folder
#> [exit 2]
callboard import System.evtx -o out; callboard import LOG -o out; callboard import LOG/ERRORLOG ag2.toml -o out | labelled Warning
#> error: cannot read `System.evtx`: it is a binary event log; make text of it with `wevtutil qe FILE.evtx /lf:true /f:RenderedXml > events.xml`
#> [exit 2]
#> note: `LOG` has logs; to read them, run: callboard explain LOG
#> error: no export in `LOG`
#> [exit 4]
#> Warning  LOG/ERRORLOG:1: nothing was taken from it: it is an error log or event log; give it to `callboard explain`
#>          ag2.toml:1: nothing was taken from it: it is an estate; give it to `callboard validate`
callboard explain LOG/*.xel | labelled Verdict Unknown; callboard explain - < System.evtx; callboard explain ag2.toml
#> UNKNOWN  whether a role failed over: not all of these logs were understood
#> Unknown  the end of "LOG/AlwaysOn_health_0_1.xel" is cut off, so the last events are missing
#> error: cannot read `-`: it is a binary event log; make text of it with `wevtutil qe FILE.evtx /lf:true /f:RenderedXml > events.xml`
#> [exit 2]
#> error: nothing to explain in `ag2.toml`: it is an estate; give it to `callboard validate`
#> [exit 4]

## A folder of logs may have other files too
file LOG/ERRORLOG; start 01:00:00 N1; stop 02:00:00; cp LOG/ERRORLOG LOG/SQLDump0001.log; cp LOG/ERRORLOG 'LOG/ERRORLOG - Copy'
for number in 1 2 3; do { printf 'Z7\253\357\n\0\0\2'; head -c 504 /dev/zero; } > LOG/system_health_$number.xel; done; echo 'Ask Anna' > LOG/notes.txt
echo '2026-03-10 01:00:00.10 The full-text daemon has started.' > LOG/FDLAUNCHERRORLOG
callboard explain LOG | without_next
#> 1 INCIDENT  the SQL Server service was stopped on request on N1
#> Unknown  who or what stopped it
#> Note     to simulate it on a sample cluster:
#>            callboard what-if shipped:replica-pair service-kill "Sales AG"
#>          the rehearsal uses a crash instead of a clean stop; the result is the same, but the times differ
#>          "LOG/notes.txt" was not read: it has no log records
#> Time     2026-03-10, in local time of N1, UTC+01:00
#> TIME      EVIDENCE         WHAT THE LOG SHOWS
#> 02:00:00  ERRORLOG line 5  SQL Server is told to stop on N1

## A folder without logs is named as that, unless the word is a message
mkdir empty KDC_ERR_BADOPTION
callboard explain empty/; callboard explain KDC_ERR_BADOPTION | head -1 | cut -c 1-24
#> error: cannot read `empty/`: it is a folder without logs; put ERRORLOG, cluster.log or an export of the event log into it
#> [exit 4]
#> KNOWN  KDC_ERR_BADOPTION

## A scenario that quotes a log is still a scenario
# Tier: thorough
printf '# 2026-03-10 02:00:00.12 spid7s      Recovery is complete.\ntitle = "t"\nestate = "shipped:ag2"\n' | callboard validate - | grep -c 'cannot read'
#> 0
