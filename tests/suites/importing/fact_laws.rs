//! However the results of a cluster are saved, named, mixed or damaged, its report shows its fault or says on which
//! server it could not check. A healthy cluster gets no fault, and importing first changes nothing.

use std::fs;

use callboard_tests::changes::TestFolder;
use callboard_tests::drawn;
use callboard_tests::replica_results::cluster_with_replicas;
use callboard_tests::saved_results::{FORMATS, Format, Grid, merged, run_query};
use serde_json::Value;

const TODAY: i64 = 20_000;

/// A text that the report must show, the keys of a server object that has it, and the keys of replica N2.
const FAULTS: [[&str; 3]; 6] = [
    ["billing", "kind = 'login', missing-on = ['N2']", ""],
    ["billing", "kind = 'login', differs-on = ['N2']", ""],
    ["billing", "kind = 'login', disabled-on = ['N2']", ""],
    ["billing", "kind = 'job', missing-on = ['N2']", ""],
    ["Ledger", "kind = 'login'", "synchronization-state = 'NOT SYNCHRONIZING',"],
    ["backed up", "kind = 'login'", "log-backups = [],"],
];

#[derive(Debug, Clone, Copy, PartialEq)]
enum Mishap {
    None,
    OlderResults,
    OnlyAnOldSecondary,
    PartialList,
    NarrowColumns,
    TruncatedFile,
    TwoSteps,
    NewResultOfOneReplica,
}

const MISHAPS: [Mishap; 8] = [
    Mishap::None,
    Mishap::OlderResults,
    Mishap::OnlyAnOldSecondary,
    Mishap::PartialList,
    Mishap::NarrowColumns,
    Mishap::TruncatedFile,
    Mishap::TwoSteps,
    Mishap::NewResultOfOneReplica,
];

struct Genes(std::vec::IntoIter<u8>);

impl Genes {
    fn below(&mut self, limit: usize) -> usize {
        usize::from(self.0.next().unwrap()) % limit
    }
}

fn results(estate: &str, count: usize, day: i64) -> Vec<Vec<Grid>> {
    let change = TestFolder::between(estate, "");
    (1..=count).map(|node| run_query(&change, &format!("N{node}"), "", day)).collect()
}

/// Returns the files of each import. `old` has the fault if `new` does not, and the reverse.
fn spoil(
    mishap: Mishap,
    save: Format,
    mut new: Vec<Vec<Grid>>,
    old: &[Vec<Grid>],
    genes: &mut Genes,
) -> Vec<Vec<String>> {
    let all =
        |results: &[Vec<Grid>]| -> Vec<String> { results.iter().flat_map(|grids| save(grids)).collect() };
    let victim = genes.below(2);
    match mishap {
        Mishap::None => {}
        Mishap::OlderResults => new.extend_from_slice(old),
        Mishap::OnlyAnOldSecondary => new[1].clone_from(&old[1]),
        Mishap::PartialList => {
            let list = format!("SqlInstance : N{}\nName        : shop\nLoginType   : SqlLogin\n", victim + 1);
            return vec![[all(&new), vec![list]].concat()];
        }
        Mishap::NarrowColumns => {
            let width = 20 + genes.below(22);
            let facts = new[victim].iter_mut().filter(|grid| grid.columns[0] == "read_on");
            facts.flat_map(|grid| &mut grid.rows).flatten().for_each(|cell| cell.truncate(width));
        }
        Mishap::TruncatedFile => {
            let mut files = save(&new.remove(victim));
            let at = genes.below(files.len());
            let length = files[at].len() * genes.below(100) / 100;
            files[at].truncate(length);
            return vec![[all(&new), files].concat()];
        }
        Mishap::TwoSteps => return vec![save(&new.remove(victim)), all(&new)],
        Mishap::NewResultOfOneReplica => return vec![all(old), save(&new[1])],
    }
    vec![all(&new)]
}

fn report(change: &TestFolder, folder: &str) -> Value {
    let said = change.run(&format!("report @{folder} --format json"));
    serde_json::from_str::<Value>(&said.out).unwrap_or_else(|_| panic!("{said:?}"))["answer"].take()
}

/// Returns the lines of the default output that have one of these labels; all if there is none.
fn lines(answer: &Value, labels: &[&str]) -> String {
    let blocks = answer["parts"]["blocks"].as_array().unwrap().iter();
    let lines = blocks.filter_map(|block| block["lines"].as_array()).flatten();
    let lines = lines.filter(|line| labels.is_empty() || labels.iter().any(|label| line["label"] == *label));
    lines.map(|line| format!("{}: {}\n", line["label"], line["text"])).collect::<Vec<_>>().concat()
}

/// Returns how a law is broken, if one is.
fn check(seed: usize, has_fault: bool) -> Option<String> {
    let mut genes = Genes(drawn::bytes(seed as u64, 400).into_iter());
    let (format, save) = FORMATS[seed % FORMATS.len()];
    let mishap = MISHAPS[seed % MISHAPS.len()];
    let count = 2 + genes.below(2);
    let [sign, object, secondary] = FAULTS[genes.below(FAULTS.len())];
    let estates = [
        cluster_with_replicas(count, object.split(',').next().unwrap(), ""),
        cluster_with_replicas(count, object, secondary),
    ];
    let age = if mishap == Mishap::NewResultOfOneReplica { 0 } else { 30 };
    let old = results(&estates[usize::from(!has_fault)], count, TODAY - age);
    let new = results(&estates[usize::from(has_fault)], count, TODAY);
    let imports = spoil(mishap, save, new, &old, &mut genes);

    let change = TestFolder::between("", "");
    for (step, files) in imports.iter().enumerate() {
        fs::create_dir(change.path(&format!("step{step}"))).unwrap();
        for (at, text) in files.iter().enumerate() {
            change.write(&format!("step{step}/{}-{at}.txt", genes.below(100)), text);
        }
        let said = change.run(&format!("import @step{step} -o @prod"));
        assert_eq!(said.code, 0, "seed {seed}: {said:?}");
    }
    let answer = report(&change, "prod");
    let word = answer["parts"]["word"].as_str().unwrap();
    let loses_facts =
        matches!(mishap, Mishap::OnlyAnOldSecondary | Mishap::NarrowColumns | Mishap::TruncatedFile);
    let doubts = lines(&answer, &["caution", "unknown", "not-checked"]);
    let holds = if has_fault {
        word != "NOTHING TO FIX" && lines(&answer, &[]).contains(sign)
            || loses_facts && (doubts.contains("N1") || doubts.contains("N2"))
    } else {
        word == "NOTHING TO FIX" || loses_facts && word == "UNKNOWN"
    };
    let findings =
        |answer: &Value| lines(answer, &["problem", "broken", "warning", "caution", "not-checked"]);
    let is_same = imports.len() > 1 || !has_fault || {
        let direct = report(&change, "step0");
        direct["parts"]["word"] == word && findings(&direct) == findings(&answer)
    };
    (!holds || !is_same).then(|| {
        format!(
            "seed {seed}, {format}, {mishap:?}, fault {has_fault} ({object} {secondary}), same as its files {is_same}: {word}\n{}",
            lines(&answer, &[])
        )
    })
}

fn assert_laws(seeds: std::ops::Range<usize>) {
    let broken: Vec<String> =
        seeds.flat_map(|seed| [check(seed, true), check(seed, false)]).flatten().collect();
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn no_fault_is_lost_or_invented() {
    assert_laws(5..7);
}

#[test(thorough)]
fn an_old_result_without_log_backups_is_no_fault() {
    assert_eq!(check(58, false), None);
}

#[test]
#[ignore = "long: in .ci/full"]
fn no_fault_is_lost_or_invented_with_any_mishap_in_any_format() {
    assert_laws(0..FORMATS.len() * MISHAPS.len());
}

#[test(thorough)]
fn the_results_of_two_clusters_are_split_although_their_groups_have_one_name() {
    let sound = results(&cluster_with_replicas(2, "kind = 'login'", ""), 2, TODAY);
    let mut faulty = results(&cluster_with_replicas(2, FAULTS[0][1], ""), 2, TODAY);
    for cell in faulty.iter_mut().flatten().flat_map(|grid| &mut grid.rows).flatten() {
        if ["N1", "N2", "CLU"].contains(&cell.as_str()) {
            cell.push('B');
        } else if cell.ends_with('$') {
            // The computer account of a node.
            cell.insert(cell.len() - 1, 'B');
        }
    }
    let mixed = [&faulty[1], &sound[0], &faulty[0], &sound[1]].map(Vec::clone);
    let merged = FORMATS[..5].iter().map(|(format, save)| (format, save(&merged(&mixed))));
    let appended = [0, 1, 5, 6].map(|at| (&FORMATS[at].0, FORMATS[at].1(&mixed.concat())));
    for (format, files) in merged.chain(appended) {
        let change = TestFolder::between("", "");
        fs::create_dir(change.path("all")).unwrap();
        files.iter().enumerate().for_each(|(at, text)| change.write(&format!("all/{at}.txt"), text));
        for (name, has_fault) in [("CLU", false), ("CLUB", true)] {
            let said = change.run(&format!("import @all --cluster {name} -o @{name}"));
            assert!(said.out.contains("2 nodes, 1 role"), "{format}: {said:?}");
            let estate = change.read(&format!("{name}/estate.toml"));
            let found = ["missing-on", "needed", "import-warning", "dns-name", "compared"]
                .map(|key| estate.matches(key).count());
            assert_eq!(found, [usize::from(has_fault), 0, 0, 1, 2], "{format}: {estate}");
        }
    }
}
