//! Every number and verdict of a report equals that of the command line, and the page shows them.

use std::collections::BTreeMap;

use callboard_sim::impact::is_needed_by_clients;
use callboard_tests::callboard;
use callboard_tests::schemas::Schema;
use callboard_validator::check;
use serde_json::{Value, json};

use super::{PARTIAL_EXPORT, between, items, page, run_json, string, text};

/// One estate, with its report and the results of the other commands.
struct Subject {
    report: Value,
    page: String,
    sweep: Value,
}

#[test(thorough)]
fn the_example_agrees() {
    assert_agrees("shipped:contoso");
}

#[test(thorough)]
fn ssis_in_its_own_role_agrees() {
    assert_agrees("shipped:k2d");
}

#[test(thorough)]
fn a_cluster_that_depends_on_a_coin_toss_agrees() {
    assert_agrees("shipped:m2");
}

#[test(thorough)]
fn an_availability_group_in_two_sites_agrees() {
    assert_agrees("shipped:two-data-centers");
}

#[test(thorough)]
fn a_partial_export_agrees() {
    let folder = callboard_tests::scratch::folder();
    let path = folder.path().display().to_string();
    callboard(&[&["import", "-o", &path], &PARTIAL_EXPORT[..]].concat());
    assert_agrees(&format!("{path}/estate.toml"));
}

fn assert_agrees(path: &str) {
    let ask = |command| run_json(&[command, path]);
    let subject =
        Subject { report: ask("report")["estates"][0].take(), page: page(&[path]), sweep: ask("sweep") };
    subject.assert_cells_are_those_of_sweep();
    subject.assert_replays_are_those_of_what_if();
    subject.assert_verdict_follows_rows();
    subject.assert_promises_and_data_loss();
    subject.assert_page_shows_rows();

    let (findings, counts) = (&subject.report["findings"], &ask("validate")["summary"]);
    assert_eq!(
        [&findings["errors"], &findings["warnings"], &findings["notes"]],
        [&counts["error"], &counts["warning"], &counts["info"]]
    );
    assert!(text(&subject.page).contains(&format!("found {} error", counts["error"])));
    let stores = &subject.report["connections"]["stores"];
    if !items(&stores["rows"]).is_empty() {
        assert_eq!(*stores, ask("hop")["answer"]["table"]);
    }
}

/// A duration below two minutes, as every command writes it.
fn seconds(ms: &Value) -> String {
    format!("{} s", (ms.as_f64().unwrap() / 100.0).round() / 10.0)
}

/// Splits a command line in which single quotes enclose arguments.
fn words(command: &str) -> Vec<&str> {
    let parts = command.split('\'').enumerate();
    parts
        .flat_map(|(index, part)| if index % 2 == 1 { vec![part] } else { part.split_whitespace().collect() })
        .collect()
}

impl Subject {
    fn rows(&self) -> &[Value] {
        items(&self.report["failures"]["rows"])
    }

    fn assert_cells_are_those_of_sweep(&self) {
        let estate = check::estate(&callboard::files(), string(&self.report["path"])).estate.unwrap();
        let resource = |point: &Value| estate.resources.find(|one| point["resource"] == one.name).unwrap();
        let role = |point: &Value| estate.groups[estate.resources[resource(point)].group].name.clone();
        let mut points: Vec<&Value> = items(&self.sweep["points_of_failure"])
            .iter()
            .filter(|point| is_needed_by_clients(&estate, resource(point)))
            .collect();
        for row in self.rows() {
            let mut expected: BTreeMap<String, (usize, Option<u64>)> = BTreeMap::new();
            for point in points.extract_if(.., |point| items(&row["faults"]).contains(&point["fault"])) {
                let time = point["role_outage_ms"].as_u64();
                let rank = match (time, point["wrong"].is_null(), point["outage_ms"].is_null()) {
                    (None, ..) => 3,
                    (_, false, _) => 2,
                    (.., is_retried) => usize::from(is_retried),
                };
                let worst = expected.entry(role(point)).or_insert((0, Some(0)));
                *worst = (worst.0.max(rank), worst.1.zip(time).map(|(a, b)| a.max(b)));
            }
            let damage = |rank: usize| ["outage", "until-retry", "wrong", "offline"][rank];
            let expected: BTreeMap<_, _> = expected
                .iter()
                .map(|(role, (rank, ms))| (role.as_str(), json!([damage(*rank), ms])))
                .collect();
            let cells = items(&row["cells"])
                .iter()
                .map(|cell| (string(&cell["role"]), json!([cell["damage"], cell["offline_ms"]])));
            assert_eq!(cells.collect::<BTreeMap<_, _>>(), expected, "{}", row["names"]);
        }
        assert_eq!(points, Vec::<&Value>::new(), "these are in no row");
        assert_eq!(self.report["failures"]["faults"], self.sweep["vocabulary"]);
        assert!(text(&self.page).contains(&format!("{} single failures", self.sweep["vocabulary"])));
    }

    fn assert_replays_are_those_of_what_if(&self) {
        let cases =
            self.rows().iter().flat_map(|row| items(&row["cases"]).iter().map(move |case| (row, case)));
        for (row, case) in cases.filter(|(_, case)| !case["replay"].is_null()) {
            let answer = run_json(&words(string(&case["command"]))[1..])["answer"].take();
            assert_eq!(case["replay"]["answer"], answer, "{}", case["command"]);
            let verdict = string(&answer["verdict"]);
            let allowed: &[&str] = match verdict {
                "no" => &["no", "wrong"],
                "unknown" => &["no", "wrong", "unknown"],
                _ => &["no", "wrong", "unknown", "yes"],
            };
            assert!(allowed.contains(&string(&row["survives"])), "{}", case["command"]);
            let shown = between(&self.page, &format!("id=\"e1-r{}\"", case["number"]), "One run with");
            assert!(shown.contains(&format!("data-verdict=\"{verdict}\"")));
            let blocks = items(&answer["parts"]["blocks"]).iter();
            let lines = blocks.flat_map(|block| block["lines"].as_array().into_iter().flatten());
            let on_page = lines.map(|line| line.get("page_text").unwrap_or(&line["text"]));
            for said in on_page.chain([&answer["parts"]["clause"]]) {
                assert!(text(shown).contains(string(said)), "{said}: {}", text(shown));
            }
            assert_lanes_show_outages(&case["replay"]);
            for cell in items(&row["cells"]).iter().filter(|cell| !cell["offline_ms"].is_null()) {
                let replayed = items(&answer["roles"]).iter().find(|hit| hit["role"] == cell["role"]);
                let replayed = replayed.and_then(|hit| hit["offline_ms"].as_u64());
                assert!(
                    replayed <= cell["offline_ms"].as_u64(),
                    "{}: {replayed:?} above {cell}",
                    case["command"]
                );
            }
            if let Some(node) = string(&case["fault"]).strip_prefix("node-power-off ") {
                for hit in items(&answer["roles"]).iter().filter(|hit| !hit["offline_ms"].is_null()) {
                    let listed =
                        items(&self.report["roles"]).iter().find(|one| one["name"] == hit["role"]).unwrap();
                    assert!(listed["node"] != node || listed["takes_over"] == hit["node"], "{listed}");
                }
            }
        }
    }

    /// The statements name every verdict of a server, and a `yes` gives the longest outage of the rows that it covers.
    fn assert_verdict_follows_rows(&self) {
        let first_screen = text(between(&self.page, "class=\"summary\"", "<figure"));
        let machines = || self.rows().iter().filter(|row| ["server", "site"].contains(&string(&row["kind"])));
        let statements = items(&self.report["verdict"]);
        assert!(machines().all(|row| statements.iter().any(|one| one["survives"] == row["survives"])));
        let diagnosis = &self.report["diagnosis"];
        assert!(
            ["word", "clause"].iter().all(|key| first_screen.contains(string(&self.report["parts"][key])))
        );
        if diagnosis["status"] == "nothing-to-fix" && machines().any(|row| row["survives"] != "yes") {
            assert!(!items(&diagnosis["limits"]).is_empty(), "{diagnosis}");
        }
        for statement in statements {
            let cells =
                machines().filter(|row| row["survives"] == "yes").flat_map(|row| items(&row["cells"]));
            let longest = cells.map(|cell| &cell["offline_ms"]).max_by_key(|ms| ms.as_u64());
            if let Some(longest) = longest.filter(|_| statement["survives"] == "yes") {
                assert!(string(&statement["details"][0]).contains(&format!("within {}", seconds(longest))));
            }
        }
    }

    fn assert_promises_and_data_loss(&self) {
        let held = |result: &Value| {
            items(&result["promises"]).iter().map(|one| one["held"].clone()).collect::<Vec<_>>()
        };
        assert_eq!(held(&self.report), held(&self.sweep));
        let risky: Vec<&Value> = items(&self.sweep["availability_groups"])
            .iter()
            .filter(|one| one["loss"] == "possible")
            .collect();
        assert_eq!(self.report["data"]["loss"] == "possible", !risky.is_empty());
        if let Some(worst) = risky.first() {
            assert!(
                text(&self.page).contains(&format!(
                    "can lose about {} of data",
                    seconds(&worst["failover"]["estimate_ms"])
                ))
            );
        }
        // The report ranks the facts anew, and so groups them differently. Their keys stay.
        let listed = self.report["unknown"].to_string();
        for fact in items(&self.sweep["answer"]["unknown"]) {
            let mut keys = string(fact).split('`').skip(1).step_by(2).peekable();
            let has_keys = keys.peek().is_some() && keys.all(|key| listed.contains(&format!("`{key}`")));
            assert!(has_keys || items(&self.report["unknown"]).contains(fact), "{fact}");
        }
    }

    /// The page has the table that `report` prints, and no other downtime. Each replay opens from it.
    fn assert_page_shows_rows(&self) {
        let printed =
            items(&self.report["parts"]["blocks"]).iter().flat_map(|block| items(&block["table"]["rows"]));
        let shown = Vec::from_iter(self.page.split("<tr class=\"part\">").skip(1));
        assert_eq!(
            (shown.len(), self.page.matches(">Downtime (RTO)<").count()),
            (printed.clone().count(), 1)
        );
        for (row, html) in printed.zip(shown) {
            let cells = Vec::from_iter(items(row).iter().map(string));
            let words = text(html.split("</tr>").next().unwrap());
            assert!(words.starts_with(cells[0]) && words.contains(&cells[1..].join(" ")), "{words}: {row}");
        }
        let table = between(&self.page, "class=\"lined failures\"", "</table>");
        for number in
            self.rows().iter().flat_map(|row| items(&row["cases"])).filter_map(|one| one["number"].as_u64())
        {
            assert!(table.contains(&format!("e1-r{number} ")), "replay {number}");
        }
    }
}

/// The time that a lane is drawn as not working is the outage that `what-if` gives.
fn assert_lanes_show_outages(replay: &Value) {
    for hit in items(&replay["answer"]["roles"]) {
        let lane = items(&replay["lanes"])
            .iter()
            .find(|lane| lane["kind"] == "role" && lane["name"] == hit["role"])
            .unwrap();
        let is_down = |segment: &Value| !["online", "wrong"].contains(&string(&segment["status"]["state"]));
        let (segments, start) =
            (items(&lane["segments"]), |segment: &Value| segment["from_ms"].as_u64().unwrap_or(0));
        let time: u64 = segments
            .windows(2)
            .filter(|pair| is_down(&pair[0]))
            .map(|pair| start(&pair[1]) - start(&pair[0]))
            .sum();
        assert_eq!(
            (!is_down(segments.last().unwrap())).then_some(time),
            hit["offline_ms"].as_u64(),
            "{lane}"
        );
    }
}

#[test(thorough)]
fn a_report_obeys_its_schema_and_is_the_same_every_time() {
    let arguments = ["report", "shipped:dr3", "shipped:iis-to-sql-server"];
    let report = run_json(&arguments);
    Schema::of("report").assert_valid(&report);
    assert_eq!((&report["schema"], &report), (&json!("report/1"), &run_json(&arguments)));
}
