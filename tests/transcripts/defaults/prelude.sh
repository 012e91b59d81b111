# Sets the clock ten minutes after the exports of fixtures/unread, and plans a patch from the complete one.
plan_patch() {
    take tests/fixtures/unread/complete.json tests/fixtures/unread/login-refused.json
    export CALLBOARD_NOW=2027-01-05T11:31Z
    callboard plan complete.json --change patch --update KB1 -o plan.json > /dev/null
}

# Runs `gate` on plan.json with its own hash: `gate EXPORT [OPTION]...`.
gate() { callboard gate plan.json --approved "$(sed -n 's/^  "hash": "\(.*\)",$/\1/p' plan.json)" --current "$@"; }

# Prints the estate `replica-pair`, edited by these arguments of sed.
pair() { sed -e '' "$@" "$PROJECT/scenarios/estates/replica-pair.toml"; }

# Prints an estate whose resource has this command line.
loader() {
    printf '%s\n' "windows-server = '2019'" "node = [{ name = 'N1' }, { name = 'N2' }]" "group = [{ name = 'Load' }]" '[[resource]]' "name = 'Loader'" \
        "type = 'Generic Application'" "group = 'Load'" "$@"
}
