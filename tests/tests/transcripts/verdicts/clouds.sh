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
#>

## The answer says that the role is Online, and the way back is simulated
take scenarios/estates/replica-pair.toml
sed -i '1i platform = "azure"' replica-pair.toml
callboard what-if replica-pair.toml failover Sales to=N2 | sed '/^$/,$d'
#>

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
    { name = "SQLV1", type = "Network Name", group = "SQL", depends-on = [["IP A", "IP B"]] },
    { name = "SQL Server", type = "SQL Server", group = "SQL", depends-on = ["SQLV1"] },
]
END
callboard validate fci.toml | grep CLU05
sed 's/depends-on = \["SQLV1"\]/&, possible-owners = ["N1", "N2"]/' fci.toml > two.toml
callboard what-if two.toml node-power-off N1 | grep -E '^If|^Clients'
sed '$i { name = "DNN", type = "Distributed Network Name", group = "SQL", dns-name = "SQLDNN" },' fci.toml > dnn.toml
callboard what-if dnn.toml move SQL to=N3 | grep -E '^If|^Clients'
#>

## Patch day is refused while the listener works on one node only, and planned once it has a probe port
take scenarios/estates/replica-pair.toml
sed -i '1i platform = "azure"' replica-pair.toml
callboard plan replica-pair.toml --change patch | head -n 2
sed -i 's/^address = .*/&\nprobe-port = 59999/' replica-pair.toml
callboard plan replica-pair.toml --change patch | head -n 1 | cut -d : -f 1
#>
