//! Estates with many availability groups, of which some differ from the rest.

use std::fmt::Write;
use std::process::Command;

use crate::changes::TestFolder;
use crate::program;

/// What makes a group odd: text of its tables, and what replaces it.
pub const ODDITIES: [(&str, &str); 8] = [
    ("owner-node = 'N1'", "owner-node = 'N2'"),
    ("'AUTOMATIC' # N2", "'MANUAL'"),
    ("# group", "required-synchronized-secondaries-to-commit = 1"),
    ("# group", "online-time = '40s'"),
    ("# N2", "\ncatch-up-time = 300"),
    ("# N3", "\nsynchronization-state = 'NOT SYNCHRONIZING'"),
    ("# N2", "\ngranted-to-system = []"),
    ("owner-node = 'N1'", "owner-node = 'N1'\npriority = 'High'"),
];

/// The options of a rolling patch.
pub const PATCH: &str = "--change patch --since 2026-01-01T00:00:00Z";

/// Three replicas of each group, with the gaps that the query leaves. `odd` has numbers of groups and oddities.
pub fn estate_with_groups(count: usize, odd: &[(usize, usize)]) -> String {
    let mut text = "windows-server = '2022'\nsql-server = '2022'\nquorum.quorum-resource = 'Witness'
        cluster = { name = 'CLU', unknown = ['dynamic-quorum'] }
        node = [{ name = 'N1' }, { name = 'N2' }, { name = 'N3', node-weight = 0, unknown = ['service'] }]
        [[group]]\nname = 'Cluster Group'\nunknown = ['owner-node']
        [[resource]]\nname = 'Witness'\ntype = 'Cloud Witness'\ngroup = 'Cluster Group'\n"
        .to_owned();
    for number in 1..=count {
        let mut tables = format!(
            "[[group]]\nname = 'G{number}'\nowner-node = 'N1'\nunknown = ['anti-affinity-class-names']
             [[resource]]\nname = 'G{number}'\ntype = 'SQL Server Availability Group'\ngroup = 'G{number}'
             databases = ['D{number}']\n# group\n"
        );
        for (node, commit, failover) in
            [("N1", "", "AUTOMATIC"), ("N2", "", "AUTOMATIC"), ("N3", "A", "MANUAL")]
        {
            writeln!(
                tables,
                "[[replica]]\navailability-group = 'G{number}'\nreplica-server-name = '{node}'
                 availability-mode = '{commit}SYNCHRONOUS_COMMIT'\nfailover-mode = '{failover}' # {node}"
            )
            .unwrap();
        }
        if let Some((_, oddity)) = odd.iter().find(|(group, _)| *group == number) {
            tables = tables.replace(ODDITIES[*oddity].0, ODDITIES[*oddity].1);
        }
        text += &tables;
    }
    text
}

/// Asserts that a command gives the same result with `CALLBOARD_NO_SHORTCUTS`.
pub fn assert_shortcuts_change_nothing(estate: &str, command: &str, options: &str) {
    assert_same_without_shortcuts(estate, command, &Vec::from_iter(options.split_whitespace()));
}

/// The same for the plan that leads to a desired estate.
pub fn assert_shortcuts_change_no_plan(current: &str, desired: &str) {
    let change = TestFolder::between("", desired);
    assert_same_without_shortcuts(current, "plan", &[&change.path("desired.toml")]);
}

fn assert_same_without_shortcuts(estate: &str, command: &str, options: &[&str]) {
    let change = TestFolder::between(estate, "");
    let [quick, full] = [None, Some(("CALLBOARD_NO_SHORTCUTS", "1"))].map(|variable| {
        let mut call = Command::new(program());
        call.args([command, &change.path("current.toml"), "--format=json"]).args(options);
        let done = call.envs(variable).output().unwrap();
        assert!(!done.stdout.is_empty(), "{}", String::from_utf8_lossy(&done.stderr));
        String::from_utf8(done.stdout).unwrap()
    });
    let difference = quick.lines().zip(full.lines()).filter(|(one, other)| one != other).last();
    assert_eq!(difference, None, "{command} {options:?} of\n{estate}");
}
