//! Many availability groups with faults: they get the answers of one, said once, whatever their names are.

use callboard_tests::changes::TestFolder;
use callboard_tests::many_groups::{PATCH, assert_shortcuts_change_nothing, estate_with_groups};

/// Text of the tables of a group, and what replaces it.
type Fault = (&'static str, &'static str);

const MANUAL: Fault = ("'AUTOMATIC' # N2", "'MANUAL' # N2");
const NO_GRANT: Fault = ("# N2", "# N2\ngranted-to-system = []");
const SUSPENDED: Fault = ("# N2", "# N2\nsynchronization-state = 'NOT SYNCHRONIZING'");
const FAULTS: [Fault; 7] = [
    MANUAL,
    NO_GRANT,
    SUSPENDED,
    ("'AUTOMATIC' # N1", "'MANUAL' # N1"),
    ("owner-node = 'N1'", "owner-node = 'N1'\nfailover-threshold = 0"),
    ("# group", "# group\nrequired-synchronized-secondaries-to-commit = 1"),
    ("# group", "# group\npossible-owners = ['N1']"),
];

/// The groups take the lists of faults in turn.
fn faulty(count: usize, kinds: &[&[Fault]]) -> String {
    const START: &str = "[[group]]\nname = 'G";
    let mut parts = Vec::from_iter(estate_with_groups(count, &[]).split(START).map(str::to_owned));
    for (tables, faults) in parts[1..].iter_mut().zip(kinds.iter().cycle()) {
        faults.iter().for_each(|(old, new)| *tables = tables.replace(old, new));
    }
    parts.join(START)
}

#[test(thorough)]
fn cures_that_are_tried_together_are_those_of_each_group() {
    assert_shortcuts_change_nothing(&faulty(4, &[&[MANUAL], &[FAULTS[3], FAULTS[4]]]), "validate", "");
}

#[test]
#[ignore = "long: in .ci/full"]
fn the_shortcuts_change_nothing_with_any_faults() {
    for (at, one) in FAULTS.into_iter().enumerate() {
        let other = FAULTS[(at + 3) % FAULTS.len()];
        let estate = faulty(8, &[&[one, other], &[one, other], &[one, other], &[one]]);
        for (command, options) in [("report", ""), ("plan", "--change fix")] {
            assert_shortcuts_change_nothing(&estate, command, options);
        }
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn each_of_a_hundred_groups_gets_both_of_its_fixes() {
    let (said, plan) = TestFolder::between(&faulty(100, &[&[MANUAL, NO_GRANT]]), "").plan("--change fix");
    let problems = plan["origin"]["problems"]["mistakes"].as_array().unwrap();
    assert_eq!(problems.iter().filter(|one| one["remedy"] == "change").count(), 200);
    assert!(said.out.contains("2-101  Set N2 to automatic failover in 100 groups"), "{}", said.out);
}

/// Returns what people read about a healthy cluster, and about the same with faults.
fn answers(healthy: &str, faulty: &str, plans: &[&str]) -> Vec<String> {
    let change = TestFolder::between(healthy, faulty);
    let mut texts = Vec::new();
    for options in plans {
        let (said, plan) = change.plan(options);
        let hash = plan["hash"].as_str().unwrap();
        // Manual failover everywhere is a stage of a rolling patch, so this can be a GO.
        let gate = change.run(&format!("gate @plan.json --approved {hash} --current @desired.toml"));
        texts.extend([said.out, change.run("plan @plan.json --format checklist").out, gate.out + &gate.err]);
    }
    let commands = [
        "what-if @desired.toml lose N1",
        "plan @desired.toml --change fix",
        "diff @current.toml @desired.toml",
    ];
    texts.extend(commands.map(|command| change.run(command).out));
    texts
}

/// Gives the roles and the groups other names, which look like the words around them.
fn renamed(estate: &str, count: usize) -> String {
    (1..=count).fold(estate.to_owned(), |text, number| {
        text.replace(&format!("[[group]]\nname = 'G{number}'"), &format!("[[group]]\nname = 'step {number}'"))
            .replace(&format!("\ngroup = 'G{number}'"), &format!("\ngroup = 'step {number}'"))
            .replace(&format!("'G{number}'"), &format!("'of N{number} (x)'"))
    })
}

fn assert_names_change_no_length(count: usize, faults: &[Fault], plans: &[&str]) {
    let [healthy, faulty] = [estate_with_groups(count, &[]), faulty(count, &[faults])];
    let with_other_names = answers(&renamed(&healthy, count), &renamed(&faulty, count), plans);
    // A list of names in T-SQL is wrapped by its width.
    let length = |text: &str| text.split("```").step_by(2).flat_map(str::lines).count();
    for (plain, other) in answers(&healthy, &faulty, plans).iter().zip(&with_other_names) {
        assert!(!plain.is_empty());
        assert_eq!(length(plain), length(other), "{plain}\n{other}");
    }
}

#[test(thorough)]
fn other_names_change_the_length_of_no_answer() {
    assert_names_change_no_length(3, &[MANUAL], &["--change dr-test --to N3"]);
}

#[test]
#[ignore = "long: in .ci/full"]
fn other_names_change_the_length_of_no_answer_with_any_fault() {
    for fault in FAULTS {
        assert_names_change_no_length(6, &[MANUAL, fault], &["--change dr-test --to N3", PATCH]);
    }
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_every_command_says_once_what_holds_for_all_groups() {
    let texts =
        answers(&estate_with_groups(11, &[]), &faulty(11, &[&[MANUAL, NO_GRANT]]), &["--change dr-test"]);
    let [_, checklist, gate, what_if, fix, diff] = &texts[..] else { panic!("{texts:?}") };
    assert!(gate.contains("likewise for the other 10 groups") && !gate.contains("G7"), "{gate}");
    for text in [what_if, fix, diff] {
        assert!(
            text.contains("the 11 groups") && !text.contains("G7") && !text.contains("more (-v)"),
            "{text}"
        );
    }
    assert!(checklist.find("[G2] FAILOVER").unwrap() < checklist.find("[G10] FAILOVER").unwrap());
}

#[test(thorough)]
fn groups_with_suspended_databases_of_their_own_are_one_problem_and_one_row() {
    let estate = (1..=3).fold(faulty(3, &[&[SUSPENDED]]), |text, number| {
        text.replacen(
            "# N2",
            &format!("\nsuspend-reason = 'SUSPEND_FROM_USER'\nsuspended-databases = ['D{number}']"),
            1,
        )
    });
    let change = TestFolder::between(&estate, "");
    let shown = change.plan("--change fix").0.out;
    assert!(shown.contains("replica N2 of G1, G2 and G3 is not synchronizing"), "{shown}");
    assert!(shown.contains("1-3  Resume data movement of 3 groups on N2"), "{shown}");
    let checklist = change.run("plan @plan.json --format checklist").out;
    assert!(checklist.contains("ALTER DATABASE [D3] SET HADR RESUME"), "{checklist}");
}

#[test]
fn a_group_whose_problem_differs_is_not_folded() {
    let change = TestFolder::between(&faulty(3, &[&[MANUAL], &[FAULTS[3]]]), "");
    let shown = change.run("what-if @current.toml lose N1").out;
    for fix in ["set replica N2 of G1 and G3 to automatic", "set replica N1 of G2 to automatic"] {
        assert!(shown.contains(fix), "{shown}");
    }
}
