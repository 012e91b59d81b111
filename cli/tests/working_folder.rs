//! Tests that run the program in a temporary folder, together with git and patch.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use std::process::Command;

/// Runs a bash script next to a copy of the estate K2 that has mistakes in the estate and in an export. Every
/// line must succeed.
fn assert_script_succeeds(script: &str) {
    const START: &str = r#"
        set -eux
        ends() { code=$1; shift; status=0; "$CALLBOARD" "$@" >out 2>err || status=$?; cat err; test $status = $code; }
        mkdir 'my cluster'; cd 'my cluster'
        cp -r "$ESTATES/k2" .; cp k2/default.reg k2/n1.reg; cp k2/default.reg k2/n2.reg
        sed 's/\["SQL Server", "Disk S"\]/["Disk S"]/' "$ESTATES/ssis-same-role.toml" >e.toml
    "#;
    let folder = tempfile::tempdir().unwrap();
    let done = Command::new("bash")
        .args(["-c", &format!("{START}{script}")])
        .current_dir(&folder)
        .env("CALLBOARD", env!("CARGO_BIN_EXE_callboard"))
        .env("CALLBOARD_NOW", "2024-01-01T00:00Z")
        .env("ESTATES", concat!(env!("CARGO_MANIFEST_DIR"), "/../scenarios/estates"))
        .output()
        .unwrap();
    assert!(
        done.status.success(),
        "{}{}",
        String::from_utf8_lossy(&done.stderr),
        String::from_utf8_lossy(&done.stdout)
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs bash and the GNU tools")]
fn the_patch_does_what_write_does_from_any_folder_and_with_any_line_endings() {
    assert_script_succeeds(
        r#"
        sed -i '1~3s/$/\r/' e.toml; printf '# no end' >>e.toml
        cd ..; git init -q; cp -r 'my cluster' before; cp -r before written
        ends 1 validate written/e.toml --suggest --write
        ends 0 validate written/e.toml
        test $(diff before/e.toml written/e.toml | grep -c '^[<>]') = 2
        same() { diff -r -x out -x err "$1" 'my cluster'; }
        ends 1 validate "$PWD/my cluster/e.toml" --suggest
        grep -q 'not plain UTF-8' err; grep -q '^# +@=' out
        git apply out; same written; git apply -R out; same before
        (cd 'my cluster'; ends 1 validate e.toml --suggest; git apply out); same written
        cp before/e.toml 'my cluster'; ends 1 validate 'my cluster/e.toml' --suggest
        patch --binary -p0 <out; same written
        cp before/e.toml $'before/a"\e.toml'; ends 1 validate before/a*.toml --suggest
        git apply out; cmp before/a*.toml written/e.toml
        "#,
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs bash and the GNU tools")]
fn output_file_never_overwrites_an_input_file() {
    assert_script_succeeds(
        r#"
        ends 1 validate e.toml; mv out printed
        for again in 1 2; do ends 1 validate e.toml --output result; cmp printed result; test ! -s out; done
        ends 2 validate missing.toml -o result --bom; cmp printed result
        ends 1 validate e.toml -o -; cmp printed out
        ends 1 validate e.toml --format csv --bom -o result; test $(head -c 4 result) = $'\xef\xbb\xbfC'
        cp e.toml e.txt
        for file in e.toml e.txt k2/n1.reg k2/MsDtsSrvr.ini.xml shipped:k2; do ends 2 rules -o $file; done
        cmp e.toml e.txt
        ends 2 sample shipped:k2d-rates --runs 100000000000 -o nowhere/result
        ends 0 sample shipped:k2d-rates --runs 2 --shard 0/1 -o part.json
        ends 2 merge part.json -o part.json; ends 0 merge part.json
        mkdir ci; cp k2/MsDtsSrvr.ini.xml ci; printf '\0\5' >ci/._e.toml; printf '\0' >ci/other.xml
        for again in 1 2; do ends 0 validate ci --format junit -o ci/report.xml; done; grep -q 'skipped 2' err
        "#,
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs bash and the GNU tools")]
fn a_result_is_printed_when_its_file_changed_meanwhile() {
    assert_script_succeeds(
        r#"
        mkfifo slow.toml; (echo theirs >result; cat e.toml) >slow.toml &
        ends 2 what-if slow.toml pause N1 -o result; grep -q N1 out; test $(cat result) = theirs
        "#,
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs bash and the GNU tools")]
fn file_names_resolve_as_users_expect() {
    assert_script_succeeds(
        r#"
        mkdir a; cp e.toml a/b.toml; cp e.toml 'a\b.toml'
        ends 1 validate 'a\b.toml' --suggest --write; cmp e.toml a/b.toml; ends 0 validate 'a\b.toml'
        sed 's#k2/n1.reg#K2/N1.REG#' 'a\b.toml' >$'\xfc.toml'; ends 0 validate $'\xfc.toml'
        cp k2/n1.reg k2/N1.reg; ends 1 validate $'\xfc.toml'
        for part in 0 1; do ends 0 sample shipped:k2d-rates --runs 4 --shard $part/2 -o a/p$part.json; done
        ends 0 merge a/p0.json a/p1.json; mv out whole; echo hidden >a/.p.json; export HOME=$PWD
        for parts in 'a\*.JSON' '~/?/p?.json"' a/p0.json,a/p1.json; do ends 0 merge "$parts"; cmp out whole; done
        ends 2 sweep 'a/*.json'; grep -q '2 files' err
        ends 0 diff <("$CALLBOARD" explain shipped:k2) shipped:k2
        "#,
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs bash and the GNU tools")]
fn confined_builds_read_only_their_folder_and_report_repository_paths() {
    assert_script_succeeds(
        r#"
        ends 0 what-if e.toml pause N1 --confine-to .
        mv k2/n1.reg ..; ln -s ../../n1.reg k2/n1.reg
        ends 0 what-if e.toml pause N1
        ends 2 what-if e.toml pause N1 --confine-to .; grep -q confine-to err
        git init -q ..
        ends 1 validate e.toml --format github; grep -q 'file=my cluster/e.toml' out
        ends 1 validate e.toml --format sarif; grep -q '"my%20cluster/e.toml"' out
        "#,
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs bash and the GNU tools")]
fn where_no_thread_can_be_started_the_result_is_the_same() {
    assert_script_succeeds(
        r#"
        for command in 'sample shipped:k2d-rates --runs 40' 'sweep shipped:k2 --faults 3 --max-states 30'; do
            ends 0 $command --threads 1; mv out one
            ends 0 $command --threads 100000; cmp out one
            RUST_MIN_STACK=1000000000000000 ends 0 $command --threads 4; cmp out one
        done
        patch='plan shipped:k2 --change patch --since 2020-01-01T00:00Z'
        ends 0 $patch; mv out one
        RUST_MIN_STACK=1000000000000000 ends 0 $patch; cmp out one

        "#,
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs bash and the GNU tools")]
fn exports_and_states_are_never_replaced_and_the_gate_rejects_ambiguous_exports() {
    assert_script_succeeds(
        r#"
        samples=$ESTATES/../../tests/fixtures/exports; mkdir ex; cp "$samples/alma.collected.json" ex/a.json
        ends 0 import ex -o now; sed '0,/priority = 2000/s//priority = 3000/' now/estate.toml >now/new.toml
        ends 0 plan now/estate.toml now/new.toml -o plan.json; gate="gate plan.json --approved $(sed -n 's/^Approve  *//p' out)"
        ends 2 gate plan.json --approved wrong --current ex/a.json -o ex/a.json
        ends 2 $gate --current ex -o ex/a.json; cmp ex/a.json "$samples/alma.collected.json"
        for again in 1 2; do ends 0 what-if ex lose ALMA1 -o ex/result.txt; done
        ends 0 serve shipped:k2 --state state </dev/null
        for file in state now/last-import.state; do ends 2 rules -o $file; done
        for export in ex "$samples"/{powershell-lists.txt,Get-ClusterGroup.csv}; do ends 0 $gate --windows-server 2019 --current "$export"; done
        head -n 40 ex/a.json >ex/b.json; ends 2 $gate --current ex; grep -q 'cut off' err
        rm ex/b.json; sed 's/"2000"/"1000"/' "$samples/Get-ClusterGroup.csv" >ex/b.csv
        ends 2 $gate --current ex; grep -q 'unclear' err
        "#,
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs bash and the GNU tools")]
fn nothing_is_written_through_a_link_out_of_the_confined_folder() {
    assert_script_succeeds(
        r#"
        mkdir ../outside into; ln -s ../../outside into/files; ln -s ../../outside into/FailoverClusters
        ends 2 import "$ESTATES/../../tests/fixtures/exports/alma.collected.json" -o into --confine-to .
        ends 2 serve --module into --confine-to .; test -z "$(ls -A ../outside)"
        ends 0 serve --module into --confine-to ..
        "#,
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs bash and the GNU tools")]
fn a_damaged_export_is_not_quoted_and_a_partial_one_does_not_reassure() {
    assert_script_succeeds(
        r#"
        echo '[{"Name":"PrimaryKey","Value":"planted' >cut.json
        ends 1 validate cut.json -v; test -z "$(grep planted out err)"
        ends 0 what-if "$ESTATES/../../tests/fixtures/exports/Get-ClusterGroup.csv" lose ALMA1 --windows-server 2019
        grep -q 'ALMADTC.*must restart' out; test -z "$(grep 'nothing else needs' out)"
        "#,
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "it needs bash and the GNU tools")]
fn a_report_is_named_after_its_estate_and_replaces_only_a_page_of_its_own() {
    assert_script_succeeds(
        r#"
        cd ..; cp "$ESTATES/m2.toml" 'my cluster/prod.v2.toml'
        ends 0 report 'my cluster/prod.v2.toml'; grep -q 'Wrote prod.v2.html' err
        ends 0 report 'my cluster/prod.v2.toml'; grep -q '<h1>M2</h1>' prod.v2.html
        echo '<p>mine' >m2.html
        ends 2 report shipped:m2; grep -q 'not a report of callboard' err; grep -qx '<p>mine' m2.html
        ends 0 report - <"$ESTATES/m2.toml"; test -s report.html
        ends 2 report missing.toml; test ! -e missing.html
    "#,
    );
}
