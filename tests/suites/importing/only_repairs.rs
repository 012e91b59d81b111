//! A build that fails on a problem passes only after a repair, or after an acceptance that is in force.

use callboard_tests::changes::TestFolder;
use callboard_tests::fresh;
use serde_json::Value as Json;

const ONE_NODE: &str = "windows-server = '2019'
node = [{ name = 'N1' }]
group = [{ name = 'Print' }]
resource = [{ name = 'Spooler', type = 'Print Spooler', group = 'Print' }]
";

/// A rule, and an estate with the outage that it predicts.
fn clusters_with_an_outage() -> [(&'static str, String); 3] {
    let with_nodes = |more: &str| ONE_NODE.replace("{ name = 'N1' }", &format!("{{ name = 'N1' }}, {more}"));
    let three = with_nodes("{ name = 'N2' }, { name = 'N3' }");
    let pinned = "{ name = 'Disk', type = 'Physical Disk', group = 'Print', possible-owners = ['N1'] }";
    let manual = "replica = [
        { availability-group = 'Spooler', replica-server-name = 'N1', availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'MANUAL' },
        { availability-group = 'Spooler', replica-server-name = 'N2', availability-mode = 'SYNCHRONOUS_COMMIT', failover-mode = 'MANUAL' },
    ]\n";
    [
        ("CLU003", three.replace("group = 'Print' }", &format!("group = 'Print' }}, {pinned}"))),
        ("CLU007", with_nodes("{ name = 'N2' }")),
        ("CLU042", three.replace("Print Spooler", "SQL Server Availability Group") + manual),
    ]
}

fn acknowledgment(rule: &str) -> String {
    format!("[[acknowledge]]\nrule = '{rule}'\nreason = 'a lab'\nuntil = '2026-06-30'\n")
}

#[test(thorough)]
fn an_expired_acknowledgment_counts_as_none() {
    for (rule, estate) in clusters_with_an_outage() {
        let ask = |text: &str, today: &str| {
            let said = TestFolder::between(text, "")
                .run(&format!("validate @current.toml --today {today} --fail-on problem --format json"));
            let json: Json = said.out.parse().unwrap();
            let findings = json["findings"].as_array().unwrap().iter().filter(|one| one["rule"] != "SYN012");
            let findings =
                Vec::from_iter(findings.map(|one| format!("{} {}", one["severity"], one["message"])));
            (said.code, findings, json["answer"]["problems"]["mistakes"].clone())
        };
        let acknowledged = estate.clone() + &acknowledgment(rule);

        assert_eq!(ask(&acknowledged, "2026-06-30").0, 0, "{rule}");
        assert_eq!(ask(&estate, "2026-07-01").0, 1, "{rule}");
        assert_eq!(ask(&acknowledged, "2026-07-01"), ask(&estate, "2026-07-01"), "{rule}");
    }
}

#[test(thorough)]
fn the_estate_of_several_scenarios_is_examined_once() {
    let files = TestFolder::between(&clusters_with_an_outage()[0].1, "");
    std::fs::create_dir(files.path("tests")).unwrap();
    for name in ["a", "b"] {
        files.write(
            &format!("tests/{name}.toml"),
            "title = 'It runs'\nestate = '../current.toml'\n[expect]\nfinal = { Spooler = 'Online' }",
        );
    }

    for paths in ["@tests", "@tests @current.toml"] {
        let said = files.run(&format!("validate {paths} --fail-on problem --format json"));
        let json: Json = said.out.parse().unwrap();
        assert_eq!(
            (said.code, json["answer"]["problems"]["mistakes"].as_array().unwrap().len()),
            (1, 1),
            "{paths}"
        );
    }
}

#[test]
fn an_empty_result_fails_the_build_and_an_empty_note_does_not() {
    let files = TestFolder::between("", "");
    std::fs::create_dir(files.path("results")).unwrap();
    for name in ["N1.result.txt", "N2.result.txt"] {
        let text = fresh::read(&format!("tests/fixtures/missing-login/{name}"));
        files.write(
            &format!("results/{name}"),
            &String::from_iter(text.split_inclusive('\n').filter(|line| !line.contains("0xE9E7"))),
        );
    }
    files.write("results/notes.txt", "");
    assert_eq!(files.run("validate @results --fail-on warning").code, 0);

    files.write("results/N2.result.txt", "");
    let said = files.run("validate @results --fail-on warning");
    assert!(said.code == 1 && said.out.contains("N2.result.txt"), "{}", said.out);
}

#[test]
fn an_intended_single_node_passes_in_each_advised_way() {
    let files = TestFolder::between(ONE_NODE, &(ONE_NODE.to_owned() + &acknowledgment("CLU009")));
    let validate = |arguments: &str| files.run(&format!("validate {arguments} --fail-on warning,problem"));
    assert_eq!(validate("@current.toml").code, 1);
    assert_eq!(validate("@current.toml --ignore CLU009").code, 0);
    assert_eq!(validate("@desired.toml").code, 0);

    let printed = validate("@current.toml -v").out;
    let entry = printed[printed.find("\n[[accept]]").unwrap()..].split("\n\n").next().unwrap();
    files.write("callboard_accepted.toml", entry);
    let said = validate("@current.toml");
    assert!(said.code == 1 && said.out.contains("callboard_accepted.toml is not used"), "{}", said.out);

    files.write("callboard-accepted.toml", &entry.replace("kind =", r#"item = "CORP\report", kind ="#));
    assert!(validate("@current.toml").out.contains("single quotes"));
    files.write("callboard-accepted.toml", entry);
    assert_eq!(validate("@current.toml").code, 0);
}
