# In Azure and AWS, a role can be Online where its clients do not reach it.

## A listener in one subnet works after a failover only behind a load balancer, which AWS lacks
take scenarios/estates/replica-pair.toml
for platform in on-premises azure aws; do
    for address in 'probe-port = 0' 'probe-port = 59999' 'unknown = ["probe-port"]'; do
        sed "1i platform = '$platform'
            s/^address = .*/&\n$address/" replica-pair.toml > cloud.toml
        echo "$platform, $address: $(callboard what-if cloud.toml node-power-off N1 --format json | grep -m 1 '"verdict"')"
    done
done
#> on-premises, probe-port = 0:     "verdict": "yes-if",
#> on-premises, probe-port = 59999:     "verdict": "yes-if",
#> on-premises, unknown = ["probe-port"]:     "verdict": "yes-if",
#> azure, probe-port = 0:     "verdict": "no",
#> azure, probe-port = 59999:     "verdict": "yes-if",
#> azure, unknown = ["probe-port"]:     "verdict": "unknown",
#> aws, probe-port = 0:     "verdict": "no",
#> aws, probe-port = 59999:     "verdict": "no",
#> aws, unknown = ["probe-port"]:     "verdict": "no",

## The answer says that the role is Online, and the way back is simulated
take scenarios/estates/replica-pair.toml
sed -i '1i platform = "azure"' replica-pair.toml
callboard what-if replica-pair.toml failover Sales to=N2 | sed '/^$/,$d'
#> If you fail "Sales" over to N2, role "Sales" is Online, but not working, until somebody acts.
#> Reason: Azure does not follow the address of "Sales" to N2, so other computers time out.
#> No committed data is lost: N2 was synchronized.
#> Not compared between the replicas: logins, jobs, linked servers, credentials and databases in no group. To read them, run the query of `callboard import --query` on each replica, and name the folder of the results.
#> 1 mistake: "Sales" is Online, but not working, if N1 fails, because Azure does not follow its address to N2.
#> To do: Fail "Sales" over to N1. Simulated: "Sales" is then online, and no committed data is lost. To fail over, run on N1: ALTER AVAILABILITY GROUP [Sales AG] FAILOVER
#>        To prevent this, use a load balancer with a probe port, a distributed network name, or a subnet for each node. Not simulated.
#>        Set up a load balancer with a probe port, a distributed network name, or a subnet for each node. Not simulated.

## A failover cluster instance needs an address for each node, or a distributed name
cat > fci.toml <<'END'
platform = "aws"
windows-server = "2022"
node = [{ name = "N1" }, { name = "N2" }, { name = "N3" }]
network = [{ name = "A", nodes = ["N1"] }, { name = "B", nodes = ["N2", "N3"] }]
group = [{ name = "SQL", owner-node = "N1" }]
resource = [
    { name = "IP A", type = "IP Address", group = "SQL", network = "A" },
    { name = "IP B", type = "IP Address", group = "SQL", network = "B" },
    { name = "SQLV1", type = "Network Name", group = "SQL", depends-on = "[IP A] or [IP B]" },
    { name = "SQL Server", type = "SQL Server", group = "SQL", depends-on = ["SQLV1"] },
]
END
callboard validate fci.toml | grep CLU05
sed 's/depends-on = \["SQLV1"\]/&, possible-owners = ["N1", "N2"]/' fci.toml > two.toml
callboard what-if two.toml node-power-off N1 | grep -E '^If|^Clients'
sed '$i { name = "DNN", type = "Distributed Network Name", group = "SQL", dns-name = "SQLDNN" },' fci.toml > dnn.toml
callboard what-if dnn.toml move SQL to=N3 | grep -E '^If|^Clients'
#> warning CLU050   fci.toml:8: clients cannot reach `SQLV1` after a failover to N2 or N3: `IP B` belongs to one machine, and AWS does not move it
#> If N1 loses power, role "SQL" is offline for 41.6 s and then runs on N2.
#> Clients follow "SQL" only if AWS has assigned its address to the new node. That is not checked.
#> If you move role "SQL" to N3, role "SQL" is offline for 24 s and then runs on N3.
#> Clients follow "SQL" only by its distributed network name, with MultiSubnetFailover=True.

## Patch day is refused while the listener works on one node only, and planned once it has a probe port
take scenarios/estates/replica-pair.toml
sed -i '1i platform = "azure"' replica-pair.toml
callboard plan replica-pair.toml --change patch | head -n 2
sed -i 's/^address = .*/&\nprobe-port = 59999/' replica-pair.toml
callboard plan replica-pair.toml --change patch | head -n 1 | cut -d : -f 1
#> Not ready: the gate is closed, for 1 reason.
#> The plan leaves Sales AG offline, which the desired estate does not ask for.
#> Ready
