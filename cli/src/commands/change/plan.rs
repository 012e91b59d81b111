//! The `plan` command: finds and rehearses the steps from one estate to another.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::accepted::{Acceptances, AcceptedFile, Review};
use callboard_plan::advice::with_proofs;
use callboard_plan::checklist::render_checklist;
use callboard_plan::file::decisions::DecisionsV1;
use callboard_plan::file::{DrTestV1, EmbeddedEstateV1, PlanInputsV1, PlanTraitsV1};
use callboard_plan::model::PlanDocument;
use callboard_plan::outcome::split_by_blocking;
use callboard_plan::planner::scenarios::ScenarioResult;
use callboard_plan::planner::{Plan, cluster_identity_mismatch};
use callboard_plan::stored::PlanFileError;
use callboard_sim::model::estate::Estate;
use callboard_sim::verdict::diagnosis::{Known, find_defects};
use callboard_text::phrases::quote_argument;
use callboard_text::printable;
use callboard_validator::change::ssis::{self, Request};
use callboard_validator::change::{ClusterDescription, ESTATE_FILE, LiveCluster};
use callboard_validator::check;
use callboard_validator::finding::Report;
use callboard_validator::source::text::decode;
use clap::ValueEnum;
use jiff::Timestamp;

use super::layouts::MAX_GROUP_TRIALS;
use super::run_record::RunRecord;
use super::script_folder::suggest_free_folder;
use super::{decisions, stored};
use crate::answer::checkup::DescribedProblems;
use crate::answer::plan::{Hints, PlanPlace, Remaining};
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::commands::accepted::lookup;
use crate::commands::options::files::prepare_output_file;
use crate::commands::options::output_name::save_result;
use crate::commands::options::ssis::{LayoutOption, SsisOptions, check_network_name, explain_obstacle};
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::commands::{read_editable_estate, read_estate, report};
use crate::disk::portable_file_name;
use crate::disk::write::PendingWrite;
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::answer::{AnswerV1, WithAnswer};
use crate::json::parts::PartsV1;
use crate::json::write_json;
use crate::notices::NoticeKind;
use crate::progress::ProgressLine;
use crate::scenarios::guard;
use crate::{answer, inputs, render};

const SSIS_HEADING: &str = "With --change ssis, unless the export shows it";

/// Plan a fix, rolling patch, DR test or other change
///
/// Each step is simulated with its interruption, its failures and its rollback. `-o plan.json` saves the plan for
/// `apply` and `gate`. The exit code is 1 if a safety check blocks the plan.
#[derive(Debug, Clone, clap::Args)]
#[command(mut_arg("show", set_show_values(render::plan::SECTION_NAMES)))]
#[command(after_help = "Examples:
  callboard plan shipped:ssis-before shipped:ssis-same-role -o plan.json
  callboard plan shipped:replica-pair --change patch
  callboard plan shipped:contoso --change fix
  callboard plan shipped:contoso --change dr-test
  callboard plan shipped:erp.json --change ssis --ssis same-role --ssis-drive E
  callboard plan plan.json -o new-plan.json")]
pub(crate) struct Args {
    /// The current cluster, as an estate or its exports; or, as the only argument, a stored plan to make
    /// again
    current: PathBuf,
    /// The desired cluster
    #[arg(conflicts_with = "change")]
    desired: Option<PathBuf>,
    /// Plan this kind of change, which has no desired estate
    #[arg(long, value_enum)]
    change: Option<PredefinedChange>,
    /// With --change patch: the update of Windows or SQL Server that each node gets, such as KB5031989
    #[arg(long, value_name = "KB", conflicts_with = "desired", value_parser = parse_kb_number)]
    update: Option<String>,
    /// With --change patch and no --update: a node is done if it was restarted after this time, such as
    /// 2026-03-14T20:00Z [default: the present]
    #[arg(long, value_name = "TIME", value_parser = parse_time,  conflicts_with_all = ["desired", "update"])]
    since: Option<Timestamp>,
    /// With --change patch: at the end, move each role back to the node on which it began
    #[arg(long)]
    fail_back: bool,
    /// With --change dr-test: the node, replica or site to fail over to [default: the DR site, or else another
    /// node]
    #[arg(long, value_name = "TARGET")]
    to: Option<String>,
    /// With --change dr-test: a role to test; repeat it for several [default: every role that can run there]
    #[arg(long = "role", value_name = "ROLE")]
    roles: Vec<String>,
    /// Treat a resource, role or network as renamed, not replaced. Needed for a disk; most other renames are
    /// detected
    #[arg(long = "rename", value_name = "OLD=NEW", value_parser = parse_rename, requires = "desired")]
    renames: Vec<[String; 2]>,
    /// Run these scenarios, a file or a folder, on the cluster as the plan leaves it. One that fails blocks the
    /// plan. Repeat it for several
    #[arg(long, value_name = "PATH")]
    scenarios: Vec<PathBuf>,
    /// Allow the plan to run although the rehearsal found problems. The reason appears in
    /// every output
    #[arg(long = "override", value_name = "REASON", value_parser = parse_override_reason)]
    overridden: Option<String>,
    /// Allow a patch although the replicas of an availability group were not collected
    #[arg(long)]
    unchecked: bool,
    /// Output format [default: text; for -o NAME.html, html; for -o NAME.json, the plan in the file and text
    /// on the screen]
    #[arg(long, value_enum)]
    format: Option<PlanFormat>,
    #[command(flatten)]
    view: VerbosityOptions,
    #[arg(from_global)]
    output: Option<PathBuf>,
    /// Where does SSIS run afterwards? same-role, own-role or not-clustered
    #[arg(long, value_enum, value_name = "LAYOUT", hide_possible_values = true, help_heading = SSIS_HEADING)]
    ssis: Option<LayoutOption>,
    /// Which group manages the packages? [default: the administrators]
    #[arg(long, value_name = "GROUP", help_heading = SSIS_HEADING)]
    ssis_group: Option<String>,
    #[command(flatten, next_help_heading = SSIS_HEADING)]
    ssis_options: SsisOptions,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum PredefinedChange {
    /// Rolling patch: drain, update, restart and resume one node at a time
    Patch,
    /// Fix the problems that `report` finds, with changes that were simulated
    Fix,
    /// DR test: fail over to the DR site without data loss, pause for the applications, and fail back
    DrTest,
    /// Cluster SSIS as Microsoft describes it, or change its layout
    Ssis,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum PlanFormat {
    Text,
    Json,
    Brief,
    Checklist,
    Html,
}

fn parse_kb_number(written: &str) -> Result<String, &'static str> {
    written
        .trim()
        .trim_start_matches(['K', 'k', 'B', 'b'])
        .trim()
        .parse::<u32>()
        .map(|number| format!("KB{number}"))
        .map_err(|_| "name an update such as KB5031989")
}

fn parse_time(written: &str) -> Result<Timestamp, &'static str> {
    written
        .parse()
        .map_err(|_| "write it with its time zone, as in 2026-03-14T20:00Z or 2026-03-14T21:00+01:00")
}

fn parse_rename(written: &str) -> Result<[String; 2], &'static str> {
    let (old, new) = written.split_once('=').ok_or("write it as OLD=NEW")?;
    Ok([old, new].map(|name| name.trim().to_owned()))
}

fn parse_override_reason(written: &str) -> Result<String, &'static str> {
    if written.contains(char::is_alphanumeric) { Ok(written.trim().to_owned()) } else { Err("say why") }
}

impl Args {
    /// Takes `plan ESTATE patch` for `plan ESTATE --change patch`, unless a file has that name.
    fn with_named_change(&self) -> Args {
        let word = self.desired.as_ref().filter(|path| !path.exists()).and_then(|path| path.to_str());
        match word.and_then(|word| PredefinedChange::from_str(word, true).ok()) {
            Some(change) => Args { desired: None, change: Some(change), ..self.clone() },
            None => self.clone(),
        }
    }

    /// Refuses the options that belong to another kind of change.
    fn check_options(&self) -> Result<(), Error> {
        let help = if (self.update.is_some() || self.since.is_some() || self.fail_back)
            && self.change != Some(PredefinedChange::Patch)
        {
            "--update, --since and --fail-back go with --change patch"
        } else if self.unchecked
            && (self.desired.is_some() || self.change.is_some_and(|one| one != PredefinedChange::Patch))
        {
            "--unchecked goes with --change patch"
        } else if (self.to.is_some() || !self.roles.is_empty())
            && self.change != Some(PredefinedChange::DrTest)
        {
            "--to and --role go with --change dr-test"
        } else if (self.ssis.is_some()
            || self.ssis_group.is_some()
            || self.ssis_options != SsisOptions::default())
            && self.change != Some(PredefinedChange::Ssis)
        {
            "--sql-role and the --ssis options go with --change ssis"
        } else {
            return Ok(());
        };
        Err(Error::Usage { what: "plan", help: help.to_owned() })
    }

    /// Returns the arguments that make the plan again, without those that choose its output.
    fn to_arguments(&self) -> String {
        let mut words = vec!["plan".to_owned(), portable_file_name(&self.current)];
        words.extend(self.desired.as_deref().map(portable_file_name));
        let change = self.change.and_then(|change| change.to_possible_value());
        let mut options = vec![
            ("--change", change.map(|change| change.get_name().to_owned())),
            ("--update", self.update.clone()),
            ("--since", self.since.map(|time| format!("{time:.0}"))),
            ("--to", self.to.clone()),
            ("--override", self.overridden.clone()),
        ];
        let layout = self.ssis.and_then(|layout| layout.to_possible_value());
        options.push(("--ssis", layout.map(|layout| layout.get_name().to_owned())));
        options.extend(self.ssis_options.values().map(|(option, value)| (option, value.map(str::to_owned))));
        options.push(("--ssis-group", self.ssis_group.clone()));
        options.extend(self.roles.iter().map(|role| ("--role", Some(role.clone()))));
        options.extend(self.scenarios.iter().map(|path| ("--scenarios", Some(portable_file_name(path)))));
        options.extend(self.renames.iter().map(|[old, new]| ("--rename", Some(format!("{old}={new}")))));
        for (option, value) in options {
            words.extend(value.into_iter().flat_map(|value| [option.to_owned(), value]));
        }
        words.extend(self.fail_back.then(|| "--fail-back".to_owned()));
        words.extend(self.unchecked.then(|| "--unchecked".to_owned()));
        Vec::from_iter(words.iter().map(|word| quote_argument(word))).join(" ")
    }

    /// Returns the `--output` path if it is a `.json` file that receives the change plan, while the text
    /// summary goes to the screen.
    pub(crate) fn plan_output_file(&self) -> Option<&PathBuf> {
        self.output.as_ref().filter(|path| {
            self.format.is_none() && inputs::has_extension(&portable_file_name(path), &["json"])
        })
    }
}

pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let args = &args.with_named_change();
    args.check_options()?;
    io.is_check = true;
    io.cache_standard_input();
    let file = args.plan_output_file().map(|path| prepare_output_file(path, io)).transpose()?;
    if let Some(PendingWrite { path, expected_old_content: Some(bytes), .. }) = &file
        && !bytes.is_empty()
        && !decode(bytes.clone()).is_ok_and(|old| old.text.contains("\"plan/1\""))
    {
        return Err(Error::Unwritable {
            name: portable_file_name(path),
            why: "it is not a plan, and may be an export: name another file".to_owned(),
        });
    }
    let (mut origin, cures) = if args.desired.is_none() && args.change.is_none() {
        read_stored_plan_inputs(args, io)?
    } else if args.change == Some(PredefinedChange::Fix) {
        let (origin, cures) = find_cures(args, io)?;
        (origin, Some(cures))
    } else if args.change == Some(PredefinedChange::Ssis) {
        (set_up_ssis(args, io)?, None)
    } else {
        let Some(origin) = read_plan_inputs(args, io)? else { return Ok(Exit::Stale) };
        (origin, None)
    };
    // A stored plan keeps its own, unless others are given.
    if !args.scenarios.is_empty() {
        origin.scenarios = guard::embed(&args.scenarios, &origin.current, io)?;
    }
    let progress = ProgressLine::start("rehearsing", &io.progress);
    let plan = guard::build_guarded_plan(&origin)?;
    let results = &plan.safety_gate.scenarios;
    if !args.scenarios.is_empty() && results.iter().all(|one| one.result == ScenarioResult::Untested) {
        return Err(Error::NothingFound {
            name: portable_file_name(&args.scenarios[0]),
            what: "expectation",
        });
    }
    let mut document = PlanDocument::from_plan(&plan, origin, PLAN_WORDING);
    let estate_name =
        (args.change.is_some() || args.desired.is_some()).then(|| portable_file_name(&args.current));
    let remaining = list_remaining_problems(&plan, &document, estate_name.clone(), io);
    let plan_with_group = find_unblocking_group(args, &plan, &document, io);
    drop(progress);
    let stored_as = args.plan_output_file().map(|path| portable_file_name(path));
    let arguments = args.to_arguments();
    let place = stored_as.as_deref().map_or(PlanPlace::Screen(&arguments), PlanPlace::File);
    document.compute_hashes(&answer::plan::plan_answer(
        &plan,
        &document,
        cures.as_ref(),
        remaining.as_ref(),
        place,
        Hints::default(),
    ));
    let folder = args.plan_output_file().and_then(|path| path.parent()).unwrap_or(Path::new(""));
    let free_folder = suggest_free_folder(folder, &document.hash);
    let hints = Hints {
        free_folder: free_folder.as_deref(),
        plan_with_group: plan_with_group.as_deref(),
        estate_name: estate_name.as_deref(),
    };
    let answer =
        answer::plan::plan_answer(&plan, &document, cures.as_ref(), remaining.as_ref(), place, hints);
    let show = |format, io: &mut Io<'_>| {
        args.view.write_answer(
            format,
            &answer,
            || document.to_file(),
            (render::plan::SECTION_NAMES, &|name, out| {
                render::plan::print_section(
                    &document,
                    &answer,
                    args.view.are_sections_supplements(),
                    name,
                    out,
                )
            }),
            io,
        )
    };
    let is_private = document.changes_secret() || document.origin.quotes_secret();
    if let Some(PlanFormat::Checklist | PlanFormat::Html) = args.format {
        render::parts::announce_verdict(&answer.parts, io)?;
    }
    match args.format.unwrap_or(PlanFormat::Text) {
        PlanFormat::Text => show(AnswerFormat::Text, io)?,
        PlanFormat::Json => {
            io.is_result_private = is_private;
            show(AnswerFormat::Json, io)?;
        }
        PlanFormat::Brief => show(AnswerFormat::Brief, io)?,
        PlanFormat::Checklist => io.out.write_all(render_checklist(&document).as_bytes())?,
        PlanFormat::Html => {
            let page = report::render_plan_page(&plan, &document, cures.as_ref(), io)?;
            io.out.write_all(page.as_bytes())?;
        }
    }
    if let Some(mut file) = file {
        // No hash covers the parts, so the file that people approve must not have them.
        let answer = AnswerV1 { parts: PartsV1::default(), ..answer.json };
        write_json(&WithAnswer { answer: Some(&answer), result: document.to_file() }, &mut file.bytes)?;
        save_result(&PendingWrite { is_private, ..file }, io)?;
    }
    Ok(if document.gate.open { Exit::Ok } else { Exit::Failed })
}

/// Examines the cluster that a plan leaves, if there is a sign of a problem. A plan of cures has its own list.
/// A stored plan holds its estate, but not the `estate_name`.
pub(in crate::commands) fn list_remaining_problems(
    plan: &Plan,
    document: &PlanDocument,
    estate_name: Option<String>,
    io: &Io<'_>,
) -> Option<Remaining> {
    let gate = &plan.safety_gate;
    // The harm of a move has its cause in the cluster of today. Other reasons of a closed gate say what is wrong
    // with a desired estate.
    let is_about_today = !plan.changes_settings() || !document.gate.open && plan.has_harmful_move();
    if document.origin.problems.is_some() || !is_about_today && !document.gate.open {
        return None;
    }
    let cluster = if is_about_today { &plan.initial_cluster } else { &plan.final_cluster };
    if !Checkup::is_affordable(cluster.estate()) {
        return None;
    }
    let verdict = plan.verdict(document.gate.overridden.is_some(), false);
    let has_findings = !gate.preexisting_errors.is_empty() || !gate.non_blocking_findings.is_empty();
    if plan.changes_settings()
        && !has_findings
        && !Checkup::is_warranted(&find_defects(cluster.estate()), &[], verdict)
    {
        return None;
    }
    let report = cluster.description().report();
    let describe = || is_about_today.then(|| cluster.description().clone());
    let mut checkup = with_proofs(
        Checkup::unasked(report.estate.as_deref()?, &report.findings, describe, &io.stop)?,
        PLAN_WORDING,
        &io.stop,
    );
    let path = estate_name.unwrap_or_else(|| "ESTATE".to_owned());

    let review = review_with(&document.origin.decisions, &checkup);
    let mut to_do = review.to_do(&checkup).into_owned();
    let problems = answer::checkup::describe_problems(&to_do);

    // An accepted problem leaves the to-do list, but can still block the plan.
    review.withhold_fix_plan(&mut checkup);
    let [mut blocking, mut others] = split_by_blocking(plan, &checkup.exam.estate, checkup.problems);
    if !review.accepts_nothing() {
        [_, others] = split_by_blocking(plan, &checkup.exam.estate, to_do.problems);
    }
    // What blocks the plan is named with its fix, even if another problem covers it.
    blocking.iter_mut().for_each(|problem| problem.is_repetition = false);

    checkup.problems = blocking;
    to_do.problems = others;
    let [blocking, others] = [&checkup, &to_do].map(answer::checkup::describe_problems);
    Some(Remaining { problems, blocking, others, path })
}

/// Reviews a checkup with the entries that a plan holds. They had not expired when the plan was made.
fn review_with(decisions: &DecisionsV1, checkup: &Checkup) -> Review {
    let file = decisions.acceptances.as_ref().map(|stored| Arc::new(stored.to_file()));
    Review::new(checkup, Acceptances::new(file, &checkup.exam.estate, None))
}

/// The cluster that a plan starts from.
struct Start {
    /// The name of its estate file.
    name: String,
    current: ClusterDescription,
    estate: Estate,
    report: Report,
    decisions: DecisionsV1,
}

fn read_start(args: &Args, io: &mut Io<'_>) -> Result<Start, Error> {
    let name = inputs::resolve_estate(&args.current, io)?;
    let (estate, report) = read_estate(&name, io)?;
    let decisions = decisions::read(&name, &estate, io);
    let current = ClusterDescription::read(io.files.as_ref(), &name)
        .ok_or(Error::NothingToPlay { name: name.clone() })?;
    Ok(Start { name, current, estate, report, decisions })
}

/// Reads the current and desired estates. Prints an error and returns `None` if they describe different
/// clusters.
fn read_plan_inputs(args: &Args, io: &mut Io<'_>) -> Result<Option<PlanInputsV1>, Error> {
    let Start { current, decisions, .. } = read_start(args, io)?;
    let desired = args.desired.as_ref().map(|path| read_editable_estate(path, io)).transpose()?;
    if let Some((one, other)) =
        desired.as_ref().and_then(|desired| cluster_identity_mismatch(&current, desired))
    {
        writeln!(
            io.err,
            "error: {}",
            printable(&format!("the estates describe two clusters, {one} and {other}; a plan changes one"))
        )?;
        return Ok(None);
    }
    let is_patch = args.change == Some(PredefinedChange::Patch);
    Ok(Some(PlanInputsV1 {
        current: EmbeddedEstateV1::from_cluster_description(
            &current.without_unneeded_secrets(desired.as_ref().unwrap_or(&current)),
        ),
        since: (is_patch && args.update.is_none())
            .then(|| format!("{:.0}", args.since.unwrap_or_else(|| io.clock.now()))),
        desired: desired.map(|desired| {
            EmbeddedEstateV1::from_cluster_description(&desired.without_unneeded_secrets(&current))
        }),
        renames: args.renames.clone(),
        update: args.update.clone(),
        overridden: args.overridden.clone(),
        unchecked: args.unchecked,
        fail_back: args.fail_back,
        problems: None,
        traits: PlanTraitsV1::default(),
        ssis: None,
        decisions,
        scenarios: Vec::new(),
        dr_test: (args.change == Some(PredefinedChange::DrTest))
            .then(|| DrTestV1 { to: args.to.clone(), roles: args.roles.clone() }),
    }))
}

/// Reads the current estate, and takes it with the cures of its mistakes as the desired one.
fn find_cures(args: &Args, io: &mut Io<'_>) -> Result<(PlanInputsV1, DescribedProblems), Error> {
    crate::commands::accepted::warn_about_unused_files(std::slice::from_ref(&args.current), io)?;
    let start = read_start(args, io)?;
    let accepted = lookup::read(&start.name, io);
    let (origin, cures) = derive_fix(start, accepted, io);
    Ok((PlanInputsV1 { overridden: args.overridden.clone(), ..origin }, cures))
}

/// Returns the inputs of a plan that fixes each problem of a cluster that is not `accepted`, and those problems.
fn derive_fix(
    start: Start,
    accepted: Option<Arc<AcceptedFile>>,
    io: &Io<'_>,
) -> (PlanInputsV1, DescribedProblems) {
    let Start { current, estate, report, mut decisions, .. } = start;
    let _progress = ProgressLine::start("looking for fixes", &io.progress);
    let checkup =
        Checkup::new(&estate, &report.findings, Known::default(), || Some(current.clone()), &io.stop);
    let checkup = with_proofs(checkup, PLAN_WORDING, &io.stop);

    // The search for cures can uncover further causes, which `report` has offered to accept too.
    let acceptances = Acceptances::new(accepted, &estate, Some(io.clock.today(None)));
    let review = Review::new(&checkup, acceptances);
    decisions.acceptances =
        decisions.acceptances.and_then(|_| answer::checkup::accepted::describe(&checkup, &review));
    let checkup = review.to_fix(checkup, &current, &io.stop);

    let desired = checkup.fixed.as_ref().unwrap_or(&current);
    let cures = answer::checkup::describe_problems(&checkup);
    (
        PlanInputsV1 {
            problems: Some(cures.to_json()),
            decisions,
            ..PlanInputsV1::for_change(&current, desired)
        },
        cures,
    )
}

/// Reads the current estate, and takes it with SSIS in the chosen layout as the desired one.
fn set_up_ssis(args: &Args, io: &mut Io<'_>) -> Result<PlanInputsV1, Error> {
    let layout = args.ssis.and_then(LayoutOption::to_layout).ok_or_else(|| Error::Usage {
        what: "--change ssis",
        help: format!(
            "add --ssis same-role, own-role or not-clustered; `callboard compare {}` weighs them",
            quote_argument(&portable_file_name(&args.current))
        ),
    })?;
    let managers = args.ssis_group.as_deref().map(str::trim).filter(|group| !group.is_empty());
    let request = Request { managers, ..args.ssis_options.to_request(Some(layout))? };
    request.name.map(check_network_name).transpose()?;
    let Start { current, decisions, .. } = read_start(args, io)?;
    let current = current.without_unused_registry_keys();
    let cluster = LiveCluster::new(current.clone(), ClusterDescription::default())?;
    let setup = ssis::set_up(&cluster, layout, request).map_err(explain_obstacle)?;
    Ok(PlanInputsV1 {
        overridden: args.overridden.clone(),
        decisions,
        ..PlanInputsV1::for_ssis(&current, layout, setup, managers)
    })
}

/// Returns the arguments of an SSIS plan with `--ssis-group`, if a group or user of some client makes it READY.
fn find_unblocking_group(
    args: &Args,
    blocked: &Plan,
    document: &PlanDocument,
    io: &mut Io<'_>,
) -> Option<String> {
    if document.gate.open || args.change != Some(PredefinedChange::Ssis) || args.ssis_group.is_some() {
        return None;
    }

    let principals = blocked.initial_cluster.description().client_principals();
    principals.into_iter().take(MAX_GROUP_TRIALS).find_map(|group| {
        let args = Args { ssis_group: Some(group), ..args.clone() };
        let origin =
            PlanInputsV1 { scenarios: document.origin.scenarios.clone(), ..set_up_ssis(&args, io).ok()? };
        let plan = guard::build_guarded_plan(&origin).ok()?;
        PlanDocument::from_plan(&plan, origin, PLAN_WORDING).gate.open.then(|| args.to_arguments())
    })
}

/// Reads the estates embedded in a stored plan. The plan's `--override` reason is dropped, because this
/// callboard version may find other problems than those that were accepted.
fn read_stored_plan_inputs(
    args: &Args,
    io: &mut Io<'_>,
) -> Result<(PlanInputsV1, Option<DescribedProblems>), Error> {
    let usage = || {
        Error::Usage {
        what: "plan",
        help:
            "add the desired estate, or --change patch, fix, dr-test or ssis; a single argument must be a plan file"
                .to_owned(),
    }
    };
    let origin = match stored::read_plan_file(&args.current, io) {
        Ok((_, Ok(file))) => {
            if RunRecord::read(args.current.parent().unwrap_or(Path::new("")), &file.hash).is_halfway() {
                let warning = "a run of the stored plan has begun, and the new plan starts from the cluster before it; \
                               finish or roll back that run with its own apply.ps1";
                io.notify(NoticeKind::Warning, warning)?;
            }
            file.origin
        }
        Err(error) if inputs::has_extension(&portable_file_name(&args.current), &["json"]) => {
            return Err(error);
        }
        Ok((_, Err(PlanFileError::NotAPlan))) | Err(_) => return Err(usage()),
        Ok((name, Err(defect))) => return Err(stored::plan_file_error(&name, defect)),
    };

    let (origin, cures) = if origin.problems.is_some() {
        let (origin, cures) = derive_fix_again(origin, io)?;
        (origin, Some(cures))
    } else {
        (origin, None)
    };
    let unchecked = args.unchecked && origin.desired.is_none();
    Ok((PlanInputsV1 { overridden: args.overridden.clone(), unchecked, ..origin }, cures))
}

/// Derives a stored fix from its current estate, so that a mistake in its desired estate is not carried over.
fn derive_fix_again(stored: PlanInputsV1, io: &Io<'_>) -> Result<(PlanInputsV1, DescribedProblems), Error> {
    let name = ESTATE_FILE.to_owned();
    let current = stored.current.to_cluster_description()?;
    let mut report = check::estate(&stored.current.to_memory_files(), &name);
    let estate = *report.estate.take().ok_or(Error::NothingToPlay { name: name.clone() })?;

    let accepted = stored.decisions.acceptances.as_ref().map(|accepted| Arc::new(accepted.to_file()));
    let start = Start { name, current, estate, report, decisions: stored.decisions };
    let (origin, cures) = derive_fix(start, accepted, io);
    Ok((PlanInputsV1 { scenarios: stored.scenarios, ..origin }, cures))
}
