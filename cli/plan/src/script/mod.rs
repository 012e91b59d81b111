//! Generates `apply.ps1`, by inserting a plan into the script template, and the Ansible task that runs it.

mod header;
mod installations;
mod safeguards;
mod unused;
pub mod verify;

use std::collections::BTreeSet;

use callboard_text::powershell::{escape_comment, string_literal_for_script};
use callboard_text::sha256;

use self::header::Detail;
use self::unused::{UsedFunctions, without_dead_lines};
use super::commands::SET_SHARE_WITNESS_COMMAND;
use super::commands::sql::read_call;
use super::summary::ChangeSummary;
use crate::file::{ManualInstructionsV1, PlanSqlV1, PowerShellCall, SqlActionV1, SqlFactV1};
use crate::model::safeguards::WarningConditions;
use crate::model::{PlanDocument, ScriptChange, ScriptCondition, ScriptStep};
use crate::planner::rehearsal::routine::Routine;
use crate::planner::repaired::Leeway;

pub const RELEASE: &str = env!("CARGO_PKG_VERSION");
/// The number of characters that Configuration Manager no longer accepts in a script.
const SIZE_LIMIT: usize = 50_000;

const RUNNER: &str = include_str!("../../apply/runner.ps1");
const POSITION_FUNCTIONS: &str = include_str!("../../apply/position.ps1");
const SETTING_FUNCTIONS: &str = include_str!("../../apply/settings.ps1");
// Configuration Manager limits the size of a script, so it has the following only if its plan needs them.
const PROGRESS_FUNCTIONS: &str = include_str!("../../apply/progress.ps1");
/// The functions for work that no cmdlet does or shows.
const WORK_FUNCTIONS: [&str; 4] = [
    include_str!("../../apply/work-position.ps1"),
    include_str!("../../apply/work.ps1"),
    include_str!("../../apply/sql.ps1"),
    include_str!("../../apply/modes.ps1"),
];
/// The functions that finish a disturbed run, or leave it in a safe state.
const WAY_OUT_FUNCTIONS: [&str; 3] = [
    include_str!("../../apply/deviations.ps1"),
    include_str!("../../apply/course.ps1"),
    include_str!("../../apply/way-out.ps1"),
];
const RESUME_FUNCTIONS: &str = include_str!("../../apply/resume.ps1");
const FIX_FUNCTIONS: &str = include_str!("../../apply/repairs.ps1");
const SAFEGUARD_FUNCTIONS: &str = include_str!("../../apply/safeguards.ps1");
const DR_TEST_FUNCTIONS: &str = include_str!("../../apply/dr-test.ps1");
/// Groups of functions that any plan may call. A script has a group only if it calls one of its functions.
const OPTIONAL_FUNCTIONS: &[&str] = &[
    include_str!("../../apply/outages.ps1"),
    include_str!("../../apply/handover.ps1"),
    include_str!("../../apply/lost-nodes.ps1"),
    include_str!("../../apply/moved-roles.ps1"),
    include_str!("../../apply/versions.ps1"),
    include_str!("../../apply/builds.ps1"),
    include_str!("../../apply/package-checks.ps1"),
    include_str!("../../apply/package-rollback.ps1"),
    include_str!("../../apply/package-copy.ps1"),
    include_str!("../../apply/package-transfer.ps1"),
    include_str!("../../apply/package-folders.ps1"),
    include_str!("../../apply/replica-faults.ps1"),
    include_str!("../../apply/instance-faults.ps1"),
    include_str!("../../apply/service-faults.ps1"),
    include_str!("../../apply/network-faults.ps1"),
    include_str!("../../apply/stages.ps1"),
    include_str!("../../apply/by-hand.ps1"),
    include_str!("../../apply/files.ps1"),
    include_str!("../../apply/rights.ps1"),
    include_str!("../../apply/registry.ps1"),
    include_str!("../../apply/releases.ps1"),
    include_str!("../../apply/services.ps1"),
    include_str!("../../apply/updates.ps1"),
    include_str!("../../apply/addresses.ps1"),
    include_str!("../../apply/resources.ps1"),
    include_str!("../../apply/witness.ps1"),
    include_str!("../../apply/checks.ps1"),
    include_str!("../../apply/accounts.ps1"),
    include_str!("../../apply/objects.ps1"),
    include_str!("../../apply/checkpoints.ps1"),
    include_str!("../../apply/service-list.ps1"),
    include_str!("../../apply/pending-restart.ps1"),
    include_str!("../../apply/nodes.ps1"),
    include_str!("../../apply/properties.ps1"),
    include_str!("../../apply/spellings.ps1"),
    include_str!("../../apply/person.ps1"),
    include_str!("../../apply/secrets.ps1"),
    include_str!("../../apply/lock.ps1"),
];
const ANSIBLE_TASK: &str = include_str!("../../apply/ansible.yml");

pub fn render_script(plan: &PlanDocument) -> String {
    let summary = ChangeSummary::of(plan);
    let body = render_body(plan, &summary);
    let with_header = |detail, body: &str| -> String {
        let header = header::render(plan, &summary, detail);
        // Notepad on Windows Server 2016 needs CRLF line endings.
        header.lines().chain(body.lines()).flat_map(|line| [line, "\r\n"]).collect()
    };

    let full = with_header(Detail::Commands, &body);
    // Neither the header, which repeats the plan, nor a heading, nor a line for other kinds of plan may be the
    // reason why a script is too long.
    if (SIZE_LIMIT..2 * SIZE_LIMIT).contains(&full.len()) {
        let bare = without_headings(&body);
        let live = without_dead_lines(&bare, &plan_to_powershell(plan, &summary).join("\n"));
        let terse = without_inner_comments(&live);
        let forms = [
            (Detail::Values, &body),
            (Detail::Titles, &body),
            (Detail::Titles, &bare),
            (Detail::Titles, &live),
            (Detail::Titles, &terse),
        ];
        let mut shorter = forms.into_iter().map(|(detail, body)| with_header(detail, body));
        return shorter.find(|script| script.len() < SIZE_LIMIT).unwrap_or(full);
    }
    full
}

/// Drops the comments and empty lines between the functions, except the comments that mark the plan and the runner.
fn without_headings(body: &str) -> String {
    let is_comment = |line: &str| line.starts_with("# ") || line.starts_with("#=");
    let is_mark = |line: &str| line.contains(" THE PLAN") || line.contains(" THE RUNNER");
    let code: String = body.split_inclusive('\n').filter(|line| !is_comment(line) || is_mark(line)).collect();
    code.replace("\n\nfunction ", "\nfunction ")
}

/// Drops the comment lines within the functions. Those of the parameters stay, because they are the script's help.
fn without_inner_comments(body: &str) -> String {
    let (top, functions) = body.split_at(body.find("\n# END OF THE PLAN").unwrap_or(body.len()));
    let is_comment = |line: &str| line.starts_with(' ') && line.trim_start().starts_with("# ");
    [top].into_iter().chain(functions.split_inclusive('\n').filter(|line| !is_comment(line))).collect()
}

/// Returns whether only its size keeps a script from running in Configuration Manager. A plan with T-SQL or
/// manual steps is not meant to run there.
pub fn outgrows_configuration_manager(plan: &PlanDocument, script: &str) -> bool {
    script.len() >= SIZE_LIMIT && !has_work(plan) && !plan.steps.iter().any(|step| step.is_manual())
}

/// Returns the SHA-256 of the unsigned script.
pub fn script_checksum(plan: &PlanDocument) -> String {
    sha256(render_script(plan).as_bytes())
}

/// Renders everything below the header: the plan, and the functions that it needs.
fn render_body(plan: &PlanDocument, summary: &ChangeSummary<'_>) -> String {
    let data = plan_to_powershell(plan, summary).join("\n");
    let mut parts = parts_for_kind_of(plan);
    let templates =
        [&[RUNNER, POSITION_FUNCTIONS, SETTING_FUNCTIONS], &parts[..], OPTIONAL_FUNCTIONS].concat();
    let used = UsedFunctions::find(&data, &templates);
    parts.extend(OPTIONAL_FUNCTIONS.iter().filter(|part| used.has_any_of(part)));

    let mut lines = vec!["\n#Requires -Version 4.0".to_owned()];
    for line in used.prune(RUNNER).lines() {
        match line {
            "#PLAN#" => lines.push(data.clone()),
            "#OPTIONAL#" => lines.extend(parts.iter().map(|part| used.prune(part))),
            "#POSITION#" => lines.push(used.prune(POSITION_FUNCTIONS)),
            "#SETTINGS#" => lines.push(used.prune(SETTING_FUNCTIONS)),
            _ => lines.push(line.to_owned()),
        }
    }
    lines.join("\n")
}

/// Returns the hash of the plan that a script was written for.
pub fn plan_hash_in(script: &str) -> Option<&str> {
    script.lines().find_map(|line| line.strip_prefix("    Id        = '")?.strip_suffix('\''))
}

fn release_in(script: &str) -> Option<&str> {
    script.lines().find_map(|line| line.strip_prefix("    Release   = '")?.strip_suffix('\''))
}

/// Returns the name of the file in which the script of a plan keeps its confirmations.
pub fn progress_file_name(hash: &str) -> String {
    format!("progress-{hash:.12}.txt")
}

/// Returns the time at which a DR test finished, if its progress file has one.
pub fn test_end_in(progress: &str) -> Option<&str> {
    progress.lines().find_map(|line| line.strip_prefix("finished="))
}

/// Returns the parts of the script that the runner calls for this kind of plan.
fn parts_for_kind_of(plan: &PlanDocument) -> Vec<&'static str> {
    let is_fix = plan.origin.problems.is_some();
    let mut parts = Vec::from_iter(has_progress_file(plan).then_some(PROGRESS_FUNCTIONS));
    if has_work(plan) {
        parts.extend(WORK_FUNCTIONS);
    }
    parts.extend(plan.origin.dr_test.is_some().then_some(DR_TEST_FUNCTIONS));
    parts.extend(
        plan.steps.iter().flat_map(|step| &step.changes).any(is_resumable).then_some(RESUME_FUNCTIONS),
    );
    parts.extend(is_fix.then_some(FIX_FUNCTIONS));
    parts.extend((has_way_out(plan) || !plan.safeguards.targets.is_empty()).then_some(SAFEGUARD_FUNCTIONS));
    if has_way_out(plan) {
        parts.extend(WAY_OUT_FUNCTIONS);
    }
    parts
}

fn has_progress_file(plan: &PlanDocument) -> bool {
    has_way_out(plan) || plan.origin.problems.is_some()
}

/// Returns whether a run can stop with a node paused, a role moved, or work in SQL Server or by a person half done.
fn has_way_out(plan: &PlanDocument) -> bool {
    let safeguards = &plan.safeguards;
    let restarts = plan.steps.iter().flat_map(|step| &step.changes).any(|change| change.read.reads_update());
    let replaces_node = !safeguards.new_nodes.is_empty() && !safeguards.old_nodes.is_empty();
    let can_be_disturbed = !safeguards.targets.is_empty() || replaces_node;
    has_work(plan) || restarts || plan.steps.len() > 1 && can_be_disturbed
}

/// Returns whether a step moves or restarts a role with databases.
fn moves_databases(plan: &PlanDocument) -> bool {
    let safeguards = &plan.safeguards;
    let mut targets =
        safeguards.steps.iter().flat_map(|step| &step.forward.moves).flat_map(|one| &one.targets);
    targets.any(|at| safeguards.installations.iter().any(|one| one.role == safeguards.targets[*at].role))
}

/// Returns whether a run of the plan can stop half done. Otherwise its script needs no code for that, and is shorter.
fn has_stages(plan: &PlanDocument) -> bool {
    let is_simple = matches!(&plan.steps[..], [only] if only.changes.len() == 1 && only.undo_obstacle().is_none() && only.not_restored.is_empty());
    !is_simple || !plan.not_on.is_empty() || has_way_out(plan)
}

fn is_resumable(change: &ScriptChange) -> bool {
    change.make.as_ref().is_some_and(|call| call.command == SET_SHARE_WITNESS_COMMAND)
}

fn has_work(plan: &PlanDocument) -> bool {
    plan.sql.is_some()
        || plan.steps.iter().any(|step| signoff(step).is_some() || step.changes.iter().any(is_work))
}

/// Returns what the operator must confirm, once, before a step counts as done.
fn signoff(step: &ScriptStep) -> Option<String> {
    step.results.iter().find(|fact| fact.read.is_confirmation())?.ask.as_ref().map(ToString::to_string)
}

/// Returns true for a change that is made in SQL Server, or that only a person can confirm.
fn is_work(change: &ScriptChange) -> bool {
    change.read.is_confirmation() || !change.sql.is_empty() || !change.undo_sql.is_empty()
}

pub fn render_ansible_task(plan: &PlanDocument) -> String {
    let comments = [plan.title.clone(), format!("Plan {}", plan.hash)]
        .into_iter()
        .chain(plan.safety_override_notice())
        .chain(plan.origin.placeholder_notice());
    comments.map(|line| format!("# {}\n", escape_comment(&line))).chain([ANSIBLE_TASK.to_owned()]).collect()
}

fn plan_to_powershell(plan: &PlanDocument, summary: &ChangeSummary<'_>) -> Vec<String> {
    let mut lines = vec!["$Plan = @{".to_owned()];
    let texts = [
        ("Id", &plan.hash),
        ("Title", &plan.title),
        ("Cluster", &plan.lineage.cluster),
        ("ClusterId", &plan.lineage.id),
    ];
    lines.extend(
        texts
            .into_iter()
            .chain(plan.gate.overridden.iter().map(|reason| ("Override", reason)))
            .chain(plan.origin.placeholder_notice().iter().map(|notice| ("Refusal", notice)))
            .map(|(key, text)| format!("    {key:9} = {}", string_literal_for_script(text))),
    );
    lines.push(format!("    Release   = '{RELEASE}'"));
    lines.push(format!(
        "    Summary   = {}",
        list_literal(&[summary.purpose, &summary.downtime[..]].concat())
    ));
    lines.push(format!("    NotOn     = {}", list_literal(&plan.not_on)));
    lines.extend(plan.safeguards.handover.iter().map(safeguards::handover_entry));
    lines.extend(has_work(plan).then(|| "    HasWork   = $true".to_owned()));
    let guards = || plan.safeguards.steps.iter().flat_map(|step| [&step.forward, &step.undo]);
    lines.extend(guards().any(|one| !one.moves.is_empty()).then(|| "    HasMoves  = $true".to_owned()));
    lines.extend(guards().any(|one| !one.hazards.is_empty()).then(|| "    HasHazards = $true".to_owned()));
    let has_secrets = plan.steps.iter().flat_map(|step| &step.changes).any(|change| change.is_secret);
    lines.extend(has_secrets.then(|| "    HasSecrets = $true".to_owned()));
    let is_dr_test = plan.origin.dr_test.is_some();
    lines.extend(is_dr_test.then(|| "    IsDrTest  = $true".to_owned()));
    if plan.origin.problems.is_some() {
        lines.push(format!("    IsFix     = $true; MayLackRecord = ${}", plan.may_lack_record));
    }
    if !plan.may_be_up.is_empty() {
        lines.push(format!("    MayBeUp   = {}", list_literal(&plan.may_be_up)));
    }
    lines.extend(plan.has_unapproved_sql.then(|| "    NoRunSql  = $true".to_owned()));
    lines.extend(plan.sql.iter().flat_map(sql_to_powershell));
    lines.extend(safeguards::targets_to_powershell(&plan.safeguards.targets));
    lines.extend(has_stages(plan).then(|| "    HasStages = $true".to_owned()));
    if has_way_out(plan) {
        lines.extend(safeguards::way_out_entries(&plan.safeguards));
    } else if matches!(&plan.safeguards.steps[..], [only] if matches!(only.routine, Some(Routine::Move { .. })))
    {
        lines.push("    IsOneMove = $true".to_owned());
    }

    if has_way_out(plan) || moves_databases(plan) {
        lines.extend(installations::plan_entries(plan));
    }
    lines.extend(safeguards::check_flags(plan));

    let conditions = [
        ("Needs", &plan.needs, &WarningConditions::new()),
        ("Proofs", &plan.proofs, &plan.safeguards.warning_proofs),
        ("UndoProofs", &plan.undo_proofs, &plan.safeguards.warning_undo_proofs),
    ];
    for (key, facts, warnings) in conditions.into_iter().filter(|(_, facts, _)| !facts.is_empty()) {
        lines.push(format!("    {key:9} = @("));
        lines.extend(facts.iter().map(|fact| condition_to_powershell(fact, warnings)));
        lines.push("    )".to_owned());
    }
    lines.push("}\n\n$Steps = @(".to_owned());
    lines.extend(plan.steps.iter().flat_map(|step| step_to_powershell(step, plan)));
    lines.push(")".to_owned());
    lines
}

fn list_literal(texts: &[String]) -> String {
    format!("@({})", texts.iter().map(|text| string_literal_for_script(text)).collect::<Vec<_>>().join(", "))
}

/// Renders the entries of a hash table that have a text.
fn text_entries<const N: usize>(entries: [(&str, Option<&String>); N]) -> String {
    let entries = entries
        .into_iter()
        .filter_map(|(key, text)| Some(format!("{key} = {}", string_literal_for_script(text?))));
    entries.collect::<Vec<_>>().join("; ")
}

/// Renders an entry of a change whose value is a list of hash tables; nothing if there are none.
fn table_list(key: &str, tables: impl Iterator<Item = String>) -> Option<String> {
    let tables: Vec<String> = tables.map(|entries| format!("@{{ {entries} }}")).collect();
    (!tables.is_empty()).then(|| format!("{key} = {}", tables.join(",\n                       ")))
}

/// Renders a further entry of a hash table if it is true.
fn flag(is_set: bool, key: &str) -> String {
    if is_set { format!("; {key} = $true") } else { String::new() }
}

fn sql_to_powershell(sql: &PlanSqlV1) -> Vec<String> {
    let mut lines = vec!["    Instances = @(".to_owned()];
    for one in &sql.instances {
        let flags = flag(one.clustered, "Clustered") + &flag(one.runs_at_start, "RunsAtStart");
        let rights = one.rights.iter().map(|right| {
            text_entries([("Name", Some(&right.name)), ("Query", Some(&right.query))])
                + &flag(right.for_undo, "ForUndo")
        });
        let rights = table_list("Rights", rights).map_or_default(|list| format!("\n              {list}"));
        lines.push(format!("        @{{ Name = {}{flags}{rights} }}", string_literal_for_script(&one.name)));
    }
    lines.push("    )\n    Groups    = @(".to_owned());
    lines.extend(sql.groups.iter().map(|one| {
        let texts = text_entries([
            ("Name", Some(&one.name)),
            ("Query", Some(&one.query)),
            ("SeedingQuery", one.seeding_query.as_ref()),
        ]);
        format!("        @{{ Servers = {}; {texts} }}", list_literal(&one.servers))
    }));
    lines.push("    )".to_owned());
    lines
}

fn condition_to_powershell(fact: &ScriptCondition, warnings: &WarningConditions) -> String {
    let what = fact.what.to_string();
    let ask = fact.ask.as_ref().map(ToString::to_string);
    let warning = warnings
        .get(&what)
        .map(|node| format!("; WarnsOnly = $true; Node = {}", string_literal_for_script(node)));
    format!(
        "        @{{ {}; Read = {{ {} }}{} }}",
        text_entries([("What", Some(&what)), ("Is", Some(&fact.is)), ("Ask", ask.as_ref())]),
        fact.read,
        flag(fact.only_at_start, "OnlyAtStart") + &warning.unwrap_or_default()
    )
}

fn step_to_powershell(step: &ScriptStep, plan: &PlanDocument) -> Vec<String> {
    let is_dr_test = plan.origin.dr_test.is_some();
    let is_guarded = !plan.safeguards.targets.is_empty();
    let is_fix = plan.origin.problems.is_some();
    let stands_alone = (is_guarded || is_fix) && plan.safeguards.of(step).stands_alone;
    let mut lines = vec![format!("    @{{  Id = {}; Seconds = {}", step.id, step.seconds)];
    let flags = [
        ("ByPerson", step.is_manual() || step.open_ended || step.copies_packages),
        ("StandsAlone", stands_alone),
        ("ChangesTargets", is_guarded && !plan.safeguards.of(step).keeps_targets),
        ("NoReturn", step.point_of_no_return),
        ("UpgradesSql", step.changes.iter().any(|one| one.read.reads_sql_release())),
        ("IsMove", is_dr_test && step.changes.iter().any(|one| one.read.reads_owner_node())),
        (
            "IsPause",
            is_dr_test && step.changes.iter().all(|one| one.read.is_confirmation() && one.sql.is_empty()),
        ),
    ];
    lines[0].extend(flags.map(|(key, is_set)| flag(is_set, key)));
    let texts = [("Title", step.title.as_str()), ("Risk", step.risk)];
    lines.extend(
        texts
            .into_iter()
            // In the failback of a DR test, -Undo finishes the plan.
            .chain(step.undo_obstacle().filter(|_| !step.is_on_way_back).map(|why| ("NoWayBack", why)))
            .chain(signoff(step).as_deref().map(|ask| ("Signoff", ask)))
            .map(|(key, text)| format!("        {key} = {}", string_literal_for_script(text))),
    );
    if !step.not_restored.is_empty() {
        lines.push(format!("        NotRestored = {}", list_literal(&step.not_restored)));
    }

    let guards = plan.safeguards.of(step);
    lines.extend(safeguards::routine_entries(guards));
    lines.extend(installations::partner_entry(&guards.partners));
    // The check of a move's target reads its pending restart, and says how to go on.
    let checks_target =
        matches!(guards.routine, Some(Routine::Move { .. })) && !guards.forward.moves.is_empty();
    let is_checked_elsewhere =
        |read: &PowerShellCall| read.is_confirmation() || checks_target && read.reads_pending_restart();
    for (key, facts, warnings) in [
        ("Requires", &step.requires, &guards.forward.warning_preconditions),
        ("UndoRequires", &step.undo_requires, &guards.undo.warning_preconditions),
        ("Results", &step.results, &guards.warning_results),
    ] {
        let facts = Vec::from_iter(facts.iter().filter(|fact| !is_checked_elsewhere(&fact.read)));
        if !facts.is_empty() {
            lines.push(format!("        {key} = @("));
            lines.extend(facts.iter().map(|fact| format!("    {}", condition_to_powershell(fact, warnings))));
            lines.push("        )".to_owned());
        }
    }
    lines.extend(safeguards::step_entries(guards));
    let prints_undo = stands_alone || is_fix;
    lines.push("        Changes = @(".to_owned());
    lines.extend(step.changes.iter().map(|change| change_to_powershell(change, prints_undo)));
    lines.push("        )\n    }".to_owned());
    lines
}

/// With `prints_undo`, the script may have to tell a person how to reverse the change.
fn change_to_powershell(change: &ScriptChange, prints_undo: bool) -> String {
    let mut lines = vec![
        text_entries([("What", Some(&change.what))]),
        text_entries([("From", change.from.as_ref()), ("To", change.to.as_ref())]),
    ];
    lines.extend((!change.read.is_confirmation()).then(|| format!("Read = {{ {} }}", change.read)));
    let ways = [
        Way { keys: ["Do  ", "Work"], call: &change.make, by_hand: &change.by_hand, actions: &change.sql },
        Way {
            keys: ["Undo", "UndoWork"],
            call: &change.undo,
            by_hand: &change.undo_by_hand,
            actions: &change.undo_sql,
        },
    ];
    lines.extend(ways.iter().flat_map(|way| way.entries(change.read.is_confirmation())));
    lines.extend(display_entries(change));
    lines.extend(change.pins_default.then(|| "Pins = $true".to_owned()));
    if is_resumable(change) {
        lines.push("Resumable = $true".to_owned());
    }
    let by_hand = change.undo_by_hand.as_ref().filter(|_| prints_undo && !change.is_secret);
    let command = by_hand.and_then(|one| one.command.as_ref());
    let commands = text_entries([("UndoByHand", command), ("Removal", change.removal.as_ref())]);
    lines.extend((!commands.is_empty()).then_some(commands));
    lines.extend(change.leeway.map(|leeway| match leeway {
        Leeway::AtLeast(least) => format!("AtLeast = {least}"),
        Leeway::MoreNames => "MoreNames = $true".to_owned(),
    }));
    let also = change.also.iter().map(|one| {
        text_entries([("What", Some(&one.what)), ("From", Some(&one.from)), ("To", Some(&one.to))])
    });
    lines.extend(table_list("Also", also));
    lines.extend(is_work(change).then(|| "IsWork = $true".to_owned()));
    lines.extend(table_list("Effects", effect_entries(change).into_iter()));
    format!("            @{{  {}\n            }}", lines.join("\n                "))
}

/// Renders what the console, the log and the result say of a change, unless its raw values say the same.
fn display_entries(change: &ScriptChange) -> Vec<String> {
    let mut entries = Vec::new();
    for (key, is_undo, from, to) in
        [("Shows", false, &change.from, &change.to), ("UndoShows", true, &change.to, &change.from)]
    {
        let raw = Vec::from_iter(from.iter().chain(to).map(String::as_str)).join(" -> ");
        let shown = change.describe(is_undo);
        if to.is_some() && shown != format!("{}: {raw}", change.what) {
            entries.push(text_entries([(key, Some(&shown))]));
        }
    }
    entries.extend(change.is_secret.then(|| "IsSecret = $true".to_owned()));
    entries.extend(change.read.reads_update().then(|| "Restarts = $true".to_owned()));
    entries
}

/// A change, or its undo.
struct Way<'a> {
    /// The keys of its command and of its work.
    keys: [&'static str; 2],
    call: &'a Option<PowerShellCall>,
    by_hand: &'a Option<ManualInstructionsV1>,
    actions: &'a [SqlActionV1],
}

impl Way<'_> {
    /// Renders the command, and the work unless the cluster alone shows the result.
    fn entries(&self, needs_confirmation: bool) -> Vec<String> {
        let Some(call) = self.call else { return Vec::new() };
        let [command_key, work_key] = self.keys;
        let command = format!("{command_key} = {{ {call} }}");
        if !needs_confirmation && self.actions.is_empty() {
            return vec![command];
        }
        let task = call.manual_instruction().map(str::to_owned);
        let notes = self.by_hand.as_ref().and_then(|one| one.notes.as_ref());
        let mut parts = vec![text_entries([("Task", task.as_ref())]), text_entries([("Notes", notes)])];
        parts.extend(call.tests_of_need().map(|tests| format!("IfAny = {{ {tests} }}")));
        parts.extend(table_list("Sql", self.actions.iter().map(action_entries)));
        parts.retain(|part| !part.is_empty());
        let work = format!(
            "{work_key} = @{{\n                    {}\n                }}",
            parts.join("\n                    ")
        );
        if task.is_some() { vec![work] } else { vec![command, work] }
    }
}

fn action_entries(action: &SqlActionV1) -> String {
    let effect = action.effect.as_ref();
    let mut entries = text_entries([
        ("Server", Some(&action.server)),
        ("Statement", action.statement.as_ref()),
        ("What", effect.map(|fact| &fact.what)),
        ("Is", effect.map(|fact| &fact.is)),
        ("StartsSeeding", action.starts_seeding.as_ref()),
    ]);
    for (key, fact) in [("Awaits", &action.awaits), ("Login", &action.login)] {
        if let Some(fact) = fact {
            let texts = text_entries([("What", Some(&fact.what)), ("Is", Some(&fact.is))]);
            entries += &format!(
                "\n                          {key} = @{{ {texts}; Read = {{ {} }} }}",
                read_call(fact)
            );
        }
    }
    entries
}

/// Renders each setting of SQL Server that a change touches, with the values that it and its undo leave.
fn effect_entries(change: &ScriptChange) -> Vec<String> {
    fn left_by<'a>(actions: &'a [SqlActionV1], fact: &SqlFactV1) -> Option<&'a String> {
        actions
            .iter()
            .filter_map(|one| one.effect.as_ref())
            .rfind(|one| one.what == fact.what)
            .map(|one| &one.is)
    }
    let mut seen = BTreeSet::new();
    let facts = change.sql.iter().chain(&change.undo_sql).filter_map(|one| one.effect.as_ref());
    facts
        .filter(|fact| seen.insert(&fact.what))
        .map(|fact| {
            let (from, to) = (left_by(&change.undo_sql, fact), left_by(&change.sql, fact));
            let texts = text_entries([("What", Some(&fact.what)), ("From", from), ("To", to)]);
            format!("{texts}; Read = {{ {} }}", read_call(fact))
        })
        .collect()
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_fix_without_sql_calls_no_function_for_sql_or_manual_work() {
        for caller in [FIX_FUNCTIONS, PROGRESS_FUNCTIONS] {
            let used = UsedFunctions::find(caller, &WORK_FUNCTIONS);
            assert!(!WORK_FUNCTIONS.iter().any(|part| used.has_any_of(part)), "{caller}");
        }
    }
}
