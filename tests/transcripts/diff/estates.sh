# `diff` of estates: what counts as better, worse or not comparable.

## An address that is only an alternative in one of the estates changes; it does not stop or start working
# Tier: thorough
estate() {
  cat <<END
windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Web' }]
resource = [
  { name = 'IP A', type = 'IP Address', group = 'Web' },
  { name = 'IP B', type = 'IP Address', group = 'Web', state = '$2' },
  { name = 'WEB1', type = 'Network Name', group = 'Web', depends-on = '[IP A] $1 [IP B]' },
]
END
}
estate and Online > both.toml
estate or Offline > either.toml
at_rest() { callboard diff $1 $2 --show differences | sed -n '/^when.*nothing happens/,/^$/p' | grep 'IP B .*->'; }
at_rest both.toml either.toml
#>   changes         IP B Online on N1 -> Offline on N1
at_rest either.toml both.toml
#>   changes         IP B Offline on N1 -> Online on N1

## A resource that stops working is named even where a service only recovers more slowly
# Tier: thorough
estate() {
  cat <<END
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3' }]
group = [{ name = 'Data' }]
resource = [
  { name = 'SQL', type = 'SQL Server', group = 'Data', online-time = '$1' },
  { name = 'Backup disk', type = 'Physical Disk', group = 'Data', restart-action = $2 },
  { name = 'Agent', type = 'SQL Server Agent', group = 'Data', depends-on = ['SQL'], restart-action = $2 },
]
END
}
estate 10s 1 > a.toml
estate 40s 0 > b.toml
callboard diff a.toml b.toml | without_basis
#> WORSE  Agent would end up Failed on N1 if the resource DLL of SQL hangs
#>
#> Change   resource Agent: restart-action = 1 -> 0
#>          resource Backup disk: restart-action = 1 -> 0
#>          resource SQL: online-time = 10s -> 40s
#> Warning  new in b.toml: the cluster never restarts "Backup disk" after a failure, because its RestartAction is 0 (CLU081)
#>          new in b.toml: the cluster never restarts Agent after a failure, because its RestartAction is 0 (CLU081)
#>
#>        WHAT           BEFORE          AFTER           WHEN
#> worse  Agent          Online on N1    Failed on N1    the resource DLL of SQL hangs, and 4 other cases
#> worse  "Backup disk"  Online on N1    Failed on N1    the resource DLL of SQL hangs, and 3 other cases
#> worse  SQL            offline 30.6 s  offline 60.6 s  N1 loses power, and 8 other cases
#>
#> Next     check the rows marked worse before you make this change

## An instance without its dependency on the disks is not compared, and the answer says so
cat > a.toml <<'END'
windows-server = '2019'
node = [{ name = 'N1' }, { name = 'N2' }]
group = [{ name = 'Data' }]
resource = [
  { name = 'Disk S', type = 'Physical Disk', group = 'Data', volumes = ['S:'] },
  { name = 'SQL', type = 'SQL Server', group = 'Data', depends-on = ['Disk S'] },
]
END
sed "s/, depends-on = .*\]//; /Disk S/s/group = 'Data'/group = 'Available Storage'/; s/^group = \[/&{ name = 'Available Storage' }, /" a.toml > b.toml
callboard diff a.toml b.toml --show differences | without_basis
#> WORSE  new in b.toml: SQL depends on no disk, and disks with volumes outside its role do not move with it: Disk S (CLU027)
#>
#> Change   resource Disk S: group = Data -> Available Storage
#>          resource SQL: depends-on = Disk S -> not set
#>          role Available Storage is added
#> Note     not compared, because one file lacks the dependency on the disks: "Disk S" and SQL
#>
#> Next     read the details with -v
#>
#> a  a.toml
#> b  b.toml
#>
#> no difference in 20 of 20 cases

## `diff` shows a changed entry of SSIS also where it is a named value
take scenarios/estates/ssis-same-role.toml scenarios/estates/k2
for side in old new; do
  sed "s|k2/n2.reg|$side.reg|" ssis-same-role.toml > $side.toml
  cat > $side.reg <<END
REGEDIT4
[HKEY_LOCAL_MACHINE\\SOFTWARE\\Microsoft\\Microsoft SQL Server\\130\\SSIS]
"ServiceConfigFile"="S:/SSIS/$side.ini.xml"
END
done
callboard diff old.toml new.toml --show settings | without_basis
#> DIFFERENT  new.toml differs from old.toml in its settings, but has the same results in 40 simulated cases
#>
#> Change   node N2: registry key 130\ssis\serviceconfigfile = S:/SSIS/old.ini.xml -> S:/SSIS/new.ini.xml
#>
#> Next     nothing to do
#>
#> node N2: registry key 130\ssis\serviceconfigfile = S:/SSIS/old.ini.xml -> S:/SSIS/new.ini.xml

## Where only chains and findings differ, the findings stay and no line says that the results are the same
take scenarios/estates/double-hop/listener-with-two-accounts.toml
mv listener-with-two-accounts.toml a.toml
cat >> a.toml <<'END'
[[group]]
name = "Files"
owner-node = "N1"
[[resource]]
name = "Root"
type = "Physical Disk"
group = "Files"
volumes = ["E:"]
[[resource]]
name = "Log"
type = "Physical Disk"
group = "Files"
volumes = ["L:"]
END
sed "s/svc-sql2/svc-sql1/; s/\"L:\"/'E:\\\\Log'/" a.toml > b.toml
callboard diff a.toml b.toml | labelled Verdict Result
#> PARTLY WORSE  new in b.toml: Log is mounted at "E:\Log" on Root, but does not depend on it, so its path can be missing while it is online (CLU037)
#> Result   fixed in b.toml: Sales on N2 had a problem: authentication through the role breaks at a failover
#>          fixed in b.toml: authentication fails at the hop from Anna to Orders after a failover to N2
## A faster failover does not hide the warning that it brings
take scenarios/estates/ag2w.toml
sed 's/threshold = 10/threshold = 20/' ag2w.toml > old.toml
sed 's/threshold = 10/threshold = 3/' ag2w.toml > new.toml
callboard diff old.toml new.toml | labelled Verdict Warning

#> BETTER  new.toml is better than old.toml in 3 of 17 simulated cases, and worse in none
#> Warning  new in new.toml: AG can have two primaries: its lease can last 10 s (half of LeaseTimeout), and a failover can begin after 3 s (CLU024)
