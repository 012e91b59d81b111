//! Thousands of calls that nobody wrote by hand: each ends in order, the same input gives the same bytes, and exit codes and
//! verdicts are those of the goldens. Each answer keeps the laws of the layout.
//!
//! No golden holds the text of these calls. To compare it between two commits, run the suite on both with `REPLAY=FOLDER`,
//! and compare the two folders.

use std::collections::BTreeMap;
use std::fmt::Write;

use callboard::disk::{files_below, portable_file_name};
use callboard_sim::choices::Nominal;
use callboard_sim::model::object::Object;
use callboard_sim::model::time::SimTime;
use callboard_sim::record_text::describe;
use callboard_sim::run;
use callboard_tests::changes::{TestFolder, everyday};
use callboard_tests::drawn_changes::drawn_change;
use callboard_tests::estates::made;
use callboard_tests::fresh::{assert_golden, read, save_for_comparison};
use callboard_tests::layout_laws::Case;
use callboard_tests::pages::{as_estate, examples, laid_over};
use callboard_tests::traces::{shipped_scenarios, short_name};
use callboard_tests::{Overlay, Said, callboard_on, callboard_with_parts, drawn, workspace};
use callboard_validator::check;
use callboard_validator::files::resolve;
use callboard_validator::redact::redact;
use callboard_validator::rules::RULES;
use callboard_validator::source::text::decode;
use serde_json::json;
use toml::{Table, Value};

/// One call in so many is made twice.
const REPEAT_EVERY: usize = 7;

/// What was answered, by group of calls.
#[derive(Default)]
struct Answers {
    groups: BTreeMap<String, Group>,
    calls: usize,
    broken_laws: Vec<String>,
}

#[derive(Default)]
struct Group {
    /// How many calls had each outcome.
    outcomes: BTreeMap<String, usize>,
    /// All that they printed and wrote.
    text: String,
}

/// The command, its exit code, and the verdicts that JSON or `--format lines` has: `what-if=0:yes-if`.
fn outcome(arguments: &[&str], said: &Said) -> String {
    assert!(said.code == 0 || !(said.out.is_empty() && said.err.is_empty()), "{arguments:?} fails silently");
    let mut outcome = format!("{}={}", arguments[0], said.code);
    if arguments.concat().replace('=', "").contains("--formatjson") && said.code < 2 {
        let json: serde_json::Value =
            serde_json::from_str(&said.out).unwrap_or_else(|error| panic!("{arguments:?}: {error}"));
        outcome.extend(json["answer"]["verdict"].as_str().map(|verdict| format!(":{verdict}")));
    }
    let clients = said.out.lines().filter_map(|line| line.split_once(" action=client-answered to="));
    outcome
        .extend(clients.filter_map(|(_, rest)| rest.split(' ').next()).map(|verdict| format!(":{verdict}")));
    outcome
}

impl Answers {
    fn add(&mut self, group: &str, outcome: String, text: &str) {
        let group = self.groups.entry(group.to_owned()).or_default();
        *group.outcomes.entry(outcome).or_default() += 1;
        group.text += text;
    }

    /// Holds the answer that a call printed as text or as JSON to the laws of the layout.
    fn check_layout(&mut self, group: &str, question: &str, said: &Said, parts: Option<serde_json::Value>) {
        let text = parts.is_some().then(|| said.out.clone());
        let answer = match parts {
            Some(parts) => json!({ "parts": parts }),
            None => serde_json::from_str::<serde_json::Value>(&said.out).unwrap_or_default()["answer"].take(),
        };
        if answer["parts"].is_object() {
            let case = Case { question: question.to_owned(), answer, text };
            self.broken_laws.extend(case.broken_laws().iter().map(|law| format!("{group}: {law}")));
        }
    }

    fn call(&mut self, group: &str, files: &Overlay, arguments: &[&str]) {
        let (said, parts) = callboard_with_parts(files.clone(), arguments);
        self.check_layout(group, &arguments.join(" "), &said, parts);
        self.calls += 1;
        if self.calls.is_multiple_of(REPEAT_EVERY) {
            assert_eq!(callboard_on(files.clone(), arguments).out, said.out, "{arguments:?}");
        }
        let refusal = if said.code > 1 { said.err.as_str() } else { "" };
        self.add(group, outcome(arguments, &said), &format!("{arguments:?}\n{}{refusal}", said.out));
    }

    /// Commands that write into a folder, and all that it holds afterwards.
    fn write(&mut self, group: &str, folder: &TestFolder, lines: &[&str]) {
        let (mut outcomes, mut all) = (Vec::new(), String::new());
        for line in lines {
            let (said, parts) = folder.run_with_parts(line);
            self.check_layout(group, line, &said, parts);
            outcomes.push(outcome(&line.split(' ').collect::<Vec<_>>(), &said));
            writeln!(all, "{line}\n{}{}", said.out, said.err).unwrap();
        }
        for file in files_below(folder.0.path(), &["toml", "json", "md", "ps1", "yml", "reg", "xml"]) {
            all += &String::from_utf8_lossy(&std::fs::read(file).unwrap());
        }
        self.add(group, outcomes.join(","), &all.replace(&portable_file_name(folder.0.path()), "FOLDER"));
    }

    fn assert_golden(&self, name: &str) {
        let mut lines = String::new();
        for (title, group) in &self.groups {
            save_for_comparison(name, title, &group.text);
            let counted = group.outcomes.iter().map(|(outcome, count)| match count {
                1 => format!("  {outcome}"),
                _ => format!("  {outcome} x{count}"),
            });
            writeln!(lines, "{title}{}", counted.collect::<String>()).unwrap();
        }
        assert_golden(name, &lines);
        assert!(self.broken_laws.is_empty(), "{}", self.broken_laws.join("\n"));
    }
}

#[test]
#[ignore = "long: in .ci/full"]
fn questions_about_drawn_clusters_end_as_their_golden() {
    let mut answers = Answers::default();
    for seed in 0..1_200 {
        let made = made(&drawn::bytes(seed, 400));
        let rates = "[rates]\nmttf = '20d'\nmttr = '2d'\n";
        let files = Overlay(
            [
                ("estate.toml".to_owned(), (made.estate() + rates).into()),
                ("s.toml".to_owned(), made.scenario().into()),
            ]
            .into(),
        );
        let group = format!("seeds from {:04}", seed / 200 * 200);
        if check::scenario(&files, "s.toml").1.is_none() {
            continue;
        }
        match seed % 20 {
            0 => answers.call(
                &group,
                &files,
                &["sweep", "estate.toml", "--faults=2", "--max-states=12", "--threads=1", "--format=json"],
            ),
            1 => answers.call(
                &group,
                &files,
                &[
                    "sweep",
                    "estate.toml",
                    "--faults=3",
                    "--only=nodes",
                    "--mode=settled",
                    "--max-states=40",
                    "--threads=1",
                ],
            ),
            2 | 3 => answers.call(
                &group,
                &files,
                &[
                    "sample",
                    "estate.toml",
                    "--runs=3",
                    "--threads=1",
                    "--format",
                    ["text", "json"][seed as usize % 2],
                ],
            ),
            4..12 => answers.call(&group, &files, &["validate", "s.toml", "--format=json"]),
            12 => answers.call(&group, &files, &["compare", "estate.toml", "shipped:k2d"]),
            _ => {}
        }
    }
    answers.assert_golden("outcomes-drawn");
}

/// A scenario's estate with its changes as a file of its own, and its script as words of a command line.
fn as_question(name: &str) -> Option<(String, Overlay, Vec<String>)> {
    let scenario: Table = toml::from_str(&read(name)).unwrap();
    let estate = resolve(name, scenario["estate"].as_str()?);
    let change = scenario.get("change").map_or_default(|change| toml::to_string(change).unwrap());
    let text = laid_over(&read(&estate), &change.replace("../../estates/", "").replace("../estates/", ""))?;
    let mut words = Vec::new();
    for line in scenario.get("script").and_then(Value::as_array).into_iter().flatten() {
        words.extend(["--then".to_owned(), line["do"].as_str()?.to_owned()]);
        words.extend(line.as_table()?.iter().filter(|(key, _)| *key != "do").map(|(key, value)| {
            match value.as_str() {
                Some(file) if key == "from" => format!("from={}", resolve(name, file)),
                Some(text) => format!("{key}={text}"),
                None => format!("{key}={value}"),
            }
        }));
    }
    Some((estate.clone(), Overlay([(estate, text.into())].into()), words))
}

#[test]
#[ignore = "long: in .ci/full"]
fn questions_about_shipped_scenarios_are_answered_as_their_golden() {
    let mut answers = Answers::default();
    for name in shipped_scenarios() {
        let group = short_name(&name).to_owned();
        let Some((path, files, words)) = as_question(&name) else { continue };
        let Some(check::LoadedScenario { scenario, .. }) = check::scenario(&Overlay::default(), &name).1
        else {
            continue;
        };
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let genes: Vec<usize> =
            drawn::bytes(name.bytes().map(u64::from).sum(), 5).into_iter().map(usize::from).collect();
        let format = ["-v", "--format=json"][genes[0] % 2];
        let last = scenario.script.last().map_or(SimTime::START, |step| step.at);
        let trace = run::run(&scenario, &mut Nominal).trace;
        let later: Vec<_> = trace
            .iter()
            .filter(|record| {
                record.at >= last
                    && matches!(
                        describe(&scenario.estate, record).about,
                        Object::Node(_) | Object::Group(_) | Object::Resource(_)
                    )
            })
            .collect();
        for record in genes[1..3].iter().filter_map(|gene| later.get(gene % later.len().max(1))) {
            let (object, at) = (describe(&scenario.estate, record).object, format!("--at={}ms", record.at.0));
            let topic = if genes[3].is_multiple_of(3) { "placement" } else { "state" };
            answers.call(
                &group,
                &files,
                &[&["explain", topic, &path, &object, &at, format], &words[..]].concat(),
            );
        }
        if let Some(verbs) = words.get(1..) {
            answers.call(&group, &files, &[&["what-if", &path, "--format=json"], verbs].concat());
        }
        match (genes[4] % 8, words.get(1..)) {
            (0..2, Some(verbs)) => answers.call(&group, &files, &[&["what-if", &path, "-v"], verbs].concat()),
            (4, Some(verbs)) => {
                answers.call(&group, &files, &[&["what-if", &path, "--diff", format], verbs].concat());
            }
            (5, _) => answers.call(
                &group,
                &files,
                &["sweep", &path, "--faults=1", "--max-states=20", "--threads=1", format],
            ),
            _ => {}
        }
        if !scenario.estate.clients.is_empty() {
            answers.call(&group, &files, &["hop", &path, "--as-stated", format]);
        }
    }
    answers.assert_golden("outcomes-questions");
}

#[test]
#[ignore = "long: in .ci/full"]
fn questions_about_wrong_estates_are_answered_as_their_golden() {
    let mut answers = Answers::default();
    for rule in RULES.iter().filter(|rule| !rule.code.starts_with("SYN")) {
        let group = rule.code;
        for (number, (path, files)) in
            examples(rule.page).iter().filter_map(|example| as_estate(example)).enumerate()
        {
            let format = ["-v", "--format=json"][number % 2];
            let mut call = |command: &str| {
                answers.call(group, &files, &command.replace("ESTATE", &path).split(' ').collect::<Vec<_>>());
            };
            call(
                "what-if ESTATE client-list C1 store=msdb --then node-power-off N1 --then client-list C1 store=msdb --then client-save C1 store=file-system package=P --format=lines",
            );
            call(&format!("hop ESTATE --as-stated {format}"));
            call("validate ESTATE --suggest");
            if number < 2 {
                call(&format!("compare ESTATE ESTATE {format}"));
                call(&format!("diff shipped:k2 ESTATE {format}"));
                call(["plan shipped:k2 ESTATE -v", "plan ESTATE shipped:k2 --format=json"][number]);
            }
        }
    }
    answers.assert_golden("outcomes-wrong-estates");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_plans_are_handed_over_as_their_golden() {
    let mut answers = Answers::default();
    let untidy = |seed| made(&drawn::bytes(seed, 400)).estate();
    let changes = everyday()
        .into_iter()
        .chain((0..12).map(|seed| ("healthy", drawn_change(seed))))
        .chain((0..12).map(|seed| ("untidy", TestFolder::between(&untidy(seed), &untidy(seed + 1)))));
    for (group, change) in changes {
        answers.write(
            group,
            &change,
            &[
                "plan @desired.toml @current.toml --format=brief",
                "plan @current.toml --change=patch --update=KB5000001 --format=json",
                "plan @current.toml @desired.toml -v --override=drawn -o @plan.json",
                "apply @plan.json --backend=script",
            ],
        );
    }
    answers.assert_golden("outcomes-plans");
}

/// Whole, with some lines lost, and cut off: each over what the one before has left.
#[test(thorough)]
fn exports_are_imported_as_their_golden() {
    let mut answers = Answers::default();
    for path in files_below(
        &workspace().join("tests/fixtures/exports"),
        &["txt", "csv", "json", "xml", "reg", "log", "ldf"],
    ) {
        let name = path.file_name().unwrap().to_str().unwrap();
        let whole = decode(std::fs::read(&path).unwrap()).unwrap().text;
        let lines: Vec<&str> = whole.split_inclusive('\n').collect();
        let kept = lines.iter().zip(drawn::bytes(1, lines.len())).filter(|(_, gene)| *gene > 15);
        let folder = TestFolder::between("", "");
        folder.write(
            "nodes.txt",
            "PS> Get-ClusterNode\n\nName  State\n----  -----\nALMA1 Up\nALMA2 Up\nALMA3 Up\n",
        );
        for text in [whole.clone(), kept.map(|(line, _)| *line).collect(), lines[..lines.len() / 2].concat()]
        {
            folder.write(name, &text);
            answers.write(
                name,
                &folder,
                &[
                    &format!("import @nodes.txt @{name} --windows-server=2019 -o @imported -v"),
                    "validate @imported",
                    "what-if @imported/estate.toml lose ALMA1 --format=brief",
                ],
            );
        }
    }
    answers.assert_golden("outcomes-imports");
}

#[test(thorough)]
fn wrong_estates_are_redacted_as_their_golden() {
    let mut answers = Answers::default();
    for rule in RULES {
        for (path, files) in examples(rule.page).iter().filter_map(|example| as_estate(example)) {
            let copy = || redact(&files, &path).into_iter().flat_map(|copy| copy.files.0).collect::<Vec<_>>();
            let copied = copy();
            assert!(copied == copy(), "{}: two copies differ", rule.code);
            let text: String = copied
                .iter()
                .map(|(name, bytes)| format!("{name}\n{}\n", String::from_utf8_lossy(bytes)))
                .collect();
            answers.add(rule.code, format!("files={}", copied.len()), &text);
        }
    }
    answers.assert_golden("outcomes-redactions");
}

#[test]
#[ignore = "slow: in .ci/run"]
fn slow_drawn_requests_are_served_as_their_golden() {
    const NODES: &str = "N1,N2,N9";
    const ROLES: &str = "SQLG,ISG,Cluster Group,New";
    const RESOURCES: &str = "SSIS,SQL Server,Disk P,IS IP,ISV1,Witness,New";
    // Of what, its names, what is done, and how or to which property.
    let kinds = [
        (
            "ClusterNode",
            NODES,
            "pause,drain,resume,start-node,start-node,stop-node,shut-down,power-off,add-node,remove-node",
            ",force,Immediate,Policy,force-quorum",
        ),
        ("ClusterGroup", ROLES, "move,start-role,stop-role,add-role,remove-role,preferred-owners", ""),
        (
            "ClusterResource",
            RESOURCES,
            "start-resource,stop-resource,fail,kill,add-resource,remove-resource,move-resource",
            "",
        ),
        ("ClusterResource", RESOURCES, "possible-owners,dependencies,add-checkpoint,remove-checkpoint", ""),
        (
            "ClusterResource",
            RESOURCES,
            "set",
            "Name,State,RestartThreshold,MaintenanceMode,HostRecordTTL,Description",
        ),
        ("ClusterGroup", ROLES, "set", "Name,FailoverThreshold,AntiAffinityClassNames"),
        ("Cluster", r"Witness,Disk P,\\FS\a", "witness,events", "disk,disk-only,share,cloud,none"),
    ];
    let request = |genes: &[u8]| {
        let pick = |at: usize, words: &'static str| words.split(',').cycle().nth(genes[at].into()).unwrap();
        let (of, names, verbs, how) = kinds[usize::from(genes[0]) % kinds.len()];
        json!({
            "do": pick(1, verbs), "of": of, "name": pick(2, names), "how": pick(3, how), "property": pick(3, how),
            "private": pick(3, how) == "HostRecordTTL",
            "value": ([json!("New"), json!(3), json!(true)][usize::from(genes[4]) % 3]),
            "on": "N1", "to": pick(4, NODES), "nodes": [pick(4, NODES)], "role": pick(4, ROLES),
            "type": "Generic Application", "key": r"SOFTWARE\Microsoft",
            "expression": format!("[{}]", pick(4, RESOURCES)),
            "wait": (genes[5] > 40).then_some(-1),
        })
    };
    let mut answers = Answers::default();
    for seed in 0..60 {
        let requests: Vec<_> = drawn::bytes(seed, 150).chunks(6).map(request).collect();
        let replies = callboard_tests::served::serve_requests("shipped:k2d", &requests);
        assert_eq!(replies.len(), requests.len(), "seed {seed}");
        for (request, reply) in requests.iter().zip(replies) {
            let outcome = if reply["error"].is_null() { "done" } else { "refused" };
            let group = format!("{} {}", request["of"].as_str().unwrap(), request["do"].as_str().unwrap());
            answers.add(&group, outcome.to_owned(), &format!("{request}\n{reply}\n"));
        }
    }
    answers.assert_golden("outcomes-requests");
}
