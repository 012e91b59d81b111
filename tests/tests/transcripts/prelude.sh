# What every case of a transcript begins with. It runs in an empty folder of its own.

# Answers in whole sentences have every fact on one line, for `grep`. The cases in `layout/` have the default form.
export CALLBOARD_SENTENCES=1

# The program, with both of its streams and an exit code other than 0.
callboard() { "$PROGRAM" "$@" 2>&1 || echo "[exit $?]"; }

# Copies files of the project here: `take scenarios/estates/k2.toml scenarios/estates/k2`.
take() { for name; do cp -R "$PROJECT/$name" . || return; done; }

# Turns UTF-8 into what `>` of Windows PowerShell saves.
as_powershell_saves() { printf '\377\376' && sed 's/$/\r/' | iconv -f UTF-8 -t UTF-16LE; }

# Drops the closing line that says what an answer is based on, for cases that are about something else.
without_basis() { sed '/^Simulated from /d; /^Simulated: /d; /^Only files were read/d'; }

# Makes `callboard` drop the line that names the files it wrote, which would come before every answer of `import`.
hide_written_files() { callboard() { { "$PROGRAM" "$@" 2>&1 || echo "[exit $?]"; } | sed '/^Wrote /d'; }; }
