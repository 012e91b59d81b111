## A fix that is one statement comes with it, in `report` and in `validate`
trio
sed -i '/"N2", failover/s/AUTOMATIC/MANUAL/' e.toml
callboard report e.toml | labelled Fix
callboard validate e.toml | labelled Fix
#>

## A witness that is offline is not to be added
trio
sed -i 's/type = "Cloud Witness"/&, state = "Offline"/; /server-name = "N3"/d; s/, { name = "N3" }//' e.toml
callboard validate e.toml | labelled Warning Fix
#>

## The command of a fix is printed once, although the recovery makes that fix too
trio '' 'granted-to-system = ["CONNECT SQL"]'
sed -i '/server-name = "N3"/d' e.toml
callboard what-if e.toml lose N1 | labelled Fix Recover Or
#>

## The table has the recovery of `what-if`
for keys in 'granted-to-system = []' "$suspended" 'reverting-databases = ["Orders"]'; do
    trio '' "$keys"
    callboard report e.toml | grep '^N1 is lost'
    sed -i '/server-name = "N3"/d' e.toml
    callboard report e.toml | grep '^N1 is lost'
done
#>

## A plan does not solve an outage that a suspended partner still causes afterwards
trio '' "$suspended"
sed -i '/"N2", failover/s/AUTOMATIC/MANUAL/; /server-name = "N3"/d' e.toml
callboard plan e.toml --change fix | labelled Solves Problem
#>

## A fix plan does not turn automatic failover back on in the middle of an upgrade
trio '' 'sql-server = "2022"'
sed -i '/"N2", failover/s/AUTOMATIC/MANUAL/; /server-name = "N3"/d' e.toml
callboard plan e.toml --change fix | without_basis
#>

## A recovery resumes a database that SQL Server has suspended only after its cause
trio '' '' "$suspended" "$one_required"
callboard what-if e.toml lose N2 | labelled Recover
#>
