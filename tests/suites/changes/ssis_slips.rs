//! The advice on every slip in Microsoft's SSIS procedure ends in a working cluster.

use callboard_tests::changes::TestFolder;
use callboard_tests::fresh;
use callboard_tests::manual::Manual;
use callboard_tests::served::run_script;
use callboard_tests::tables::assert_holds;
use serde_json::Value as Json;

#[test(thorough)]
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

/// Corrects the estate of the guide, which leaves Setup's registry entry and an offline SSIS.
fn with_right_values(estate: &str) -> String {
    estate
        .replace("\"MsDtsServer\"", "\"MsDtsServer130\"")
        .replace(r"\100\", r"\130\")
        .replace("Automatic", "Manual")
}

/// Writes a cluster whose only fault is that SSIS is offline, with some replacements. `ssis.reg` has Setup's entry.
fn offline_cluster(edits: &[(&str, &str)]) -> TestFolder {
    let files = files_of_guide(|estate| {
        edits.iter().fold(with_right_values(estate).replace("ssis.reg", "right.reg"), |text, (old, new)| {
            assert!(text.contains(old), "{old}");
            text.replace(old, new)
        })
    });
    files.write("right.reg", &files.read("ssis.reg").replace(r"\100\", r"\130\"));
    files
}

const ONLINE: (&str, &str) = (", state = \"Offline\"", "");

fn ready_plan(files: &TestFolder, arguments: &str) -> Json {
    let said = files.run(&format!("plan @current.toml {arguments} --format json"));
    assert_eq!(said.code, 0, "{}", files.run(&format!("plan @current.toml {arguments}")).out + &said.err);
    said.out.parse().unwrap()
}

fn first_words_of_steps(plan: &Json) -> Vec<&str> {
    let steps = plan["steps"].as_array().unwrap().iter();
    steps.map(|step| step["title"].as_str().unwrap().split(' ').next().unwrap()).collect()
}

#[test(thorough)]
fn only_a_stale_or_unread_checkpoint_is_renewed() {
    let renewal = ["Remove", "Add", "Bring"];
    for (copy, steps) in
        [("", &renewal[..]), ("copy = 'ssis.reg',", &renewal), ("copy = 'right.reg',", &["Bring"])]
    {
        let files = offline_cluster(&[("key =", &format!("{copy} key ="))]);
        if copy.contains("ssis") {
            files.write("ssis.reg", files.read("ssis.reg").rsplit_once('[').unwrap().0);
        }
        let plan = ready_plan(&files, "--change fix");
        assert_eq!(first_words_of_steps(&plan), steps, "{copy}");

        assert_eq!(plan["preparations"].to_string().contains("cannot restore: the unread"), copy.is_empty());
        let said = files.run("what-if @current.toml online SSIS").out;
        assert_eq!(said.contains("holds the registry entry that N1 has now"), copy.is_empty(), "{said}");
    }
}

#[test(thorough)]
fn an_unread_entry_is_not_saved_over_the_checkpoint() {
    let files = offline_cluster(&[("registry = \"right.reg\",", "")]);
    assert!(files.run("validate @current.toml").out.contains("check the ServiceConfigFile entry"));

    files.write("desired.toml", &files.read("current.toml").replace(ONLINE.0, ONLINE.1));
    let said = files.run("plan @current.toml @desired.toml").out;
    assert!(!said.contains("Remove the") && said.contains("its checkpoint was not read"), "{said}");
}

#[test]
fn a_stray_file_of_the_passive_node_does_not_break_the_owner() {
    let files = offline_cluster(&[
        ONLINE,
        ("\"N2\", registry = \"right.reg\"", "'N2', registry = 'stray.reg'"),
        ("file = [", r"file = [{ path = 'P:\Copy.ini.xml', from = 'MsDtsSrvr.ini.xml' }, "),
    ]);
    files.write("stray.reg", &files.read("right.reg").replace("MsDtsSrvr.ini", "Copy.ini"));

    let said = files.run("what-if @current.toml lose N2").out;
    assert!(said.starts_with("YES") && !said.contains("wrong configuration"), "{said}");
}

#[test(thorough)]
fn an_empty_leftover_folder_is_not_the_intended_store() {
    let files =
        offline_cluster(&[ONLINE, ("folder = [", r"folder = [{ path = 'P:\Etl', packages = ['Load'] }, ")]);
    files.write("MsDtsSrvr.ini.xml", &files.read("MsDtsSrvr.ini.xml").replace(r"P:\Packages", r"P:\Etl"));

    let said = files.run("validate @current.toml --fail-on problem");
    assert_eq!(said.code, 0, "{}", said.out);
}

#[test(thorough)]
fn a_file_that_was_saved_as_text_keeps_its_stores() {
    let files = offline_cluster(&[ONLINE, (".xml', from", ".xml.txt', from")]);
    files.write("MsDtsSrvr.ini.xml", &files.read("MsDtsSrvr.ini.xml").replace("SALESSQL", "DWHOST"));

    let plan = ready_plan(&files, "--change ssis --ssis same-role");
    let mut texts = plan["origin"]["desired"].as_object().unwrap().values().filter_map(Json::as_str);
    assert!(texts.any(|text| text.contains(">SALESSQL<") && text.contains(">DWHOST<")));
}

#[test(thorough)]
fn no_node_is_pointed_to_a_file_that_ssis_rejects() {
    let files = files_of_guide(str::to_owned);
    files.write("MsDtsSrvr.ini.xml", &files.read("MsDtsSrvr.ini.xml").replace("File System", "R&D"));

    let plan = ready_plan(&files, "--change fix");
    assert!(!first_words_of_steps(&plan).contains(&"Point"), "{:?}", first_words_of_steps(&plan));
}

#[test(thorough)]
fn a_wrong_service_name_is_one_entry_in_the_text() {
    let files = offline_cluster(&[("service-name = \"MsDtsServer130", "service-name = \"MsDtsServer")]);
    let said = files.run("validate @current.toml --only SSIS009,SSIS019,SSIS022").out;
    assert_eq!((said.matches("current.toml:").count(), said.matches("\nFix ").count()), (1, 1), "{said}");
    assert!(said.contains("Microsoft's instructions, which are out of date"), "{said}");

    let json: Json = files.run("validate @current.toml --format json").out.parse().unwrap();
    assert_eq!(json["summary"]["error"], 3);
}

#[test(thorough)]
fn a_plan_keeps_the_stores_of_each_file_that_it_replaces() {
    let own_file = r"registry = 'ssis.reg', file = [{ from = 'local.xml', path = 'C:\Program Files\Microsoft SQL Server\130\DTS\Binn\MsDtsSrvr.ini.xml' }]";
    let files =
        offline_cluster(&[ONLINE, ("\"N1\", registry = \"right.reg\"", &format!("'N1', {own_file}"))]);
    files.write("local.xml", &files.read("MsDtsSrvr.ini.xml").replace("SALESSQL", "DWHOST"));

    for change in ["fix", "ssis --ssis same-role", "ssis --ssis not-clustered"] {
        let plan = ready_plan(&files, &format!("--change {change}"));
        let mut texts = plan["origin"]["desired"].as_object().unwrap().values().filter_map(Json::as_str);
        assert!(texts.any(|text| text.contains(">SALESSQL<") && text.contains(">DWHOST<")), "{change}");
    }
}

#[test(thorough)]
fn the_checklist_copies_from_each_node_and_resumes_the_jobs_both_ways() {
    let said = files_of_guide(str::to_owned).run("plan @current.toml --change fix --format checklist").out;
    let (forward, back) = said.split_once("## Steps").unwrap().1.split_once("## Rollback steps").unwrap();
    assert!(forward.contains("Packages on N1 and N2"), "{forward}");
    assert!(forward.contains("resume the SSIS jobs") && back.contains("resume the SSIS jobs"), "{said}");
}

#[test(thorough)]
fn an_unresolved_sid_is_no_denial() {
    for (entry, is_denied) in [("S-1-5-21-1-2-3-1001", false), (r"CORP\Others", true)] {
        let client = "client = [{ name = 'PC', computer = 'PC', user = 'CORP\\kim' }]\ncheckpoint =";
        let access = format!("dcom-access = ['{entry}'], registry =");
        let files = offline_cluster(&[ONLINE, ("registry =", &access), ("checkpoint =", client)]);
        assert_eq!(files.run("hop @current.toml --fail-on broken").code == 1, is_denied);
        assert_eq!(files.run("validate @current.toml --show skipped").out.contains(entry), !is_denied);
    }
}

#[test(thorough)]
fn a_second_server_with_its_own_number_and_instance_gets_no_suggestion() {
    let files = offline_cluster(&[ONLINE]);
    let sound = files.read("MsDtsSrvr.ini.xml");
    for (server, is_similar) in [("SALESSQL2", true), (r"SALESSQL2\HR", false)] {
        files.write("MsDtsSrvr.ini.xml", &sound.replace("SALESSQL", server));
        let said = files.run("validate @current.toml").out;
        assert!(said.contains("add a folder") && said.contains("looks like") == is_similar, "{said}");
    }
}

#[test(thorough)]
fn two_resources_on_two_nodes_are_not_told_to_part() {
    let said =
        callboard_tests::callboard(&["validate", "shipped:two-services-one-node", "--only", "SSIS023"]).out;
    assert!(said.contains("keep one SSIS resource") && !said.contains("possible owners"), "{said}");
}

/// Lets a script call the program as a user does, and stops it at an exit code other than 0.
const CALLBOARD: &str = "function callboard { $said = & $env:CALLBOARD_PROGRAM @args; if ($LASTEXITCODE) { throw \"$args`n$said\" } }";

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_the_guide_ends_with_a_passing_scenario() {
    let files = files_of_guide(str::to_owned);
    assert_eq!(files.run("run @failback.toml").code, 1);
    assert_eq!(files.run("plan @etl.toml --change fix --scenarios @failback.toml -o @fix.json").code, 0);

    let commands =
        guide().blocks.into_iter().find(|block| block.text.contains("--backend powershell")).unwrap();
    run_script(&files, &format!("{CALLBOARD}\n{}", commands.text));
}

/// Ends the procedure with some commands, runs the fix plan of an export, and collects SSIS on each node.
fn assert_repaired_from_export(files: &TestFolder, last_steps: &str) {
    let script = format!(
        "{CALLBOARD}
         function Export-Cluster($Folder) {{ $null = New-Item -ItemType Directory $Folder; ./collect.ps1 -Folder $Folder }}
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
    run_script(files, &script);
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
    let files = files_of_guide(with_right_values);
    let edit = r"Invoke-Command -ComputerName N1, N2 {
        $key = 'HKLM:\SOFTWARE\Microsoft\Microsoft SQL Server\130\SSIS\ServiceConfigFile'
        Set-ItemProperty -LiteralPath $key -Name '(default)' -Value 'P:\MsDtsSrvr.ini.xml'
    }";
    assert_repaired_from_export(&files, edit);
}
