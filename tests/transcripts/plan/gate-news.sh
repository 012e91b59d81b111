## A database that was suspended and is now unjoined is worse in every command, and the way back is not
# Tier: thorough
group_estate 2019 > sound.toml
on_n2() { sed "s/replica-server-name = \"N2\"/&, $1/" sound.toml; }
on_n2 'synchronization-state = "NOT SYNCHRONIZING", suspended-databases = ["Orders"]' > suspended.toml
on_n2 'missing-databases = ["Orders"]' > unjoined.toml
compare() {
    sed 's/owner-node = "N1"/&, failover-threshold = 5/' "$1" > new.toml
    hash=$(callboard plan "$1" new.toml -o plan.json | sed -n 's/^Approve  *//p')
    callboard gate plan.json --approved "$hash" --current "$2" | labelled Warning Exit
    callboard diff "$1" "$2" | labelled Verdict
    cp "$1" prod.toml
    "$PROGRAM" report prod.toml --fail-on new --format json > last.json
    cp "$2" prod.toml
    callboard report prod.toml --since last.json --fail-on new -o page.html | labelled Problem Cause Exit
}
compare suspended.toml unjoined.toml
#> Warning  new since the plan: database Orders is not joined on replica N2 of Sales
#> WORSE  new in unjoined.toml: database Orders is not joined on replica N2 of Sales, which is worse than before
#> Problem  new in prod.toml: replica N2 of Sales has not joined Orders
#> Cause    database Orders is not joined on replica N2 of Sales
#> [exit 1]
compare unjoined.toml suspended.toml
#> DIFFERENT  suspended.toml differs from unjoined.toml in its settings, but has the same results in 18 simulated cases

## A plan is refused if the replica that it makes an automatic partner has a new problem
group_estate 2019 '' 'compared = ["login"]' > sound.toml
without_login() { cat now.toml; echo "server-object = [{ name = 'app', availability-group = 'Sales', kind = 'login', missing-on = ['$1'] }]"; }
gate() { cat > today.toml; callboard gate plan.json --approved "$hash" --current today.toml | grep -v '^Note\|^$'; }
for manual in N1 N2; do
    sed "/server-name = \"$manual\"/s/AUTOMATIC/MANUAL/" sound.toml > now.toml
    hash=$(callboard plan now.toml --change fix -o plan.json | sed -n 's/^Approve  *//p')
    without_login N2 | gate
done
#> No go. The export shows a new problem that affects the plan.
#> Problem  the plan makes N2 an automatic failover partner for Sales, but it has a new problem
#>          new since the plan: login "app" is missing on N2
#> Next     fix it and export again, or make a new plan from this export
#> [exit 2]
#> No go. The export shows a new problem that affects the plan.
#> Problem  the plan makes N2 an automatic failover partner for Sales, but it has a new problem
#>          new since the plan: login "app" is missing on N2
#> Next     fix it and export again, or make a new plan from this export
#> [exit 2]
sed 's/server-name = "N2"/&, endpoint-certificate = "expired"/' now.toml | gate
#> No go. The export shows a new problem that affects the plan.
#> Problem  the plan makes N2 an automatic failover partner for Sales, but it has a new problem
#>          new since the plan: Sales cannot keep its replicas connected: the endpoint certificate of N2 has expired, so the replicas cannot reconnect (CLU077)
#> Next     fix it and export again, or make a new plan from this export
#> [exit 2]
without_login N1 | gate
#> GO  the export matches the plan; next is step 1 of 1: Set replica N2 of Sales to automatic failover; however, login "app" is already locked out
#> Warning  new since the plan: clients are locked out of replica N1 of Sales, because login "app" is missing on N1
#> Next     run the plan's script
#> The plan was simulated again; your cluster was not touched.

## A plan that is stale for one reason still names another new problem
group_estate 2019 > now.toml
hash=$(callboard plan now.toml --change patch -o plan.json | sed -n 's/^Approve  *//p')
sed 's/{ name = "N1"/&, state = "Paused"/; s/server-name = "N1"/&, suspect-databases = ["Orders"]/' now.toml > today.toml
callboard gate plan.json --approved "$hash" --current today.toml
#> No go. The cluster has changed since the plan was made.
#>
#> Problem  Node N1: should be Up, is Paused
#>          new since the plan: Sales has a database that clients cannot use: database Orders is suspect or awaits recovery on N1 (CLU079)
#> Next     do not run it; review the differences, and make a new plan
#> [exit 2]

## A failover is not taken for a finished patch, and a half-finished one goes on
# Tier: thorough
group_estate 2019 > now.toml
hash=$(callboard plan now.toml --change patch -o plan.json | sed -n 's/^Approve  *//p')
sed 's/owner-node = "N1"/owner-node = "N2"/' now.toml > failed-over.toml
callboard gate plan.json --approved "$hash" --current failed-over.toml | without_basis
callboard apply plan.json --current failed-over.toml --format json | grep -c '"already"'
#> GO  the export matches the end of the plan, but does not show whether the updates are installed on N2 and N1
#>
#> Caution      the export would look the same after a mere failover of Sales
#> Note         the age of the export is unknown: it records no time
#> Not checked  step 4, which the export cannot show: Update and restart N2
#> Not checked  step 8, which the export cannot show: Update and restart N1
#>
#> Next         check on the servers that the updates are installed on N2 and N1; if there was only a failover, fail back, or make a new plan from this export
#> 0
sed 's/AUTOMATIC/MANUAL/' failed-over.toml > halfway.toml
callboard gate plan.json --approved "$hash" --current halfway.toml | without_basis
#> GO  the export matches the plan; next is step 7 of 11: Drain N1
#>
#> Note         the age of the export is unknown: it records no time
#> Not checked  step 4, which the export cannot show: Update and restart N2
#>
#> Next         run the plan's script

## A failover of a clustered instance looks like the first half of its patch
take tests/fixtures/fci.toml
hash=$(callboard plan fci.toml --change patch -o plan.json | sed -n 's/^Approve  *//p')
sed 's/owner-node = "A1"/owner-node = "A2"/g' fci.toml > failed-over.toml
callboard gate plan.json --approved "$hash" --current failed-over.toml | without_basis
#> GO  the export matches the plan; if the updates are installed on A2, next is step 4 of 6: Drain A1
#>
#> Caution      the export would look the same after a mere failover of SQL
#> Note         the age of the export is unknown: it records no time
#> Not checked  step 2, which the export cannot show: Update and restart A2
#>
#> Next         check on the servers that the updates are installed on A2; if there was only a failover, fail back, or make a new plan from this export

## What the earlier export did not look for makes a cluster neither worse nor better
group_estate 2019 '' 'checked = ["redo"]' > less.toml
group_estate 2019 '' 'checked = ["redo", "permission"]' | sed 's/server-name = "N2"/&, granted-to-system = []/' > more.toml
callboard diff less.toml more.toml | labelled Verdict Problem
callboard diff more.toml less.toml | labelled Verdict Problem
#> UNKNOWN  whether more.toml is worse: it has a problem that was not checked in less.toml
#> Problem  in more.toml, NT AUTHORITY\SYSTEM lacks permissions on N2; that was not checked in less.toml
#> UNKNOWN  whether less.toml is better: it lacks facts that more.toml has
#> Problem      in more.toml, NT AUTHORITY\SYSTEM lacks permissions on N2; that was not checked in less.toml
sed 's/owner-node = "N1"/&, failover-threshold = 5/' less.toml > new.toml
hash=$(callboard plan less.toml new.toml -o plan.json | sed -n 's/^Approve  *//p')
callboard gate plan.json --approved "$hash" --current more.toml | labelled Verdict Warning Note Exit
#> GO  the export matches the plan; next is step 1 of 1: Set FailoverThreshold of Sales to 5
#> Note     not checked when the plan was made: NT AUTHORITY\SYSTEM lacks permissions on N2
#>          the age of the export is unknown: it records no time
"$PROGRAM" report less.toml --fail-on new --format json > last.json
cp more.toml less.toml
callboard report less.toml --since last.json -o page.html | labelled Verdict Problem Cause
#> FIX NEEDED  since last.json: of 1 cluster, 1 has a problem that was not checked before
#> Problem  new in less.toml: Sales stays offline if N1 fails
#> Cause    NT AUTHORITY\SYSTEM lacks permissions on N2
#>          this may be older: the earlier report did not check it

## A group that has lost its primary is told to fail over
group_estate 2019 'state = "Offline", persistent-state = 1' | sed 's/AUTOMATIC/MANUAL/; s/{ name = "N1" }/{ name = "N1", state = "Down" }/
    s/owner-node = "N1"/owner-node = "N2"/; s/server-name = "N2"/&, reported-role = "RESOLVING"/' > lost.toml
callboard report lost.toml -o page.html | grep -A1 'fail over Sales to'
#>              2 fail over Sales to N2; run on N2:
#>                  ALTER AVAILABILITY GROUP [Sales] FAILOVER
