# What `validate --suggest` changes in estates, configuration files and exports, and what it leaves as it is.

## A missing dependency is added in the form in which the others are written
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
with() {
    sed "s/^depends-on = \[\"SQL Server\", \"Disk S\"\]/depends-on = $1/" ssis-same-role.toml > e.toml
    suggested e.toml --only SSIS007 | tail -1
}
with "['SQL IP', 'SQLV1']"
#> +depends-on = ['SQL IP', 'SQLV1', "Disk S"]
with "[]"
#> +depends-on = ["Disk S"]
with "'SQL IP, SQLV1'"
#> +depends-on = "[SQL IP] and [SQLV1] and [Disk S]"
with "'[SQL IP] and [SQLV1]'"
#> +depends-on = "[SQL IP] and [SQLV1] and [Disk S]"
with "'[SQL IP] or [SQLV1]'"
#> +depends-on = "([SQL IP] or [SQLV1]) and [Disk S]"
with "'([SQL IP] or [SQLV1])'"
#> +depends-on = "([SQL IP] or [SQLV1]) and [Disk S]"

## A misspelled dependency is renamed, and its neighbors and their comments stay
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'G' }]
resource = [
    { name = 'Data', type = 'Physical Disk', group = 'G' },
    { name = 'Logs', type = 'Physical Disk', group = 'G' },
    { name = 'App', type = 'Generic Application', group = 'G', depends-on = [
        'Data', # first
        'Lgos', # second
    ] },
]
END
suggested e.toml --only CLU001
#> +++ ./e.toml
#> -        'Lgos', # second
#> +        "Logs", # second

## A missing checkpoint is added to the list, however the list is written, or starts one
# Tier: thorough
cat > e.toml <<'END'
windows-server = '2019'
sql-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'SSIS', type = 'Generic Service', group = 'G', service-name = 'MsDtsServer150' }]
END
suggested e.toml --only SSIS010
#> +++ ./e.toml
#> +
#> +[[checkpoint]]
#> +resource = "SSIS"
#> +key = 'SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile'
echo "checkpoint = []" >> e.toml
suggested e.toml --only SSIS010
#> +++ ./e.toml
#> -checkpoint = []
#> +checkpoint = [{ resource = "SSIS", key = 'SOFTWARE\Microsoft\Microsoft SQL Server\150\SSIS\ServiceConfigFile' }]

## Several keys of one estate are corrected together, but only those of the chosen rules
# Tier: thorough
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
[[group]]
name = 'G'
preferred-owners = ['N2']
[[resource]]
name = 'SQL Server'
type = 'SQL Server'
group = 'G'
possible-owners = ['N1']
failure-condition-level = 0
retry-period-on-failure = '1min'
END
suggested e.toml
#> +++ ./e.toml
#> -preferred-owners = ['N2']
#> -failure-condition-level = 0
#> -retry-period-on-failure = '1min'
#> +failure-condition-level = 3
#> +retry-period-on-failure = 900000
suggested e.toml --only CLU023
#> +++ ./e.toml
#> -failure-condition-level = 0
#> +failure-condition-level = 3

## A new last line gets the line ending of its neighbor, also if the file ended without one
printf '%s\r\n' "windows-server = '2019'" "node = [{ name = 'N1' }]" "group = [{ name = 'G' }]" "[[resource]]" "name = 'Disk'" \
    "type = 'Physical Disk'" "group = 'G'" > e.toml
printf "pending-timeout = '10min'" >> e.toml
callboard validate e.toml --suggest --write > log
tail -3 e.toml | sed -n l
#> group = 'G'\r$
#> pending-timeout = '10min'\r$
#> deadlock-timeout = 600000$

## Several values of one configuration file are corrected at once
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
configuration k2/MsDtsSrvr.ini.xml server=. 'store=..\Packages' server=N2
suggested ssis-same-role.toml --only SSIS015,SSIS016
#> +++ ./k2/MsDtsSrvr.ini.xml
#> -<Folder xsi:type="SqlServerFolder"><Name>F1</Name><ServerName>.</ServerName></Folder>
#> -<Folder xsi:type="FileSystemFolder"><Name>F2</Name><StorePath>..\Packages</StorePath></Folder>
#> -<Folder xsi:type="SqlServerFolder"><Name>F3</Name><ServerName>N2</ServerName></Folder>
#> +<Folder xsi:type="SqlServerFolder"><Name>F1</Name><ServerName>SQLV1</ServerName></Folder>
#> +<Folder xsi:type="FileSystemFolder"><Name>F2</Name><StorePath>S:\Packages</StorePath></Folder>
#> +<Folder xsi:type="SqlServerFolder"><Name>F3</Name><ServerName>SQLV1</ServerName></Folder>

## Backslashes that a web page put before the tags are taken out
take scenarios/estates/k2/escaped-brackets.ini.xml
suggested escaped-brackets.ini.xml | grep ^+ | cut -c1-50
#> +++ ./escaped-brackets.ini.xml
#> +<?xml version="1.0" encoding="utf-8"?>
#> +<DtsServiceConfiguration xmlns:xsd="http://www.w3
#> +    <Folder xsi:type="SqlServerFolder">
#> +    <Folder xsi:type="FileSystemFolder">

## Only the export whose entry is wrong is corrected, not one that spells the right path differently
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i 's|^resource = "SSIS"|&\ncopy = "k2/n1.reg"|' ssis-same-role.toml
entry k2/n1.reg 's:\ssis\msdtssrvr.ini.xml'
entry k2/n2.reg 'C:\SSIS\MsDtsSrvr.ini.xml'
suggested ssis-same-role.toml
#> +++ ./k2/n2.reg
#> -@="C:\\SSIS\\MsDtsSrvr.ini.xml"
#> +@="S:\\SSIS\\MsDtsSrvr.ini.xml"

## Two findings that want the same dependency, or the same key, change it once
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i -e 's/^service-name = .*/service-name = "MsDtsServer120"/' -e 's/^depends-on = \["SQL Server", "Disk S"\]/depends-on = ["Disk S"]/' ssis-same-role.toml
suggested ssis-same-role.toml --only SSIS006,SSIS009,SSIS022
#> +++ ./ssis-same-role.toml
#> -service-name = "MsDtsServer120"
#> -depends-on = ["Disk S"]
#> +service-name = "MsDtsServer130"
#> +depends-on = ["Disk S", "SQL Server Agent"]

## A value that two findings correct is replaced once, wherever the other values stand
# Tier: thorough
take scenarios/estates/ssis-before.toml scenarios/estates/k2
configuration k2/shipped-default.ini.xml server=localhost 'server=(local)'
printf '%s\n' '<!-- \<b> stays -->' >> k2/shipped-default.ini.xml
suggested ssis-before.toml
#> +++ ./k2/shipped-default.ini.xml
#> -<Folder xsi:type="SqlServerFolder"><Name>F1</Name><ServerName>localhost</ServerName></Folder>
#> -<Folder xsi:type="SqlServerFolder"><Name>F2</Name><ServerName>(local)</ServerName></Folder>
#> +<Folder xsi:type="SqlServerFolder"><Name>F1</Name><ServerName>SQLV1</ServerName></Folder>
#> +<Folder xsi:type="SqlServerFolder"><Name>F2</Name><ServerName>SQLV1</ServerName></Folder>

## One automatic fix is counted in the singular
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n[cluster]\nsame-subnet-threshold = 30\ncross-subnet-threshold = 20\n" > estate.toml
callboard validate estate.toml --only CLU012 --suggest | grep automatic
#> 1 of 1 finding has an automatic fix, 1 file to change

## An `or` list gets its parentheses also if a name has some
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i -e 's/"SQL IP"/"SQL IP Address 1 (SQLV1)"/' \
    -e "s/^depends-on = \[\"SQL Server\", \"Disk S\"\]/depends-on = '[SQL IP Address 1 (SQLV1)] or [SQLV1]'/" ssis-same-role.toml
suggested ssis-same-role.toml --only SSIS007
#> +++ ./ssis-same-role.toml
#> -depends-on = '[SQL IP Address 1 (SQLV1)] or [SQLV1]'
#> +depends-on = "([SQL IP Address 1 (SQLV1)] or [SQLV1]) and [Disk S]"
