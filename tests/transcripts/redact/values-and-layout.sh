# Which values of an estate stay in a redacted copy, and how the copy is written.

## Quantities stay in any unit and spelling, and a text that only looks like one does not
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
[cluster]
same-subnet-threshold = '0x0000000a (10)'
dynamic-quorum = 'Y'
cross-subnet-threshold = '20%'
cross-site-threshold = '20harbor'
quarantine-threshold = 'room 7'
id = '4711'
[transfer]
package-size = '2,5 mb'
link-speed = '10Gbps'
END
callboard redact estate.toml > log; tail -n +3 redacted/estate.toml
#> [cluster]
#> same-subnet-threshold = "0x0000000a (10)"
#> dynamic-quorum = "Y"
#> cross-subnet-threshold = "20%"
#> cross-site-threshold = "name-1"
#> quarantine-threshold = "name-2"
#> id = "name-3"
#> [transfer]
#> package-size = "2,5 mb"
#> link-speed = "10Gbps"

## A number stays only under a key that takes one
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 4711, site = 47.11 }]
cluster = { quarantine-threshold = 2.5 }
vault = { restart-threshold = 1234, cluster = { name = 'Cluster Group' }, pin = 12.34 }
END
callboard redact estate.toml > log; tail -3 redacted/estate.toml
#> node = [{ name = 0, site = 0 }]
#> cluster = { quarantine-threshold = 2.5 }
#> type-1 = { restart-threshold = 0, cluster = { name = "removed-1" }, type-2 = 0 }

## A release stays only if nothing else is written with it
# Tier: thorough
for line in "profile = 'sql2008r2'" "profile = 'sql2016 of Harbor'" "profile = 'sqlHarbor'" \
  "sql-server = '2008 R2'" "sql-server = 'Harbor'" "cluster.windows-server = ['2019 at Harbor']"; do
  printf "%s\nwindows-server = '2019'\nnode = [{ name = 'ALDER' }]\n" "$line" > estate.toml
  rm -rf redacted*; callboard redact estate.toml > log; head -1 redacted/estate.toml
done
#> profile = "sql2008r2"
#> profile = "name-1"
#> profile = "name-1"
#> sql-server = "2008 R2"
#> sql-server = "name-1"
#> cluster.windows-server = ["name-1"]

## A date stays, unless it names a place or may be another number
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
acknowledge = [
  { rule = 'CLU007', until = '2031-06-30', reason = 'Ines said so' },
  { rule = 'CLU007', until = '2031-06-30T12:00[Europe/Lisbon]', reason = 'Ines said so' },
  { rule = 'CLU007', until = '20310630', reason = ' ' },
  { rule = 'CLU007', until = 'go-live', reason = 'Change 4711' },
]
END
callboard redact estate.toml > log; tail -5 redacted/estate.toml
#>   { rule = "CLU007", until = "2031-06-30", reason = "text-1" },
#>   { rule = "CLU007", until = "name-1:name-2[name-3/name-4]", reason = "text-1" },
#>   { rule = "CLU007", until = "name-5", reason = "" },
#>   { rule = "CLU007", until = "name-6", reason = "text-2" },
#> ]
echo 'text-1, text-2: see estate.toml' | callboard redact --restore redacted.private.json -
#> Ines said so, Change 4711: see estate.toml

## A state keeps its word and loses its node, and a word of the format with other characters in it does not stay
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
promise = [
  { is = 'Online@ALDER' },
  { is = 'ines@harbor' },
  { is = 'Online ☎' },
]
END
callboard redact estate.toml > log; tail -4 redacted/estate.toml
#>   { is = "Online@node-1" },
#>   { is = "name-1@name-2" },
#>   { is = "name-3" },
#> ]

## A command line tells only whether it starts SSIS, and a drive letter stays without its colon too
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
resource = [
  { command-line = 'D:\Harbor\msdtssrvr.exe /password:tide' },
  { command-line = 'D:\Harbor\load.exe /password:tide' },
  { startup-parameters = '' },
  { volumes = ['S', 'T:', 'Harbor'] },
]
END
callboard redact estate.toml > log; tail -5 redacted/estate.toml
#>   { command-line = "MsDtsSrvr.exe" },
#>   { command-line = "removed-1" },
#>   { startup-parameters = "" },
#>   { volumes = ["S", "T:", "path-1"] },
#> ]

## Dependencies keep their operators and lose their names, however they are written
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
resource = [
  { name = 'Data' },
  { name = 'Logs [old]' },
  { name = 'East, West' },
  { depends-on = '([Data] OR [Cluster Disk 1]) And [East, West]' },
  { depends-on = '[Data] or [East, West]' },
  { depends-on = '[Data]' },
  { depends-on = '[Data] harbor [Data]' },
  { depends-on = 'Data; Cluster Disk 1' },
  { depends-on = 'East, West' },
  { depends-on = 'Data, Logs [old], Cluster Disk 1' },
  { depends-on = 'Data, Tapes [old]' },
  { depends-on = 'Logs [old], Reels' },
  { depends-on = ['Logs [old]', 'East, West'] },
]
END
callboard redact estate.toml > log; tail -n +4 redacted/estate.toml
#>   { name = "a1-resource" },
#>   { name = "a3-resource" },
#>   { name = "a2-resource" },
#>   { depends-on = "([a1-resource] OR [Cluster Disk 1]) And [a2-resource]" },
#>   { depends-on = "[a1-resource] or [a2-resource]" },
#>   { depends-on = "[a1-resource]" },
#>   { depends-on = "[a1-resource] name-1 [a1-resource]" },
#>   { depends-on = "a1-resource, Cluster Disk 1" },
#>   { depends-on = "a2-resource" },
#>   { depends-on = "a1-resource, a3-resource, Cluster Disk 1" },
#>   { depends-on = "a1-resource, name-2 [name-3]" },
#>   { depends-on = "name-4 [name-3], name-5" },
#>   { depends-on = ["a3-resource", "a2-resource"] },
#> ]

## Lists stay lists, whether they are written as one text or item by item
cat > estate.toml <<'END'
windows-server = '2019'
[[node]]
name = 'ALDER'
dcom-access = ['HARBOR\ines; HARBOR\otto', '', 'Everyone']
folder = [{ path = 'D:\Packages', packages = '' }]
[[group]]
name = 'Billing'
preferred-owners = 'ALDER, BIRCH'
anti-affinity-class-names = ['East, West']
END
callboard redact estate.toml > log; tail -n +4 redacted/estate.toml
#> dcom-access = ['domain-1\account-1', 'domain-1\account-2', "", "Everyone"]
#> folder = [{ path = 'D:\Packages', packages = [] }]
#> [[group]]
#> name = "a1-role"
#> preferred-owners = ["node-1", "node-2"]
#> anti-affinity-class-names = ["name-1, name-2"]

## Keys that people chose are replaced, quoted or not, and Windows' own resource types stay
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
harbor-password = 'tide'
[timings.online]
IPv4Address = '10s'
'SQL Server (BOOKS)' = '20s'
'Harbor Tape Robot' = '30s'
'Physical Disk ☎' = '40s'
[timings.cluster]
harbor = '50s'
[ssis.online]
harbor = '60s'
END
callboard redact estate.toml > log; tail -n +3 redacted/estate.toml
#> type-1 = "removed-1"
#> [timings.online]
#> IPv4Address = "10s"
#> "SQL Server (type-2)" = "20s"
#> type-3 = "30s"
#> type-4 = "40s"
#> [timings.cluster]
#> type-5 = "removed-2"
#> [ssis.online]
#> type-5 = "removed-3"

## Every line keeps its number, also below a text of several lines
# Tier: thorough
cat > estate.toml <<'END'
name = '''
The cluster
at the harbor'''  # ask Ines
windows-server = '2019'
node = [{ name = 'ALDER' }]
END
callboard redact estate.toml > log; grep -n '' redacted/estate.toml
#> 1:name = "text-1"
#> 2:
#> 3:
#> 4:windows-server = "2019"
#> 5:node = [{ name = "node-1" }]

## A path with a control character or an apostrophe is still valid TOML in the copy
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
share = [{ path = "\\\\filer\new" }, { path = "\\\\filer\\ines' share" }]
END
callboard redact estate.toml > log; tail -1 redacted/estate.toml
#> share = [{ path = "\\\\host-1\npath-1" }, { path = '\\host-1\path-2' }]
