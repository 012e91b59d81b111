# Dates and numbers as spreadsheets and local settings write them. Each is read, or its column is named.

## A lag is the same in each spelling of its dates
# Tier: thorough
lag_with() { respelled "$1" && callboard import respelled -o prod | labelled Warning Exit; grep ^estimated-data-loss prod/estate.toml; rm -r prod; }
lag_with '\1-\2-\3T\4:\5:\6'
#> estimated-data-loss = 2398
lag_with '\3.\2.\1 \4:\5:\6'
#> estimated-data-loss = 2398
lag_with '\2\/\3\/\1 \4:\5:\6 AM'
#> estimated-data-loss = 2398
lag_with '\3\/\2\/\1 \4:\5:\6'
#> estimated-data-loss = 2398
lag_with '\3.\2.\1 \4:\5'
#> estimated-data-loss = 2400

## Dates with blanks are read between the blanks of sqlcmd
respelled '\2\/\3\/\1 \4:\5:\6 AM'
sed -i -E 's/([0-9]{4})-([0-9]{2})-([0-9]{2})T([0-9:]{8})Z/\3.\2.\1 \4/; s/\t/ /g' respelled/*
callboard import respelled -o prod | labelled Warning Exit
grep -E '^(estimated-data-loss|read-at)' prod/estate.toml
#> read-at = "2027-01-05T11:23:36Z"
#> estimated-data-loss = 2398

## A time that is damaged, or that nothing settles, is unknown
respelled '\5:\6.0'
callboard report respelled --fail-on unknown | grep -E '^UNKNOWN|last_commit|^\[exit'
#> UNKNOWN  no problem found in CLU9, but some facts are missing
#> Caution      import warning at respelled/n1.txt:2: `last_commit` was not read, because a value in it is no whole date and time; import the file as it was first written, with whole columns
#> [exit 1]
respelled '01\/05\/\1 \4:\5:\6'
sed -i -E 's/[0-9]{4}-[0-9]{2}-[0-9]{2}T([0-9:]{8})Z/01\/05\/2027 \1/' respelled/*
callboard import respelled -o prod | labelled Warning
#> Warning  respelled/n1.txt:2: `last_commit` was not read, because its day and month could be swapped; import the file as it was first written, with whole columns
#>          respelled/n1.txt:2: `read_at` was not read, because its day and month could be swapped; import the file as it was first written, with whole columns
#>          respelled/n1.txt:42: `fact_detail` of WAS_READ was not read, because its day and month could be swapped; import the file as it was first written, with whole columns

## Each number column is read with grouping and decimals, and is named if it is damaged
# Tier: thorough
respelled '\1-\2-\3T\4:\5:\6'
callboard import respelled -o plain > log
sed -i 's/\t30000\t/\t30.000,00\t/; s/\t1433\t/\t1 433\t/; s/\t20348/\t20,348/; s/\t10\t/\t10,0\t/' respelled/*
callboard import respelled -o local > log
diff plain/estate.toml local/estate.toml && echo same
#> same
sed -i 's/\t30.000,00\t/\t3E+04\t/; s/\t1 433\t/\t####\t/' respelled/*
callboard import respelled -o damaged | labelled Warning
#> Warning  respelled/n1.txt:2: `health_check_timeout` was not read, because a number in it is damaged; import the file as it was first written, with whole columns
#>          respelled/n1.txt:24: `port` was not read, because a number in it is damaged; import the file as it was first written, with whole columns

## A number about an instance is read between quotes and commas, and is named if it is damaged
with_transaction() {
    respelled '\1-\2-\3T\4:\5:\6'
    printf 'N1,HAS_TRANSACTION,-,%s,Orders\nN1,WAS_READ,-,%s,transaction\n' "$1" 2027-01-05T11:23:36Z >> respelled/n1.txt
    sed -i '/\tWAS_READ.*transaction/d' respelled/n1.txt
    rm -rf prod; callboard import respelled -o prod | labelled Warning; grep ^long-transactions prod/estate.toml
}
with_transaction '"1,440"'
#> long-transactions = ["Orders"]
with_transaction 1.4E+03
#> Warning  respelled/n1.txt:68: `fact_detail` of HAS_TRANSACTION was not read, because a number in it is damaged; import the file as it was first written, with whole columns

## The time and the numbers of the collector are read or named too
node() {
    printf '{ "schema": "collected/1", "computer": [{ "Name": "N1", "Time": "%s" }],\n' "$1"
    printf '  "nodes": [{ "Name": "N1", "NodeWeight": "%s", "BuildNumber": "%s" }] }\n' "$2" "$3"
}
read_node() { node "$@" > n1.json; rm -rf prod; callboard import n1.json -o prod | labelled Warning Note Assumed; grep -E '^(read-at|windows-server)' prod/estate.toml; }
read_node '05.01.2027 11:00:00 +01:00' 1,0 17.763
#> windows-server = "2019"
#> read-at = "2027-01-05T10:00:00Z"
read_node '05.01.2027 11:00:00' 1 17763
#> Note     assumed: a `Time` without an offset in n1.json is UTC
#> windows-server = "2019"
#> read-at = "2027-01-05T11:00:00Z"
echo '{ "schema": "collected/1", "groups": [{ "Name": "Sales", "Priority": "2.0.0" }] }' > roles.json
callboard import roles.json | labelled Warning
#> Warning  roles.json:1: `Priority` was not read, because a number in it is damaged; import the file as it was first written, with whole columns
read_node '01/05/2027 11:00:00' 0,5 1.8E+04
#> Warning  n1.json:1: `Time` was not read, because its day and month could be swapped; import the file as it was first written, with whole columns
#>          n1.json:2: `BuildNumber` was not read, because a number in it is damaged; import the file as it was first written, with whole columns
#>          n1.json:2: `NodeWeight` was not read, because a number in it is damaged; import the file as it was first written, with whole columns

## A keyword that is damaged is named, and not taken for the default
respelled '\1-\2-\3T\4:\5:\6'
sed -i 's/\tNO\t/\tＡＬＬ\t/' respelled/*
callboard import respelled -o prod | labelled Warning
#> Warning  respelled/n1.txt:2: `secondary_role_allow_connections_desc` was not read, because a value in it is not one of its keywords; import the file as it was first written, with whole columns
