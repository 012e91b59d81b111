//! With each kind of objection on the second and on the third node, all five commands answer as its row says.

use callboard_sim::impact::readiness::{ConditionState, Gravity, Listing, Meaning, Objection, Occasion};
use callboard_sim::model::flaw::FlawKind;
use callboard_sim::verdict::diagnosis::grid::Grid;
use callboard_tests::Overlay;
use callboard_tests::changes::TestFolder;
use callboard_tests::drawn::sample;
use callboard_tests::faults::Fault;
use callboard_tests::flaws::ask;
use callboard_tests::layouts::Layout::{self, Group, Instance};
use callboard_tests::layouts::{CALL, SSIS_CLIENT};
use callboard_validator::check;

use self::Plan::{Current, Stale};

/// What a fault makes of a plan for the sound cluster. Any changed setting makes it stale, however harmless it is.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Plan {
    Current,
    Stale,
}

/// One way to raise an objection. In `fault`, NODE is the target and OTHER is the other secondary node.
struct Case {
    layout: Layout,
    /// A patch that leaves the cluster sound.
    setup: &'static str,
    fault: String,
    plan: Plan,
    is_raised: fn(&Objection) -> bool,
}

/// Defines `cases` from rows of the form `pattern => [(layout, setup, fault, plan), ...]`. The patterns must be exhaustive.
macro_rules! cases {
    ($($pattern:pat => [$(($layout:expr, $setup:expr, $fault:expr, $plan:expr)),* $(,)?],)*) => {
        fn cases() -> Vec<Case> {
            use Objection::*;
            let _has_each_kind = |objection: &Objection| match objection { $($pattern => (),)* };
            vec![$($(Case {
                layout: $layout, setup: $setup, fault: $fault.to_string(), plan: $plan,
                is_raised: |one| matches!(one, $pattern)
            },)*)*]
        }
    };
}

cases! {
    NodeDown => [(Group, "", node("state = 'Down'"), Stale), (Instance, "", node("state = 'Down'"), Stale)],
    NodePaused => [(Group, "", node("state = 'Paused'"), Stale), (Instance, "", node("state = 'Paused'"), Stale)],
    NotPossibleOwner => [(Instance, "", "resource = [{ name = 'Disk S', possible-owners = ['N1', 'OTHER'] }]", Stale)],
    NoAddress => [(Instance, ONE_NETWORK, OTHER_SUBNET, Stale)],
    Unread(..) => [(Group, "", replica("unknown = ['synchronization-state']"), Current)],
    Unfit(..) => [
        (Group, "", replica("granted-to-system = []"), Current),
        (Group, "", "resource = [{ name = 'ORDLSN', possible-owners = ['N1', 'OTHER'] }]", Stale),
        (Group, "", OTHER_SUBNET, Stale),
    ],
    ManualFailover => [(Group, ALL_AUTOMATIC, replica("failover-mode = 'MANUAL'"), Stale)],
    Asynchronous => [(Group, ALL_AUTOMATIC, replica("failover-mode = 'MANUAL', availability-mode = 'ASYNCHRONOUS_COMMIT'"), Stale)],
    // `check_flaws` has every kind, on the second node.
    Flaw(..) => [
        (Instance, "", service("MSSQLSERVER", r"missing-folders = ['T:\TempDB']"), Current),
        (Instance, "", r"resource = [{ name = 'SQL Server', data-folders = ['X:\Data'] }]", Current),
        (Instance, "", service("MSSQLSERVER", "certificate = 'expired'"), Current),
        (Group, "", replica("lacks-clr = ['Orders']"), Current),
    ],
    NoRestart(_) => [(Group, "", service("MSSQLSERVER", "start-type = 'Automatic', certificate = 'no-private-key'"), Current)],
    NoService(_) => [(Instance, "", service("MsDtsServer130", "start-type = 'Disabled'"), Stale)],
    NotSynchronized => [(Group, "", replica("synchronization-state = 'NOT SYNCHRONIZING'"), Current)],
    LongRedo(_) => [(Group, "", replica("redo-time = 2400"), Current)],
    Gaps(_) => [(Group, "", object("kind = 'login', missing-on = ['NODE']"), Current)],
    JobsDisabled(_) => [(Group, "", object("kind = 'job', disabled-on = ['NODE']"), Current)],
    OtherDifferences(_) => [(Group, "", object("kind = 'login', needed = false, missing-on = ['NODE']"), Current)],
    OutOfReach => [(Group, "", "platform = 'azure'", Current), (Instance, "", "platform = 'azure'", Current)],
    NoListener => [(Group, "", NO_LISTENER, Stale)],
    DirectClients => [(Group, "", "direct-client = [{ availability-group = 'Orders AG', host = 'APP3', connects-to = 'N1' }]", Current)],
    // Where the holder of the SPN was read, it is a finding: see the transcript `hop-fixes`.
    OtherListenerAccount => [(Group, "directory.account = [{ name = 'svc-sql', remove = true }]", replica(r"account = 'CONTOSO\svc-two'"), Current)],
    NewerVersion => [(Group, "", replica("sql-server = '2022'"), Current)],
    WrongConfiguration(_) => [(Instance, NO_CHECKPOINT, node("registry = 'shipped:estates/k2/default.reg'"), Stale)],
    ClientsRefused => [
        (Group, CALL, replica(r"account = 'CONTOSO\svc-two'"), Current),
        (Instance, SSIS_CLIENT, node("dcom-access = []"), Current),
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
    files: TestFolder,
    role: &'static str,
    node: &'static str,
    title: String,
    plan: Plan,
    wrong: Vec<String>,
}

impl Trial {
    fn new(layout: Layout, [common, setup]: [&str; 2], fault: &str, plan: Plan, node: &'static str) -> Trial {
        let fault = fault.replace("NODE", node).replace("OTHER", if node == "N2" { "N3" } else { "N2" });
        let moved = layout.moved_to(node);
        let files =
            TestFolder::between(&layout.with(&[common, setup]), &layout.with(&[common, setup, &moved]));
        files.write("faulty.toml", &layout.with(&[common, setup, &fault]));
        files.write("faulty-moved.toml", &layout.with(&[common, setup, &fault, &moved]));
        Trial {
            files,
            role: layout.role(),
            node,
            title: format!("{layout:?} on {node} with {fault}"),
            plan,
            wrong: Vec::new(),
        }
    }

    fn find(&self, is_raised: impl Fn(&Objection) -> bool) -> Option<Objection> {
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
        let (asked, planned, gated) = match gravity {
            Gravity::Harm => ("NO ", "NOT READY", "No go"),
            Gravity::Doubt => ("UNKNOWN", "UNKNOWN", "No go"),
            Gravity::Caution if meaning.needs_approval => ("YES", "READY", "No go"),
            Gravity::Caution | Gravity::Irrelevant => ("YES", "READY", "GO"),
        };
        let is = |kind: FlawKind| meaning.keyword == kind.info().keyword;
        // The move would leave every other node with an older version, which blocks its plan.
        let planned = if is(FlawKind::NewerVersion) { "NOT READY" } else { planned };
        let goes = gated == "GO";
        let gated =
            if is(FlawKind::NodeNotRead) { "the export lacks facts that the plan had" } else { gated };
        self.expect(&format!("what-if @faulty.toml {question}"), &[asked]);
        // A desired estate with a role on a node that is down is refused before it is planned.
        let code = self.expect(&format!("plan @faulty.toml {faulty}"), &[planned, "which is down"]);
        if (code != 0) != (planned == "NOT READY") {
            self.wrong.push(format!("{}: the plan exits with {code}", self.title));
        }
        let (said, plan) = self.files.plan(sound);
        assert_eq!(said.code, 0, "{}: {}", self.title, said.out);
        let line =
            format!("gate @plan.json --approved {} --current @faulty.toml", plan["hash"].as_str().unwrap());
        let said = self.files.run(&line);
        let text = said.out + &said.err;
        let is_stale = text.contains("The cluster has changed");
        if is_stale != (self.plan == Stale)
            || !is_stale && !text.contains(gated)
            || (said.code == 0) != (!is_stale && goes)
        {
            self.wrong.push(format!(
                "{}\nthe plan should be {:?}, and else {gated}\n{text}",
                self.title, self.plan
            ));
        }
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
    let stride = if cfg!(thorough) { 1 } else { 10 };
    let mut wrong = Vec::new();
    for (number, Case { layout, setup, fault, plan, is_raised }) in cases().into_iter().rev().enumerate() {
        // Most faults block a plan for a second reason too. A long redo does so only as an objection.
        if number % stride != 0 && !fault.contains("redo-time") {
            continue;
        }
        let mut trial = Trial::new(layout, ["", setup], &fault, plan, node);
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

#[test(thorough)]
fn each_objection_to_the_second_node_gets_the_answers_of_its_row() {
    check_all("N2");
}

#[test(thorough)]
fn each_objection_to_the_third_node_gets_the_answers_of_its_row() {
    check_all("N3");
}

fn check_flaws(count: usize) {
    let flaws = Fault::of(&Layout::THREE_NODES).into_iter().filter(|one| one.flaw().is_some());
    let mut wrong = Vec::new();
    for fault in sample(1, flaws.collect(), count) {
        let plan = if fault.makes_plan_stale.unwrap() { Stale } else { Current };
        let mut trial =
            Trial::new(fault.layout, [&fault.layout.setup(), &fault.setup], &fault.patch, plan, "N2");
        match trial.find(|one| one.flaw().map(|flaw| flaw.kind) == fault.flaw()) {
            Some(objection) if fault.node == trial.node => trial.check(&objection),
            Some(_) => wrong.push(format!("{} needs no `usual-node`", fault.name)),
            // No move meets a flaw that only a primary has. `gate_laws` holds the other commands to it.
            None if fault.node != trial.node => {}
            None => wrong.push(format!("{} does not raise {}", trial.title, fault.name)),
        }
        wrong.append(&mut trial.wrong);
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n=====\n"));
}

#[test]
fn each_kind_of_flaw_has_a_case_and_some_get_the_answers_of_their_row() {
    let covered = Vec::from_iter(Fault::of(&Layout::THREE_NODES).iter().filter_map(Fault::flaw));
    let missing = Vec::from_iter(FlawKind::ALL.iter().filter(|kind| !covered.contains(kind)));
    assert!(missing.is_empty(), "add {missing:?} to fixtures/faults.toml");
    check_flaws(2);
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_kind_of_flaw_gets_the_answers_of_its_row() {
    check_flaws(usize::MAX);
}

#[test(thorough)]
fn what_only_the_loss_of_the_owner_shows_is_a_problem_and_stops_no_move() {
    let only_vote = "quorum = false
        resource = [{ name = 'Witness', remove = true }]
        node = [{ name = 'N2', node-weight = 0 }, { name = 'N3', node-weight = 0 }]";
    let no_start = "group = [{ name = 'SQLG', priority = 0 }]";
    for (objection, layout, fault) in
        [(Objection::NoQuorum, Group, only_vote), (Objection::StaysOffline, Instance, no_start)]
    {
        let mut trial = Trial::new(layout, [""; 2], fault, Stale, "N2");
        trial.expect("what-if @faulty.toml lose N1", &["NO "]);
        trial.check(&objection);
        assert!(trial.wrong.is_empty(), "{}", trial.wrong.join("\n=====\n"));
    }
}
