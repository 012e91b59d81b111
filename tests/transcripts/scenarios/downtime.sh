# `downtime` measures what users notice, and the states that hide an outage get a warning.

## A missed limit says where the time goes, and redo counts
cat > s.toml <<'END'
title = 'Back in a minute'
estate = 'shipped:replica-pair'
script = [{ do = 'lose', target = 'N1' }]
expect.downtime = [{ object = 'Sales', at-most = '60s' }]
END
callboard run s.toml | head -1
#> PASS  Back in a minute: 1 of 1 expectation met
take scenarios/estates/replica-pair.toml; echo 'redo-time = "10min"' >> replica-pair.toml
callboard run s.toml --estate replica-pair.toml | labelled Problem
#> Problem      Sales should be back within 60 s, but it is down for 10 min 27.6 s, including 10 min of redo and 20.6 s before the cluster starts it again (s.toml:4)
callboard run s.toml --estate replica-pair.toml -o s.html; grep -c 'class="timeline"' s.html
#> FAIL  Sales is down for 10 min 27.6 s, longer than 60 s; 1 of 1 expectation not met in `Back in a minute`
#> Wrote s.html; open it in a browser.
#> [exit 1]
#> 1

## A missing login is downtime, and an unread fact is no pass
callboard what-if shipped:replica-pair lose N1 --save-scenario s.toml > /dev/null
take scenarios/estates/replica-pair.toml; cp replica-pair.toml unread.toml
printf "[[server-object]]\nkind = 'login'\nname = 'app'\navailability-group = 'Sales AG'\nneeded = true\nmissing-on = ['N2']\n" >> replica-pair.toml
callboard run s.toml --estate replica-pair.toml | grep 'back within'
#> Problem      Sales should be back within 50 s, but it is Online, but not working (s.toml:16)
echo "unknown = ['synchronization-state']" >> unread.toml
callboard run s.toml --estate unread.toml | grep -E '^[A-Z]{4}|^Unknown|exit'
#> UNKNOWN  The cluster survives if N1 loses power: 3 of 4 expectations not met
#> Unknown      the state of the replicas of "Sales AG"
#> [exit 1]

## The worst random outcome counts
cat > e.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1', service = [{ name = 'app' }] }, { name = 'N2', service = [{ name = 'app' }] }, { name = 'N3', service = [{ name = 'other' }] }]
group = [{ name = 'A', owner-node = 'N1' }]
resource = [{ name = 'App', type = 'Generic Service', service-name = 'app', group = 'A', restart-action = 1 }]
END
printf "title = 'A'\nestate = 'e.toml'\nscript = [{ do = 'lose', target = 'N1' }]\n[expect]\nfinal.A = 'Online'\nworks = ['A']\ntolerate = ['CLU021']\n" > s.toml
callboard run s.toml | labelled Problem Cause
#> Problem  the test expects that A works at the end; found: it stays down in the worst random outcome (s.toml:6)
#> Cause    App fails on N3 (the specified service does not exist as an installed service (1060))

## A role that is offline from the start has no outage, and still does not work
printf "title = 'A'\nestate = 'shipped:m3'\nchange.resource = [{ name = 'App', state = 'Offline' }]\nexpect.downtime = [{ object = 'G', at-most = '1h' }]\n" > s.toml
callboard run s.toml | labelled Problem
#> Problem  G should be back within 1 h, but it does not work even before the first step (s.toml:4)

## A limit needs a unit
# Tier: thorough
printf "title = 'A'\nestate = 'shipped:m3'\nexpect.downtime = [{ object = 'G', at-most = 60 }]\n" > s.toml
callboard run s.toml | grep '^error\['
#> error[SYN003]: `60` is not a duration with a unit

## States that hide an outage, and a refused step, fail with `--fail-on warning` unless they are deliberate
# Tier: thorough
write() { printf "title = '$1'\nestate = 'shipped:k2'\nscript = [$2]\n[expect]\n$3\n" > $1.toml; }
write early "{ at = '1min', do = 'lose', target = 'N1' }" "by = [{ object = 'SQLG', state = 'Online', within = '30s' }]"
write hung "{ do = 'service-hang', target = 'SSIS' }" "final.SSIS = 'Online'"
write never "{ do = 'lose', target = 'N1' }" "never = [{ object = 'SQLG', state = 'Offline' }]"
write refused "{ do = 'stop', target = 'N2' }, { do = 'move', target = 'SQLG', to = 'N2' }" "works = ['SQLG']"
callboard run . | labelled Warning
#> Warning  ./early.toml:5: `by: SQLG is Online within 30s` is met before the first fault, which comes at 60 s (EXP002)
#>          ./hung.toml:5: `final: SSIS is Online` is met although `SSIS` is not working from 0 s to the end (EXP002)
#>          ./never.toml:5: `never: SQLG is Offline` is met although `SQLG` is not working from 0 s to 41.6 s (EXP002)
#>          ./refused.toml:3: the step at 13 s is not carried out: move SQLG refused: that node cannot bring the role online (EXP003)
for file in *.toml; do echo "tolerate = ['SSIS001', 'SSIS027']" >> $file; done
callboard run . --fail-on warning | head -1
#> FAIL  4 scenarios: 0 passed, 4 failed
sed -i "s/'SSIS001'/'EXP002', 'EXP003', &/" *.toml; callboard run . --fail-on warning | head -1
#> PASS  4 scenarios: 4 passed, 0 failed

## A role that fails on the target of its move and comes back gets the warning too
cat > s.toml <<'END'
title = 'SQLG can move'
estate = 'shipped:k2'
script = [{ do = 'disk-path-loss', target = 'Disk S', node = 'N2' }, { do = 'move', target = 'SQLG', to = 'N2' }]
expect.works = ['SQLG']
END
callboard run s.toml | labelled Warning | grep -c EXP003
#> 1
