//! A change script has only the functions that its plan needs, so each call to any other must be unreachable.
//! Many such calls run only after a failure, where no round trip would meet them.

use std::collections::{BTreeMap, BTreeSet};

use callboard_tests::cases::thinned;
use callboard_tests::changes::{TestFolder, everyday};
use callboard_tests::workspace;

/// The calls that no flag of `$Plan` guards on their own line: the caller, its guard, and the functions behind that.
/// The guard must stand in the caller, before each of these calls.
const GUARDED_CALLS: &[(&str, &str, &[&str])] = &[
    ("Assert-Fact", "if ($inSql)", &["Assert-SqlFact"]),
    ("Assert-Ready", ".Resumable)", &["Resume-Change"]),
    ("Compare-Point", "($hasWork -and", &["Test-Tolerated"]),
    ("Enter-Step", "if ($s.Kind -eq 'Mode')", &["Enter-ModeStep"]),
    ("Enter-Step", "if ($Deviations.ResetModes -and", &["Set-ModeAgain", "Test-CommitModeReset"]),
    ("Find-Changed", "if ($setting.IsLeftOut)", &["Get-FurthestPosition"]),
    ("Find-Obstacle", "$Target.Server)", &["Find-SyncFault"]),
    ("Get-FailbackAdvice", "if ($fact.Ask)", &["Read-Health"]),
    ("Get-UndoCommand", "if ($actions)", &["Get-Statement"]),
    ("Invoke-Change", "if ($Way.Work)", &["Invoke-Work"]),
    ("Invoke-Step", "if ($s.Signoff)", &["Assert-Signoff"]),
    ("Invoke-Step", "if ($s.IsMove)", &["Stop-Timer"]),
    ("Request-Person", "if ($Run.Current.Signoff -and", &["Request-Signoff"]),
    ("Skip-Step", "$goal -eq 'AUTOMATIC' -and", &["Find-FailoverRisk"]),
    ("Start-WorkStep", "if ($s.IsMove)", &["Start-Timer"]),
];

/// The functions that run only for a step on an availability group, and their calls. Such a plan `HasWork`.
const CALLS_FOR_GROUPS: &[(&str, &[&str])] =
    &[("Get-ModeAdvice", &["Find-CommitRisk", "Find-FailoverRisk", "Get-AdvisedPrimary"])];

fn words(code: &str) -> impl Iterator<Item = &str> {
    code.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-')
}

fn defined_function(line: &str) -> Option<&str> {
    words(line.strip_prefix("function ").or(line.strip_prefix("filter "))?).next()
}

/// Returns the lines of each function, without comments. The code outside all functions has an empty name.
fn functions(script: &str) -> BTreeMap<&str, Vec<&str>> {
    let mut all = BTreeMap::<_, Vec<_>>::new();
    let mut name = "";
    for line in script.lines().filter(|line| !line.is_empty() && !line.trim_start().starts_with('#')) {
        if !line.starts_with([' ', '}']) {
            name = defined_function(line).unwrap_or_default();
        }
        all.entry(name).or_default().push(line);
    }
    all
}

fn templates() -> String {
    let files = workspace().join("cli/plan/apply").read_dir().unwrap().map(|file| file.unwrap().path());
    let scripts = files.filter(|path| path.extension().is_some_and(|extension| extension == "ps1"));
    scripts.map(|path| std::fs::read_to_string(path).unwrap()).collect()
}

/// Returns whether the end of `code` runs only with a flag that is not among the words of the plan.
fn ends_behind_missing_flag(code: &str, plan: &BTreeSet<&str>) -> bool {
    code.match_indices("($Plan.").any(|(at, start)| {
        let flag = words(&code[at + start.len()..]).next().unwrap();
        let rest = &code[at + start.len() + flag.len()..];
        let condition = rest.split(") {").next().unwrap();
        let is_necessary =
            condition.is_empty() || condition.starts_with(" -and ") && !condition.contains(" -or ");

        // The flag holds from its own parenthesis to the end of the block that follows an `if`.
        let scope = if code[..at].ends_with("if ") { rest.replacen(") {", "", 1) } else { rest.to_owned() };
        is_necessary && !plan.contains(flag) && !closes_outer_bracket(&scope)
    })
}

fn closes_outer_bracket(code: &str) -> bool {
    let depth = code.chars().try_fold(0_u32, |depth, letter| match letter {
        '(' | '{' => Some(depth + 1),
        ')' | '}' => depth.checked_sub(1),
        _ => Some(depth),
    });
    depth.is_none()
}

/// Lists the calls that would fail, such as "Write-Stop calls Get-Primary".
fn unguarded_calls(script: &str, templates: &str) -> BTreeSet<String> {
    let plan = script.split_once("\n$Plan = @{").unwrap().1.split_once("# END OF THE PLAN").unwrap().0;
    let plan = BTreeSet::from_iter(words(plan));
    let present = functions(script);
    let omitted = BTreeSet::from_iter(
        templates.lines().filter_map(defined_function).filter(|name| !present.contains_key(name)),
    );

    let mut calls = BTreeSet::new();
    for (caller, lines) in &present {
        for (number, line) in lines.iter().enumerate() {
            for callee in words(line).filter(|word| omitted.contains(word)) {
                let is_guarded = line.match_indices(callee).all(|(at, _)| {
                    let earlier = lines[..number].concat() + &line[..at];
                    ends_behind_missing_flag(&line[..at], &plan) || is_listed(caller, callee, &earlier)
                });
                calls.extend((!is_guarded).then(|| format!("{caller} calls {callee}")));
            }
        }
    }
    calls
}

fn is_listed(caller: &str, callee: &str, earlier_code: &str) -> bool {
    let is_meant = |own: &str, callees: &[&str]| own == caller && callees.contains(&callee);
    GUARDED_CALLS.iter().any(|(own, guard, callees)| is_meant(own, callees) && earlier_code.contains(guard))
        || CALLS_FOR_GROUPS.iter().any(|(own, callees)| is_meant(own, callees))
}

#[test(thorough)]
fn no_script_can_call_a_function_that_it_lacks() {
    let paused = "node = [{ name = 'N2', state = 'Paused' }]";
    let procedures = [
        ("ssis-same-role", "", "--change patch"),
        ("ssis-same-role", "", "--change patch --update KB5040001"),
        ("ssis-same-role", paused, "--change fix"),
        ("replica-pair", "", "--change patch --update KB5040001"),
        ("replica-pair", paused, "--change fix"),
        ("two-data-centers", "", "--change dr-test"),
    ];
    let moved = TestFolder::of("ssis-same-role", "", "group = [{ name = 'SQLG', owner-node = 'N2' }]");
    let edits = thinned(everyday().into_iter())
        .map(|(_, change)| change)
        .chain([moved])
        .map(|change| change.handed_over(""));
    let changes = edits
        .chain(procedures.map(|(name, fault, options)| TestFolder::of(name, fault, "").handed_over(options)));

    let templates = templates();
    let calls = BTreeSet::from_iter(
        changes.flat_map(|change| unguarded_calls(&change.read("apply.ps1"), &templates)),
    );
    assert!(calls.is_empty(), "see cli/plan/apply/README.md: {calls:#?}");
}

#[test]
fn only_a_flag_that_decides_about_a_call_guards_it() {
    let is_found = |line: &str| {
        let script = format!(
            "\n$Plan = @{{ IsFix = $true }}\n# END OF THE PLAN\nfunction Write-Stop {{\n    {line}\n}}"
        );
        unguarded_calls(&script, "function Get-Primary { }").contains("Write-Stop calls Get-Primary")
    };

    assert!(!is_found("if ($Plan.HasWork) { Get-Primary }"));
    assert!(!is_found("$name = ($Plan.HasWork -and (Get-Primary))"));
    for line in [
        "Get-Primary",
        "if ($Plan.IsFix) { Get-Primary }",
        "if ($Plan.HasWork -or $Undo) { Get-Primary }",
        "if ($Plan.HasWork) { 1 } else { Get-Primary }",
        "if (-not ($Plan.HasWork -and $Undo)) { Get-Primary }",
    ] {
        assert!(is_found(line), "{line}");
    }
}
