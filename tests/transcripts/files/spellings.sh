# Values as people type them. `diff` shows which spellings mean the same.

## Spellings of one value are no difference, and a command line is compared without being shown
cat > old.toml <<'END'
windows-server = '2019'
sql-server = '10.50.6000'
node = [{ name = 'N1', node-id = '0x1', dcom-access = 'CN=ines,DC=harbor; CN=Lee\, Otto,DC=harbor; ' }]
cluster = { clus-svc-regroup-stage-timeout = 5, clus-svc-regroup-tick-in-milliseconds = 300 }
group = [{ name = 'G' }]
resource = [
  { name = 'App', group = 'G', type = 'Generic Application', command-line = 'app /key:ebb', pending-timeout = 5000 },
  { name = 'SQL', group = 'G', type = 'SQL Server', instance-name = '(default)', packages = ['Load.dtsx'] },
]
END
cat > new.toml <<'END'
windows-server = '2019'
sql-server = '2008 R2'
node = [{ name = 'N1', node-id = 1, dcom-access = ['harbor\ines', 'CN=Lee\, Otto,DC=harbor'] }]
cluster = { clus-svc-regroup-stage-timeout = '5s', clus-svc-regroup-tick-in-milliseconds = '300ms' }
group = [{ name = 'G' }]
resource = [
  { name = 'App', group = 'G', type = 'Generic Application', command-line = 'app /key:tide', pending-timeout = '5s' },
  { name = 'SQL', group = 'G', type = 'SQL Server', instance-name = 'MSSQLSERVER', packages = ['Load'] },
]
END
callboard diff old.toml new.toml | labelled Change
#> Change   resource App: command-line changes

## Only what is a mere spelling is taken off a value
cat > old.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [{ name = 'SQL', group = 'G', type = 'SQL Server' }]
END
cat > new.toml <<'END'
windows-server = '2019'
sql-server = '13.5'
node = [{ name = 'N1', dcom-access = ['CN=Lee\, Otto,DC=harbor', 'ines@harbor.example', 'HARBOR/eva'] }]
group = [{ name = 'G' }]
[[resource]]
name = 'SQL'
group = 'G'
type = 'SQL Server'
instance-name = 'SQLV1\DWH'
virtual-server-name = '.harbor'
packages = 'Load.v2'
END
callboard diff old.toml new.toml | labelled Change
#> Change   estate: sql-server = not set -> 2016
#>          node N1: dcom-access = not set -> harbor\Lee, Otto, ines@harbor.example, HARBOR\eva
#>          resource SQL: instance-name = not set -> DWH
#>          resource SQL: packages = not set -> Load.v2
#>          resource SQL: virtual-server-name = not set -> .harbor

## A node is found by its DNS name, but not by the start of an address or of another text
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'DOCK-1' }, { name = '10' }]
[[group]]
name = 'G'
preferred-owners = [
  'dock-1.harbor.example',
  '10.1.2.7',
  'DOCK-1.old (retired)',
]
END
callboard validate estate.toml | grep 'is named'
#> Error    SYN006 estate.toml:7: no node is named `10.1.2.7`
#> Error    SYN006 estate.toml:8: no node is named `DOCK-1.old (retired)`

## Names are the same whatever the case of their accented letters and the kind of their blanks
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Café Nord' }, { name = 'Dock East' }]
resource = [
  { name = 'A', type = 'Physical Disk', group = "CAFÉ\u00a0NORD" },
  { name = 'B', type = 'Physical Disk', group = "Dock\u00a0East" },
]
END
callboard validate estate.toml | head -1
#> FIX NEEDED  1 problem in estate.toml

## A joiner is part of a name, and other invisible characters get a warning
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = "می\u200cرود" }, { name = "Dock\u200b" }]
END
callboard validate estate.toml | without_next | grep SYN003
#> Warning  SYN003 estate.toml:3: this value has the invisible character U+200B

## A fraction has at most nine digits
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
[cluster]
same-subnet-delay = '1.500000000s'
cross-subnet-delay = '1.5000000000s'
END
callboard validate estate.toml | labelled Error
#> Error    SYN003 estate.toml:5: `1.5000000000s` is not a duration

## Twelve o'clock begins its half of the day
callboard what-if shipped:bare clock 'time-of-day=12:30 AM' then clock 'time-of-day=12 p.m.' then clock 'time-of-day=9 a.m.' \
  then clock 'time-of-day=9 PM' | grep -o 'it is [0-9:]*' | head -4
#> it is 00:30
#> it is 12:00
#> it is 09:00
#> it is 21:00

## Dependencies in one text are split at commas, unless a resource has that name
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'G' }]
resource = [
  { group = 'G', type = 'Physical Disk', name = 'Data' },
  { group = 'G', type = 'Physical Disk', name = 'Data, old' },
  { group = 'G', type = 'Physical Disk', name = 'A', depends-on = 'Data, old' },
  { group = 'G', type = 'Physical Disk', name = 'B', depends-on = 'Data, Logs' },
  { group = 'G', type = 'Physical Disk', name = 'C', depends-on = 'Tapes, old' },
]
END
callboard validate estate.toml | labelled Error
#> Error    CLU001 estate.toml:8: the dependency expression of `B` is invalid: names need square brackets; found `Data, Logs`
#>          CLU001 estate.toml:9: the dependency expression of `C` is invalid: names need square brackets; found `Tapes, old`

## Two spellings of a service account are one account, and two names in one domain are two
# Tier: thorough
accounts() {
  take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
  sed -i "s|^account = .*|account = '$2'|; 0,/^account = .*/s||account = '$1'|" ssis-same-role.toml
  callboard validate ssis-same-role.toml | grep ' runs \(as\|under\)' || echo 'no finding'
}
accounts HARBOR/etl etl@harbor.example
#> no finding
accounts HARBOR/etl HARBOR/load
#> Warning  SSIS036 ssis-same-role.toml:44: SSIS runs as `HARBOR\load` on `N2`, but as `HARBOR\etl` on `N1`
accounts etl etl@.example
#> Warning  SSIS036 ssis-same-role.toml:44: SSIS runs as `etl@.example` on `N2`, but as `etl` on `N1`

## An access list admits a user by name, or as a user of the domain, and nobody else
# Tier: thorough
admits() {
  take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
  sed -i "s|^dcom-access = .*|dcom-access = ['$1']|; s|^user = .*|user = '$2'|" ssis-same-role.toml
  echo "$1, $2: $(callboard hop ssis-same-role.toml --format brief | head -1)"
}
admits dba CONTOSO/dba
admits 'Domain Users' CONTOSO/dba
admits CONTOSO/eva CONTOSO/dba
admits CONTOSO/LocalSystem LocalSystem
#> dba, CONTOSO/dba: Works: client C1 can manage packages in every store listed below.
#> Domain Users, CONTOSO/dba: Works: client C1 can manage packages in every store listed below.
#> CONTOSO/eva, CONTOSO/dba: Fails: client C1 can't manage packages in msdb of SQLV1 (no DCOM access).
#> CONTOSO/LocalSystem, LocalSystem: Fails: client C1 can't manage packages in msdb of SQLV1 (no DCOM access).

## A key and a value may be named as the registry editor shows them
# Tier: thorough
edit() { callboard what-if shipped:k2 registry-edit N1 "key=$1" "value-name=$2" data=x --format lines | grep -m1 -i registry; }
edit 'Computer\HKEY_LOCAL_MACHINE\SOFTWARE\Harbor' '(Default)'
#> t=0 entry="SOFTWARE\\Harbor" node=N1 action=registry-edited from="(no value)" to=x rule=wsfc:W-CHK-05
edit 'SOFTWARE\Harbor\HKLM\Copy' Port
#> t=0 entry="SOFTWARE\\Harbor\\HKLM\\Copy\\Port" node=N1 action=registry-edited from="(no value)" to=x rule=wsfc:W-CHK-05

## A list on the command line that names nothing is refused as a whole
callboard hop shipped:k2 --client 'Desk, old'
#> error: no client or node is named `Desk, old`; one of: C1, N1, N2
#> [exit 2]

## A no-break space in the name of an account is a blank, in an access list or outside it
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
admits() {
  sed "s|^dcom-access = .*|dcom-access = ['$1']|; s|^user = .*|user = '$2'|" ssis-same-role.toml > estate.toml
  callboard hop estate.toml --format brief | head -1
}
pasted=$(printf 'Night\302\240Shift')
admits "$pasted" 'Night Shift'; admits 'Night Shift' "$pasted"
#> Works: client C1 can manage packages in every store listed below.
#> Works: client C1 can manage packages in every store listed below.

## A property may be named as Microsoft writes it
callboard what-if shipped:bare set G property=FailoverThreshold value=3 | labelled Verdict Unknown Caution Problem Cause Outage
#> YES  you can set failover-threshold of G to 3
#> Outage   no role is interrupted
