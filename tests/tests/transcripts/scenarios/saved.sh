# `what-if --save-scenario` keeps a rehearsal as a test.

## The file expects what users notice, and is never replaced
callboard what-if shipped:k2 lose N1 --save-scenario tests/s.toml | labelled Note; cat tests/s.toml
#>
callboard what-if shipped:k2 lose N2 --save-scenario tests/s.toml
#>

## A bad outcome is saved with the good expectation, and passes after the repair
callboard what-if shipped:tutorial/before.json lose SQL1 --save-scenario s.toml | labelled Note
#>
callboard run s.toml | labelled Problem Cause
#>
callboard run s.toml --estate shipped:tutorial/after.json --fail-on warning | head -1
#>

## A role that has moved away is tested on its old node too
callboard what-if shipped:replica-pair lose N1 --save-scenario s.toml > /dev/null
take scenarios/estates/replica-pair.toml; sed 's/owner-node = "N1"/owner-node = "N2"/' replica-pair.toml > moved.toml
callboard run s.toml --estate moved.toml | grep -E '^PASS|hit-roles'
#>
sed -i 's/AUTOMATIC/MANUAL/' moved.toml; callboard run s.toml --estate moved.toml | grep -E 'at most|hit-roles'
#>
sed -i 's/SYNCHRONOUS/ASYNCHRONOUS/' moved.toml; callboard run s.toml --estate moved.toml | labelled Problem
#>
