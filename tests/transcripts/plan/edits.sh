## A setting without a step is in line 1, in the checklist and on the page
take tests/fixtures/edits/instance.toml
sed "s/'E:.Temp'/'T:\\\\Temp'/" instance.toml > moved.toml
sed 's/name = "Finance"/&, failover-threshold = 5/' moved.toml > both.toml
callboard plan instance.toml moved.toml | labelled Verdict Caution Exit
callboard plan instance.toml both.toml -o plan.json | labelled Verdict Caution Exit
callboard apply plan.json --backend script > /dev/null
callboard report plan.json -o page.html > /dev/null
grep -l 'Left out.*tempdb' checklist.md page.html

## States and inputs are counted in one line, and readings are skipped
take tests/fixtures/edits/group.toml
sed '/server-name = "RPT"/s/ }/, redo-time = 9, estimated-data-loss = 12 }/' group.toml > later.toml
callboard plan group.toml later.toml | grep 'NOTHING\|differ'
sed '/server-name = "RPT"/s/ }/, catch-up-time = 9, log-backups = ["Orders"] }/' group.toml > later.toml
callboard plan group.toml later.toml | grep 'NOTHING\|differ'

## A new account comes first, its SPNs move with the restart, and the old one is a last to-do
take tests/fixtures/edits/instance.toml
sed s/svc-old/svc-new/ instance.toml > new.toml
callboard plan instance.toml new.toml --show steps | grep -E '^ +[0-9]+\. |^To do'

## An account in use cannot be deleted, and a copy without a directory removes nothing
take tests/fixtures/edits/instance.toml
sed '/^account/d' instance.toml > deleted.toml
callboard plan instance.toml deleted.toml | labelled Verdict Problem Exit
sed '/^.directory/,$d' instance.toml > without.toml
callboard plan instance.toml without.toml | grep 'NOTHING\|omits'

## A service account in Protected Users gets a warning
take tests/fixtures/edits/instance.toml
sed 's/name = "svc-old"/&, member-of = ["Protected Users"]/' instance.toml > new.toml
callboard plan instance.toml new.toml | labelled Warning

## Of a retired replica, only what the group needs is copied
take tests/fixtures/edits/group.toml
steps() { callboard plan "$@" --show steps | grep -E '^ +[0-9]+\. '; }
grep -v 'RPT\|"N1", "N2"' group.toml > retired.toml
steps group.toml retired.toml
sed '/report_ro/s/, needed = false//' group.toml > needed.toml
steps needed.toml retired.toml
grep -v RPT needed.toml > lost.toml
callboard plan needed.toml lost.toml | labelled Verdict Problem

## A new node gets SSIS with its file and DCOM access
take tests/fixtures/edits/ssis.toml tests/fixtures/edits/config.xml
sed s/N2/N3/ ssis.toml > new.toml
callboard plan ssis.toml new.toml | labelled 'To do'

## RESUME does not stand in for a join
group_estate 2019 > sound.toml
sed 's/server-name = "N2"/&, missing-databases = ["Orders"]/' sound.toml > unjoined.toml
callboard plan unjoined.toml sound.toml | labelled Verdict Caution
callboard plan sound.toml unjoined.toml | labelled Verdict Caution

## A drive letter exists before a file is pointed to it
take tests/fixtures/edits/instance.toml
sed s/E:/K:/ instance.toml > new.toml
callboard plan instance.toml new.toml --show steps | grep -E '^ +[0-9]+\. '

## A storage adapter gets a warning, and no gateway
take tests/fixtures/edits/instance.toml
sed 's/^network = \[/&{ name = "SAN", role = 0, address = "10.1.1.0", address-mask = "255.255.255.0" }, /' instance.toml > now.toml
sed s/10.1.1.0/10.2.2.0/ now.toml > new.toml
callboard plan now.toml new.toml --show steps | grep -o 'If SAN.*disks when\|[a-z]* gateway' | sort -u

## A key of another type of resource is refused in a question, and is a warning in a file
take tests/fixtures/edits/group.toml
callboard what-if group.toml set Sales_SALESLSN property=address value=198.51.100.9
sed 's/dns-name = "SALESLSN"/&, address = "198.51.100.9"/' group.toml > misplaced.toml
callboard validate misplaced.toml --format lines | grep SYN013
cat > test.toml <<'END'
title = "A misplaced key"
estate = "group.toml"
script = [{ at = "1s", do = "set", target = "Sales_SALESLSN", property = "address", value = "198.51.100.9" }]
expect = { final = { Sales_SALESLSN = "Online" } }
END
callboard run test.toml | labelled Verdict Warning Exit

## A stored plan that takes away an account in use, or copies what is not needed, does not begin
for name in account copies spns; do
    gzip -dc "$PROJECT/tests/fixtures/edits/plan-$name.json.gz" > plan.json
    callboard apply plan.json --backend script | labelled Verdict Problem Warning Exit
done
