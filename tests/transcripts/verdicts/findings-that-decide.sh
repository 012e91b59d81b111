## An instance that lands on the node of another replica makes the verdict unknown
take scenarios/estates/clustered-replica.toml
sed '/^possible-owners/d; /^name = "Instance"/a preferred-owners = ["N1", "N2"]' clustered-replica.toml > estate.toml
callboard what-if estate.toml move Instance to=N3 | labelled Verdict Unknown Caution Problem Outage Next
#> UNKNOWN  whether you can safely move role Instance to N3
#> Caution      role Sales may not work on N3: N3 would have two of its replicas, and SQL Server may drop replica SQLV1 (CLU047)
#> Outage       2 roles come back automatically, the last within about 25 s
#> Next         see all problems and their fixes:
#>                callboard report estate.toml
verdict estate.toml move Instance to=N2
#> YES, BUT  you can move role Instance to N2 only if nothing else fails
#> Outage       2 roles come back automatically, the last within about 25 s
#> Risk         afterwards, Sales would stay offline if N2 failed
callboard plan clustered-replica.toml estate.toml | labelled Verdict Problem
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  The plan introduces the warning CLU047: N3 is a possible owner for both replicas `SQLV1` and `N3` of `Sales AG` (19405).

## So does a random choice that can take it there, in a report too
# Tier: thorough
take scenarios/estates/clustered-replica.toml
sed '/^possible-owners/d' clustered-replica.toml > estate.toml
callboard what-if estate.toml lose N1 | labelled Verdict Unknown Caution Problem Outage Next
#> UNKNOWN  whether the cluster survives if N1 loses power
#> Caution      role Sales may not work on N3: N3 would have two of its replicas, and SQL Server may drop replica SQLV1 (CLU047)
#> Outage       2 roles come back automatically, the last within about 50 s
#> Next         see all problems and their fixes:
#>                callboard report estate.toml
callboard report estate.toml -o report.html | labelled Verdict Unknown Problem Table
#> FIX NEEDED  "Clustered replica" has 1 problem
#> Problem      N3 is a possible owner for both replicas SQLV1 and N3 of "Sales AG" (19405) (CLU047)
#> Unknown      whether the cluster survives the loss of N1: `callboard what-if` shows what is missing
#> FAILURE                                                      RECOVERY   DOWNTIME (RTO)    DATA LOSS (RPO)
#> N1 is lost                                                   unknown    unknown           unknown
#> N2 or N3 is lost                                             automatic  none              none
#> network "Cluster Network 1" fails                            manual     until you act     none
#> disk Data is lost                                            manual     until you act     since last backup
#> the network of N1 fails, or the Cluster service hangs on N1  unknown    unknown           unknown
#> any other component fails                                    automatic  up to about 55 s  none

## Another account matters only on the replica that has it
# Tier: thorough
take scenarios/estates/two-data-centers.toml
sed "/^replica-server-name = \"N[12]\"/a account = 'CONTOSO\\\\sql'
/^replica-server-name = \"N3\"/a account = 'CONTOSO\\\\dr'" two-data-centers.toml > estate.toml
verdict estate.toml lose N1 | head -1
#> YES, BUT  the cluster survives when N1 loses power only if nothing else fails
sed -i "/^replica-server-name = \"N2\"/{n;s/sql/other/}" estate.toml
callboard what-if estate.toml lose N1 | labelled Verdict Unknown Caution Problem Outage Next
#> UNKNOWN  whether the cluster survives if N1 loses power
#> Caution      Kerberos logons to the listener of role Orders may fail: replica N2 runs under a different account than N1 (CLU045)
#> Outage       Orders is offline for about 30 s, N1 -> N2
#> Next         first run every replica under the account that holds the listener's SPN

## SQL Server without a dependency on its disk may not survive a move, unless that is acknowledged
pair
sed -i 's/\["SQLV1", "Data"\]/["SQLV1"]/' estate.toml
callboard what-if estate.toml move Sales | labelled Verdict Unknown Caution Problem Outage Next
#> UNKNOWN  whether you can safely move role Sales
#> Caution      role Sales may not work on N2: "SQL Server" depends on no disk, so it can start before Data and lose its databases at a move (CLU035)
#> Outage       Sales is offline for about 25 s, N1 -> N2
#> Next         see all problems and their fixes:
#>                callboard report estate.toml
echo 'acknowledge = [{ rule = "CLU035", reason = "the databases are on a share" }]' >> estate.toml
verdict estate.toml move Sales | head -1
#> YES  you can move role Sales

## Neither may a mounted volume that does not wait for its root disk
# Tier: thorough
pair
add resource '{ name = "Log", type = "Physical Disk", group = "Sales", volumes = ["E:/Log"] }'
sed -i 's|E:/Log|E:\\\\Log|; s/"SQLV1", "Data"/&, "Log"/' estate.toml
callboard what-if estate.toml move Sales | labelled Verdict Unknown Caution Problem Outage Next
#> UNKNOWN  whether you can safely move role Sales
#> Caution      role Sales may not work on N2: Log is mounted at "E:\Log" on Data, but does not depend on it, so its path can be missing while it is online (CLU037)
#> Outage       Sales is offline for about 25 s, N1 -> N2
#> Next         first make the mounted disk depend on the disk that holds its folder

## A recommendation changes no verdict
# Tier: thorough
pair
add resource '{ name = "Backup", type = "Physical Disk", group = "Sales", volumes = ["K:"] }'
callboard validate estate.toml | grep -o '^Warning  *CLU036'
verdict estate.toml move Sales | head -1
#> Warning  CLU036
#> YES  you can move role Sales

## SQL Server's transactions need the only MSDTC
pair
cp estate.toml without.toml
add group '{ name = "Coord", owner-node = "N2" }'
add resource '{ name = "DTC Disk", type = "Physical Disk", group = "Coord" }'
add resource '{ name = "DTC IP", type = "IP Address", group = "Coord", address = "192.0.2.31" }'
add resource '{ name = "DTCV", type = "Network Name", group = "Coord", depends-on = ["DTC IP"] }'
add resource '{ name = "MSDTC", type = "DTC", group = "Coord", depends-on = ["DTCV", "DTC Disk"] }'
callboard what-if estate.toml lose "DTC Disk" | grep transactions
callboard what-if estate.toml offline Coord | grep transactions
#> Impact   while MSDTC is offline, distributed transactions of "SQL Server" may fail (8501)
#> Impact   while MSDTC is offline, distributed transactions of "SQL Server" may fail (8501)
callboard plan estate.toml without.toml | grep transactions
callboard diff estate.toml without.toml | grep transactions
#> Warning  Without "MSDTC", distributed transactions of "SQL Server" may fail (8501) until SQL Server restarts and finds another MSDTC.
#> WORSE  new in without.toml: without MSDTC, distributed transactions of "SQL Server" may fail (8501) until SQL Server restarts and finds another MSDTC
callboard what-if estate.toml move Coord | grep -c transactions
#> 0
add resource '{ name = "Own", type = "DTC", group = "Sales", depends-on = ["SQLV1", "Data"] }'
callboard what-if estate.toml offline Coord | grep -c transactions
callboard what-if estate.toml offline Own | grep transactions
#> 0
#> Impact   while Own is offline, distributed transactions of "SQL Server" may fail (8501)

## An unread configuration does not pass for the intended one
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i '/^registry = /d' ssis-same-role.toml
expect() { printf 'title = "t"\nestate = "ssis-same-role.toml"\nscript = [{ at = "0s", do = "move", target = "SQLG", to = "N2" }]\n[expect]\n%s\n' "$1" > s.toml; callboard run s.toml | head -1; }
expect 'final = { SSIS = "Online@N2" }'
expect 'by = [{ object = "SSIS", state = "Online@N2", within = "5m" }]'
expect 'never = [{ object = "SSIS", state = "Online@N2" }]'
expect 'final = { SSIS = "Online@N2 (any configuration)" }'
#> FAIL  SSIS is Online on N2 (configuration unknown) at the end; 1 of 1 expectation not met in `t`
#> FAIL  it does not happen that SSIS is Online on N2 within 300s; 1 of 1 expectation not met in `t`
#> FAIL  SSIS is Online on N2, seen at 52 s; 1 of 1 expectation not met in `t`
#> PASS  t: 1 of 1 expectation met
