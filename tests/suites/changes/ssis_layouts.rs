//! `plan --change ssis` and `compare` for one cluster, and what a plan does with what nobody has read.

use callboard_tests::changes::{TestFolder, erp};
use callboard_tests::json::step_titles;
use callboard_tests::ssis_layouts::{OUTSIDE, OWN, SAME, SECOND_INSTANCE, SHARED_VOLUMES, TWO_FOLDERS};
use serde_json::Value;

const WITHOUT_SQL: &str =
    "resource = [{ name = 'SQL Server', remove = true }, { name = 'SQL Server Agent', remove = true }]";
const TWO_SUBNETS: &str = "node = [{ name = 'ERPDB01', subnet = '192.0.2.0/24' }, { name = 'ERPDB02', subnet = '198.51.100.0/24' }]";

fn plan(change: &TestFolder, arguments: &str) -> Value {
    let said = change.run(&format!("plan {arguments} --format json"));
    assert_eq!(said.code, 0, "{arguments}: {}{}", said.err, change.run(&format!("plan {arguments}")).out);
    serde_json::from_str(&said.out).unwrap()
}

/// Writes the desired estate of a plan into a folder.
fn keep_desired(change: &TestFolder, plan: &Value, folder: &str) {
    std::fs::create_dir_all(change.path(&format!("{folder}/files"))).unwrap();
    for (name, text) in plan["origin"]["desired"].as_object().unwrap() {
        change.write(&format!("{folder}/{name}"), text.as_str().unwrap());
    }
}

#[test(thorough)]
fn the_procedure_is_planned_from_an_export_and_copies_the_packages_before_ssis_starts() {
    let plan = plan(&erp(&[]), &format!("shipped:erp.json {SAME}"));
    let titles = step_titles(&plan);
    let at = |words: &str| {
        titles
            .iter()
            .position(|title| title.contains(words))
            .unwrap_or_else(|| panic!("{words}: {titles:#?}"))
    };
    assert!([r"folder E:\Packages", "Copy the packages", "SSIS online"].map(at).is_sorted(), "{titles:#?}");
    assert!(plan["steps"].to_string().contains("<ServerName>ERPSQL<"));
    assert!(
        ["DCOM", "Test a failover"].iter().all(|words| plan["answer"]["to_do"].to_string().contains(words))
    );
}

#[test(thorough)]
fn each_layout_leads_to_each_other_and_needs_no_steps_itself() {
    for first in [SAME, OWN, OUTSIDE] {
        let change = erp(&[]);
        keep_desired(&change, &plan(&change, &format!("shipped:erp.json {first}")), "first");
        for second in [SAME, OWN, OUTSIDE] {
            let plan = plan(&change, &format!("@first {second}"));
            let titles = step_titles(&plan);
            assert_eq!(titles.is_empty(), first == second, "{first}, {second}: {titles:#?}");
            let copies = titles.iter().filter(|title| title.contains(" packages ")).count();
            assert_eq!(
                copies,
                usize::from((first == OWN) != (second == OWN)),
                "{first}, {second}: {titles:#?}"
            );
            assert!(!titles.iter().any(|title| title.starts_with("Delete")), "{titles:#?}");
        }
    }
}

#[test]
fn what_the_cluster_leaves_open_is_listed_with_its_option() {
    let second_version = "node = [{ name = 'ERPDB01', service = [{ name = 'MsDtsServer130' }] }]";
    for (patch, options, expected) in [
        ("", "", "add --ssis same-role, own-role or not-clustered"),
        ("", "--ssis same-role", "--ssis-drive or --ssis-disk: E: (Cluster Disk 2), L: (Cluster Disk 3)"),
        ("", "--ssis own-role --ssis-drive Q", "--ssis-disk: P: (Cluster Disk 4)"),
        ("", "--ssis own-role --ssis-drive E", "--ssis-disk: P: (Cluster Disk 4)"),
        ("", "--ssis own-role --ssis-name ETL", "--ssis-address"),
        ("", "--ssis own-role --ssis-name erpsql --ssis-address 192.0.2.20", "already uses ERPSQL"),
        ("", "--ssis own-role --ssis-name ETL --ssis-address 192.0.2.10", "already uses 192.0.2.10"),
        (SECOND_INSTANCE, "--ssis same-role", "--sql-role: 'SQL Server (MSSQLSERVER)' or FIN"),
        (WITHOUT_SQL, "--ssis same-role", "--ssis own-role"),
        (SHARED_VOLUMES, "--ssis same-role", "use --ssis not-clustered"),
        (
            TWO_SUBNETS,
            "--ssis own-role --ssis-name ETL --ssis-address 192.0.2.20",
            "not in the subnet of ERPDB02",
        ),
        (second_version, "--ssis same-role", "--ssis-version: 2016 or 2019"),
        ("resource = [{ name = 'Cluster Disk 4', remove = true }]", "--ssis own-role", "there is none"),
        (
            "node = [{ name = 'ERPDB02', file = false, looked-for = [] }]",
            "--ssis not-clustered --ssis-drive E",
            "collect again",
        ),
    ] {
        let said = erp(&[patch]).run(&format!("plan @current.toml --change ssis {options}"));
        assert!(said.code == 2 && said.err.contains(expected), "{options}: {said:?}");
    }
}

#[test(thorough)]
fn of_two_instances_ssis_follows_the_one_to_which_its_users_connect() {
    let client = r"client = [{ name = 'PC', user = 'CORP\anna', connects-to = 'FINSQL' }]";
    let change = erp(&[SECOND_INSTANCE, client]);
    let other = "<Folder xsi:type=\"SqlServerFolder\"><Name>Erp</Name><ServerName>ERPSQL</ServerName></Folder></TopLevelFolders>";
    change.write("local.ini.xml", &change.read("local.ini.xml").replace("</TopLevelFolders>", other));

    let plan = plan(&change, r"@current.toml --change ssis --ssis not-clustered --ssis-group CORP\anna");

    assert!(plan["steps"].to_string().contains(r">F:\\Packages<"), "{:#?}", step_titles(&plan));
}

#[test(thorough)]
fn other_folders_stay_and_a_node_without_ssis_gets_it_first() {
    let change = erp(&[SECOND_INSTANCE, "node = [{ name = 'ERPDB03' }]"]);
    let other = "<!-- ours --><Folder xsi:type=\"SqlServerFolder\"><Name>Erp</Name><ServerName>ERPSQL</ServerName></Folder></TopLevelFolders>";
    change.write("local.ini.xml", &change.read("local.ini.xml").replace("</TopLevelFolders>", other));
    let plan =
        plan(&change, r"@current.toml --change ssis --ssis same-role --sql-role fin --ssis-group CORP\Etl");
    assert_eq!(step_titles(&plan)[0], "Install MsDtsServer150 on ERPDB03");
    let steps = plan["steps"].to_string();
    for text in ["<!-- ours -->", ">ERPSQL<", r">FINSQL\\FIN<", r">F:\\Packages<", r"CORP\\Etl"] {
        assert!(steps.contains(text), "{text}");
    }
}

#[test(thorough)]
fn compare_assumes_what_a_layout_lacks_and_ends_with_a_plan_that_is_ready() {
    let change = erp(&["resource = [{ name = 'Cluster Disk 4', remove = true }]"]);
    let out = change.run("compare @current.toml").out;
    assert!(out.contains("SSIS needs a new disk") && out.matches("no (double hop)").count() == 2, "{out}");
    let command = out.lines().find_map(|line| Some(line.split_once("callboard plan ")?.1)).unwrap();
    // The path is quoted if the temporary folder has a space or a tilde in its name, as on Windows.
    let path = callboard::disk::portable_file_name(&change.0.path().join("current.toml"));
    let command = command.replace(&format!("'{path}'"), "@current.toml");
    assert!(!step_titles(&plan(&change, &command)).is_empty());
}

#[test(thorough)]
fn a_registry_value_that_was_not_collected_is_left_to_a_person() {
    let change = erp(&[]);
    let value = "\n[HKEY_LOCAL_MACHINE\\SOFTWARE\\Microsoft\\Microsoft SQL Server\\150\\SSIS\\Setup\\DTSPath]\n@=\"D:\"\n";
    change.write("local.reg", &(change.read("local.reg") + value));
    let plan = plan(&change, "shipped:erp.json @current.toml");
    assert!(
        !plan["steps"].to_string().contains("DTSPath")
            && plan["not_included"].to_string().contains("DTSPath")
    );
}

#[test(thorough)]
fn local_packages_are_lost_by_a_move_unless_the_folder_is_setups_and_not_known_to_hold_any() {
    for (count, is_lost) in [("", false), (", package-count = 0", false), (", package-count = 3", true)] {
        let folder = r"C:\Program Files\Microsoft SQL Server\150\DTS\Packages";
        let change =
            erp(&[&format!("node = [{{ name = 'ERPDB01', folder = [{{ path = '{folder}'{count} }}] }}]")]);
        let out = change.run("what-if @current.toml lose ERPDB01").out;
        assert_eq!(
            (out.starts_with("NO"), out.contains("its own local package folder")),
            (is_lost, !is_lost),
            "{out}"
        );
        assert_eq!(change.run("hop @current.toml --fail-on broken").code, u8::from(is_lost));
    }
}

#[test(thorough)]
fn the_double_hop_of_the_assumed_workstation_fails_a_check_only_if_it_is_named() {
    let change = TestFolder::of(
        "ssis-own-role",
        "client = false\nnode = [{ name = 'N1', dcom-access = false }, { name = 'N2', dcom-access = false }]",
        "",
    );
    let said = change.run("hop @current.toml --fail-on broken");
    assert!(
        said.code == 0 && said.out.starts_with("FAILS") && said.out.contains("from a workstation"),
        "{said:?}"
    );
    assert_eq!(change.run("hop @current.toml --client WORKSTATION --fail-on broken").code, 1);
    assert!(
        change.run("what-if @current.toml client-list WORKSTATION store=msdb").out.contains("double hop")
    );
}

#[test(thorough)]
fn each_folder_moves_with_its_rights_and_the_plan_says_what_others_must_do() {
    let change = erp(&[TWO_FOLDERS]);
    let said = change.run(&format!(r"plan @current.toml {OWN} --ssis-group CORP\Ops -o @plan.json")).out;
    for words in [
        "running packages",
        "computer object ETL",
        r"rights of ERPDB01\Loaders and ERPDB02\Loaders",
        "job steps",
    ] {
        assert!(said.contains(words), "{words}: {said}");
    }
    assert_eq!(change.run("apply @plan.json --backend script").code, 0);
    let script = change.read("apply.ps1");
    for (path, account, letters) in [
        (r"P:\Packages", r"CORP\Etl", "M"),
        (r"P:\Packages", r"CORP\Ops", "M"),
        (r"P:\Packages", r"BUILTIN\Administrators", "M"),
        (r"P:\SSIS\Finance", r"CORP\Audit", "RX"),
        (r"P:\SSIS", r"NT SERVICE\MsDtsServer150", "RX"),
    ] {
        assert!(
            script.contains(&format!("'{path}' -Account '{account}' -Letters '{letters}'")),
            "{path}: {account}"
        );
    }
    assert_eq!(script.matches("{ Copy-Package ").count(), 2);
}

#[test(thorough)]
fn a_cluster_without_sql_server_gets_a_role_whose_packages_everybody_reaches() {
    let change = erp(&[WITHOUT_SQL]);
    keep_desired(&change, &plan(&change, &format!("@current.toml {OWN}")), "after");
    let said = change.run("hop @after").out;
    assert!(said.starts_with("WORKS"), "{said}");
}

#[test(thorough)]
fn a_service_that_may_not_read_its_file_gets_the_right_and_a_restart() {
    let change = erp(&[]);
    keep_desired(&change, &plan(&change, &format!("@current.toml {SAME}")), "closed");
    let mut estate: toml::Table = change.read("closed/estate.toml").parse().unwrap();
    let disk =
        estate["resource"].as_array_mut().unwrap().iter_mut().find(|one| one.get("file").is_some()).unwrap();
    disk["file"][0].as_table_mut().unwrap().insert("readers".to_owned(), vec!["SYSTEM"].into());
    let folders = disk["folder"].as_array_mut().unwrap();
    folders.iter_mut().find(|one| one["path"].as_str() == Some(r"E:\SSIS")).unwrap()["grant"][0]["to"] =
        "SYSTEM".into();
    change.write("closed/estate.toml", &estate.to_string());
    assert!(change.run("validate @closed").out.contains("SSIS037"));
    let plan = plan(&change, &format!("@closed {SAME}"));
    let titles = step_titles(&plan);
    assert!(titles.contains(&r"Set the rights of NT SERVICE\MsDtsServer150 in E:\SSIS"), "{titles:#?}");
    assert_eq!(titles.last(), Some(&"Bring SSIS online"));
}

/// Returns the cluster of `erp.json`, whose SSIS lists one more SQL Server folder after Setup's.
fn with_second_server(first: &str, second: &str) -> TestFolder {
    let change = erp(&[]);
    let folder = format!(
        r#"<Folder xsi:type="SqlServerFolder"><Name>ERP</Name><ServerName>{second}</ServerName></Folder>"#
    );
    let file = change.read("local.ini.xml").replace(">.<", &format!(">{first}<"));
    change.write("local.ini.xml", &file.replace("</TopLevelFolders>", &(folder + "</TopLevelFolders>")));
    change
}

#[test(thorough)]
fn a_layout_plan_keeps_a_share_and_removes_the_dead_folder_of_setup() {
    let change = with_second_server(".", "ERPSQL");
    change.write("local.ini.xml", &change.read("local.ini.xml").replace(r"..\Packages", r"\\FS1\etl"));

    let (_, plan) = change.plan(SAME);
    let mut files = plan["origin"]["desired"].as_object().unwrap().values().filter_map(Value::as_str);
    let shared = files.find(|text| text.contains("<StorePath>E:")).unwrap();
    assert!(shared.contains(r"\\FS1\etl") && !shared.contains(">.<"), "{shared}");
}

#[test(thorough)]
fn compare_measures_the_instance_of_the_cluster_although_another_server_is_listed_first() {
    let said = with_second_server("HRBOX", "ERPSQL").run("compare @current.toml").out;
    assert!(said.starts_with("TRADE-OFF") && !said.contains("unavailable"), "{said}");
}

#[test]
fn hop_names_a_port_that_the_estate_does_not_confirm() {
    let said = with_second_server("HRBOX", "ERPSQL,1533").run("hop @current.toml").out;
    assert!(said.contains("listens on port 1533"), "{said}");
}

#[test(thorough)]
fn a_plan_that_lacks_the_group_of_its_users_offers_the_option_that_makes_it_ready() {
    let folder = TestFolder::between("", "");
    let plan = "plan shipped:ssis-before --change ssis --ssis same-role";
    let blocked = folder.run(plan);
    assert!(blocked.code == 1 && blocked.out.contains(r"--ssis-group 'CONTOSO\OPS'"), "{blocked:?}");
    assert_eq!(folder.run(&format!(r"{plan} --ssis-group CONTOSO\OPS")).code, 0);
}

#[test]
fn a_plan_does_not_replace_a_mistyped_configuration_that_lists_further_folders() {
    let folder = erp(&[TWO_FOLDERS]);
    folder.write(
        "two-folders.ini.xml",
        &folder.read("two-folders.ini.xml").replace("</Name>", " & more</Name>"),
    );
    let said = folder.run(&format!("plan @current.toml {SAME}"));
    assert!(said.code == 2 && said.err.contains("its folders would be lost"), "{said:?}");
}
