//! The advice on every slip in Microsoft's SSIS procedure ends in a working cluster.

use callboard_tests::changes::TestFolder;
use callboard_tests::fresh;
use callboard_tests::manual::Manual;
use callboard_tests::served::run_script_or_skip;
use callboard_tests::tables::assert_holds;

#[test]
fn the_page_followed_to_the_letter_is_repaired() {
    assert_holds("every-slip/check.py", &["--only", "export, same-role: the page to the letter"]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_slip_is_repaired_or_named() {
    assert_holds("every-slip/check.py", &[]);
}

fn guide() -> Manual {
    Manual::parse(&fresh::read("docs/ssis.md"))
}

/// Writes the files of the guide, and its estate as `current.toml` too.
fn files_of_guide(edit: impl Fn(&str) -> String) -> TestFolder {
    let guide = guide();
    let estate = guide.blocks.iter().find(|block| block.file() == Some("etl.toml")).unwrap();
    let files = TestFolder::between("", "");
    files.write("current.toml", &edit(&estate.text));
    for block in &guide.blocks {
        block.file().into_iter().for_each(|name| files.write(name, &block.text));
    }
    files
}

/// Lets a script call the program as a user does, and stops it at an exit code other than 0.
const CALLBOARD: &str = "function callboard { $said = & $env:CALLBOARD_PROGRAM @args; if ($LASTEXITCODE) { throw \"$args`n$said\" } }";

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_guide_ends_with_a_passing_scenario() {
    let files = files_of_guide(str::to_owned);
    assert_eq!(files.run("run @failback.toml").code, 1);
    assert_eq!(files.run("plan @etl.toml --change fix --scenarios @failback.toml -o @fix.json").code, 0);

    let commands = guide().blocks.into_iter().find(|block| block.kind() == "powershell").unwrap();
    run_script_or_skip(&files, &format!("{CALLBOARD}\n{}", commands.text));
}

/// Ends the procedure with some commands, runs the fix plan of an export, and collects SSIS on each node.
fn assert_repaired_from_export(files: &TestFolder, last_steps: &str) {
    let script = format!(
        "{CALLBOARD}
         function Export-Cluster($Folder) {{ $null = New-Item -ItemType Directory $Folder; ./collect.ps1 -All -Folder $Folder }}
         callboard import --collector -o collect.ps1
         Open-Cluster mock.state
         {last_steps}
         Export-Cluster before
         callboard plan before --change fix -o fix.json
         callboard apply fix.json --backend script
         Invoke-Apply 0 '^DONE'
         foreach ($node in 'N2', 'N1') {{
             if (\"$((Get-ClusterGroup Sales).OwnerNode)\" -ne $node) {{ Move-ClusterGroup Sales -Node $node }}
             Assert-Same (Get-ClusterResource SSIS).State Online
             Export-Cluster $node
             callboard validate $node --fail-on problem
             callboard hop $node --fail-on broken
         }}
         callboard run failback.toml --estate N1"
    );
    run_script_or_skip(files, &script);
}

#[test]
#[ignore = "long: in .ci/full"]
fn an_export_of_the_procedure_is_repaired_before_and_after_its_last_step() {
    for last_step in ["", "try { Start-ClusterResource SSIS } catch {}"] {
        assert_repaired_from_export(&files_of_guide(str::to_owned), last_step);
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_script_renews_a_checkpoint_that_has_missed_an_edit() {
    let files = files_of_guide(|estate| {
        estate
            .replace("\"MsDtsServer\"", "\"MsDtsServer130\"")
            .replace(r"\100\", r"\130\")
            .replace("Automatic", "Manual")
    });
    let edit = r"Invoke-Command -ComputerName N1, N2 {
        $key = 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'
        Set-ItemProperty -LiteralPath $key -Name '(default)' -Value 'P:\MsDtsSrvr.ini.xml'
    }";
    assert_repaired_from_export(&files, edit);
}
