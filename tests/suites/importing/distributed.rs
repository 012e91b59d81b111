//! The link of a distributed availability group, from the query to each command.

use callboard_tests::answers::output_on_one_line;
use callboard_tests::changes::TestFolder;
use callboard_tests::collecting::save_results;
use callboard_tests::replica_results::cluster_with_replicas;
use callboard_tests::saved_results::{FORMATS, Format, unpadded};

const SQLCMD: Format = FORMATS[0].1;
const EARLIER_QUERY: Format = |grids| {
    vec![unpadded(grids).split_inclusive('\n').filter(|line| !line.contains("HAS_LINK_HEALTH")).collect()]
};

/// The forwarder has the state of the link in its own row, and none for the global primary.
const ON_FORWARDER: Format = |grids| {
    let mut grids = grids.to_vec();
    let column = |name: &str| grids[0].columns.iter().position(|own| own == name).expect("the query has it");
    let states = [column("role_desc"), column("connected_state_desc")];
    for row in &mut grids[0].rows {
        if row[0] == "Sales" {
            row[0] = "Far".to_owned();
            states.iter().for_each(|at| row[*at] = "NULL".to_owned());
        } else if row[0] == "Far" {
            row[0] = "Sales".to_owned();
        }
    }
    vec![unpadded(&grids)]
};

fn linked(state: &str) -> String {
    let keys = format!("distributed-group = 'Wide', {state}-links = ['Far'], databases =");
    cluster_with_replicas(2, "kind = 'job'", "").replace("databases =", &keys)
}

fn collect(state: &str, format: Format) -> TestFolder {
    let change = TestFolder::between(&linked(state), "");
    save_results(&change, "results", &["N1", "N2"], "", 0, format);
    change
}

#[test(thorough)]
fn only_a_link_that_was_seen_to_be_healthy_is_sound() {
    for (state, format, verdict, words) in [
        ("healthy", SQLCMD, "NOTHING TO FIX", "Far, the other side of the distributed AG Wide"),
        ("disconnected", SQLCMD, "BROKEN NOW", "Wide is disconnected"),
        ("unhealthy", SQLCMD, "BROKEN NOW", "Wide is not synchronizing"),
        ("unread", SQLCMD, "UNKNOWN", "whether the link"),
        ("healthy", EARLIER_QUERY, "UNKNOWN", "whether the link"),
        ("disconnected", EARLIER_QUERY, "BROKEN NOW", "Wide is disconnected"),
        ("healthy", ON_FORWARDER, "NOTHING TO FIX", "Far, the other side"),
        ("unhealthy", ON_FORWARDER, "BROKEN NOW", "Wide is not synchronizing"),
    ] {
        let said = output_on_one_line(&collect(state, format), "report @results -o @page.html");
        assert!(said.starts_with(verdict) && said.contains(words), "{state}: {said}");
    }
}

#[test(thorough)]
fn the_health_of_a_link_is_read_in_every_format() {
    for (name, format) in FORMATS {
        let said = output_on_one_line(&collect("healthy", format), "report @results -o @page.html");
        assert!(said.starts_with("NOTHING TO FIX") && said.contains("other side"), "{name}: {said}");
    }
}

#[test(thorough)]
fn every_command_follows_a_link_that_breaks_and_is_repaired() {
    let change = TestFolder::between("", "");
    let weeks = [
        ("healthy", "NOTHING TO FIX"),
        ("disconnected", "WORSE"),
        ("unread", "WORSE"),
        ("healthy", "BETTER"),
    ];
    for (week, (state, word)) in (0..).zip(weeks) {
        change.write("current.toml", &linked(state));
        save_results(&change, &format!("w{week}"), &["N1", "N2"], "", 7 * week, SQLCMD);
        let since = if week > 0 { format!(" --since @w{}.json", week - 1) } else { String::new() };
        let said = output_on_one_line(&change, &format!("report @w{week} -o @w{week}.json{since}"));
        assert!(said.starts_with(word), "week {week}: {said}");
    }
    for (line, words) in [
        ("diff @w0 @w1", "WORSE"),
        ("diff @w1 @w3", "BETTER"),
        ("what-if @w1 lose N1", "the link between"),
        ("plan @w0 --change patch -v", "distributed AG Wide, which is not simulated"),
        ("import @w1 -o @prod", "is disconnected"),
        // A secondary cannot see the link.
        ("import @w3/N2-0.txt -o @prod", "is disconnected"),
        ("import @w3 -o @prod", "IMPORTED"),
        ("report @prod -o @page.html", "NOTHING TO FIX"),
    ] {
        let said = output_on_one_line(&change, line);
        assert!(said.contains(words), "{line}: {said}");
    }
    assert!(!output_on_one_line(&change, "diff @w1 @w2").starts_with("BETTER"));

    change.run("plan @w0 --change patch -o @plan.json");
    let plan = std::fs::read_to_string(change.path("plan.json")).expect("the plan is written");
    let plan: serde_json::Value = plan.parse().expect("it is JSON");
    let hash = plan["hash"].as_str().expect("it has a hash");
    let gate =
        |week| output_on_one_line(&change, &format!("gate @plan.json --approved {hash} --current @{week}"));
    assert!(gate("w3").starts_with("GO"), "{}", gate("w3"));
    assert!(gate("w1").contains("No go") && gate("w1").contains("between Sales and Far"), "{}", gate("w1"));
}
