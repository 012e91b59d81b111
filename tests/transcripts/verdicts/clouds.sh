# In Azure and AWS, a role can be Online where its clients do not reach it.

## A listener in one subnet works after a failover only behind a load balancer, which AWS lacks
# Tier: thorough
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
callboard what-if replica-pair.toml failover Sales to=N2 | labelled Verdict Problem Cause Recover Try Fix
#> NO  do not fail over Sales to N2 yet
#> Problem      role Sales is Online, but not working, until you act
#> Cause        Azure does not route its address to N2, so clients time out
#> Try          use a load balancer with a probe port, a distributed network name, or a subnet for each node
#> Recover      follow these steps; Sales is then online with no data loss (simulated):
#>              1 fail over Sales to N1; run on N1:
#>                  ALTER AVAILABILITY GROUP [Sales AG] FAILOVER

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
callboard validate fci.toml | without_next | grep CLU05
sed 's/depends-on = \["SQLV1"\]/&, possible-owners = ["N1", "N2"]/' fci.toml > two.toml
callboard what-if two.toml node-power-off N1 | grep -i -e ^Outage -e clients
sed '$i { name = "DNN", type = "Distributed Network Name", group = "SQL", dns-name = "SQLDNN" },' fci.toml > dnn.toml
callboard what-if dnn.toml move SQL to=N3 | grep -i -e ^Outage -e clients
#> Warning  CLU050 fci.toml:8: clients cannot reach `SQLV1` after a failover to N2 or N3: `IP B` belongs to one machine, and AWS does not move it
#> Outage       SQL is offline for about 45 s, N1 -> N2
#> Impact       SQLV1 gets a new IP address; clients reconnect at once only with RegisterAllProvidersIP 1 and MultiSubnetFailover=True
#> Note         clients reach SQL only if AWS has assigned its address to the new node (not checked)
#> Outage       SQL is offline for about 25 s, N1 -> N3
#> Impact       SQLV1 gets a new IP address; clients reconnect at once only with RegisterAllProvidersIP 1 and MultiSubnetFailover=True
#> Note         clients reach SQL only by its distributed network name, with MultiSubnetFailover=True

## Patch day is refused while the listener works on one node only, and planned once it has a probe port
# Tier: thorough
take scenarios/estates/replica-pair.toml
sed -i '1i platform = "azure"' replica-pair.toml
callboard plan replica-pair.toml --change patch | labelled Verdict Problem
sed -i 's/^address = .*/&\nprobe-port = 59999/' replica-pair.toml
callboard plan replica-pair.toml --change patch | head -n 1
#> NOT READY  blocked by a safety check; do not run this plan
#> Problem  The plan leaves Sales AG offline.
#> READY  rolling patch in 11 steps, with an outage, no full rollback
