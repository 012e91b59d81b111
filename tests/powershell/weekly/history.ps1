# No run loses the results of another. current.toml has faults on two instances, and desired.toml is another cluster.
function Get-Fingerprint([string] $Folder) { "$((Get-ChildItem $Folder -File -Recurse | Where-Object FullName -notmatch '/checks/' | Get-FileHash).Hash)" }

# A first check by hand makes room for the job, and later ones stay out of its way.
New-Job job
Open-Week 0 desired
Assert-Said (Invoke-Job job -Server T1) '^0 ' 'checks'
Set-Content job/servers.txt 'N1  # Sales'
Open-Week 1
Assert-Said (Invoke-Job job) '^1 The earlier results of -Server T1 .*Read: N2\\HR' 'OTHER'
$before = Get-Fingerprint job
Open-Week 1 desired
Assert-Said (Invoke-Job job -Server t1) '^0 .*SAME.*checks/T1'
Assert-Same (Get-Fingerprint job) $before

# A damaged report is passed over, a locked replicas.csv only warns, and what is excluded is not fixed.
Open-Week 3
Set-Content "job/$((Get-Date).AddDays(-7).ToString('yyyy-MM-dd')).json" '{"schema": "report/1", "clus'
Add-Content job/servers.txt 'exclude n1\hr', 'Exclude N2.corp.example\HR'
$lock = [IO.File]::Open("$PWD/job/replicas.csv", 'Open', 'ReadWrite', 'None')
Assert-Said (Invoke-Job job) '^0 .*Not checked: N1\\HR.*replicas.csv was not written.*is damaged.*SAME' 'Read: N.\\HR|fixed'
$lock.Dispose()
Assert-Said ((Get-LastReport job).clusters.lines | Where-Object label -eq 'not-checked').text 'N1\\HR.*N2\\HR.*excludes'

# A cluster stays until it is retired.
Set-Content job/servers.txt T1
Open-Week 4 desired
Assert-Said (Invoke-Job job) '^1 .*CLU: no result.*retire CLU'
Add-Content job/servers.txt 'retire clu'
Open-Week 5 desired
Assert-Said (Invoke-Job job) '^0 .*SAME since \S+ of 1 cluster'

# A history without history.txt goes on for the servers that wrote it, and for no others.
New-Job passed
Assert-Said (Invoke-Job passed -Server T1) '^0 '
Remove-Item passed/history.txt
Open-Week 6 desired
Assert-Said (Invoke-Job passed -Server T2) '^0 .*checks/T2'
Assert-Said (Invoke-Job passed -Server T1) '^0 .*SAME' 'checks'
Set-Content passed/history.txt '-Server t2,T1'
Assert-Said (Invoke-Job passed -Server 'T1,T2') '^0 .*SAME' 'checks'
