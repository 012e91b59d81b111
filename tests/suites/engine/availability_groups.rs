//! Availability groups with replicas, through the library: what no scenario file can expect, and a law over any script.

use callboard_sim::canonical::canonical;
use callboard_sim::chain::{self, WhatIfSequence};
use callboard_sim::choices::Nominal;
use callboard_sim::decisions::availability::AvailabilityGroupView;
use callboard_sim::decisions::availability::catalog::{self, SsisdbTask};
use callboard_sim::decisions::availability::listener::ListenerConnectionDelay;
use callboard_sim::decisions::availability::recovery::RecoveryAction;
use callboard_sim::live::{SETTLE_TIMEOUT, Simulation};
use callboard_sim::model::availability_group::{DataLoss, FailoverKind};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::scenario::{Action, Scenario};
use callboard_sim::model::time::{Millis, SimTime};
use callboard_sim::properties::INVARIANTS;
use callboard_sim::record::RecordKind;
use callboard_sim::run::{self, MissingFailoverInput, Run};
use callboard_sim::sweep::encoding::StateEncoder;
use callboard_tests::{Overlay, workspace};
use callboard_validator::check::what_if;
use callboard_validator::survey::script::asked::RequestedAction;
use proptest::prelude::*;

const SITES: &str = "two-data-centers";
const PAIR: &str = "replica-pair";
const CLUSTERED: &str = "clustered-replica";

/// A shipped estate in which the last occurrence of each text is replaced.
fn estate(name: &str, edits: &[(&str, &str)]) -> String {
    let text = std::fs::read_to_string(workspace().join(format!("scenarios/estates/{name}.toml"))).unwrap();
    edits.iter().fold(text, |text, (old, new)| {
        let (before, after) = text.rsplit_once(old).unwrap();
        format!("{before}{new}{after}")
    })
}

fn question(
    estate: &str,
    asked: &[RequestedAction],
) -> Result<what_if::ValidatedWhatIf, what_if::WhatIfError> {
    let files = Overlay([("estate.toml".to_owned(), estate.as_bytes().to_vec())].into());
    what_if::read_and_validate(&files, "estate.toml", asked, None)
}

fn words(line: &str) -> RequestedAction {
    RequestedAction { words: line.split(' ').map(str::to_owned).collect(), at: None }
}

fn simulate(estate: &str, line: &str) -> (Estate, Run) {
    let chain = question(estate, &[words(line)]).unwrap().chain;
    let run = chain::simulate(&chain, &mut Nominal).unwrap().run;
    (chain.scenario.estate, run)
}

/// Each failover as its kind, its target, whether it happened, and its loss.
fn failovers(estate: &str, line: &str) -> Vec<(FailoverKind, String, bool, DataLoss)> {
    let (estate, run) = simulate(estate, line);
    let each = run.failovers.iter();
    each.map(|one| {
        (one.kind, estate.cluster.nodes[one.new_primary_node].name.clone(), one.at.is_some(), one.data_loss)
    })
    .collect()
}

#[test]
fn a_run_lists_each_failover_with_its_loss() {
    use FailoverKind::*;
    let (sites, four_seconds) =
        (estate(SITES, &[]), DataLoss::Possible { estimate: Some(Millis::seconds(4)) });
    for (line, kind, to, is_done, loss) in [
        ("lose N1", Automatic, "N2", true, DataLoss::None),
        ("drain N1", Planned, "N2", true, DataLoss::None),
        ("failover Orders", Planned, "N2", true, DataLoss::None),
        ("failover Orders to N2 allow-data-loss=true", Forced, "N2", true, DataLoss::None),
        ("failover ORDLSN to N3 allow-data-loss=true", Forced, "N3", true, four_seconds),
        ("lose N1 N2", Forced, "N3", false, four_seconds),
        ("lose N1 N3", Forced, "N2", false, DataLoss::None),
    ] {
        assert_eq!(failovers(&sites, line), [(kind, to.to_owned(), is_done, loss)], "{line}");
    }
    assert_eq!(failovers(&sites, "failover Orders to N3"), []);
    let unmeasured = estate(SITES, &[("estimated-data-loss = 4", "")]);
    assert_eq!(failovers(&unmeasured, "lose N1 N2")[0].3, DataLoss::Possible { estimate: None });
}

#[test]
fn a_failover_names_the_fact_that_nobody_stated() {
    let rests_on = |estate: &str| simulate(estate, "lose N1").1.failovers[0].missing_fact;
    let unread = estate(PAIR, &[("failover-mode", "unknown = [\"synchronization-state\"]\nfailover-mode")]);
    assert_eq!(rests_on(&unread), Some(MissingFailoverInput::SynchronizationState));
    assert_eq!(rests_on(&estate(PAIR, &[])), None);
    assert_eq!(rests_on(&estate("ag", &[])), Some(MissingFailoverInput::Replicas));
    assert_eq!(
        rests_on(&estate("ag", &[("online-time", "possible-owners = [\"N1\", \"N2\"]\nonline-time")])),
        None
    );
}

#[test]
fn a_group_that_is_down_has_a_way_forward() {
    let manual = estate(PAIR, &[("\"AUTOMATIC\"", "\"MANUAL\"")]);
    for (text, line, expected) in [
        (&manual, "lose N1", Some((false, RecoveryAction::PlannedFailover, false))),
        (&manual, "offline Sales", Some((false, RecoveryAction::StartRole, false))),
        (&manual, "lose N2", None),
        (&estate(SITES, &[]), "lose N1 N2", Some((true, RecoveryAction::ForcedFailover, true))),
    ] {
        let (estate, run) = simulate(text, line);
        let recovery = AvailabilityGroupView::all(&estate, &run.last).next().unwrap().recovery_procedure();
        assert_eq!(
            recovery.map(|way| (way.forces_quorum, way.action, way.can_lose_data)),
            expected,
            "{line}"
        );
    }
}

#[test]
fn words_that_cannot_be_meant_are_refused() {
    for (name, line) in [
        (PAIR, "failover Sales allow-data-loss=true"),
        (PAIR, "failover N1 to N2 allow-data-loss=true"),
        ("ag", "failover AG to N2 allow-data-loss=true"),
        (PAIR, "resume Sales"),
        (PAIR, "set Sales node=N2 property=failover-mode value=SOMETIMES"),
        (PAIR, "set Sales node=N2 property=session-timeout value=20"),
        (PAIR, "service-start SALESLSN"),
    ] {
        let result = question(&estate(name, &[]), &[words(line)]);
        assert!(matches!(result, Err(what_if::WhatIfError::Words(_))), "{line}");
    }
}

/// What clients without and with `MultiSubnetFailover` notice.
fn delays(estate: &str, line: &str) -> [ListenerConnectionDelay; 2] {
    let (_, run) = simulate(estate, line);
    [false, true].map(|multi_subnet_failover| run.listener_changes[0].reconnect_delay(multi_subnet_failover))
}

#[test]
fn clients_notice_what_the_listener_has_registered() {
    const TO_OTHER_SUBNET: &str = "failover Orders to N3 allow-data-loss=true";
    let all = estate(SITES, &[]);
    let one = estate(
        SITES,
        &[("depends-on = \"[", "register-all-providers-ip = 0\nhost-record-ttl = 300\ndepends-on = \"[")],
    );
    for line in ["pause N3", "failover Orders", TO_OTHER_SUBNET] {
        assert_eq!(
            delays(&all, line),
            [ListenerConnectionDelay::TriesOfflineAddress, ListenerConnectionDelay::None],
            "{line}"
        );
    }
    assert_eq!(delays(&one, "failover Orders"), [ListenerConnectionDelay::None; 2]);
    assert_eq!(
        delays(&one, TO_OTHER_SUBNET),
        [ListenerConnectionDelay::CachesOldAddress { max_cache_time: Millis::seconds(300) }; 2]
    );
}

#[test]
fn settings_of_the_listener_count_from_its_next_start() {
    const SET: &str = "set ORDLSN property=register-all-providers-ip value=0";
    let sites = estate(SITES, &[]);
    assert_eq!(delays(&sites, SET)[0], ListenerConnectionDelay::TriesOfflineAddress);
    assert_eq!(
        delays(&sites, &format!("{SET} then offline ORDLSN then online Orders"))[0],
        ListenerConnectionDelay::None
    );
}

#[test]
fn ssisdb_needs_more_than_a_failover() {
    let with_catalog = |release| estate(PAIR, &[("[\"Sales\"]", "[\"SSISDB\"]"), ("\"2019\"", release)]);
    let asked = [words("package-run Sales AG package=Load lasts=10min"), words("failover Sales")];
    let chain = question(&with_catalog("\"2014\""), &asked).unwrap().chain;
    assert_eq!(chain::simulate(&chain, &mut Nominal).unwrap().run.interrupted_packages().count(), 1);
    let duties = |text: &str| {
        let (estate, _) = simulate(text, "pause N2");
        let group = &estate.availability_groups[0];
        (
            catalog::tasks_after_failover(&estate, group).get(1).copied(),
            catalog::task_before_sql_update(group),
        )
    };
    let update = Some(SsisdbTask::RemoveBeforeUpdate);
    assert_eq!(duties(&with_catalog("\"2014\"")), (Some(SsisdbTask::EncryptMasterKey), update));
    assert_eq!(duties(&with_catalog("\"2016\"")), (Some(SsisdbTask::EnableAlwaysOnSupport), update));
    assert_eq!(duties(&estate(PAIR, &[])), (None, None));
}

#[test(thorough)]
fn patch_follows_the_rolling_upgrade() {
    let asynchronous = estate(PAIR, &[("\"AUTOMATIC\"", "\"MANUAL\""), ("\"SYNCHRONOUS", "\"ASYNCHRONOUS")]);
    let slow = estate(PAIR, &[("failover-mode", "catch-up-time = 900\nfailover-mode")]);
    for (text, line, expected, outages) in [
        (&estate(SITES, &[]), "patch", "N1=MANUAL N2=MANUAL N3 N2 >N2 N1 N1=AUTOMATIC N2=AUTOMATIC", 1),
        (&slow, "patch", "N1=MANUAL N2=MANUAL N2 >N2 N1 N1=AUTOMATIC N2=AUTOMATIC", 1),
        (&slow, "patch N1 N2", "N1=MANUAL N2=MANUAL >N2 N1 >N1 N2 N1=AUTOMATIC N2=AUTOMATIC", 2),
        (
            &slow,
            "failover Sales to N2 then patch N1",
            ">N2 N1=MANUAL N2=MANUAL N1 N1=AUTOMATIC N2=AUTOMATIC",
            1,
        ),
        (
            &asynchronous,
            "patch",
            "N1=MANUAL N2 N2=SYNCHRONOUS_COMMIT >N2 N1 >N1 N2=ASYNCHRONOUS_COMMIT N1=AUTOMATIC",
            2,
        ),
        (&estate(CLUSTERED, &[]), "patch", "N2 N3 move N1", 1),
    ] {
        let chain = question(text, &[words(line)]).unwrap().chain;
        let estate = &chain.scenario.estate;
        let name = |node| estate.cluster.nodes[node].name.clone();
        let steps = chain.scenario.script.iter().filter_map(|step| match step.action {
            Action::ModifyReplica { node, change, .. } => {
                Some(format!("{}={}", name(node), change.key_and_value().1))
            }
            Action::Failover { to, .. } => Some(format!(">{}", name(to?))),
            Action::Move { .. } => Some("move".to_owned()),
            Action::NodeReboot(node) => Some(name(node)),
            _ => None,
        });
        assert_eq!(steps.collect::<Vec<_>>().join(" "), expected);
        let run = chain::simulate(&chain, &mut Nominal).unwrap().run;
        assert_eq!(run.trace.iter().find(|record| matches!(record.what, RecordKind::Refused { .. })), None);
        let of_group =
            run.outages.iter().filter(|outage| outage.resource == estate.availability_groups[0].resource);
        assert_eq!(
            of_group.map(|outage| outage.to.is_some()).collect::<Vec<_>>(),
            vec![true; outages],
            "{expected}"
        );
        assert!(run.failovers.iter().all(|failover| failover.data_loss == DataLoss::None));
    }
}

#[test]
fn a_live_simulation_keeps_its_replicas_when_the_estate_changes() {
    let (sites, _) = simulate(&estate(SITES, &[]), "pause N3");
    let chain =
        question(&estate(SITES, &[]), &[words("failover Orders to N3 allow-data-loss=true")]).unwrap().chain;
    let mut simulation = Simulation::new(sites);
    simulation.start_action(&chain.scenario.script[0].action).unwrap();
    simulation.settle(SETTLE_TIMEOUT);
    let renumbered = estate(
        SITES,
        &[(
            "[[group]]",
            "[[resource]]\nname = \"A\"\ntype = \"Generic Application\"\ngroup = \"Orders\"\n[[group]]",
        )],
    );
    simulation.reconfigure(simulate(&renumbered, "pause N3").0);
    let view = AvailabilityGroupView::all(simulation.estate(), simulation.world()).next().unwrap();
    assert_eq!(view.estate.replicas[view.primary()].server_name, "N3");
    assert!(
        view.has_active_primary()
            && view.secondaries().all(|replica| view.world.replica(replica).is_suspended)
    );
}

/// A line for the role `ROLE` with the resource `AG`, on a node and after a wait.
fn any_line() -> impl Strategy<Value = (String, u64)> {
    let lines = prop::sample::select(vec![
        "lose NODE",
        "start NODE",
        "reboot NODE",
        "node-start NODE how=force-quorum",
        "node-hang NODE lasts=25s",
        "network-cut NODE lasts=40s",
        "drain NODE",
        "resume NODE",
        "service-kill ClusSvc node=NODE",
        "service-kill AG",
        "service-start AG",
        "service-hang AG lasts=90s",
        "fail AG",
        "move ROLE to=NODE",
        "online ROLE",
        "offline ROLE",
        "failover ROLE to=NODE",
        "failover ROLE to=NODE allow-data-loss=true",
        "resume ROLE node=NODE",
        "set ROLE node=NODE property=availability-mode value=SYNCHRONOUS_COMMIT",
        "set ROLE node=NODE property=availability-mode value=ASYNCHRONOUS_COMMIT",
        "set ROLE node=NODE property=failover-mode value=MANUAL",
        "set ROLE node=NODE property=failover-mode value=AUTOMATIC",
    ]);
    let waits = prop::sample::select(vec![0, 1, 7, 15, 30, 200]);
    (lines, 1..=3, waits).prop_map(|(line, node, wait)| (line.replace("NODE", &format!("N{node}")), wait))
}

fn scripted(is_clustered: bool, lines: &[(String, u64)]) -> Scenario {
    let (text, role) = match is_clustered {
        true => (estate(CLUSTERED, &[]), "Sales"),
        false => (
            estate(
                SITES,
                &[("failover-mode = \"AUTOMATIC\"", "failover-mode = \"AUTOMATIC\"\ncatch-up-time = 20")],
            ),
            "Orders",
        ),
    };
    let mut now = 0;
    let at_its_moment = |(line, wait): &(String, u64)| {
        now += wait;
        let line = line.replace("ROLE", role).replace("AG", &format!("{role} AG"));
        RequestedAction { at: Some(format!("{now}s")), ..words(&line) }
    };
    let asked: Vec<RequestedAction> = lines.iter().map(at_its_moment).collect();
    let WhatIfSequence { scenario, .. } = question(&text, &asked).unwrap().chain;
    Scenario { horizon: SimTime::START + Millis::seconds(now + 400), ..scenario }
}

proptest! {
    #[test(thorough)]
    fn only_a_forced_failover_loses_data(is_clustered: bool, lines in prop::collection::vec(any_line(), 1..9)) {
        let scenario = scripted(is_clustered, &lines);
        let (estate, encoding) = (&scenario.estate, StateEncoder::of(&scenario.estate));
        let mut broken = Vec::new();
        let run = run::observe(&scenario, &mut Nominal, |world| {
            broken.extend(INVARIANTS.iter().flat_map(|property| (property.violations)(estate, world)));
            let view = AvailabilityGroupView::all(estate, world).next().unwrap();
            if world.serving(estate, view.group.resource) && !view.has_active_primary() {
                broken.push(format!("it serves without its primary at {}", world.now));
            }
            if encoding.encode(world) != encoding.encode(&canonical(estate, world)) {
                broken.push(format!("its encoding depends on the time at {}", world.now));
            }
        });
        prop_assert!(!run.given_up);
        prop_assert_eq!(broken, Vec::<String>::new());
        for failover in &run.failovers {
            prop_assert!(failover.kind == FailoverKind::Forced || failover.data_loss == DataLoss::None, "{failover:?}");
        }
        prop_assert_eq!(run.trace, run::run_every_poll(&scenario, &mut Nominal).trace);
    }
}

/// Three groups on the same three instances, two of them with the same primary.
fn several_groups() -> String {
    let mut text = String::from("windows-server = '2022'\nsql-server = '2022'\n");
    for node in 1..=3 {
        text += &format!("[[node]]\nname = 'N{node}'\n");
    }
    text += "[[group]]\nname = 'Cluster Group'\nowner-node = 'N1'\n";
    for (number, owner) in [1, 2, 1].into_iter().enumerate() {
        text += &format!(
            "[[group]]\nname = 'R{number}'\nowner-node = 'N{owner}'\n\
             [[resource]]\nname = 'G{number}'\ngroup = 'R{number}'\ntype = 'SQL Server Availability Group'\n\
             required-synchronized-secondaries-to-commit = {number}\n"
        );
        for node in 1..=3 {
            text += &format!(
                "[[replica]]\navailability-group = 'G{number}'\nreplica-server-name = 'N{node}'\n\
                 availability-mode = 'SYNCHRONOUS_COMMIT'\nfailover-mode = 'AUTOMATIC'\ncatch-up-time = {}\n",
                number * node
            );
        }
    }
    text
}

proptest! {
    /// A run with every health check also updates every group after each step.
    #[test(thorough)]
    fn skipping_idle_groups_changes_nothing(lines in prop::collection::vec((any_line(), 0..3), 1..9)) {
        let mut now = 0;
        let mut asked = Vec::new();
        for ((line, wait), group) in lines {
            now += wait;
            let line = line.replace("ROLE", &format!("R{group}")).replace("AG", &format!("G{group}"));
            asked.push(RequestedAction { at: Some(format!("{now}s")), ..words(&line) });
        }
        let WhatIfSequence { scenario, .. } = question(&several_groups(), &asked).unwrap().chain;
        let scenario = Scenario { horizon: SimTime::START + Millis::seconds(now + 200), ..scenario };
        let skipping = run::run(&scenario, &mut Nominal);
        let every = run::run_every_poll(&scenario, &mut Nominal);
        prop_assert_eq!(skipping.trace, every.trace);
        prop_assert_eq!(format!("{:?}", skipping.failovers), format!("{:?}", every.failovers));
        prop_assert_eq!(skipping.last.replication, every.last.replication);
    }
}
