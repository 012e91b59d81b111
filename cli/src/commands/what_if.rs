//! The `what-if` command: simulates faults and actions given on the command line.

use std::io::{BufWriter, Write};
use std::path::{Path, PathBuf};

use callboard_diagnosis::checkup::Checkup;
use callboard_diagnosis::checkup::accepted::Review;
use callboard_diagnosis::difference::lasting_changes;
use callboard_diagnosis::findings;
use callboard_diagnosis::recovery::WaysOut;
use callboard_diagnosis::shortcuts;
use callboard_plan::advice::with_proofs;
use callboard_sim::chain::{self, WhatIfSequence, WhatIfSequenceOutcome};
use callboard_sim::choices::{Nominal, Seeded};
use callboard_sim::model::estate::Estate;
use callboard_sim::model::ids::GroupId;
use callboard_sim::model::verb::{TargetKind, VERBS, Verb, VerbInfo};
use callboard_sim::verdict::diagnosis::find_defects;
use callboard_sim::verdict::{Assessment, AssessmentOptions, MissingEvidence, Verdict};
use callboard_text::phrases::quote_argument;
use callboard_text::quoted_words;
use callboard_validator::asked::{EVERYDAY_WORDS, RequestedAction};
use callboard_validator::change::ClusterDescription;
use callboard_validator::check;
use callboard_validator::finding::Report;
use callboard_validator::what_if::{self, EndTimeOption, InvalidArgument, ValidatedWhatIf, WhatIfError};
use callboard_validator::words::keywords::same_word;
use clap::ValueEnum;

use super::accepted::Accepted;
use super::options::verbs::ActionArgs;
use super::{report_cannot_simulate, warn_about_unrecognized_input, write_files_to_folder};
use crate::answer::checkup::accepted;
use crate::answer::simulation::harms::PLAN_WORDING;
use crate::answer::what_if::{Stated, add_patch_plan, add_saved_scenario, scenario_title, what_if_answer};
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::disk::{STANDARD_INPUT, portable_file_name};
use crate::error::Error;
use crate::exit::Exit;
use crate::formats::lines;
use crate::inputs;
use crate::io::Io;
use crate::json::what_if::{WhatIfV1, requested_actions};
use crate::progress::ProgressLine;
use crate::render;
use crate::scenarios::patch_night::plan_patch;
use crate::scenarios::saved::Draft;

/// Show what a fault or an administrator's action does to the cluster
///
/// Each `--then` starts when the cluster is stable again, or at its own `--at`. To check the files, use
/// `callboard validate`.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, after_long_help = action_verbs_help())]
#[command(mut_arg("show", set_show_values(render::what_if::SECTION_NAMES)))]
pub(crate) struct Args {
    /// Estate file, `-` for standard input
    estate: PathBuf,
    #[command(flatten)]
    verbs: ActionArgs,
    /// Simulate until this time, such as 6h (default: until the cluster is stable, at most a day)
    #[arg(long, value_name = "T")]
    horizon: Option<String>,
    /// Seed for random times and choices (default: typical values)
    #[arg(long)]
    seed: Option<u64>,
    /// Show only what differs between before and after
    #[arg(long)]
    diff: bool,
    /// Exit with 1 if the simulation has this kind of result (default: always 0)
    #[arg(long, value_enum, value_delimiter = ',', value_name = "WHAT")]
    fail_on: Vec<FailCondition>,
    /// Keep these steps as a test for `run` and `plan --scenarios`, in a new .toml file
    #[arg(long, value_name = "FILE")]
    save_scenario: Option<PathBuf>,
    /// Output format; `-o NAME.html` and `-o NAME.json` choose it too
    #[arg(long, value_enum, default_value = "text")]
    format: WhatIfFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum WhatIfFormat {
    /// Text for people.
    Text,
    /// The full result as JSON, for programs.
    Json,
    /// Only the verdict, its reason and the next step.
    Brief,
    /// One line of key=value pairs for each simulated event, for `grep`.
    Lines,
    /// An HTML page that replays the simulation.
    Html,
}

impl WhatIfFormat {
    fn answer_format(self) -> Option<AnswerFormat> {
        match self {
            WhatIfFormat::Text => Some(AnswerFormat::Text),
            WhatIfFormat::Json => Some(AnswerFormat::Json),
            WhatIfFormat::Brief => Some(AnswerFormat::Brief),
            WhatIfFormat::Lines | WhatIfFormat::Html => None,
        }
    }
}

/// A kind of result that `--fail-on` turns into exit code 1.
#[derive(Debug, Clone, Copy, ValueEnum)]
enum FailCondition {
    /// Clients can't use a role at the end, or the cluster refuses the action.
    Offline,
    /// A service comes online with a wrong configuration.
    Wrong,
    /// A forced failover may have lost committed data.
    DataLoss,
    /// One more failure would take a role offline, or worse.
    AtRisk,
    /// The result depends on a missing fact or a random choice.
    Unknown,
    /// The verdict is NO, for whatever reason.
    No,
}

const EXAMPLES: &str = "Examples:
  callboard what-if shipped:contoso patch SQL2
  callboard what-if shipped:contoso lose SQL1 -o lose.html
  callboard what-if shipped:replica-pair lose witness then lose N2

To add, remove or upgrade something, give `callboard plan` an edited copy of the estate file.
\"Will this change cause downtime?\" (docs/downtime.md) lists 30 everyday changes.";

const EVERYDAY_VERBS: &str = "Everyday verbs:
  patch [NODE]...       drain, restart and resume each node in turn; `patch all` for every node
  lose TARGET...        a node, disk, network, site or `witness` fails, and stays down
  failover TARGET       move a role, or all roles of a node; `to=NODE` says where
  reboot NODE           restart Windows; `shutdown` leaves it off
  stop TARGET           stop the Cluster service of a node, or take a role or resource offline
  start TARGET          the opposite
  set TARGET NAME=VALUE change a setting, as in `set cluster SameSubnetThreshold=40`";

/// Returns the help text that lists the everyday verbs, then every fault and action with its arguments.
fn action_verbs_help() -> String {
    let describe = |info: &VerbInfo| {
        let target = if info.target == TargetKind::None { "" } else { " TARGET" };
        let needed: String = info.required.iter().map(|key| format!(" {key}=...")).collect();
        let more: String = info.optional.iter().map(|key| format!(" [{key}=...]")).collect();
        let meaning = info.meaning;
        format!("  {}{target}{needed}{more}\n      {meaning}\n", info.name)
    };
    let list = |is_fault: bool| -> String {
        // A lost database has no class, because sweeps and samples never draw it.
        VERBS
            .iter()
            .filter(|info| (info.fault.is_some() || info.verb == Verb::DatabaseLoss) == is_fault)
            .map(describe)
            .collect()
    };
    format!("{EVERYDAY_VERBS}\n\nFaults:\n{}\nActions:\n{}\n{EXAMPLES}", list(true), list(false))
}

/// Runs `callboard what-if`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    io.cache_standard_input();
    check_argument_order(args)?;
    io.is_check = !args.fail_on.is_empty();
    let name = inputs::resolve_estate(&args.estate, io)?;
    if let Some(path) = &args.save_scenario {
        check_scenario_path(path, &name)?;
    }
    let ValidatedWhatIf { mut chain, asked: verbs, report, mut new_findings, script_tables } =
        read_what_if_request(&name, &args.verbs.0, end_time_option("--horizon", args.horizon.as_deref()), io)
            .map_err(|error| match error {
                Error::Misspoken { said } => super::guess::explain(
                    io.files.as_ref(),
                    &name,
                    &portable_file_name(&args.estate),
                    &args.verbs.0,
                    said,
                ),
                other => other,
            })?;
    findings::excuse_new_databases(&mut new_findings, &findings::database_names(&chain.scenario.estate));
    let progress = ProgressLine::start("simulating", &io.progress);
    let outcome = simulate_actions(&chain, &verbs, args.seed)?;
    let is_needed =
        args.format != WhatIfFormat::Lines || !args.fail_on.is_empty() || args.save_scenario.is_some();
    let is_affordable = Checkup::is_affordable(&chain.scenario.estate);
    let accepted = if is_needed && is_affordable { Accepted::read(&name, io) } else { None };
    let excused = accepted.as_ref().map_or_default(|one| one.review.accepted_outages(&chain.scenario.estate));
    let mut assessment =
        is_needed.then(|| assess_outcome(&mut chain, &outcome, args.seed, &report, &excused, false));
    if let Some(assessment) =
        assessment.as_mut().filter(|_| new_findings.iter().any(findings::is_blocking_finding))
    {
        assessment.add_missing_evidence(MissingEvidence::NewValidationError);
    }
    let is_patch_night = args.horizon.is_none()
        && matches!(&args.verbs.0[..], [only] if is_patch_of_all_nodes(only, &chain.scenario.estate));
    let patch_plan = assessment
        .as_mut()
        .filter(|_| is_patch_night)
        .and_then(|one| plan_patch(io.files.as_ref(), &name, one));
    let is_shown = args.format != WhatIfFormat::Lines;
    let defects = if is_shown { find_defects(&chain.scenario.estate) } else { Vec::new() };
    let needs_checkup = assessment.as_ref().is_some_and(|assessment| {
        is_patch_night
            || assessment.wait.is_some()
            || Checkup::is_warranted(&defects, &report.findings, assessment.verdict)
    });
    let mut checkup = if is_shown && needs_checkup && is_affordable { check_up(&name, io) } else { None };
    if let Some((checkup, accepted)) = checkup.as_mut().zip(accepted.as_ref()) {
        Review::new(checkup, accepted.review.acceptances.clone()).withhold_fix_plan(checkup);
    }
    drop(progress);
    let mut saved = None;
    if let Some((path, assessment)) = args.save_scenario.as_deref().zip(assessment.as_ref()) {
        let draft = Draft {
            path,
            title: scenario_title(&chain, &outcome, assessment),
            estate: &name,
            horizon: args.horizon.as_deref(),
            steps: &script_tables,
            new_findings: &new_findings,
        };
        saved = Some((portable_file_name(path), save_scenario(&draft, io)?));
    }
    let requested = requested_actions(&verbs, &chain, &outcome);
    let build_answer = |assessment| {
        let ways_out = WaysOut::with_outages(&chain, &outcome, assessment, &defects, &excused);
        let rerun = checkup.as_ref().and_then(|checkup| checkup.rerun(&chain, &outcome.run.last, assessment));
        let stated = Stated {
            report: &report,
            defects: &defects,
            new_findings: &new_findings,
            checkup: checkup.as_ref(),
            problems: None,
            rerun: rerun.as_ref(),
        };
        let mut answer = what_if_answer(&name, &chain, &outcome, assessment, &ways_out, stated);
        accepted::add_all(&mut answer, accepted.as_ref().map(|one| &one.words));
        patch_plan.iter().for_each(|plan| add_patch_plan(&mut answer, plan));
        saved.iter().for_each(|(path, passes)| add_saved_scenario(&mut answer, path, *passes));
        answer
    };
    if let Some((format, assessment)) = args.format.answer_format().zip(assessment.as_ref()) {
        let answer = build_answer(assessment).finish();
        let section = |name: &str, out: &mut dyn Write| {
            render::what_if::print_section(
                (&chain, &requested, &outcome),
                &answer,
                name,
                args.view.detail(),
                out,
            )
        };
        let mut shown = answer.clone();
        if format == AnswerFormat::Text {
            shown.json.parts = render::fitting::with_fitting_table(&answer.parts, "roles");
        }
        args.view.write_answer(
            format,
            &shown,
            || WhatIfV1::of(&name, &verbs, &chain, &outcome, args.diff),
            (&render::what_if::section_names(&answer), &section),
            io,
        )?;
    }
    if let (WhatIfFormat::Html, Some(assessment), true) = (args.format, &assessment, io.is_redirected) {
        render::parts::announce_verdict(&build_answer(assessment).finish().parts, io)?;
    }
    // A terminal writer flushes every line, and there may be thousands.
    let mut out = BufWriter::with_capacity(1 << 16, &mut *io.out);
    match (args.format, args.diff) {
        (WhatIfFormat::Lines, true) => {
            lines::write(&chain.scenario.estate, &lasting_changes(&chain, &outcome), &mut out)?;
        }
        (WhatIfFormat::Lines, false) => lines::write(&chain.scenario.estate, &outcome.run.trace, &mut out)?,
        (WhatIfFormat::Text, true) => render::what_if::differences(&chain, &requested, &outcome, &mut out)?,
        (WhatIfFormat::Html, _) => {
            let assessment = assessment.as_ref().expect("only `lines` needs no assessment");
            let page = crate::report::render_what_if_page(
                &name,
                &chain,
                &outcome,
                assessment,
                args.seed,
                build_answer(assessment),
            );
            out.write_all(page.as_bytes())?;
        }
        _ => {}
    }
    out.flush()?;
    let matches_fail_on = |assessment: &Assessment| {
        let concerns = assessment.ci_failure_conditions();
        args.fail_on.iter().any(|concern| match concern {
            FailCondition::Offline => concerns.is_anything_offline,
            FailCondition::Wrong => concerns.has_wrong_configuration,
            FailCondition::DataLoss => concerns.may_lose_data,
            FailCondition::AtRisk => concerns.is_anything_at_risk,
            FailCondition::Unknown => concerns.is_result_uncertain,
            FailCondition::No => assessment.verdict == Verdict::No,
        })
    };
    Ok(if assessment.as_ref().is_some_and(matches_fail_on) { Exit::Failed } else { Exit::Ok })
}

/// Refuses a name under which the scenario would not be found in its folder, or would not find its estate.
fn check_scenario_path(path: &Path, estate: &str) -> Result<(), Error> {
    let name = portable_file_name(path);
    inputs::ensure_not_built_in(&name)?;
    let why = if estate.split('/').next() == Some(STANDARD_INPUT) {
        "a scenario cannot refer to standard input; save the estate as a file first"
    } else if !inputs::has_extension(&name, &["toml"]) {
        "the name of a scenario must end in .toml"
    } else if is_among_exports(path, estate) {
        "a folder with a .toml file is no longer read as exports; save the scenario outside it"
    } else {
        return Ok(());
    };
    Err(Error::Unwritable { name, why: why.to_owned() })
}

fn is_among_exports(path: &Path, estate: &str) -> bool {
    let exports = std::path::absolute(crate::cluster_exports::without_needless_suffix(estate));
    exports.is_ok_and(|folder| {
        folder.is_dir() && std::path::absolute(path).is_ok_and(|file| file.starts_with(folder))
    })
}

/// Writes the scenario, and returns whether it passes. It never replaces a file, which may have edited limits.
fn save_scenario(draft: &Draft<'_>, io: &mut Io<'_>) -> Result<bool, Error> {
    let saved = draft.complete(io.files.as_ref())?;
    let folder = draft.path.parent().unwrap_or(Path::new(""));
    let name = portable_file_name(Path::new(draft.path.file_name().unwrap_or_default()));
    let keep = |_: &[u8], _: &[u8]| Err("it exists already; delete it, or name another file");
    write_files_to_folder(folder, vec![(name, saved.text.into_bytes())], &|_| false, keep, io)?;
    Ok(saved.passes)
}

fn is_patch_of_all_nodes(requested: &RequestedAction, estate: &Estate) -> bool {
    let means_all = |word: &String| {
        word.eq_ignore_ascii_case("all")
            && !estate.cluster.nodes.iter().any(|node| node.name.eq_ignore_ascii_case(word))
    };
    requested.at.is_none()
        && matches!(&requested.words[..], [verb, rest @ ..] if same_word(verb, "patch") && rest.iter().all(means_all))
}

/// Examines the estate as it is stated. The report of a what-if is of the estate after its steps.
pub(super) fn check_up(name: &str, io: &Io<'_>) -> Option<Checkup> {
    let report = check::estate(io.files.as_ref(), name);
    let describe = || ClusterDescription::read(io.files.as_ref(), name);
    Checkup::unasked(report.estate.as_deref()?, &report.findings, describe, &io.stop)
        .map(|checkup| with_proofs(checkup, PLAN_WORDING, &io.stop))
}

/// Assesses the impact of a run. `seed` must be the one that the run was simulated with.
pub(super) fn assess_outcome(
    chain: &mut WhatIfSequence,
    outcome: &WhatIfSequenceOutcome,
    seed: Option<u64>,
    report: &Report,
    accepted_outages: &[GroupId],
    skips_risks: bool,
) -> Assessment {
    let suspects = findings::roles_with_unsimulated_problems(&chain.scenario.estate, &report.findings);
    let options =
        AssessmentOptions { roles_with_doubtful_failover: &suspects, skips_further_failures: skips_risks };
    let mut assessment = match seed {
        None => Assessment::from_step_chain(chain, outcome, &mut Nominal, options),
        Some(seed) => Assessment::from_step_chain(chain, outcome, &mut Seeded::new(seed), options),
    };
    assessment.judge_as_answer(chain, outcome, accepted_outages);
    assessment
}

/// Fails with the corrected command line if the user put the verb before the estate.
fn check_argument_order(args: &Args) -> Result<(), Error> {
    let first = args.estate.to_string_lossy();
    let is_file = |word: &&str| {
        inputs::has_extension(word, &["toml"]) && !word.contains('=') || word.starts_with("shipped:")
    };
    let (files, rest): (Vec<&str>, Vec<&str>) =
        args.verbs.0.iter().take(1).flat_map(|verb| &verb.words).map(String::as_str).partition(is_file);
    let is_verb = EVERYDAY_WORDS.contains(&first.as_ref())
        || VERBS.iter().any(|verb| verb.name == first)
        || !files.is_empty() && !is_file(&first.as_ref());
    if !is_verb || args.estate.exists() {
        return Ok(());
    }
    let words: Vec<String> = [files.first().copied().unwrap_or("ESTATE"), &first]
        .into_iter()
        .chain(rest)
        .map(quote_argument)
        .collect();
    Err(Error::Misspoken {
        said: vec![InvalidArgument {
            message: format!("the estate comes first: callboard what-if {}", words.join(" ")),
            help: None,
            word: None,
        }],
    })
}

/// Bundles the simulation's end time, as typed, with the name of the option that gave it, so that errors can
/// name the option.
pub(super) fn end_time_option<'a>(option: &'static str, text: Option<&'a str>) -> Option<EndTimeOption<'a>> {
    text.map(|text| EndTimeOption { option, text })
}

/// Reads an estate, and looks up in it the targets of the requested faults and actions.
pub(super) fn read_what_if_request(
    name: &str,
    asked: &[RequestedAction],
    until: Option<EndTimeOption<'_>>,
    io: &mut Io<'_>,
) -> Result<ValidatedWhatIf, Error> {
    let mut question = what_if::read_and_validate(io.files.as_ref(), name, asked, until).map_err(
        |refusal| match refusal {
            WhatIfError::Words(said) => Error::Misspoken { said },
            WhatIfError::Estate(report) => report_cannot_simulate(&report, name, io),
        },
    )?;
    shortcuts::pass_to(&mut question.chain.scenario);
    warn_about_unrecognized_input(&question.report, &question.chain.scenario.estate, io)?;
    Ok(question)
}

/// Simulates the requested actions. Fails if one is due while the cluster is still recovering from the
/// previous one.
pub(super) fn simulate_actions(
    chain: &WhatIfSequence,
    asked: &[RequestedAction],
    seed: Option<u64>,
) -> Result<WhatIfSequenceOutcome, Error> {
    let outcome = match seed {
        None => chain::simulate(chain, &mut Nominal),
        Some(seed) => chain::simulate(chain, &mut Seeded::new(seed)),
    };
    outcome.map_err(|overtaken| {
        let verb = asked.get(overtaken.turn).map_or(String::new(), |asked| quoted_words(&asked.words));
        let message =
            format!("at {} the cluster is still recovering from the step before `{verb}`", overtaken.at);
        let help = "remove its `--at`, or give the step before it an `--at` too";
        Error::Misspoken { said: vec![InvalidArgument::new(message, help)] }
    })
}
