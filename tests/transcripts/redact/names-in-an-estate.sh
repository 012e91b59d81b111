# Which names of an estate `redact` replaces, and by what.

## A node keeps the word "node" in every text that names it, also in one that stands above the node
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
share = [{ path = '\\ALDER\etl' }, { path = '\\FILER\etl' }]
client = [{ name = 'Desk', user = 'ALDER\ines', connects-to = 'alder.harbor.example' }]
group = [{ name = 'Billing', owner-node = 'Birch.harbor.example', default-owner = 'ALDER' }]
node = [{ name = 'ALDER' }, { name = 'BIRCH' }]
END
callboard redact estate.toml
#> REDACTED  the copy to share is in redacted: 1 file with 10 names replaced
#>
#> To do    review the copy before you send it: it still shows versions, topology, settings and times
#>          restore the real names in a reply:
#>            callboard redact --restore redacted.private.json ANSWER
#> Note     it has the same 1 finding as the original
#>
#> Next     keep redacted.private.json private: it contains the real names
#> Your own files were not changed.
#> Wrote redacted and redacted.private.json.
cat redacted/estate.toml
#> windows-server = "2019"
#> share = [{ path = '\\node-1\path-1' }, { path = '\\host-1\path-1' }]
#> client = [{ name = "a2-client", user = 'node-1\account-1', connects-to = "node-1.domain-1.domain-2" }]
#> group = [{ name = "a1-role", owner-node = "node-2.domain-1.domain-2", default-owner = "node-1" }]
#> node = [{ name = "node-1" }, { name = "node-2" }]

## Nodes are counted in the order of their tables, whichever is mentioned first
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
group = [{ name = 'Billing', owner-node = 'BIRCH' }]
node = [{ name = 'ALDER' }, { name = 'BIRCH' }]
END
callboard redact estate.toml > log; tail -2 redacted/estate.toml
#> group = [{ name = "a1-role", owner-node = "node-2" }]
#> node = [{ name = "node-1" }, { name = "node-2" }]

## In a server name the protocol and the port stay, and a computer that is called like one does not
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
client = [
  { name = 'A', connects-to = 'TCP:ledger\books,1433' },
  { name = 'B', connects-to = 'ledger:1433' },
  { name = 'C', connects-to = 'ledger,admin:1433' },
  { name = 'D', connects-to = 'ledger:books' },
  { name = 'E', connects-to = '4711' },
]
END
callboard redact estate.toml > log; grep -o 'connects-to.*' redacted/estate.toml
#> connects-to = 'TCP:host-1\instance-1,1433' },
#> connects-to = "host-1:1433" },
#> connects-to = "host-1,host-2:1433" },
#> connects-to = "host-1:instance-1" },
#> connects-to = "host-3" },

## An SPN keeps its class only if that is one of Windows
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
[[directory.account]]
name = 'ines@harbor'
member-of = ['WHARF\Clerks', 'Auditors']
service-principal-name = [
  'host/alder',
  'cifs/alder',
  'PayrollApp/alder',
  'http/www/payroll',
]
END
callboard redact estate.toml > log; tail -8 redacted/estate.toml
#> name = "account-1@domain-1"
#> member-of = ['domain-2\account-2', "account-3"]
#> service-principal-name = [
#>   "host/node-1",
#>   "cifs/node-1",
#>   "host-1/node-1",
#>   "http/host-2/host-3",
#> ]

## The folder of an instance keeps its release, and a file server that is called like one does not
cat > estate.toml <<'END'
windows-server = '2019'
[[node]]
name = 'ALDER'
folder = [
  { path = 'D:\MSSQL15.BOOKS\Packages' },
  { path = 'D:\MSSQLHarbor.old\Packages' },
]
[[share]]
path = '\\MSSQL01.harbor.example\etl'
END
callboard redact estate.toml > log; grep path redacted/estate.toml
#>   { path = 'D:\MSSQL15.path-1\Packages' },
#>   { path = 'D:\path-2.path-3\Packages' },
#> path = '\\host-1.path-4.path-5\path-6'

## What Windows counts stays up to three digits, and a longer number or a word may be somebody's own
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
network = [
  { name = 'Cluster Network 2' },
  { name = 'Cluster Network 120' },
  { name = 'Cluster Network 4711' },
  { name = 'Cluster Network DMZ' },
]
END
callboard redact estate.toml > log; grep Network redacted/estate.toml; grep -c -- -network redacted/estate.toml
#>   { name = "Cluster Network 2" },
#>   { name = "Cluster Network 120" },
#> 2

## A slip in a name of SSIS or in a resource type stays, so that the copy has the same findings
cat > estate.toml <<'END'
windows-server = '2019'
sql-server = '2019'
node = [{ name = 'ALDER' }]
group = [{ name = 'Billing' }]
resource = [
  { name = 'Loader', group = 'Billing', type = 'Generic Service', service-name = 'MsDtServer150' },
  { name = 'Data', group = 'Billing', type = 'Physical Dsik' },
  { name = 'Robot', group = 'Billing', type = 'Harbor Tape Robot' },
]
checkpoint = [{ resource = 'Loader', key = 'SOFTWARE\Microsoft\Microsoft SQL Sever\150\SSIS\ServiceConfigFiles' }]
END
callboard redact estate.toml | grep -i finding; tail -6 redacted/estate.toml
#> Note     it has the same 10 findings as the original
#> resource = [
#>   { name = "a3-service", group = "a1-role", type = "Generic Service", service-name = "MsDtServer150" },
#>   { name = "a2-resource", group = "a1-role", type = "Physical Dsik" },
#>   { name = "n4-resource", group = "a1-role", type = "type-1" },
#> ]
#> checkpoint = [{ resource = "a3-service", key = 'SOFTWARE\Microsoft\Microsoft SQL Sever\150\SSIS\ServiceConfigFiles' }]

## The display name of SSIS keeps its version, and a name of other numbers or of punctuation does not stay
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
group = [
  { name = 'SQL Server Integration Services 15.0' },
  { name = 'SQL Server Integration Services 15.Harbor' },
  { name = '0' },
  { name = '...' },
]
END
callboard redact estate.toml > log; tail -5 redacted/estate.toml
#>   { name = "SQL Server Integration Services 15.0" },
#>   { name = "t3-role" },
#>   { name = "a2-role" },
#>   { name = "a1-role" },
#> ]

## Well-known SIDs stay, and other SIDs and GUIDs keep only their form
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
cluster = { id = '3f2504e0-4f89-11d3-9a0c-0305e82c3301' }
[[node]]
name = 'ALDER'
dcom-access = [
  'S-1-5-32-580',
  'S-1-3-0',
  'S-1-5-21-1004336348-1177238915-682003330-512',
  'S-1-Admins',
  'cafe-01',
  'harbours-east-dock-gate-nightshifts1',
]
END
callboard redact estate.toml > log; tail -n +2 redacted/estate.toml
#> cluster = { id = "00000000-0000-4000-8000-000000000001" }
#> [[node]]
#> name = "node-1"
#> dcom-access = [
#>   "S-1-5-32-580",
#>   "S-1-3-0",
#>   "S-1-5-21-0-0-0-1",
#>   "account-1",
#>   "account-2",
#>   "account-3",
#> ]

## Addresses of one subnet stay together, and those of different subnets stay apart
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
network = [
  { name = 'A', address = '10.1.2.0/24' },
  { name = 'B', address = '10.1.2.7' },
  { name = 'C', address = '10.1.3.7' },
  { name = 'D', address = 'fd00:0:0:2::7' },
  { name = 'E', address = 'fd00:0:0:2:8000::8' },
  { name = 'F', address = 'fd00:0:0:3::/64' },
]
END
callboard redact estate.toml > log; grep -o 'address.*' redacted/estate.toml
#> address = "198.18.0.0/24" },
#> address = "198.18.0.1" },
#> address = "198.18.1.1" },
#> address = "2001:db8:ffff:2::1" },
#> address = "2001:db8:ffff:2::2" },
#> address = "2001:db8:ffff:3::/64" },

## No stand-in comes from a subnet that the estate itself uses
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
network = [{ name = 'A', address = '10.1.2.7' }, { name = 'Lab', address = '198.18.0.1' }]
END
callboard redact estate.toml > log; tail -1 redacted/estate.toml
#> network = [{ name = "a1-network", address = "198.18.1.1" }, { name = "a2-network", address = "198.18.2.1" }]

## Only a whole address is one, and masks and the loopback address are nobody's
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
client = [
  { name = 'A', connects-to = '127.0.0.1,1433' },
  { name = 'B', connects-to = '0.0.0.0' },
  { name = 'C', connects-to = '10.1.2.7 255.255.255.0' },
  { name = 'D', connects-to = '10.1.2.7/harbor' },
  { name = 'E', connects-to = '10.1.2.7-old' },
]
share = [{ path = '//filer/42' }]
END
callboard redact estate.toml > log; grep -o -e 'connects-to.*' -e 'path =.*' redacted/estate.toml
#> connects-to = "127.0.0.1,1433" },
#> connects-to = "0.0.0.0" },
#> connects-to = "198.18.0.1 255.255.255.0" },
#> connects-to = "198.18.0.1/host-1" },
#> connects-to = "host-2.domain-1.domain-2.domain-3" },
#> path = "//path-1/path-2" }]

## A subnet mask stays, and an address in its place does not
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
network = [
  { name = 'A', address-mask = '254.0.0.0' },
  { name = 'B', address-mask = '10.1.2.7' },
  { name = 'C', role = '192.0.0.0' },
]
END
callboard redact estate.toml > log; tail -4 redacted/estate.toml
#>   { name = "a1-network", address-mask = "254.0.0.0" },
#>   { name = "a2-network", address-mask = "198.18.0.1" },
#>   { name = "a3-network", role = "198.18.1.0" },
#> ]

## A name that looks like a stand-in is never used as one
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'node-2' }, { name = 'Node-1' }]
group = [{ name = 'a1-role' }]
END
callboard redact estate.toml > log; tail -2 redacted/estate.toml
#> node = [{ name = "node-3" }, { name = "node-4" }]
#> group = [{ name = "a1x-role" }]

## Stand-ins sort as the names do, also between names that stay
# Tier: thorough
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
group = [
  { name = 'Archive' },
  { name = 'Available Storage' },
  { name = 'Billing' },
  { name = 'Cluster Group' },
  { name = 'Cluster Harbor' },
  { name = 'Cluster Name' },
  { name = 'Wharf' },
]
END
callboard redact estate.toml | grep -e order -e finding; grep -o '".*"' redacted/estate.toml | tail -7
#> Note     it has the same 1 finding as the original
#> "a1-role"
#> "Available Storage"
#> "b2-role"
#> "Cluster Group"
#> "cluster h3-role"
#> "Cluster Name"
#> "d4-role"

## A name from Setup keeps its start only around a single name, and an empty name stays empty
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'ALDER' }]
group = [
  { name = 'SQL Server (BOOKS)' },
  { name = 'SQL Server (LEDGER\BOOKS)' },
  { name = 'SQL Server (-)' },
  { name = '' },
]
END
callboard redact estate.toml > log; tail -5 redacted/estate.toml
#>   { name = "SQL Server (a1-name)" },
#>   { name = "t3-role" },
#>   { name = "t2-role" },
#>   { name = "" },
#> ]

## Where the stand-ins sort otherwise than the names, the answer says so
# Tier: thorough
# The second name is replaced as a whole, so it no longer stands between the other two.
order_of() {
  printf "windows-server = '2019'\ngroup = [{ name = 'G' }]\n[[node]]\nname = 'ALDER'\n" > $1.toml
  printf "[[$1]]\nname = '%s'\n$2" 'SQL Server (BOOKS)' 'SQL Server (LEDGER, old)' 'SQL Server (WAGES)' >> $1.toml
  callboard redact $1.toml -o $1 | grep -i 'order\|sort'
}
order_of network
#>          its names sort differently, so a simulation can break a tie the other way
order_of node.service
#>          its names sort differently, so a simulation can break a tie the other way
order_of resource "type = 'Physical Disk'\ngroup = 'G'\n"
#>          its names sort differently, so a simulation can break a tie the other way

## The copy keeps SSISDB, its dates, and the names that SQL Server derives
cat > estate.toml <<'END'
name = "CLU1"
windows-server = "2022"
quorum = { quorum-resource = "Witness" }
node = [{ name = "SQL1" }, { name = "SQL2" }]
[[group]]
name = "Cluster Group"
owner-node = "SQL1"
[[resource]]
name = "Witness"
type = "File Share Witness"
group = "Cluster Group"
share-path = '\\FS1\witness'
[[group]]
name = "Etl"
owner-node = "SQL1"
[[resource]]
name = "Etl"
type = "SQL Server Availability Group"
group = "Etl"
databases = ["SSISDB", "Zorblat", "SSISDB_Zorblat", "Etl_master"]
[[replica]]
availability-group = "Etl"
replica-server-name = "SQL1"
availability-mode = "SYNCHRONOUS_COMMIT"
failover-mode = "AUTOMATIC"
read-at = "2026-06-01T12:00:00Z"
synchronization-state = "SYNCHRONIZED"
[[replica]]
availability-group = "Etl"
replica-server-name = "SQL2"
availability-mode = "SYNCHRONOUS_COMMIT"
failover-mode = "AUTOMATIC"
read-at = "2026-06-01T12:00:00Z"
synchronization-state = "SYNCHRONIZED"
[[server-object]]
availability-group = "Etl"
kind = "job"
name = "cdc.Zorblat_capture"
missing-on = ["SQL2"]
[[group]]
name = "Verfügbarer Speicher"
owner-node = "SQL1"
END
touch callboard-accepted.toml
callboard redact estate.toml -o copy | labelled Note
grep -iE 'zorblat|etl|databases|read-at|cdc|Speicher' copy/estate.toml
callboard redact --restore copy.private.json copy/estate.toml | grep -E 'databases|cdc'
callboard plan copy --change patch --override test | grep -o 'error 912'
#> Note     it has the same 1 finding as the original
#>          callboard-accepted.toml is left out, so the copy also reports what you have accepted
#> databases = ["SSISDB", "name-1", "name-2", "d1-role_master"]
#> read-at = "2026-06-01T12:00:00Z"
#> read-at = "2026-06-01T12:00:00Z"
#> name = "cdc.name-1_capture"
#> name = "Verfügbarer Speicher"
#> databases = ["SSISDB", "Zorblat", "SSISDB_Zorblat", "Etl_master"]
#> name = "cdc.Zorblat_capture"
#> error 912
## A reply with T-SQL gets its names back
# Tier: thorough
callboard redact shipped:replica-pair -o copy > /dev/null
callboard plan copy --change patch --show steps | grep -m 1 -o 'ALTER AVAILABILITY GROUP .* FAILOVER;\?$' > reply.txt
grep -c Sales reply.txt
callboard redact --restore copy.private.json reply.txt

#> 0
#> ALTER AVAILABILITY GROUP [Sales AG] FAILOVER;
