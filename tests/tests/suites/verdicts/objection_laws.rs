//! With each kind of objection on the second and on the third node, all five commands answer as its row says.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

use callboard_sim::impact::readiness::{ConditionState, Gravity, Listing, Meaning, Objection, Occasion};
use callboard_sim::verdict::diagnosis::grid::Grid;
use callboard_tests::Overlay;
use callboard_tests::changes::Change;
use callboard_tests::flaws::ask;
use callboard_tests::three_nodes::Layout::{self, Group, Instance};
use callboard_tests::three_nodes::{CALL, SSIS_CLIENT};
use callboard_validator::check;

/// One way to raise an objection. In `fault`, NODE is the target and OTHER is the other secondary node.
struct Case {
    layout: Layout,
    /// A patch that leaves the cluster sound.
    setup: &'static str,
    fault: String,
    is_raised: fn(&Objection) -> bool,
}

/// Defines `cases` from rows of the form `pattern => [(layout, setup, fault), ...]`. The patterns must be exhaustive.
macro_rules! cases {
    ($($pattern:pat => [$(($layout:expr, $setup:expr, $fault:expr)),* $(,)?],)*) => {
        fn cases() -> Vec<Case> {
            use Objection::*;
            let _has_each_kind = |objection: &Objection| match objection { $($pattern => (),)* };
            vec![$($(Case {
                layout: $layout, setup: $setup, fault: $fault.to_string(), is_raised: |one| matches!(one, $pattern)
            },)*)*]
        }
    };
}

cases! {
    NodeDown => [(Group, "", node("state = 'Down'")), (Instance, "", node("state = 'Down'"))],
    NodePaused => [(Group, "", node("state = 'Paused'")), (Instance, "", node("state = 'Paused'"))],
    NotPossibleOwner => [(Instance, "", "resource = [{ name = 'Disk S', possible-owners = ['N1', 'OTHER'] }]")],
    NoAddress => [(Instance, ONE_NETWORK, OTHER_SUBNET)],
    Unread(..) => [(Group, "", replica("unknown = ['synchronization-state']"))],
    Unfit(..) => [
        (Group, "", replica("granted-to-system = []")),
        (Group, "", "resource = [{ name = 'ORDLSN', possible-owners = ['N1', 'OTHER'] }]"),
        (Group, "", OTHER_SUBNET),
    ],
    ManualFailover => [(Group, ALL_AUTOMATIC, replica("failover-mode = 'MANUAL'"))],
    Asynchronous => [(Group, ALL_AUTOMATIC, replica("failover-mode = 'MANUAL', availability-mode = 'ASYNCHRONOUS_COMMIT'"))],
    Flaw(..) => [
        (Instance, "", service("MSSQLSERVER", r"missing-folders = ['T:\TempDB']")),
        (Instance, "", r"resource = [{ name = 'SQL Server', data-folders = ['X:\Data'] }]"),
        (Instance, "", service("MSSQLSERVER", "certificate = 'expired'")),
        (Group, "", replica("lacks-clr = ['Orders']")),
    ],
    NoRestart(_) => [(Group, "", service("MSSQLSERVER", "start-type = 'Automatic', certificate = 'no-private-key'"))],
    NoService(_) => [(Instance, "", service("MsDtsServer130", "start-type = 'Disabled'"))],
    NotSynchronized => [(Group, "", replica("synchronization-state = 'NOT SYNCHRONIZING'"))],
    LongRedo(_) => [(Group, "", replica("redo-time = 2400"))],
    Gaps(_) => [(Group, "", object("kind = 'login', missing-on = ['NODE']"))],
    JobsDisabled(_) => [(Group, "", object("kind = 'job', disabled-on = ['NODE']"))],
    OtherDifferences(_) => [(Group, "", object("kind = 'login', needed = false, missing-on = ['NODE']"))],
    OutOfReach => [(Group, "", "platform = 'azure'"), (Instance, "", "platform = 'azure'")],
    NoListener => [(Group, "", NO_LISTENER)],
    DirectClients => [(Group, "", "direct-client = [{ availability-group = 'Orders AG', host = 'APP3', connects-to = 'N1' }]")],
    OtherListenerAccount => [(Group, "", replica(r"account = 'CONTOSO\svc-two'"))],
    NewerVersion => [(Group, "", replica("sql-server = '2022'"))],
    WrongConfiguration(_) => [(Instance, NO_CHECKPOINT, node("registry = 'shipped:estates/k2/default.reg'"))],
    ClientsRefused => [
        (Group, CALL, replica(r"account = 'CONTOSO\svc-two'")),
        (Instance, SSIS_CLIENT, node("dcom-access = []")),
    ],
    // It takes SSIS outside the cluster: see the transcript `several-faults`.
    PackagesUnserved(_) => [],
    // These belong to no target, and have a test of their own below.
    NoQuorum | StaysOffline => [],
}

const ALL_AUTOMATIC: &str = "replica = [{ name = 'N3', failover-mode = 'AUTOMATIC' }]";
const NO_CHECKPOINT: &str = "checkpoint = false";
const ONE_NETWORK: &str = "network = [{ name = 'Main network', nodes = ['N1', 'N2', 'N3'] }]
    node = [{ name = 'N1', subnet = '192.0.2.0/24' }, { name = 'N2', subnet = '192.0.2.0/24' }, { name = 'N3', subnet = '192.0.2.0/24' }]
    resource = [{ name = 'SQL IP', network = 'Main network' }]";
const OTHER_SUBNET: &str = "node = [{ name = 'NODE', subnet = '198.51.100.0/24' }]
    network = [{ name = 'Main network', nodes = ['N1', 'OTHER'] }, { name = 'Far network', nodes = ['NODE'] }]";
const NO_LISTENER: &str =
    "resource = [{ name = 'ORDLSN', remove = true }, { name = 'Orders IP Main', remove = true },
    { name = 'Orders AG', depends-on = false }]";

fn node(keys: &str) -> String {
    format!("node = [{{ name = 'NODE', {keys} }}]")
}

fn service(name: &str, keys: &str) -> String {
    node(&format!("service = [{{ name = '{name}', {keys} }}]"))
}

fn replica(keys: &str) -> String {
    format!("replica = [{{ name = 'NODE', {keys} }}]")
}

fn object(keys: &str) -> String {
    format!("server-object = [{{ name = 'app', availability-group = 'Orders AG', {keys} }}]")
}

/// The files of one case: `current` and `desired` are sound, and `faulty` and `faulty-moved` are not.
struct Trial {
    files: Change,
    role: &'static str,
    node: &'static str,
    title: String,
    wrong: Vec<String>,
}

impl Trial {
    fn new(layout: Layout, setup: &str, fault: &str, node: &'static str) -> Trial {
        let fault = fault.replace("NODE", node).replace("OTHER", if node == "N2" { "N3" } else { "N2" });
        let moved = layout.moved_to(node);
        let files = Change::between(&layout.with(&[setup]), &layout.with(&[setup, &moved]));
        files.write("faulty.toml", &layout.with(&[setup, &fault]));
        files.write("faulty-moved.toml", &layout.with(&[setup, &fault, &moved]));
        Trial {
            files,
            role: layout.role(),
            node,
            title: format!("{layout:?} on {node} with {fault}"),
            wrong: Vec::new(),
        }
    }

    fn find(&self, is_raised: fn(&Objection) -> bool) -> Option<Objection> {
        let text = self.files.read("faulty.toml").replace("shipped:", "scenarios/");
        let files = Overlay([("faulty.toml".to_owned(), text.into_bytes())].into());
        let estate = check::estate(&files, "faulty.toml").estate?;
        let role = estate.groups.find(|one| one.name == self.role)?;
        let node = estate.cluster.nodes.find(|one| one.name == self.node)?;
        Grid::new(&estate).row(role, node).objections.into_iter().find(is_raised)
    }

    /// Runs a command, whose answer must begin with one of the words.
    fn expect(&mut self, line: &str, words: &[&str]) -> u8 {
        let said = self.files.run(line);
        if !words
            .iter()
            .any(|word| said.out.starts_with(word) || said.err.contains(word) && said.out.is_empty())
        {
            self.wrong
                .push(format!("{}\n`{line}` should be {words:?}\n{}{}", self.title, said.out, said.err));
        }
        said.code
    }

    fn check_change(
        &mut self,
        question: &str,
        [sound, faulty]: [&str; 2],
        meaning: Meaning,
        occasion: Occasion,
    ) {
        let gravity = meaning.on(occasion);
        // Any changed setting makes a plan stale, however harmless it is.
        let (asked, planned, gated): (_, _, &[&str]) = match gravity {
            Gravity::Harm => ("NO ", "NOT READY", &["No go"]),
            Gravity::Doubt => ("UNKNOWN", "UNKNOWN", &["No go"]),
            Gravity::Caution if meaning.needs_approval => ("YES", "READY", &["No go"]),
            Gravity::Caution | Gravity::Irrelevant => ("YES", "READY", &["GO", "The cluster has changed"]),
        };
        self.expect(&format!("what-if @faulty.toml {question}"), &[asked]);
        // A desired estate with a role on a node that is down is refused before it is planned.
        let code = self.expect(&format!("plan @faulty.toml {faulty}"), &[planned, "which is down"]);
        if (code != 0) != (gravity == Gravity::Harm) {
            self.wrong.push(format!("{}: the plan exits with {code}", self.title));
        }
        let (said, plan) = self.files.plan(sound);
        assert_eq!(said.code, 0, "{}: {}", self.title, said.out);
        self.expect(
            &format!("gate @plan.json --approved {} --current @faulty.toml", plan["hash"].as_str().unwrap()),
            gated,
        );
    }

    fn check_report(&mut self, meaning: Meaning) {
        const PROBLEM: &[&str] = &["FIX NEEDED"];
        const NO_PROBLEM: &[&str] = &["NOTHING TO FIX"];
        let words = match (meaning.report, meaning.state) {
            (Listing::UnfitTarget | Listing::Problem, _) => PROBLEM,
            (Listing::Warning, _) => NO_PROBLEM,
            (Listing::Defect, ConditionState::Unknown) => &["UNKNOWN"],
            (Listing::Defect, _) => &["BROKEN NOW"],
            (Listing::WhereFailureLeads, _) => {
                match ask(&self.files, "what-if @faulty.toml lose N1")["answer"]["verdict"].as_str() {
                    Some("no") => PROBLEM,
                    Some("unknown") => &["UNKNOWN", "FIX NEEDED"],
                    _ => NO_PROBLEM,
                }
            }
        };
        self.expect("report @faulty.toml -o @page.html", words);
    }

    fn check(&mut self, objection: &Objection) {
        let meaning = objection.meaning();
        let mut question = format!("failover {} to {}", self.role, self.node);
        if *objection == Objection::Asynchronous {
            question.insert_str(
                0,
                &format!(
                    "set Orders node={} property=availability-mode value=SYNCHRONOUS_COMMIT then ",
                    self.node
                ),
            );
        }
        self.check_change(&question, ["", "@faulty-moved.toml"], meaning, Occasion::PlannedMove);
        if meaning.restart > Gravity::Irrelevant {
            self.check_change(
                &format!("patch {}", self.node),
                ["--change patch"; 2],
                meaning,
                Occasion::Restart,
            );
        }
        self.check_report(meaning);
        let compared: &[&str] = match meaning.diff {
            Gravity::Harm => &["WORSE", "PARTLY WORSE"],
            Gravity::Doubt => &["UNKNOWN"],
            Gravity::Caution | Gravity::Irrelevant => &["DIFFERENT", "SAME", "BETTER"],
        };
        self.expect("diff @current.toml @faulty.toml", compared);
    }
}

fn check_all(node: &'static str) {
    let stride = if cfg!(feature = "thorough") { 1 } else { 10 };
    let mut wrong = Vec::new();
    for (number, Case { layout, setup, fault, is_raised }) in cases().into_iter().rev().enumerate() {
        // Most faults block a plan for a second reason too. A long redo does so only as an objection.
        if number % stride != 0 && !fault.contains("redo-time") {
            continue;
        }
        let mut trial = Trial::new(layout, setup, &fault, node);
        match trial.find(is_raised) {
            Some(objection) => trial.check(&objection),
            None => wrong.push(format!(
                "{} raises no objection\n{}",
                trial.title,
                trial.files.run("validate @faulty.toml").out
            )),
        }
        wrong.append(&mut trial.wrong);
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n=====\n"));
}

#[test]
fn each_objection_to_the_second_node_gets_the_answers_of_its_row() {
    check_all("N2");
}

#[test]
fn each_objection_to_the_third_node_gets_the_answers_of_its_row() {
    check_all("N3");
}

#[test]
fn what_only_the_loss_of_the_owner_shows_is_a_problem_and_stops_no_move() {
    let only_vote = "quorum = false
        resource = [{ name = 'Witness', remove = true }]
        node = [{ name = 'N2', node-weight = 0 }, { name = 'N3', node-weight = 0 }]";
    let no_start = "group = [{ name = 'SQLG', priority = 0 }]";
    for (objection, layout, fault) in
        [(Objection::NoQuorum, Group, only_vote), (Objection::StaysOffline, Instance, no_start)]
    {
        let mut trial = Trial::new(layout, "", fault, "N2");
        trial.expect("what-if @faulty.toml lose N1", &["NO "]);
        trial.check(&objection);
        assert!(trial.wrong.is_empty(), "{}", trial.wrong.join("\n=====\n"));
    }
}
