//! Each fault of the catalogue, on the owner, the target and a third node, has the weight and the fix of its row, and
//! `report --since`, `diff` and `gate` all notice it.

use std::collections::BTreeMap;

use callboard_tests::changes::TestFolder;
use callboard_tests::drawn::sample;
use callboard_tests::faults::{Fault, Weight, cluster, has_words};
use callboard_tests::layouts::Layout;
use callboard_tests::plans::approve;
use callboard_tests::weeks::Week;

/// A sound cluster with its report, and with approved plans for a move to N2 and for a patch.
struct Approved {
    files: TestFolder,
    move_gate: String,
    patch_gate: Option<String>,
}

impl Approved {
    fn before(fault: &Fault) -> Approved {
        let files =
            TestFolder::between(&cluster(&[fault], &[]), &cluster(&[fault], &[&fault.layout.moved_to("N2")]));
        Week::first(&files, "current.toml").unwrap();
        let move_gate = approve(&files, "move", "@current.toml @desired.toml");
        let patch_gate =
            (!fault.has_no_patch).then(|| approve(&files, "patch", "@current.toml --change patch"));
        if fault.has_no_patch {
            assert_eq!(files.plan("--change patch").0.code, 1, "{} has a patch", fault.name);
        }
        Approved { files, move_gate, patch_gate }
    }

    /// Returns each answer that does not fit the row of a fault.
    fn check(&self, fault: &Fault) -> Vec<String> {
        let files = &self.files;
        files.write("faulty.toml", &cluster(&[fault], &[&fault.patch]));
        let mut wrong = Vec::from_iter(check_report(files, fault));
        if !fault.is_problem() {
            return wrong;
        }
        let week = Week::since(files, "current.toml", "faulty.toml");
        if week.code != 1 || week.texts("new").is_empty() {
            wrong.push(format!("--since finds nothing new\n{}", week.lines));
        }
        let diff = files.run("diff @current.toml @faulty.toml").out;
        if !diff.starts_with("WORSE") && !diff.starts_with("PARTLY WORSE") {
            wrong.push(format!("diff does not call it worse\n{diff}"));
        }
        wrong.extend(check_gate(files, &self.move_gate, fault));
        let unnamed = self.patch_gate.as_ref().and_then(|gate| check_gate(files, gate, fault));
        if !fault.matches_patch_in.contains(&fault.layout) {
            wrong.extend(unnamed);
        } else if !unnamed
            .is_some_and(|text| text.contains("next is step") && !text.contains("next is step 1 "))
        {
            wrong.push(format!("it matches no step of the patch of {:?}", fault.layout));
        }
        wrong
    }
}

fn check_report(files: &TestFolder, fault: &Fault) -> Option<String> {
    let word = match fault.weight {
        Weight::None | Weight::Warning => "NOTHING TO FIX",
        Weight::Doubt => "UNKNOWN",
        Weight::Problem => "FIX NEEDED",
        Weight::Broken => "BROKEN NOW",
    };
    let report = files.run("report @faulty.toml -v -o @page.html").out;
    let is_fault = fault.weight != Weight::None;
    // The advice on a warning is that of its rule.
    let has_fix = || {
        has_words(&report, &fault.fix)
            || !fault.is_problem() && has_words(&files.run("validate @faulty.toml -v").out, &fault.fix)
    };
    let holds =
        report.starts_with(word) && fault.is_named_in(&report) == is_fault && (!is_fault || has_fix());
    (!holds).then(|| format!("report should say {word}, `{}` and `{}`\n{report}", fault.words, fault.fix))
}

fn check_gate(files: &TestFolder, gate: &str, fault: &Fault) -> Option<String> {
    let said = files.run(&format!("{gate} @faulty.toml"));
    let text = said.out + &said.err;
    // A paused node and a replica mode are stated once, as a difference from the plan.
    let is_difference = |line: &str| {
        line.contains(&format!(" {}", fault.node))
            && line.contains(": should be ")
            && (line.ends_with(", is Paused") || line.ends_with(" and MANUAL"))
    };
    let is_named = fault.is_named_in(&text) || text.lines().any(is_difference);
    (!is_named || text.contains("not checked when"))
        .then(|| format!("{gate} does not name it as new\n{text}"))
}

fn assert_law(faults: &[Fault]) {
    let mut sound = BTreeMap::new();
    let mut wrong = Vec::new();
    for fault in faults {
        let approved = sound.entry(cluster(&[fault], &[])).or_insert_with(|| Approved::before(fault));
        wrong.extend(
            approved.check(fault).iter().map(|what| format!("{} on {}: {what}", fault.name, fault.node)),
        );
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n=====\n"));
}

#[test]
fn every_command_notices_a_fault_of_the_owner() {
    let mut faults = Fault::on_each_node(Layout::Group);
    faults.retain(|one| one.node == "N1" && one.is_problem());
    assert_law(&sample(1, faults, 1));
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_command_notices_each_fault_of_a_group_on_each_node() {
    assert_law(&Fault::on_each_node(Layout::Group));
}

#[test]
#[ignore = "long: in .ci/full"]
fn every_command_notices_each_fault_of_an_instance_on_each_node() {
    assert_law(&Fault::on_each_node(Layout::Instance));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_every_command_notices_each_fault_of_a_cluster_with_two_roles() {
    assert_law(&Fault::of(&Layout::COLLECTABLE));
}

/// A cluster is not swept unasked above 5,000 nodes times resources.
fn assert_named_in_large_cluster(faults: &[Fault]) {
    let idle =
        Vec::from_iter((0..1_700).map(|at| {
            format!("{{ name = 'Spare {at}', type = 'Physical Disk', group = 'Available Storage' }}")
        }));
    let ballast = format!(
        "group = [{{ name = 'Available Storage', owner-node = 'N1' }}]\nresource = [{}]",
        idle.join(", ")
    );
    let mut wrong = Vec::new();
    for alike in faults.chunk_by(|one, next| one.layout == next.layout && one.setup == next.setup) {
        let with = |patch: &str| cluster(&[&alike[0]], &[&ballast, patch]);
        let files = TestFolder::between(&with(""), &with(""));
        let gate = approve(&files, "plan", "@current.toml @desired.toml");
        for fault in alike {
            files.write("faulty.toml", &with(&fault.patch));
            // Only a sweep shows that a setting is wrong, but the plan is refused with its name.
            let unnamed = check_gate(&files, &gate, fault)
                .filter(|text| fault.flaw().is_some() || !text.contains(": should be "));
            wrong.extend(unnamed.map(|what| format!("{} on {}: {what}", fault.name, fault.node)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n=====\n"));
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_gate_names_problems_of_a_large_cluster() {
    let mut faults = Fault::of(&[Layout::Group]);
    faults.retain(|one| ["database-suspect", "lockout", "required secondaries"].contains(&one.name.as_str()));
    assert_named_in_large_cluster(&faults);
}

#[test]
#[ignore = "long: in .ci/full"]
fn gate_names_each_problem_of_a_large_cluster() {
    let faults = Layout::THREE_NODES.into_iter().flat_map(Fault::on_each_node);
    assert_named_in_large_cluster(&Vec::from_iter(faults.filter(Fault::is_problem)));
}
