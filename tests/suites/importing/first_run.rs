//! The errors of the scripts, and the values of a real cluster.

use callboard_tests::answers::output_on_one_line;
use callboard_tests::changes::TestFolder;
use callboard_tests::replica_results::{Results, cluster_with_replicas};
use serde_json::{Value, json};

#[test]
fn import_and_explain_agree_on_a_failed_query() {
    for (message, meaning) in [
        (
            "Sqlcmd: Error: The target principal name is incorrect. Cannot generate SSPI context.",
            "its SPN belongs",
        ),
        ("Sqlcmd: Error: Login failed for user 'svc-certificates'.", "refused the login"),
        ("Sqlcmd: Error: SSL Provider: The target principal name is incorrect.", "does not have the name"),
        ("Msg 297, Level 16, State 1, Server N1, Line 3", "lacks a permission"),
    ] {
        let change = TestFolder::between("", "");
        std::fs::create_dir(change.path("results")).unwrap();
        change.write("results/n1.txt", message);
        for line in [
            "import @results -o @prod",
            "what-if @results patch",
            "report @results -o -",
            &format!("explain {message}"),
        ] {
            let said = output_on_one_line(&change, line);
            assert!(said.contains(meaning) && !said.contains("bug"), "{line}: {said}");
        }
    }
}

#[test]
fn an_error_that_is_not_about_rights_or_the_network_is_ours() {
    let sound = Results::of("", 0).0;
    let import = |rows: &[Value], not_read: Value| {
        let change = TestFolder::between("", "");
        change.write(
            "all.json",
            &json!({ "schema": "collected/1", "sql_server": rows, "not_read": not_read }).to_string(),
        );
        let said = output_on_one_line(&change, "import @all.json -o @prod");
        Some(said.split_once("probably a bug")?.1.split('"').nth(1)?.split_once(", ")?.1.to_owned())
    };
    for (state, expected) in [("207:4", Some("query, statement job, error 207, line 4")), ("229:1", None)] {
        let mut rows = sound.clone();
        let end = rows.iter_mut().find(|row| row["fact"] == "WAS_READ" && row["fact_name"] == "job").unwrap();
        end["fact"] = json!("NOT_READ");
        end["fact_state"] = json!(state);
        end["fact_name"] = json!("job: Invalid column name 'Secret'.");
        assert_eq!(import(&rows, json!([])).as_deref(), expected);
    }
    for (exception, expected) in [
        ("RuntimeException", Some("collector, part volumes, RuntimeException, line 12")),
        ("UnauthorizedAccessException", None),
    ] {
        let gaps = json!([{ "Part": "volumes", "Reason": "Secret", "Type": exception, "Line": "12" }]);
        assert_eq!(import(&sound, gaps).as_deref(), expected);
    }
}

#[test(thorough)]
fn what_a_real_cluster_adds_to_an_estate_makes_no_plan_stale() {
    let typed = cluster_with_replicas(2, "kind = 'job'", "");
    let change = TestFolder::between(&typed, "");
    let (_, plan) = change.plan("--change patch");
    let gate = |today: &str| {
        change.write("today.toml", today);
        let hash = plan["hash"].as_str().unwrap();
        change.run(&format!("gate @plan.json --approved {hash} --current @today.toml")).code
    };
    let own = "resource = [{ name = 'Storage Qos Resource', type = 'Storage QoS Policy Manager', group = 'Cluster Group' },";
    assert_eq!(gate(&typed.replace("resource = [", own)), 0);
    assert_eq!(gate(&cluster_with_replicas(2, "kind = 'job'", "checked = ['permission', 'endpoint'],")), 0);
    for (seconds, code) in [(135, 0), (60, 2)] {
        assert_eq!(gate(&format!("cluster.clus-svc-hang-timeout = {seconds}\n{typed}")), code);
    }
}
