# What the cases about collected facts share.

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
