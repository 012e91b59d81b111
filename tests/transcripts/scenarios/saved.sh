# `what-if --save-scenario` keeps a rehearsal as a test.

## The file expects what users notice, and is never replaced
callboard what-if shipped:k2 lose N1 --save-scenario tests/s.toml | labelled Note; cat tests/s.toml
#> Note     saved as the test tests/s.toml, which passes
#> # Saved by `callboard what-if`. Test it with `callboard run`, or before a change with `plan --scenarios`.
#> title = "The cluster survives if N1 loses power"
#> estate = "shipped:estates/ssis-same-role.toml"
#>
#> # Where the affected roles ran when saved. After a failover, the test is judged with them moved back.
#> [hit-roles]
#> "SQLG" = "N1"
#>
#> [[script]]
#> do = "lose"
#> target = "N1"
#>
#> [expect]
#> verdict = "yes"  # the answer of `what-if`
#> downtime = [
#>     { object = "SQLG", at-most = "70s" },  # about 50 s when saved
#> ]
#> client = [
#>     { client = "C1", request = "list", store = "msdb", verdict = "allowed" },
#>     { client = "C1", request = "list", store = "file-system", verdict = "allowed" },
#>     { client = "C1", request = "save", store = "file-system", verdict = "allowed" },
#> ]
#> # The rules that the cluster breaks today; see `callboard explain CODE`. A repair passes too.
#> tolerate = [
#>     "SSIS001: SSIS",  # SSIS should run outside the cluster, as Microsoft recommends
#>     "SSIS027: SSIS",  # a resource in the SQL Server role should have its own network name and IP address
#> ]
callboard what-if shipped:k2 lose N2 --save-scenario tests/s.toml
#> error: cannot write `tests/s.toml`: it exists already; delete it, or name another file
#> [exit 2]

## A bad outcome is saved with the good expectation, and passes after the repair
# Tier: thorough
callboard what-if shipped:tutorial/before.json lose SQL1 --save-scenario s.toml | labelled Note
#> Note     the saved test s.toml fails for now, because it expects the good outcome
callboard run s.toml | labelled Problem Cause
#> Problem  Sales should be back within 5 min, but it stays down (s.toml:16)
#>          role Sales stays offline until you act, but the test expects the verdict yes (s.toml:14)
#> Cause    replica SQL2 is set to manual failover
callboard run s.toml -v | grep -o 'Sales_SALESLSN works.*'
#> Sales_SALESLSN works at the end; found: it stays down (s.toml:19)
callboard run s.toml --estate shipped:tutorial/after.json --fail-on warning | head -1
#> PASS  The cluster survives if SQL1 loses power: 4 of 4 expectations met

## A saved test does not pass without its listener
callboard what-if shipped:replica-pair lose N1 --save-scenario s.toml > /dev/null; grep '^works' s.toml
#> works = ["SALESLSN"]
take scenarios/estates/replica-pair.toml; sed '/name = "SALESLSN"/,/^$/d; /\["SALESLSN"\]/d' replica-pair.toml | uniq > bare.toml
callboard run s.toml --estate bare.toml | grep -E '^(PASS|FAIL|error )'
#> FAIL  1 scenario: 0 passed, 0 failed, 1 not simulated
#> error   s.toml:19: no role or resource is named `SALESLSN` (SYN006)

## A role that has moved away is tested on its old node too
# Tier: thorough
callboard what-if shipped:replica-pair lose N1 --save-scenario s.toml > /dev/null
take scenarios/estates/replica-pair.toml; sed 's/owner-node = "N1"/owner-node = "N2"/' replica-pair.toml > moved.toml
callboard run s.toml --estate moved.toml | grep -E '^PASS|written'
#> PASS  The cluster survives if N1 loses power: 4 of 4 expectations met
#>              this is the run with Sales on N1, as when the test was written; with today's owner nodes, its roles survive too
sed -i 's/AUTOMATIC/MANUAL/' moved.toml; callboard run s.toml --estate moved.toml | grep -E 'back within|written'
#> Problem  Sales should be back within 50 s, but it stays down, starting with Sales on N1 (s.toml:16)
#> Note     this is the run with Sales on N1, as when the test was written
sed -i 's/SYNCHRONOUS/ASYNCHRONOUS/' moved.toml; callboard run s.toml --estate moved.toml | labelled Problem
#> Problem  the test expects to run with Sales on N1, as when it was written; found: Sales cannot move to N1, because the replica or the primary is asynchronous, so the replica is never synchronized (41142) (s.toml)
