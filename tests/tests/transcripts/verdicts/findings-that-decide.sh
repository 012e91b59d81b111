## An instance that lands on the node of another replica makes the verdict unknown
take scenarios/estates/clustered-replica.toml
sed '/^possible-owners/d; /^name = "Instance"/a preferred-owners = ["N1", "N2"]' clustered-replica.toml > estate.toml
verdict estate.toml move Instance to=N3
#> unknown: If you move role "Instance" to N3, role "Sales" may not work on N3: N3 would have two of its replicas, and SQL Server may drop replica SQLV1 (CLU047).
#> 2 roles are offline for up to 25 s and come back by themselves.
#> The setup has 1 mistake that has no part in this.
#> To do: First remove N3 from the possible owners of "SQL Server".
#>        See what is wrong: callboard report estate.toml
verdict estate.toml move Instance to=N2
#> yes-if: If you move role "Instance" to N2, 2 roles are offline for up to 25 s and come back by themselves.
#> Afterwards, N2 must not fail: "Sales" would stay offline.
#> The setup has 1 mistake that has no part in this.
#> To do: See what is wrong: callboard report estate.toml
callboard plan clustered-replica.toml estate.toml | head -2
#> Not ready: the gate is closed, for 1 reason.
#> The plan brings the warning CLU047: N3 is a possible owner for both replicas `SQLV1` and `N3` of `Sales AG` (19405).

## So does a random choice that can take it there, in a report too
take scenarios/estates/clustered-replica.toml
sed '/^possible-owners/d' clustered-replica.toml > estate.toml
verdict estate.toml lose N1
#> unknown: If N1 loses power, role "Sales" may not work on N3: N3 would have two of its replicas, and SQL Server may drop replica SQLV1 (CLU047).
#> 2 roles are offline for up to 45.6 s and come back by themselves.
#> Until N1 is back, N2 and N3 must not fail: the whole cluster would stop.
#> The setup has 1 mistake that has no part in this.
#> To do: First remove N3 from the possible owners of "SQL Server".
#>        See what is wrong: callboard report estate.toml
callboard report estate.toml -o report.html | head -6
#> Would "Clustered replica" survive?
#> 1 mistake: N3 is a possible owner for both replicas "SQLV1" and "N3" of "Sales AG" (19405) (CLU047).
#> It survives the loss of N2 or N3.
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> By design, a person must act if network "Cluster Network 1" fails or if disk "Data" is lost. The report has the steps.
#> Data: No failover after a single failure loses committed data.

## Another account matters only on the replica that has it
take scenarios/estates/two-data-centers.toml
sed "/^replica-server-name = \"N[12]\"/a account = 'CONTOSO\\\\sql'
/^replica-server-name = \"N3\"/a account = 'CONTOSO\\\\dr'" two-data-centers.toml > estate.toml
verdict estate.toml lose N1 | head -1
#> yes-if: If N1 loses power, role "Orders" is offline for 27.6 s and then runs on N2.
sed -i "/^replica-server-name = \"N2\"/{n;s/sql/other/}" estate.toml
verdict estate.toml lose N1
#> unknown: If N1 loses power, Kerberos logons to the listener of role "Orders" may fail: replica N2 runs under another account than N1 (CLU045).
#> Role "Orders" is offline for 27.6 s and then runs on N2.
#> No committed data is lost: N2 was synchronized.
#> Until N1 is back, N2 must not fail: "Orders" would stay offline.
#> The log can't be truncated, and grows on N2 until N1 is back in "Orders" or removed.
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> To do: First run every replica under the account that has the SPN of the listener.

## SQL Server without a dependency on its disk may not survive a move, unless that is acknowledged
pair
sed -i 's/\["SQLV1", "Data"\]/["SQLV1"]/' estate.toml
verdict estate.toml move Sales
#> unknown: If you move role "Sales", role "Sales" may not work on N2: "SQL Server" depends on no disk, so it can start before "Data" and lose its databases at a move (CLU035).
#> Role "Sales" ("SQL Server") is offline for 24 s and then runs on N2.
#> The setup has 1 mistake that has no part in this.
#> To do: First make it depend on each disk that holds its files.
#>        See what is wrong: callboard report estate.toml
echo 'acknowledge = [{ rule = "CLU035", reason = "the databases are on a share" }]' >> estate.toml
verdict estate.toml move Sales | head -1
#> yes: If you move role "Sales", role "Sales" ("SQL Server") is offline for 24 s and then runs on N2.

## Neither may a mounted volume that does not wait for its root disk
pair
add resource '{ name = "Log", type = "Physical Disk", group = "Sales", volumes = ["E:/Log"] }'
sed -i 's|E:/Log|E:\\\\Log|; s/"SQLV1", "Data"/&, "Log"/' estate.toml
verdict estate.toml move Sales
#> unknown: If you move role "Sales", role "Sales" may not work on N2: "Log" is mounted at "E:\Log" on "Data", but does not depend on it, so its path can be missing while it is online (CLU037).
#> Role "Sales" ("SQL Server") is offline for 24 s and then runs on N2.
#> To do: First make the mounted disk depend on the disk that holds its folder.

## A recommendation changes no verdict
pair
add resource '{ name = "Backup", type = "Physical Disk", group = "Sales", volumes = ["K:"] }'
callboard validate estate.toml | grep -o 'warning CLU036'
verdict estate.toml move Sales | head -1
#> warning CLU036
#> yes: If you move role "Sales", role "Sales" ("SQL Server") is offline for 24 s and then runs on N2.

## SQL Server's transactions need the only MSDTC
pair
cp estate.toml without.toml
add group '{ name = "Coord", owner-node = "N2" }'
add resource '{ name = "DTC Disk", type = "Physical Disk", group = "Coord" }'
add resource '{ name = "DTC IP", type = "IP Address", group = "Coord", address = "192.0.2.31" }'
add resource '{ name = "DTCV", type = "Network Name", group = "Coord", depends-on = ["DTC IP"] }'
add resource '{ name = "MSDTC", type = "DTC", group = "Coord", depends-on = ["DTCV", "DTC Disk"] }'
verdict estate.toml lose "DTC Disk" | grep transactions
verdict estate.toml offline Coord | grep transactions
#> While "MSDTC" is offline, distributed transactions of "SQL Server" may fail (8501).
#> While "MSDTC" is offline, distributed transactions of "SQL Server" may fail (8501).
callboard plan estate.toml without.toml | grep transactions
callboard diff estate.toml without.toml | grep transactions
#> Warning: Without "MSDTC", distributed transactions of "SQL Server" may fail (8501). SQL Server must restart to use another MSDTC.
#> Without "MSDTC", distributed transactions of "SQL Server" may fail (8501). SQL Server must restart to use another MSDTC.
verdict estate.toml move Coord | grep -c transactions
#> 0
add resource '{ name = "Own", type = "DTC", group = "Sales", depends-on = ["SQLV1", "Data"] }'
verdict estate.toml offline Coord | grep -c transactions
verdict estate.toml offline Own | grep transactions
#> 0
#> While "Own" is offline, distributed transactions of "SQL Server" may fail (8501).

## An unread configuration does not pass for the intended one
take scenarios/estates/k2.toml scenarios/estates/k2
sed -i '/^registry = /d' k2.toml
expect() { printf 'title = "t"\nestate = "k2.toml"\nscript = [{ at = "0s", do = "move", target = "SQLG", to = "N2" }]\n[expect]\n%s\n' "$1" > s.toml; callboard run s.toml | head -1; }
expect 'final = { SSIS = "Online@N2" }'
expect 'by = [{ object = "SSIS", state = "Online@N2", within = "5m" }]'
expect 'never = [{ object = "SSIS", state = "Online@N2" }]'
expect 'final = { SSIS = "Online@N2 (any configuration)" }'
#> FAIL  t: 1 of 1 expectation not met
#> FAIL  t: 1 of 1 expectation not met
#> FAIL  t: 1 of 1 expectation not met
#> PASS  t: 1 of 1 expectation met
