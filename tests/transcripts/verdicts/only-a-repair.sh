## An entry without a stage covers every stage of a lag, and one with a stage does not
sales_with_log 10 LOG_BACKUP
sed -i '/"N2", availability-mode/s/ }/, send-queue = 9000000 }/' sales.toml
cat > callboard-accepted.toml <<'END'
[[accept]]
cluster = "CLU1"
fact = { kind = "lag", object = "sales", server = "n2" }
reason = "change 4711"
until = "2099-12-31"
END
callboard report sales.toml | labelled Verdict
echo 'stage = "redo-behind"' >> callboard-accepted.toml
callboard report sales.toml | labelled Verdict
#> NOTHING TO FIX  CLU1 survives the loss of any one server; 1 accepted
#> BROKEN NOW  CLU1 has 1 active problem

## A database that was not read has not gone
# Tier: thorough
sales_with_log 10 LOG_BACKUP
sed 's/, databases = .* }]$/ }]/' sales.toml > unread.toml
callboard diff sales.toml unread.toml | grep -c 'is gone'
#> 0

## Without the DR replica, the loss of the main site leaves no copy
sales_with_log 10 LOG_BACKUP
sed -i -E 's/[{] name = "N([13])"/&, site = "Main"/g; s/[{] name = "N2"/&, site = "DR"/' sales.toml
sed '/"N2", availability-mode/s/N2/N3/' sales.toml > local.toml
callboard diff sales.toml local.toml | grep -E 'is gone|no copy'
#> PARTLY WORSE  in local.toml, replica N2 is gone from Sales
#> worse  Sales  no data at risk  no copy left  site Main loses power (N1 and N3 together)
