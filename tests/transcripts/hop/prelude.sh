# What the cases about chains share.

LIST='ms-ds-allowed-to-delegate-to = ["MSSQLSvc/DB1.east.example:1433"]'
UNCONSTRAINED='user-account-control = ["TRUSTED_FOR_DELEGATION"]'

# Writes my.toml: Ben > Shop > Orders in east.example. Takes the user and the computer, and for a trust the trusted
# domain, the kind and a further key.
across() {
    cat > my.toml <<END
client = [{ name = "Ben", user = '$1', computer = "$2" }]
service = [
    { name = "Shop", kind = "iis", computer = "WEB1.east.example" },
    { name = "Orders", kind = "sql-server", computer = "DB1.east.example", account = 'EAST\\svc-sql' },
]
call = [{ from = "Ben", to = "Shop" }, { from = "Shop", to = "Orders" }]
[directory]
domain = "east.example"
END
    [ $# -lt 3 ] || printf '[[directory.trust]]\ntrusted = "%s"\nkind = "%s"\n%s\n' "$3" "$4" "${5:-}" >> my.toml
}

# Adds an account to my.toml. Takes its name and its keys.
account() { printf "[[directory.account]]\nname = '%s'\n" "$1" >> my.toml && shift && printf '%s\n' "$@" >> my.toml; }

# Adds keys to the call from Ben.
first_call() { sed -i "s/to = \"Shop\"/&, $1/" my.toml; }

# The output of Get-ADUser. Takes the name, the domain's distinguished name, and a further line.
ad_user() { printf 'DistinguishedName : CN=%s,OU=S,%s\nObjectClass : user\nSamAccountName : %s\n%s\n\n' "$1" "$2" "$1" "$3"; }

# Writes klist.txt. Takes the realm and the flags of Ben's TGT, and those of his ticket for Shop.
tickets() {
    printf '#%s>     Client: ben @ %s.EXAMPLE\n        Server: %s @ %s.EXAMPLE\n        Ticket Flags %s -> renewable\n\n' \
        0 "$1" "krbtgt/$1.EXAMPLE" "$1" "$2" 1 "$1" HTTP/WEB1.east.example "$3" "$4" > klist.txt
}

verdict() { callboard hop "$1" --format json | sed -n 's/^      "verdict": "\(.*\)",$/\1/p'; }

fixes() { callboard hop my.toml --show fixes | sed -n '/^Fixes /,$p'; }

# Imports my.toml and a file into a new folder, and prints the findings and the verdict.
imported() {
    rm -rf out
    callboard import my.toml "$1" -o out | labelled Warning Exit
    verdict out/estate.toml
}

SPN=MSSQLSvc/DB1.corp.example:1433
SSPI='Cannot generate SSPI context'

# These write chain.toml, and take options of `new chain`.
chain() { callboard new chain --domain corp.example --user 'CORP\anna' --client PC1 "$@" -o - > chain.toml; }
linked() { chain --via sql-server --via-server MID1 --via-account 'CORP\svc-mid' --server DB1 --account 'CORP\svc-sql' "$@"; }

# These add an account with its keys, or a searched SPN, to chain.toml.
listed() { name=$1; shift; printf '%s\n' '[[directory.account]]' "name = '$name'" "$@" >> chain.toml; }
searched() { sed -i "/^domain/a searched-spns = ['$1']" chain.toml; }

# The outputs of setspn. They take the common name of the account, and for a list its SPN.
search_spn() { printf 'PS C:\\> setspn -F -Q %s\nCN=%s,DC=corp,DC=example\n\t%s\n\nExisting SPN found!\n' "$SPN" "$1" "$SPN"; }
list_spns() { printf 'PS C:\\> setspn -L svc-sql\nRegistered ServicePrincipalNames for CN=%s,DC=corp,DC=example:\n\t%s\n' "$1" "${2:-}"; }

# Lists the causes of a message on chain.toml, each as a fact or as possible. Takes the message and an answer.
causes() {
    callboard hop chain.toml --error "$1" ${2:+--answer "$2"} --format json |
        sed -n '/"text": /{s/^[^:]*: "//; s/",$//; s/\\\(.\)/\1/g; h}; /"stated": true/{g; s/^/fact: /p}; /"stated": false/{g; s/^/possible: /p}'
}
