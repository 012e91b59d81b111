# A scenario takes the verbs and the estates of `what-if`.

## Each everyday verb gives the trace that it gives on the command line
# Tier: thorough
same() {
  estate=$1; shift; rm -f s.toml
  "$PROGRAM" what-if "$estate" "$@" --horizon 1h --save-scenario s.toml --show timeline 2> log | sed -n '/^timeline/,$p' | tr -d '"' > asked
  "$PROGRAM" run s.toml --show timeline | sed -n '/^timeline/,$p' | tr -d '"' > saved
  test -s asked && cmp -s asked saved || echo "differs: $*"
}
same shipped:k2 lose N1 witness; same shipped:k2 lose Disk S lasts=30s; same shipped:k2 crash N1 then start N1
same shipped:k2 reboot N1; same shipped:k2 shutdown N1; same shipped:k2 stop SSIS then start SSIS
same shipped:k2 failover SQLG to N2 --at 1min then failover N2; same shipped:k2 patch N1 failback=immediate
same shipped:k2 network-cut between=N1,N2; same shipped:k2 set SQL IP property=address value=192.0.2.99
same shipped:replica-pair failover Sales then patch; same shipped:two-data-centers lose Main; echo done
#> done

## A stated time cannot overtake a step that waits
cat > s.toml <<'END'
title = 'Too soon'
estate = 'shipped:k2'
script = [{ do = 'patch', target = 'N1' }, { at = '5s', do = 'lose', target = 'N2' }]
END
callboard run s.toml | grep -E '^error\[|help|exit'
#> error[SYN003]: at 5 s an earlier step is still waiting for the cluster to be stable
#>   = help: remove this `at`, or make it later
#> [exit 2]

## A loss needs a target
callboard what-if shipped:k2 lose
#> error: `lose` needs a target; name a node, disk, network, site or database, or `witness`
#> [exit 2]

## The estate can be an export or the folder of an import, but not one outside `--confine-to`
take scenarios/tutorial/after.json; mkdir tests; callboard import after.json -o prod > /dev/null
for estate in after.json prod; do printf "title = '$estate'\nestate = '../$estate'\nexpect.works = ['Sales']\n" > tests/$estate.toml; done
callboard run tests | head -1
#> PASS  2 scenarios: 2 passed, 0 failed
callboard validate tests | head -1
#> NO ERRORS  in 2 files
callboard run tests --confine-to tests | head -1
#> FAIL  2 scenarios: 0 passed, 0 failed, 2 not simulated

## An estate is not a scenario
# Tier: thorough
callboard run shipped:k2
#> error: cannot read `shipped:estates/ssis-same-role.toml`: it is not a scenario; to test an estate, use `callboard run SCENARIOS --estate shipped:estates/ssis-same-role.toml` or `callboard validate shipped:estates/ssis-same-role.toml`
#> [exit 2]
