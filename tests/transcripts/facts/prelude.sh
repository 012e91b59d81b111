# What the cases about collected facts share.

hide_written_files

SQL='"MSSQLSvc/DB1.contoso.example:1433"'

# A chain file that names only the client and the services.
chain() { grep -v '^#' "$PROJECT/scenarios/estates/double-hop/iis-to-sql-server.toml"; }

# The verdict and the causes for the estate in a folder.
causes() { callboard hop "$1/estate.toml" --format json | sed -n '/^      "verdict"/p; /^      "causes": \[$/,/\]/p'; }

# An account as collect-chain.ps1 writes it. Takes the name, the SPNs, and those that it may delegate to.
account() {
    printf '{ "Name": "contoso.example\\\\%s", "Class": "user", "Control": 512, "Spns": [%s], "DelegatesTo": [%s], "AcceptsDelegationFrom": [], "Groups": [], "EncryptionTypes": 28, "PasswordIsOlderThanAes": false }' "$1" "$2" "${3:-}"
}

# A file of collect-chain.ps1 with these accounts.
collected() {
    cat <<END
{ "schema": "chain-facts/1", "computer": { "Name": "PC9", "Domain": "contoso.example" },
  "domains": [{ "Name": "contoso.example", "NetbiosName": "CONTOSO", "Forest": "contoso.example" }],
  "accounts": [$1],
  "spn_searches": [{ "Forest": "contoso.example", "Starts": ["HOST/WEB1", "HTTP/WEB1", "MSSQLSvc/DB1"] }] }
END
}

# The output of klist with a TGT and one ticket. Takes its SPN and its flags.
klist() {
    printf 'Current LogonId is 0:0x5e3d69\n\nCached Tickets: (2)\n\n'
    printf '#%s>     Client: anna @ CONTOSO.EXAMPLE\n        Server: %s @ CONTOSO.EXAMPLE\n        Ticket Flags %s -> renewable\n        Cache Flags: 0x1 -> PRIMARY\n\n' \
        0 krbtgt/CONTOSO.EXAMPLE 0x40e10000 1 "$1" "$2"
}

# Writes the results of the query, changed by a script of sed, to results.txt.
results() { sed "$1" "$PROJECT/tests/fixtures/replicas/all-results.txt" > results.txt; }

# The verdict on the loss of N1.
verdict() { callboard what-if "$1" lose N1 --format brief | grep -o -E '^(yes|yes-if|no|unknown):' | tr -d :; }

# Listings of dbatools. `dba_database` takes an instance and its databases.
dba_list() { printf '%s\n' AvailabilityGroup=Sales "$@" '' | sed 's/=/ : /'; }
dba_replica() { dba_list SqlInstance=N1 "Name=$1" "Role=$2" RollupSynchronizationState=Synchronized AvailabilityMode=SynchronousCommit FailoverMode=Automatic; }
dba_replicas() { dba_replica N1 Primary && dba_replica N2 Secondary; }
dba_database() {
    instance=$1 && shift
    for name; do dba_list "SqlInstance=$instance" "Name=$name" SynchronizationState=Synchronized IsJoined=True; done
}

# A script that creates a group whose first replica by name has manual failover.
create_script() {
    echo 'CREATE AVAILABILITY GROUP [Sales] FOR DATABASE [Orders] REPLICA ON'
    printf "N'%s' WITH (ENDPOINT_URL = N'TCP://x:5022', FAILOVER_MODE = %s, AVAILABILITY_MODE = SYNCHRONOUS_COMMIT)%s\n" \
        DR1 MANUAL , N1 AUTOMATIC , N2 AUTOMATIC ';'
}
