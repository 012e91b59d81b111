# Each permission that the query needs is named with its server, which is $Server. Only a required one fails the job.
function Test-Right([string] $Fault, [string] $Name, [int] $Exit) {
    New-Job "$Server-$Fault" N1
    $env:CALLBOARD_SQL_FAULTS = "$Server=$Fault"
    $said = Invoke-Job "$Server-$Fault"
    Assert-Said $said "^$Exit .*help: [^:]*on $Server(, the account N1\\administrator|;).*$Name" 'NAME,PORT|is a folder|GRANT (ALTER|CONNECT|CONTROL)|help:.*help:'
}

Open-Week 0
# Without these, the listed server cannot name the others.
$alone = if ($Server -eq 'N1') { 2 } else { 1 }
Test-Right no-login 'CREATE LOGIN \[N1\\administrator\] FROM WINDOWS; GRANT VIEW SERVER STATE' $alone
Test-Right no-rights 'GRANT VIEW SERVER STATE.*GRANT VIEW ANY DEFINITION' $alone
Test-Right no-view-server-state 'lacks VIEW SERVER STATE;' $alone
Test-Right no-view-any-definition 'lacks VIEW ANY DEFINITION;' 1
Test-Right no-view-any-database 'GRANT VIEW ANY DATABASE' 0
Test-Right no-msdb 'GRANT SELECT ON dbo.sysjobs .*GRANT SELECT ON dbo.backupset' 0
Test-Right no-database-access 'optional: access to the databases' 0
Test-Right no-alter-any-linked-server 'optional: ALTER ANY LINKED SERVER' 0
