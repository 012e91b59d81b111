//! Fix plans for clusters with several faults: from the collector to the script, its rollback, and repairs by hand.

use std::collections::BTreeSet;

use callboard_tests::cases::all_cases;
use callboard_tests::changes::TestFolder;
use callboard_tests::drawn::sample;
use callboard_tests::faults::Fault;
use callboard_tests::json::step_titles;
use callboard_tests::layouts::Layout::{self, GroupOnInstance, TwoGroups};
use callboard_tests::served::session;
use serde_json::Value as Json;

/// A cluster with the faults that it can have.
struct Catalogue {
    layout: Layout,
    faults: Vec<Fault>,
}

impl Catalogue {
    fn of(layout: Layout) -> Catalogue {
        Catalogue { layout, faults: Fault::of(&[layout]) }
    }

    fn fault(&self, name: &str) -> Option<&Fault> {
        self.faults.iter().find(|fault| fault.name == name)
    }

    /// Returns the estate with some faults, each given by its name or as a patch.
    fn with(&self, faults: &[&str]) -> String {
        let patches = faults.iter().map(|name| self.fault(name).map_or(*name, |fault| &fault.patch));
        self.layout.with(&Vec::from_iter(patches))
    }

    fn cluster(&self, faults: &[&str]) -> TestFolder {
        let change = TestFolder::between(&self.with(faults), "");
        let tables = Vec::from_iter(faults.iter().filter_map(|name| self.fault(name)));
        change.write("faults.json", &serde_json::to_string(&tables).unwrap());
        change
    }

    fn draw(&self, seed: u64) -> TestFolder {
        let mut parts = BTreeSet::new();
        let shuffled = sample(seed, self.faults.iter().collect(), usize::MAX).into_iter();
        let faults =
            shuffled.filter(|fault| fault.part.as_ref().is_none_or(|part| parts.insert(part.clone())));
        self.cluster(&Vec::from_iter(faults.map(|fault| fault.name.as_str()).take(2 + seed as usize % 3)))
    }

    /// Returns all that `gate` says to a plan for some faults, when the cluster has others.
    fn gate(&self, kind: &str, then: &[&str], now: &[&str]) -> (u8, String) {
        let change = self.cluster(then);
        change.write("now.toml", &self.with(now));
        let (_, plan) = change.plan(&format!("--change {kind}"));
        let said = change.run(&format!(
            "gate @plan.json --approved {} --current @now.toml",
            plan["hash"].as_str().unwrap()
        ));
        (said.code, Vec::from_iter([said.out, said.err].concat().split_whitespace()).join(" "))
    }
}

fn assert_laws(clusters: &[TestFolder], max_repairs: usize) {
    let mut command = session(&clusters[0]);
    let folders =
        Vec::from_iter(clusters.iter().map(|one| format!("'{}'", one.0.path().display()))).join(", ");
    let script = format!(
        ". $env:HARNESS; . (Join-Path $env:TESTS fixes.ps1); Test-FixLaw {folders} {max_repairs} (2 / 3)"
    );
    command.env("HARNESS", callboard_tests::powershell::file("harness.ps1"));
    let output = command.args(["-Command", &script]).output().unwrap();
    println!("{}", String::from_utf8_lossy(&output.stdout));
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_one_script_repairs_four_faults_and_leaves_a_repair_by_hand() {
    let faults = ["missing tempdb folder", "stopped endpoint", "disabled login", "paused node"];
    assert_laws(&[Catalogue::of(TwoGroups).cluster(&faults)], 1);
}

#[test]
#[ignore = "long: in .ci/full"]
fn only_decisions_remain_and_no_repair_by_hand_makes_a_plan_stale() {
    let layouts = Layout::COLLECTABLE.map(Catalogue::of);
    let seeds = 0..u64::from(all_cases(24).cases);
    assert_laws(&Vec::from_iter(seeds.map(|seed| layouts[seed as usize % 2].draw(seed))), 4);
}

#[test]
fn an_instance_gets_one_step_for_all_groups_and_the_plan_says_what_it_turns_on() {
    let faults = ["permissions of SYSTEM", "disabled login", "missing login", "paused node"];
    let (said, plan) = Catalogue::of(TwoGroups).cluster(&faults).plan("--change fix");
    let verbs = Vec::from_iter(step_titles(&plan).into_iter().map(|title| title.split(' ').next().unwrap()));
    assert_eq!(verbs, ["Enable", "Grant", "Resume", "Copy"], "{}", said.out);
    let notice = plan["preparations"][0].as_str().unwrap();
    assert!(["on purpose", "web_app", "node N2"].iter().all(|words| notice.contains(words)), "{notice}");
}

#[test(thorough)]
fn decisions_get_no_step_and_hold_up_no_other() {
    let faults = ["paused for a restart", "suspended by SQL Server", "two SIDs", "disabled login"];
    let (said, plan) = Catalogue::of(TwoGroups).cluster(&faults).plan("--change fix");
    assert_eq!(step_titles(&plan), ["Enable login \"web_app\" on N2"], "{}", said.out);
    assert!(plan["origin"]["problems"].to_string().contains("ALTER USER"), "{}", said.out);
}

#[test(thorough)]
fn no_plan_drops_a_login_that_another_group_uses() {
    let layout = Catalogue::of(TwoGroups);
    let replaced = "server-object = [{ name = 'Sales/shop_app', differs-on = [] }]";
    let (said, plan) =
        TestFolder::between(&layout.with(&["two SIDs"]), &layout.with(&["two SIDs", replaced])).plan("");
    assert_eq!(said.code, 1, "{}", said.out);
    assert!(
        plan["gate"]["reasons"].to_string().contains("drops the login shop_app on N2, which Stock uses"),
        "{}",
        said.out
    );
}

#[test]
fn the_gate_accepts_repairs_in_any_order_and_names_the_first_open_step() {
    let layout = Catalogue::of(TwoGroups);
    let then = ["paused node", "manual failover", "failed witness"];
    for (now, next) in
        [(&then[..1], "step 1 of 2"), (&then[1..], "step 2 of 2"), (&then[..0], "nothing is left")]
    {
        let (code, text) = layout.gate("fix", &then, now);
        assert!(code == 0 && text.contains(next), "{now:?}: {text}");
    }
}

#[test(thorough)]
fn the_gate_accepts_a_vote_that_is_back_and_no_other_setting() {
    let layout = Catalogue::of(GroupOnInstance);
    let then = ["no failover", "node = [{ name = 'N3', node-weight = 0 }]"];
    let (code, text) = layout.gate("fix", &then, &["no failover", "cluster.same-subnet-threshold = 30"]);
    assert!(code != 0 && text.contains("SameSubnetThreshold") && !text.contains("NodeWeight"), "{text}");
}

#[test(thorough)]
fn no_refusal_asks_for_a_fault_to_be_put_back() {
    let cases: [(&str, &str, &[&str]); 3] = [
        ("fix", "paused node", &["paused for a restart"]),
        ("fix", "suspended by a user", &["suspended by SQL Server"]),
        ("patch --override accepted", "manual failover", &[]),
    ];
    for (kind, then, now) in cases {
        let (code, text) = Catalogue::of(TwoGroups).gate(kind, &[then], now);
        assert!(
            code != 0 && text.contains("when the plan was made") && !text.contains("should be"),
            "{then}: {text}"
        );
    }
}

#[test]
fn another_possible_owner_is_a_repair_although_the_instance_takes_its_fault_there() {
    let faults = ["possible owners", "no CONNECT", "no private key"];
    let (code, said) = Catalogue::of(GroupOnInstance).gate("fix", &faults, &faults[1..]);
    assert_eq!(code, 0, "{said}");
}

/// Returns the patch that gives N2 a newer major version of SQL Server, and leaves it a target of automatic failover.
fn upgrade_of_n2(layout: Layout) -> &'static str {
    match layout {
        Layout::Group => "replica = [{ name = 'N2', sql-server = '2022', product-version = '16.0.4135.4' }]",
        TwoGroups => "node = [{ name = 'N2', sql-server = '2022' }]",
        Layout::Instance | GroupOnInstance => {
            "node = [{ name = 'N2', service = [{ name = 'MSSQLSERVER', product-version = '16.0.4135.4' }] }]"
        }
    }
}

fn fails_over_to_n2(change: &TestFolder, file: &str, role: &str) -> bool {
    let said = change.run(&format!("what-if @{file} lose N1 --format json"));
    let json: Json = serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{}", said.err));
    let mut roles = json["answer"]["roles"].as_array().unwrap().iter();
    roles.any(|one| one["role"] == role && one["node"] == "N2" && one["needs_person"] == false)
}

/// Asserts that no fix plan removes one of these faults where it keeps a role from failing over to an upgraded N2.
/// Returns the number of faults that do keep it from there.
fn assert_upgraded_node_stays_closed(faults: &[Fault]) -> usize {
    let mut closing_faults = 0;
    for fault in faults {
        let patches = [upgrade_of_n2(fault.layout), &fault.patch];
        let change = TestFolder::between(&callboard_tests::faults::cluster(&[fault], &patches), "");
        if fails_over_to_n2(&change, "current.toml", fault.layout.role()) {
            continue;
        }
        closing_faults += 1;

        let (said, plan) = change.plan("--change fix");
        if said.code == 0 && !step_titles(&plan).is_empty() {
            for (name, text) in plan["origin"]["desired"].as_object().unwrap() {
                std::fs::create_dir_all(change.0.path().join(name).parent().unwrap()).unwrap();
                change.write(name, text.as_str().unwrap());
            }
            let is_open = fails_over_to_n2(&change, "estate.toml", fault.layout.role());
            assert!(!is_open, "{} in {:?}: {}", fault.name, fault.layout, said.out);
        }
    }
    closing_faults
}

#[test(thorough)]
fn a_fix_plan_does_not_resume_or_reconnect_an_upgraded_automatic_partner() {
    let mut faults = Fault::of(&[TwoGroups]);
    faults.retain(|fault| ["suspended by a user", "stopped endpoint"].contains(&fault.name.as_str()));
    assert_eq!(assert_upgraded_node_stays_closed(&faults), 2);
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_no_fix_plan_opens_automatic_failover_to_an_upgraded_node() {
    let faults = Fault::of(&[Layout::THREE_NODES, Layout::COLLECTABLE].concat());
    assert!(assert_upgraded_node_stays_closed(&faults) > 20);
}

#[test(thorough)]
fn an_upgraded_replica_is_resumed_once_it_has_manual_failover() {
    let layout = Catalogue::of(TwoGroups);
    let mut faults = vec![upgrade_of_n2(TwoGroups), "suspended by a user"];
    let (said, _) = layout.cluster(&faults).plan("--change fix -v");
    assert!(said.out.contains("to manual failover, because it has a newer major version"), "{}", said.out);

    faults.push("replica = [{ name = 'Sales/N2', failover-mode = 'MANUAL' }]");
    let (said, plan) = layout.cluster(&faults).plan("--change fix");
    assert!(
        matches!(step_titles(&plan)[..], [only] if only.starts_with("Resume data movement")),
        "{}",
        said.out
    );
}

#[test(thorough)]
fn a_fix_plan_has_no_step_for_the_agent_or_the_logins_of_a_stopped_instance() {
    for agent in ["stopped = true", "start-type = 'Disabled'"] {
        let services =
            format!("{{ name = 'MSSQLSERVER', stopped = true }}, {{ name = 'SQLSERVERAGENT', {agent} }}");
        let stopped = format!("node = [{{ name = 'N2', service = [{services}] }}]");
        let primaries = "group = [{ name = 'Stock', owner-node = 'N1' }]";

        let (said, plan) =
            Catalogue::of(TwoGroups).cluster(&[primaries, &stopped, "disabled login"]).plan("--change fix");
        assert!(step_titles(&plan).is_empty(), "{agent}: {}", said.out);
    }
}
