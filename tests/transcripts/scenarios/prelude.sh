# Writes a scenario with these steps and further lines: `scenario s.toml "{ do = 'lose', target = 'N1' }" "expect.works = ['Sales']"`.
scenario() { file=$1 steps=$2; shift 2; printf '%s\n' "title = 'Test'" "script = [$steps]" "$@" > "$file"; }

# The estate `replica-pair` as pair.toml, and after a failover as moved.toml.
pair() { cp "$PROJECT/scenarios/estates/replica-pair.toml" pair.toml; sed 's/owner-node = "N1"/owner-node = "N2"/' pair.toml > moved.toml; }
