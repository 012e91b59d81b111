# What every case of a transcript begins with. It runs in an empty folder of its own.

# The program, with both of its streams and an exit code other than 0.
callboard() { "$PROGRAM" "$@" 2>&1 || echo "[exit $?]"; }

# Copies files of the project here: `take scenarios/estates/ssis-same-role.toml scenarios/estates/k2`.
take() { for name; do cp -R "$PROJECT/$name" . || return; done; }

# Turns UTF-8 into what `>` of Windows PowerShell saves.
as_powershell_saves() { printf '\377\376' && sed 's/$/\r/' | iconv -f UTF-8 -t UTF-16LE; }

# Keeps the lines of an answer that have one of these labels, with their further lines and commands: `labelled Problem 'To do'`.
# `Verdict` stands for line 1, `Table` for the tables with headings, and `Exit` for the exit code. A refusal or a panic is always kept.
labelled() {
    awk -v wanted="|$(IFS='|' && echo "$*")|" '
        /^note: assumed/ { next }
        /^(note: |error[:[]|thread .* panicked)/ { print; next }
        /^\[exit / { label = "Exit" }
        /^$/ { label = "" }
        /^[^ []/ && label != "Table" {
            if (!has_verdict && !/^(warning|note): /) { label = "Verdict"; has_verdict = 1 }
            else if (/^[A-Z#][^a-z]*$/) label = "Table"
            else if (match($0, /^(To do|Not checked)/)) label = substr($0, 1, RLENGTH)
            else label = $1
        }
        index(wanted, "|" label "|")'
}

# Drops the closing line that says what an answer is based on, for cases that are about something else.
without_basis() { awk 'is_last && /^[^ []/ { is_last = 0; next } /^Next  / { is_last = 1 } 1'; }

# Drops the next step as well, and empty lines.
without_next() { without_basis | awk '!/^ / { is_next = /^Next  / } !is_next && /./'; }

# Makes `callboard` drop the line that names the files it wrote, which every answer of `import` has.
hide_written_files() { callboard() { { "$PROGRAM" "$@" 2>&1 || echo "[exit $?]"; } | sed '/^Wrote /d'; }; }

# The short timeline of a what-if, with exact times.
key_events() {
    callboard what-if "$@" --format json | sed -n '/^    "table"/,/^    }/s/^          "\(.*\)",\?$/\1/p' | sed 's/\\"/"/g' | paste -d ' ' - -
}

# Removes the service and the account of SQL Server from a copy of an SSIS example, for a case that states its own.
without_engine() {
    awk -v RS= -v ORS='\n\n' '!/svc-engine/' "$1" > without.toml && mv without.toml "$1"
}
