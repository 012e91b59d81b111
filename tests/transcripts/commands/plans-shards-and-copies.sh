# What `plan`, `apply`, `merge` and `redact` say and write, beyond what they work out.

## A check list names the cluster if it has a name
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop', failover-threshold = 1 }]
END
sed 's/threshold = 1/threshold = 2/' now.toml > desired.toml
callboard plan now.toml desired.toml --format checklist | sed 's/`[0-9a-f]\{12,\}`/HASH/' | grep HASH
#> Hash to approve: HASH
#> SHA-256 of the unsigned `apply.ps1` of callboard 0.4.0: HASH
echo "cluster.name = 'SHOPCLU'" | tee -a now.toml >> desired.toml
callboard plan now.toml desired.toml --format checklist | sed 's/`[0-9a-f]\{12,\}`/HASH/' | grep HASH
#> Cluster SHOPCLU. Hash to approve: HASH
#> SHA-256 of the unsigned `apply.ps1` of callboard 0.4.0: HASH

## The check list of a closed gate has its reasons and no steps, and an override makes the verdict conditional
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'IP', type = 'IP Address', group = 'Shop', address = '192.0.2.1' },
            { name = 'SHOP', type = 'Network Name', group = 'Shop', depends-on = ['IP'], state = 'Offline' }]
END
sed "s/depends-on = \['IP'\], //" now.toml > desired.toml
callboard plan now.toml desired.toml --format checklist
#> # Set the dependencies of SHOP to none
#>
#> ## Blocked: do not make this change
#>
#> - The plan introduces the error CLU016: Network Name \`SHOP\` cannot come online, because it depends on no IP Address.
#> [exit 1]
callboard plan now.toml desired.toml --override 'agreed with Pat' --format brief | head -1
#> yes-if: 1 step, no outage, takes about 1 s, can be rolled back; however, SHOP of role Shop is already offline

## A check list has no commands to undo a step that has no way back
# Tier: thorough
callboard plan shipped:m3 --change patch --format checklist | sed -n '/^## Rollback.*step/,$p' | grep -v '^$' | head -11
#> ## Rollback steps
#> ### Roll back step 9: drain it again
#> - [ ] Before: Roles on N1 other than G: none
#> - [ ] Before: Node N2: Up
#> - [ ] Before: Node N3: Up
#> - [ ] **Do:** Node N1: Up -> Paused. Failover Cluster Manager: Nodes, N1, Pause, Drain Roles. Or run:
#> ```powershell
#> Get-ClusterNode -Name 'N1' | Suspend-ClusterNode -Drain -Wait
#> ```
#> ### Roll back step 8: none: the plan does not know which updates were installed (--update names one)
#> - [ ] Before: Roles on N1: none

## A plan without steps says when something is left for a person
# Tier: thorough
callboard explain shipped:k2d > now.toml
sed 's/"CleanUp"/&, "Archive"/' now.toml > desired.toml
callboard plan now.toml desired.toml | without_basis
#> NO STEPS  nothing to change by script; the rest is manual work
#>
#> Note     the estates also differ in 1 simulation input, which no step sets: packages
#>
#> Next     Copy the packages that you need to P:\Packages.

## A promise about a configuration that the estate does not show is unknown in a plan, not kept
# Tier: thorough
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
sed -i '/^registry/d; /^\[\[promise/,/^$/d' ssis-same-role.toml
printf '[[promise]]\nresource = "SSIS"\nis = "as-intended"\nafter = "any-one-loss"\n' >> ssis-same-role.toml
printf '[[promise]]\nresource = "SQL Server"\nis = "Online"\nafter = "any-one-loss"\n' >> ssis-same-role.toml
sed '/^name = "SQLG"/a failover-threshold = 5' ssis-same-role.toml > desired.toml
callboard plan ssis-same-role.toml desired.toml | grep -o -e '[0-9]* recovery objectives* met' -e 'whether this objective.*'
#> whether this objective is met in every case: SSIS is online as intended eventually after losing a node; run `callboard sweep` on the desired estate
#> 1 recovery objective met

## A plan is unknown where a promise covers more faults than were tried
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Shop', failover-threshold = 1 }]
resource = [{ name = 'Data', type = 'Physical Disk', group = 'Shop', state = 'Offline' }]
promise = [{ resource = 'Data', is = 'Offline', after = 'any-losses' }]
END
sed 's/threshold = 1/threshold = 2/' now.toml > desired.toml
callboard plan now.toml desired.toml | labelled Verdict Unknown
#> UNKNOWN  whether the plan is safe: 1 step, no outage, takes about 1 s, can be rolled back; however, Data of role Shop is already offline
#> Unknown  whether this objective is met in every case: Data is Offline eventually after losing nodes; run `callboard sweep` on the desired estate

## Steps that an export shows as done are reported as done already
# Tier: thorough
cat > now.toml <<'END'
windows-server = '2019'
cluster.name = 'CLU'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Mail', failover-threshold = 1 }, { name = 'Shop', failover-threshold = 1 }]
END
sed 's/threshold = 1/threshold = 2/' now.toml > half.toml
sed 's/threshold = 1/threshold = 2/g' now.toml > desired.toml
callboard plan now.toml desired.toml -o plan.json > /dev/null
callboard apply plan.json --current half.toml --format json | grep '"outcome"'
#>       "outcome": "already",
#>       "outcome": "not-reached",

## A shard that makes no sense is refused
# Tier: thorough
callboard sample shipped:k2d-rates --runs 2 --years 1 --threads 1 --shard 0/1 -o shard.json
merge() { sed -E "$1" shard.json > edited.json; callboard merge edited.json | cut -d: -f1-3; }
merge 's|shard/1|shard/2|'
#> Wrote shard.json.
#> error: cannot read `edited.json`: entry 1 is `shard/2`, and this version reads `shard/1`
#> [exit 2]
merge 's/"causes":\[/&[0,"0"],/'
#> error: cannot read `edited.json`: entry 1
#> [exit 2]
merge 's/"packages":\[/&["P","SSIS"],/; s/,\]/]/'
#> error: cannot read `edited.json`: entry 1
#> [exit 2]
merge 's/"shard":\[0,1\]/"shard":[1,1]/'
#> error: cannot read `edited.json`: entry 1
#> [exit 2]

## Runs that were all flawless can be merged
cat > estate.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Shop' }]
resource = [{ name = 'Data', type = 'Physical Disk', group = 'Shop' }]
rates = { mttf = '100years', mttr = '1h' }
END
callboard sample estate.toml --runs 2 --threads 1 --shard 0/1 -o shard.json
callboard merge shard.json | without_next
#> Wrote shard.json.
#> SAMPLED  an estimated 0 s of downtime a year for Shop: 100 % available
#> Outage   no outage in 2.0 simulated years; to find rarer ones, raise --runs or use --rare

## A redacted copy comes with what to keep, what to check, and how to translate back
# Tier: thorough
callboard redact shipped:m3 -o copy
#> REDACTED  the copy to share is in copy: 1 file with 8 names replaced
#>
#> To do    review the copy before you send it: it still shows versions, topology, settings and times
#>          restore the real names in a reply:
#>            callboard redact --restore copy.private.json ANSWER
#> Note     it has the same 1 finding as the original
#>
#> Next     keep copy.private.json private: it contains the real names
#> Your own files were not changed.
#> Wrote copy and copy.private.json.

## A step of a check list has a box for what changes, the menu path and the command
cat > now.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Shop' }]
END
sed '/^group/d' now.toml > desired.toml
callboard plan now.toml desired.toml --format checklist | sed -n '/^### 1/,/^```$/p'
#> ### 1. Remove the role Shop
#> - [ ] **Do:** Role Shop: present -> none. Failover Cluster Manager: Roles, Shop, Remove. Or run:
#> ```powershell
#> Get-ClusterGroup -Name 'Shop' | Remove-ClusterGroup -Force
#> ```

## A brief answer leaves out the steps of a long plan
# Tier: thorough
printf "windows-server = '2019'\nnode = [{ name = 'N1' }]\n" > now.toml
printf "[[group]]\nname = 'R%s'\npriority = 1000\n" $(seq 26) >> now.toml
sed 's/1000/3000/' now.toml > desired.toml
callboard plan now.toml desired.toml --format brief
#> yes: 26 steps, no outage, takes about 30 s, can be rolled back
#> Next     save the plan, and write its script:
#>            callboard plan now.toml desired.toml -o plan.json
#>            callboard apply plan.json --backend script

## Merged shards keep the confidence that they were sampled with
callboard sample shipped:k2d-rates --runs 3 --threads 1 --confidence 99 --shard 0/1 -o shard.json
callboard merge shard.json --show statistics | grep between
#> Wrote shard.json.
#>                        mean           99 % between
