//! Roles that are tried side by side give the results of trying every combination of their random outcomes.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::sync::atomic::AtomicBool;

use callboard_sim::choices::{ChoicePoint, Nominal};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::fault_class::FaultClass;
use callboard_sim::model::ids::{Id, NodeId};
use callboard_sim::model::scenario::{Action, Scenario, ScriptStep};
use callboard_sim::model::time::SimTime;
use callboard_sim::run::{observe, run};
use callboard_sim::sweep::counter_example::CounterExample;
use callboard_sim::sweep::coupling::RoleCoupling;
use callboard_sim::sweep::side_by_side::for_each_outcome;
use callboard_sim::sweep::{Exploration, Mode, Settings, explore, explore_completely, vocabulary};
use callboard_tests::cases::{all_cases, cases};
use callboard_tests::workspace;
use callboard_validator::check;
use callboard_validator::files::MemoryFiles;
use proptest::prelude::*;

fn estate_with(text: &str, mut files: Vec<(String, Vec<u8>)>) -> Estate {
    files.push(("estate.toml".to_owned(), text.as_bytes().to_vec()));
    let report = check::estate(&MemoryFiles(files.into_iter().collect()), "estate.toml");
    *report.estate.unwrap_or_else(|| panic!("{:#?}\n{text}", report.findings))
}

fn estate(text: &str) -> Estate {
    estate_with(text, Vec::new())
}

fn pick<'a>(genes: &mut impl Iterator<Item = u8>, options: &[&'a str]) -> &'a str {
    options[usize::from(genes.next().unwrap()) % options.len()]
}

/// Three roles, mostly on one node. Each node lacks another service, so that it matters where a role goes. `kind` is the
/// coupling that the estate has for certain.
fn coupled_estate(kind: usize, genes: &[u8]) -> String {
    let genes = &mut genes.iter().copied();
    let mut text = "windows-server = '2022'\n".to_owned();
    text += pick(genes, &["", "", "cluster.cluster-enforced-anti-affinity = 1\n"]);
    let nodes = pick(genes, &["123", "123", "1234"]);
    for node in nodes.chars() {
        let services = pick(genes, &["ABC", "ABC", "AB", "AC", "BC"]);
        let services = if node == '1' { "ABC" } else { services };
        text += &format!("[[node]]\nname = 'N{node}'\n");
        for name in services.chars() {
            text += &format!("[[node.service]]\nname = '{name}'\nstart-type = 'Manual'\n");
        }
    }
    for role in ['A', 'B', 'C'] {
        let owner =
            if role == 'B' && kind == 3 { "N2" } else { pick(genes, &["N1", "N1", "N1", "N1", "N2"]) };
        text += &format!("[[group]]\nname = '{role}'\nowner-node = '{owner}'\n");
        text += match kind {
            0 if role != 'C' => "anti-affinity-class-names = ['apart']\n",
            1 => pick(genes, &["priority = 1000\n", "", "priority = 3000\n"]),
            _ => "",
        };
        let service = if role == 'B' && kind == 3 { 'A' } else { role };
        text += &format!("[[resource]]\nname = '{role} disk'\ntype = 'Physical Disk'\ngroup = '{role}'\n");
        text += pick(
            genes,
            &[
                "",
                "",
                "",
                "",
                "possible-owners = ['N1', 'N3']\n",
                "online-time = { uniform = ['1s', '40s'] }\n",
            ],
        );
        text += &format!(
            "[[resource]]\nname = '{role} service'\ntype = 'Generic Service'\ngroup = '{role}'\nservice-name = '{service}'\ndepends-on = ['{role} disk']\n"
        );
        text += pick(genes, &["", "", "restart-action = 1\n"]);
        if kind == 4 {
            text += pick(genes, &["retry-period-on-failure = '20s'\nrestart-period = '10s'\n", ""]);
        }
    }
    let resource = |name: &str, kind: &str, role: &str, rest: &str| {
        format!("[[resource]]\nname = '{name}'\ntype = '{kind}'\ngroup = '{role}'\n{rest}\n")
    };
    // Two roles with one address.
    if kind == 6 {
        text += &resource("A address", "IP Address", "A", "address = '192.0.2.9'");
        text += &resource("B address", "IP Address", "B", "address = '192.0.2.9'");
    }
    // A role that serves the witness share.
    if kind == 7 {
        text +=
            "[quorum]\nquorum-resource = 'Witness'\n[[group]]\nname = 'Cluster Group'\nowner-node = 'N2'\n";
        text += &resource("Witness", "File Share Witness", "Cluster Group", r"share-path = '\\FS\witness'");
        text += &resource("A address", "IP Address", "A", "address = '192.0.2.9'");
        text += &resource("FS", "Network Name", "A", "dns-name = 'FS'\ndepends-on = ['A address']");
        text += &resource("Shares", "File Server", "A", "depends-on = ['FS', 'A disk']");
    }
    if kind == 2 {
        let rule = pick(genes, &["SameNode", "DifferentNode"]);
        text += &format!("[[affinity-rule]]\nname = 'R'\ntype = '{rule}'\ngroups = ['A', 'C']\n");
    }
    if kind == 5 {
        text += "[[group-set]]\nname = 'Data'\ngroups = ['A', 'B']\nstartup-setting = 'Online'\n";
        text += "[[group-set]]\nname = 'Front'\ngroups = ['C']\ndepends-on = ['Data']\n";
    }
    for role in ['A', 'B', 'C'] {
        let within = pick(genes, &["", "within = '30s'\n", "within = '50s'\n", "within = '90s'\n"]);
        let after = pick(genes, &["any-one-loss", "any-one-fault", "any-two-faults"]);
        let state = pick(genes, &["Online", "Online", "Online", "Online@N2"]);
        text += &format!("[[promise]]\ngroup = '{role}'\nis = '{state}'\n{within}after = '{after}'\n");
    }
    text
}

/// The length of the shortest counterexample of each promise, and the worst that each fault does to each resource.
fn results(scenario: &Scenario, found: &Exploration) -> (Vec<Option<usize>>, Vec<String>) {
    let promises = 0..scenario.estate.promises.len();
    let broken = promises.map(|promise| found.breach_of(promise).map(|broken| broken.path.links.len()));
    (
        broken.collect(),
        found
            .weak_points
            .iter()
            .map(|point| format!("{:?}", (point.fault, point.resource, point.outage, point.wrong)))
            .collect(),
    )
}

/// Compares a sweep with plain enumeration, and returns whether it needed fewer runs.
fn is_shorter(scenario: &Scenario, settings: &Settings, text: &str) -> bool {
    let Some(plain) = explore_completely(
        scenario,
        &Settings { varies_independent_roles_together: false, ..settings.clone() },
    ) else {
        return false;
    };
    let found = explore(scenario, settings, &AtomicBool::new(false));
    assert!(found.is_complete(), "{text}");
    assert_eq!(results(scenario, &found), results(scenario, &plain), "{text}");
    for broken in &found.broken {
        assert!(
            CounterExample::of(scenario, false, &found, broken).is_confirmed(broken.breach.promise),
            "{text}"
        );
    }
    found.courses < plain.courses
}

#[test(thorough)]
fn single_faults_cost_what_plain_enumeration_finds_with_every_kind_of_coupling() {
    for kind in 0..8 {
        let shorter = Cell::new(0);
        proptest!(cases(10), |(genes in proptest::collection::vec(any::<u8>(), 40))| {
            let text = coupled_estate(kind, &genes);
            let classes = [FaultClass::Nodes, FaultClass::Hangs, FaultClass::Services];
            let scenario = vocabulary::scenario_with_temporary_faults(&estate(&text), &classes).unwrap();
            let settings = Settings { most_states: 3_000, ..Settings::default() };
            shorter.set(shorter.get() + u32::from(is_shorter(&scenario, &settings, &text)));
        });
        // The group sets couple all three roles.
        assert!(kind == 5 || shorter.get() > 0, "no estate of kind {kind} was tried side by side");
    }
}

#[test(thorough)]
fn two_faults_break_the_promises_that_plain_enumeration_finds() {
    let shorter = Cell::new(0);
    proptest!(all_cases(12), |(kind in 0..6usize, genes in proptest::collection::vec(any::<u8>(), 40))| {
        let text = coupled_estate(kind, &genes).replace("online-time = { uniform = ['1s', '40s'] }\n", "");
        let mut scenario = vocabulary::scenario(&estate(&text), &[FaultClass::Nodes, FaultClass::Hangs]).unwrap();
        // The losses of nodes, and one DLL that hangs in a shared monitor process.
        let first_hang = scenario.script.iter().position(|step| format!("{:?}", step.action).contains("DllHang")).unwrap();
        scenario.script.drain(scenario.estate.cluster.nodes.len()..first_hang);
        scenario.script.truncate(scenario.estate.cluster.nodes.len() + 1);
        let settings = Settings { faults: 2, mode: Mode::Both, most_states: 600, ..Settings::default() };
        shorter.set(shorter.get() + u32::from(is_shorter(&scenario, &settings, &text)));
    });
    assert!(shorter.get() > 2, "{} estates were tried side by side", shorter.get());
}

/// Side by side, SSIS and SQL Server would always go to the same node, where there is no double hop.
#[test]
fn a_client_couples_ssis_with_the_instance_that_it_serves() {
    let folder = workspace().join("scenarios/estates");
    let read = |name: &str| (name.to_owned(), std::fs::read(folder.join(name)).unwrap());
    let files = ["k2d/n1.reg", "k2d/n2.reg", "k2d/MsDtsSrvr.ini.xml", "k2/shipped-default.ini.xml"].map(read);
    let two = String::from_utf8(read("ssis-own-role.toml").1).unwrap();
    let second = &two[two.find("[[node]]\nname = \"N2\"").unwrap()..two.find("[[group]]").unwrap()];
    let third = second.replace("\"N2\"", "\"N3\"").replace("node-id = 2", "node-id = 3");
    let text = two.replace("owner-node = \"N2\"", "owner-node = \"N1\"")
        + &third
        + "[[promise]]\nclient = 'C1'\ncan = 'list-msdb'\nafter = 'any-one-loss'\n";
    let estate = estate_with(&text, files.into());
    let role = |name: &str| estate.groups.find(|group| group.name == name).unwrap();
    assert!(RoleCoupling::from_estate(&estate).are_coupled(role("SQLG"), role("ISG")));
    assert!(!is_shorter(
        &vocabulary::scenario(&estate, &[FaultClass::Nodes]).unwrap(),
        &Settings::default(),
        &text
    ));
}

/// So many roles with one disk each on the first of so many nodes.
fn crowded(nodes: usize, roles: usize, role: &str) -> Estate {
    let nodes = (1..=nodes).map(|node| format!("[[node]]\nname = 'N{node}'\n"));
    let roles = (1..=roles).map(|number| {
        format!(
            "[[group]]\nname = 'R{number}'\nowner-node = 'N1'\n{role}\n[[resource]]\nname = 'D{number}'\ntype = 'Physical Disk'\ngroup = 'R{number}'\n"
        )
    });
    estate(&format!("windows-server = '2022'\n{}", nodes.chain(roles).collect::<String>()))
}

#[test]
fn every_independent_role_visits_every_node_in_as_many_runs_as_there_are_nodes() {
    let script =
        vec![ScriptStep { at: SimTime(60_000), action: Action::NodePowerOff(NodeId::from_index(0)) }];
    let scenario =
        Scenario { script, horizon: SimTime(600_000), ..Scenario::without_script(crowded(5, 10, "")) };
    let (mut runs, mut places) = (0, BTreeSet::new());
    let tried = for_each_outcome(
        &RoleCoupling::from_scenario(&scenario),
        |site| site == ChoicePoint::Placement,
        100,
        |choices| {
            let last = run(&scenario, choices).last;
            places.extend(last.groups.pairs().map(|(role, state)| (role, state.owner)));
            runs += 1;
        },
    );
    assert_eq!((tried, runs, places.len()), (Ok(()), 4, 40));
}

#[test]
fn a_sweep_that_coupling_cuts_short_names_the_roles() {
    let scenario =
        vocabulary::scenario(&crowded(9, 6, "anti-affinity-class-names = ['apart']"), &[FaultClass::Nodes])
            .unwrap();
    let found =
        explore(&scenario, &Settings { most_states: 50, ..Settings::default() }, &AtomicBool::new(false));
    assert!(!found.is_complete());
    assert_eq!(found.partly_explored_roles.len(), 6);
}

#[test]
fn the_idle_paths_that_are_left_out_cost_nothing() {
    let estate = crowded(5, 2, "");
    let (fewer, left_out) = vocabulary::scenario_for_sweep(&estate, &[FaultClass::Disks], 1).unwrap();
    let (all, none) = vocabulary::scenario_for_sweep(&estate, &[FaultClass::Disks], 2).unwrap();
    // Three of the four other nodes, for each of two disks, as a lasting fault and as a short one.
    assert_eq!((left_out, none, all.script.len() - fewer.script.len()), (12, 0, 12));
    let costs = |scenario: &Scenario| -> Vec<_> {
        let found = explore(scenario, &Settings::default(), &AtomicBool::new(false));
        let named = found.weak_points.iter().map(|point| {
            (scenario.script[usize::from(point.fault)].action.clone(), point.resource, point.outage)
        });
        named.collect()
    };
    assert_eq!(costs(&fewer), costs(&all));
}

/// With many roles, only the resources that may have changed are looked at after each step.
#[test(thorough)]
fn the_outages_of_many_roles_are_those_of_looking_at_every_resource() {
    let estate = crowded(3, 40, "");
    let vocabulary =
        vocabulary::scenario_with_temporary_faults(&estate, &[FaultClass::Nodes, FaultClass::Networks])
            .unwrap();
    let settings = Settings { textbook: true, fold: false, ..Settings::default() };
    let found = explore(&vocabulary, &settings, &AtomicBool::new(false));
    for (fault, step) in (0..).zip(&vocabulary.script) {
        let script = vec![ScriptStep { at: SimTime(60_000), action: step.action.clone() }];
        let scenario =
            Scenario { script, horizon: SimTime(800_000), ..Scenario::without_script(estate.clone()) };
        let mut worlds = Vec::new();
        observe(&scenario, &mut Nominal, |world| worlds.push(world.clone()));
        for disk in estate.resources.ids() {
            let mut rest = worlds.iter().skip_while(|world| world.serving(&estate, disk));
            let outage = rest.next().map(|lost| {
                rest.find(|world| world.serving(&estate, disk)).map(|back| back.now.since(lost.now))
            });
            let point = found.weak_points.iter().find(|point| (point.fault, point.resource) == (fault, disk));
            assert_eq!(point.map(|point| point.outage), outage, "{:?}", step.action);
        }
    }
}
