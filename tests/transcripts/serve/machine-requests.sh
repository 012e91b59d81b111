# Services, the registry, files and restarts of the nodes of a simulated cluster.

## A named instance has its own service, and a listed service of SQL Server appears once
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'mssql$sales', start-type = 'Manual', account = 'CONTOSO\sql' }] }]
group = [{ name = 'G' }]
resource = [{ name = 'SQL', type = 'SQL Server', group = 'G', instance-name = 'SALES' }]
END
echo '{"do":"sync"}' | callboard serve estate.toml | grep -o '"Services":[^]]*]'
#> "Services":[{"Account":"LocalSystem","Name":"ClusSvc","Runs":true,"StartType":"Automatic"},{"Account":"CONTOSO\\sql","Name":"MSSQL$SALES","Resource":"SQL","Runs":true,"StartType":"Manual"}]

## A killed application is gone from the processes before the cluster notices
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'App', type = 'Generic Application', group = 'G' }]
END
printf '%s\n' '{"do":"sync"}' '{"do":"kill","name":"App"}' | callboard serve estate.toml | grep -oE '"Processes":[^]]*]|"error":.*'
#> "Processes":[{"Resource":"App","Since":0}]
#> "Processes":[]

## Stopping the service of a resource is a failure, and a disabled service does not start
callboard serve shipped:k2 <<'END' | grep -oE '"error":.*[^}]|"Id":(1069|7036),"Message":"[^"]*"'
{"do":"start-type","on":"N2","name":"MsDtsServer130","text":"Disabled"}
{"do":"start-service","on":"N2","name":"MsDtsServer130"}
{"do":"stop-service","on":"N1","name":"MsDtsServer130"}
{"do":"events","on":"N1","elapsed":120000}
END
#> "error":"The service is disabled."
#> "Id":7036,"Message":"service MsDtsServer130 started: its resource comes online"
#> "Id":1069,"Message":"SSIS Online -> Failed: a health check (every 5 s) found it stopped"
#> "Id":7036,"Message":"service MsDtsServer130 stopped: a step of the script"

## A service that runs goes on when it is disabled, and starting it is no error
callboard serve shipped:k2-before <<'END' | grep -oE '"(error|result)":.*[^}]'
{"do":"start-type","on":"N2","name":"MsDtsServer130","text":"Disabled"}
{"do":"start-service","on":"N2","name":"MsDtsServer130"}
END
#> "result":null
#> "result":null

## A node remembers its updates and its restart, and takes none while it is off
callboard serve shipped:ag2 <<'END' | sed 1d | grep -oE '"(IsOn|Restarted|Updates|error)":[^,}]*'
{"do":"sync"}
{"do":"updates","on":"N2","updates":["KB5031989"]}
{"do":"restart","name":"N2","text":"2026-03-14T20:00:00Z"}
{"do":"updates","on":"N2","updates":["KB5032196"]}
END
#> "IsOn":true
#> "Restarted":null
#> "Updates":["KB5031989"]
#> "IsOn":false
#> "Restarted":"2026-03-14T20:00:00Z"
#> "Updates":["KB5031989"]
#> "error":"N2 does not answer."

## Deleting a key takes all below it and leaves its parent
callboard serve shipped:ag2 <<'END' | grep -oE '"Keys":\[[^]]+]'
{"do":"create-key","on":"N1","key":"SOFTWARE\\Fabrikam"}
{"do":"set-value","on":"N1","key":"SOFTWARE\\Contoso\\App\\Jobs","name":"Count","text":"3"}
{"do":"delete-key","on":"N1","key":"SOFTWARE\\Contoso\\App"}
END
#> "Keys":["SOFTWARE\\Fabrikam"]
#> "Keys":["SOFTWARE\\Contoso\\App\\Jobs","SOFTWARE\\Fabrikam"]
#> "Keys":["SOFTWARE\\Contoso","SOFTWARE\\Fabrikam"]

## A checkpoint stops saving when its key is deleted on the owner, until it is added again
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', registry = 'node.reg' }, { name = 'N2', registry = 'node.reg' }]
group = [{ name = 'G', owner-node = 'N1' }]
resource = [{ name = 'App', type = 'Generic Application', group = 'G' }]
checkpoint = [{ resource = 'App', key = 'SOFTWARE\App' }]
END
printf '%s\n' 'Windows Registry Editor Version 5.00' '[HKEY_LOCAL_MACHINE\SOFTWARE\App]' '"Mode"="old"' > node.reg
edit_after() {
    printf '%s\n' "$@" '{"do":"set-value","on":"N1","key":"SOFTWARE\\App","name":"Mode","text":"new"}' \
        '{"do":"move","name":"G","to":"N2","wait":-1,"elapsed":60000}' |
        callboard serve estate.toml | tail -n 1 | sed -E 's/.*"Machine\/N2":[^]]*],[^[]*(\[[^]]*]).*/N2 has \1/'
}
delete='{"do":"delete-key","on":"N1","key":"SOFTWARE\\App"}'
edit_after "$delete"
#> N2 has [{"Key":"SOFTWARE\\App","Name":"Mode","Text":"old","Type":"String"}]
edit_after '{"do":"delete-key","on":"N2","key":"SOFTWARE\\App"}'
edit_after '{"do":"delete-key","on":"N1","key":"SOFTWARE\\Other"}'
#> N2 has [{"Key":"SOFTWARE\\App","Name":"Mode","Text":"new","Type":"String"}]
#> N2 has [{"Key":"SOFTWARE\\App","Name":"Mode","Text":"new","Type":"String"}]
edit_after "$delete" '{"do":"add-checkpoint","name":"App","key":"SOFTWARE\\Other"}'
#> N2 has [{"Key":"SOFTWARE\\App","Name":"Mode","Text":"old","Type":"String"}]
edit_after "$delete" '{"do":"remove-checkpoint","name":"App","key":"SOFTWARE\\App"}' \
    '{"do":"add-checkpoint","name":"App","key":"SOFTWARE\\App"}'
#> N2 has [{"Key":"SOFTWARE\\App","Name":"Mode","Text":"new","Type":"String"}]

## An export keeps each type of registry value, and lacks the keys that the estate's file deletes
cat > node.reg <<'END'
Windows Registry Editor Version 5.00

[HKEY_LOCAL_MACHINE\SOFTWARE\App]
"Bytes"=hex:01,02,ff

[HKEY_LOCAL_MACHINE\SOFTWARE\App\Old\Jobs]
"Count"=dword:00000003

[-HKEY_LOCAL_MACHINE\SOFTWARE\App\Old]
END
printf '%s\n' "windows-server = '2019'" "node = [{ name = 'N1', registry = 'node.reg' }]" > estate.toml
callboard serve estate.toml --state state > /dev/null <<'END'
{"do":"set-value","on":"N1","key":"SOFTWARE\\App","name":"Lines","text":"a\nb"}
END
callboard serve estate.toml --state state --export now > /dev/null
iconv -f UTF-16 -t UTF-8 now/files/1.reg | tr -d '\r'
#> Windows Registry Editor Version 5.00
#>
#> [HKEY_LOCAL_MACHINE\SOFTWARE\App]
#> "Bytes"=hex(3):01,02,ff
#> "Lines"=hex(1):61,00,0a,00,62,00,00,00

## An exported file is UTF-16 if it was written so, and claims no code page that it is not in
callboard serve shipped:ag2 --state state > /dev/null <<'END'
{"do":"write-file","on":"N1","path":"C:\\App\\1.xml","text":"<?xml version='1.0' encoding='windows-1252'?><Zürich/>\n"}
{"do":"write-file","on":"N1","path":"C:\\App\\2.xml","text":"<?xml version='1.0' encoding='windows-1252'?><Bern/>\n"}
{"do":"write-file","on":"N1","path":"C:\\App\\3.xml","text":"<?xml version='1.0' encoding='UTF-16'?><Genève/>\n","utf16":true}
END
callboard serve shipped:ag2 --state state --export now > /dev/null
cat now/files/1.ini.xml now/files/2.ini.xml
iconv -f UTF-16 -t UTF-8 now/files/3.ini.xml
#> <?xml version='1.0' encoding='utf-8'?><Zürich/>
#> <?xml version='1.0' encoding='windows-1252'?><Bern/>
#> <?xml version='1.0' encoding='UTF-16'?><Genève/>

## Each file has its own text, and a folder stays when its last file goes
# Tier: thorough
callboard serve shipped:ag2 <<'END' | grep -oE '"Contents":\[[^]]+]'
{"do":"write-file","on":"N1","path":"C:\\In\\a.txt","text":"first"}
{"do":"write-file","on":"N1","path":"C:\\Out\\b.txt","text":"second"}
{"do":"delete-file","on":"N1","path":"C:\\In\\a.txt"}
END
#> "Contents":[{"Path":"C:\\In\\a.txt","Text":"first"}]
#> "Contents":[{"Path":"C:\\In\\a.txt","Text":"first"},{"Path":"C:\\Out\\b.txt","Text":"second"}]
#> "Contents":[{"Path":"C:\\In"},{"Path":"C:\\Out\\b.txt","Text":"second"}]

## An export lists a folder that was made for packages, and not one that only holds files or held them
# Tier: thorough
callboard serve shipped:ag2 --state state > /dev/null <<'END'
{"do":"create-folder","on":"N1","path":"C:\\Packages"}
{"do":"create-folder","on":"N1","path":"C:\\Config"}
{"do":"write-file","on":"N1","path":"C:\\Config\\a.xml","text":"<a/>"}
{"do":"write-file","on":"N1","path":"C:\\Temp\\b.xml","text":"<b/>"}
{"do":"delete-file","on":"N1","path":"C:\\Temp\\b.xml"}
END
callboard serve shipped:ag2 --state state --export now > /dev/null
grep -E '^(file|folder)' now/estate.toml
#> file = [{ path = 'C:\Config\a.xml', from = "files/1.ini.xml" }]
#> folder = [{ path = 'C:\Packages' }]

## An export keeps the folders that the estate lists, and its word that there are none
# Tier: thorough
echo '<a/>' > a.xml
cat > estate.toml <<'END'
windows-server = '2019'
node = [
    { name = 'N1', folder = [{ path = 'C:\Store' }], file = [{ path = 'C:\Store\a.xml', from = 'a.xml' }] },
    { name = 'N2', folder = [] },
]
END
callboard serve estate.toml --state state
callboard serve estate.toml --state state --export now > /dev/null
grep -E '^(name|folder)' now/estate.toml
#> name = "N1"
#> folder = [{ path = 'C:\Store' }]
#> name = "N2"
#> folder = []

## Rights replace those of the same account, read as the fewest letters, and need their folder
callboard serve shipped:ag2 <<'END' | grep -oE '"Rights":"[^"]*"|"error":.*[^}]'
{"do":"rights","on":"N1","path":"C:\\Store","name":"CONTOSO\\ops","rights":["R"]}
{"do":"create-folder","on":"N1","path":"C:\\Store"}
{"do":"rights","on":"N1","path":"C:\\Store","name":"CONTOSO\\ops","rights":["R"]}
{"do":"rights","on":"N1","path":"C:\\Store","name":"contoso\\OPS","rights":["rd"]}
{"do":"rights","on":"N1","path":"C:\\Store","name":"CONTOSO\\ops","rights":["RX","W"]}
END
#> "error":"There is no folder C:\\Store."
#> "Rights":"R"
#> "Rights":"RD"
#> "Rights":"RX,W"

## Installing SSIS brings its registry entry and its file, and removing it takes only those
echo '<spare/>' > spare.xml
echo '<other/>' > other.xml
cat > spare.toml <<'END'
windows-server = '2019'
[[node]]
name = 'N1'
file = [
    { path = 'C:\Other.xml', from = 'other.xml' },
    { path = 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml', from = 'spare.xml' },
]
END
after() { printf '%s\n' "$@" | callboard serve shipped:ag2 --spare spare.toml | tail -n 1 | grep -oE '"(Contents|Entries)":\[[^]]*]'; }
own='{"do":"write-file","on":"N1","path":"C:\\Own.txt","text":"own"}'
install='{"do":"start-type","on":"N1","name":"MsDtsServer130","text":"Manual"}'
after "$own" "$install"
#> "Contents":[{"Path":"C:\\Own.txt","Text":"own"},{"Path":"C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Binn\\MsDtsSrvr.ini.xml","Text":"<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<DtsServiceConfiguration xmlns:xsd=\"http://www.w3.org/2001/XMLSchema\" xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\">\n  <StopExecutingPackagesOnShutdown>true</StopExecutingPackagesOnShutdown>\n  <TopLevelFolders>\n    <Folder xsi:type=\"SqlServerFolder\">\n      <Name>MSDB</Name>\n      <ServerName>.</ServerName>\n    </Folder>\n    <Folder xsi:type=\"FileSystemFolder\">\n      <Name>File System</Name>\n      <StorePath>..\\Packages</StorePath>\n    </Folder>\n  </TopLevelFolders>\n</DtsServiceConfiguration>\n"},{"Path":"C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Packages"}]
#> "Entries":[{"Key":"SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile","Name":"","Text":"C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Binn\\MsDtsSrvr.ini.xml","Type":"String"},{"Key":"SOFTWARE\\Classes\\AppID\\{00000000-0000-0000-0000-000000000130}","Name":"","Text":"Microsoft SQL Server Integration Services 13.0","Type":"String"}]
after "$own" "$install" '{"do":"remove-service","on":"N1","name":"MsDtsServer130"}'
#> "Contents":[{"Path":"C:\\Own.txt","Text":"own"}]
#> "Entries":[]
# What is there already stays.
after '{"do":"write-file","on":"N1","path":"C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Binn\\MsDtsSrvr.ini.xml","text":"<own/>"}' "$install"
#> "Contents":[{"Path":"C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Binn\\MsDtsSrvr.ini.xml","Text":"<own/>"},{"Path":"C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Packages"}]
#> "Entries":[{"Key":"SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile","Name":"","Text":"C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Binn\\MsDtsSrvr.ini.xml","Type":"String"},{"Key":"SOFTWARE\\Classes\\AppID\\{00000000-0000-0000-0000-000000000130}","Name":"","Text":"Microsoft SQL Server Integration Services 13.0","Type":"String"}]
after '{"do":"set-value","on":"N1","key":"SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile","text":"S:\\own.xml"}' "$install"
#> "Contents":[{"Path":"C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Packages"},{"Path":"C:\\Program Files\\Microsoft SQL Server\\130\\DTS\\Binn\\MsDtsSrvr.ini.xml","Text":"<?xml version=\"1.0\" encoding=\"utf-8\"?>\n<DtsServiceConfiguration xmlns:xsd=\"http://www.w3.org/2001/XMLSchema\" xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\">\n  <StopExecutingPackagesOnShutdown>true</StopExecutingPackagesOnShutdown>\n  <TopLevelFolders>\n    <Folder xsi:type=\"SqlServerFolder\">\n      <Name>MSDB</Name>\n      <ServerName>.</ServerName>\n    </Folder>\n    <Folder xsi:type=\"FileSystemFolder\">\n      <Name>File System</Name>\n      <StorePath>..\\Packages</StorePath>\n    </Folder>\n  </TopLevelFolders>\n</DtsServiceConfiguration>\n"}]
#> "Entries":[{"Key":"SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS\\ServiceConfigFile","Name":"","Text":"S:\\own.xml","Type":"String"},{"Key":"SOFTWARE\\Classes\\AppID\\{00000000-0000-0000-0000-000000000130}","Name":"","Text":"Microsoft SQL Server Integration Services 13.0","Type":"String"}]
