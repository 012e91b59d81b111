//! `hop ESTATE`: simulates authentication along an estate's chains of calls (client to service to service),
//! and for its SSIS requests.

use std::path::PathBuf;

use callboard_diagnosis::chains::readings::{logon_errors_in, support};
use callboard_diagnosis::reference::messages::logon::recognize_for_ssis;
use callboard_diagnosis::store_access;
use callboard_sim::call_chain::{
    self, CallRoute, ChainAnswer, ChainQuery, MAX_SIMULATIONS_PER_QUERY, ReportedError,
};
use callboard_sim::clients::RequestVerdict;
use callboard_sim::delegation::mode::KdcMode;
use callboard_sim::delegation::policy::DomainPolicy;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::seats::with_client_on_each_node;
use callboard_sim::second_hop::table::{MAX_ROWS, Row};
use callboard_text::phrases::quote_argument;
use callboard_validator::change::ssis::repair::correction_of;
use callboard_validator::finding::{Report, Severity};
use clap::ValueEnum;

use super::KdcOption;
use super::answers::Answers;
use super::domain_change::DomainChange;
use super::selection::HopFilter;
use crate::answer::chains::described::DescribedChain;
use crate::answer::hop::error::FollowUp;
use crate::answer::hop::package_stores;
use crate::answer::hop::store_request::StoreRequest;
use crate::answer::logon::HopOpinion;
use crate::answer::phrases::packages::describe_assumed_users;
use crate::answer::{self, Answer, Subject};
use crate::commands::accepted::Accepted;
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::commands::read_estate_cluster_optional;
use crate::commands::what_if::check_up;
use crate::disk::{STANDARD_INPUT, portable_file_name};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::chains::ChainV1;
use crate::json::hops::{HopsV1, PackageStoreRequestV1};
use crate::json::parts::LabelV1;
use crate::render::hops::{Ids, SECTION_NAMES, SSIS_SECTIONS};
use crate::report::hop::{Simulated, render_page};
use crate::{inputs, render};

const MAX_REMARKS: usize = 2;

/// The options of `hop ESTATE`.
#[derive(Debug, clap::Args)]
#[group(id = "ways")]
#[command(mut_arg("show", set_show_values(SECTION_NAMES)))]
pub(crate) struct Args {
    /// The estate; `-` for standard input
    #[arg(required = true)]
    estate: Option<PathBuf>,
    /// List the causes of this error message; also a file that has it, or `-` for standard input
    #[arg(long, value_name = "TEXT", allow_hyphen_values = true, conflicts_with_all = ["collector", "ntlm", "kdc_update"])]
    error: Option<String>,
    /// A file with the output of a question or a check of --error; may be repeated
    #[arg(long = "answer", value_name = "FILE")]
    answers: Vec<PathBuf>,
    /// Print a read-only PowerShell script that collects the facts about the chains, for `import`
    #[arg(long, conflicts_with_all = ["clients", "targets", "as_stated", "fail_on", "format"])]
    collector: bool,
    /// Only from this client or node; may be repeated
    #[arg(long = "client", value_name = "NAME")]
    clients: Vec<String>,
    /// Only to stores, or through services, whose name contains this, such as `msdb`; may be repeated
    #[arg(long = "target", value_name = "TEXT")]
    targets: Vec<String>,
    /// Only with the roles on their current owner nodes
    #[arg(long)]
    as_stated: bool,
    /// The kind of domain controller (KDC) to simulate
    #[arg(long, value_enum, default_value_t = KdcOption(KdcMode::Windows))]
    mode: KdcOption,
    #[command(flatten)]
    change: DomainChange,
    /// End with exit code 1 if a chain, or a client's SSIS request, has this result in any placement of the
    /// roles, and with 4 if there is none to check
    #[arg(long, value_enum, value_name = "RESULT", value_delimiter = ',')]
    fail_on: Vec<HopFailOn>,
    /// Output format; `-o NAME.html` and `-o NAME.json` choose it too
    #[arg(long, value_enum, default_value_t)]
    format: HopsFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

/// The results of a chain of calls or an SSIS request that `--fail-on` turns into exit code 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum HopFailOn {
    /// A call is refused or arrives as ANONYMOUS LOGON, or SSIS refuses a client.
    Broken,
    /// The result is not documented, or depends on a fact that the estate lacks.
    Unknown,
}

impl HopFailOn {
    fn from_chain(chain: &ChainV1) -> Option<HopFailOn> {
        let failure = if chain.verdict.is_broken() { HopFailOn::Broken } else { HopFailOn::Unknown };
        (!chain.verdict.is_success()).then_some(failure)
    }

    fn from_ssis_request(hop: StoreRequest<'_>) -> Option<HopFailOn> {
        let is_unknown = hop.json.verdict == RequestVerdict::Unknown;
        (!hop.is_allowed()).then_some(if is_unknown { HopFailOn::Unknown } else { HopFailOn::Broken })
    }
}

/// The output formats of `hop`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum HopsFormat {
    /// Text for people.
    #[default]
    Text,
    /// JSON for programs.
    Json,
    /// Only the verdict, its reason and the next step.
    Brief,
    /// A Mermaid sequence diagram for one chain of calls, or for one client and one SSIS package store.
    Mermaid,
    /// An HTML page that draws each chain or SSIS request and its tickets.
    Html,
}

/// Runs `hop ESTATE`: simulates authentication for each chain of calls and each SSIS request, and writes the
/// result.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let Some(path) = &args.estate else { return Ok(Exit::CouldNot) };
    io.is_check = !args.fail_on.is_empty();
    let name = inputs::resolve_estate(path, io)?;
    let message =
        args.error.as_ref().map(|argument| super::message::read(argument, &name, io)).transpose()?;
    let answers = super::answers::apply(&args.answers, &name, io)?;
    let (estate, report) = read_estate_cluster_optional(&name, io)?;
    if args.collector {
        return super::collector::print_script(&name, &estate, &report, io);
    }

    let examined = examine(args, &name, (estate, &report), message.as_deref(), answers, io)?;
    let Examined { estate, chains, described, rows, hops, answers, .. } = &examined;
    let requests = &StoreRequest::list(rows, hops);
    write_hop_results(
        args,
        &name,
        hops,
        Simulated { estate, chains, described, requests },
        answers.clone(),
        io,
    )?;
    exit_code(args, &examined, io)
}

/// Returns what `hop` says about an estate that the user has named as `path`, for `explain`.
pub(in crate::commands) fn consult(
    path: &str,
    name: &str,
    message: Option<&str>,
    io: &mut Io<'_>,
) -> Result<HopOpinion, Error> {
    let args = Args {
        estate: Some(path.into()),
        error: None,
        answers: Vec::new(),
        collector: false,
        clients: Vec::new(),
        targets: Vec::new(),
        as_stated: false,
        mode: KdcOption(KdcMode::Windows),
        change: DomainChange::default(),
        fail_on: Vec::new(),
        format: HopsFormat::Text,
        view: VerbosityOptions::default(),
    };
    let (estate, report) = read_estate_cluster_optional(name, io)?;
    let Examined { described, hops, answers, stated_clients, .. } =
        examine(&args, name, (estate, &report), message, Answers::default(), io)?;

    let has_ssis_double_hop = hops.hops.iter().any(|request| {
        request.verdict == RequestVerdict::DeniedDoubleHop && stated_clients.contains(&request.client)
    });
    Ok(HopOpinion { answer: join_answers(answers), chains: described, has_ssis_double_hop })
}

/// The simulated chains and SSIS requests of an estate.
struct Examined {
    /// The estate, with a client on each node if it has package stores.
    estate: Estate,
    stated_clients: Vec<String>,
    has_ssis: bool,
    chains: Vec<ChainAnswer>,
    /// The words for each of `chains`.
    described: Vec<DescribedChain>,
    rows: Vec<Row>,
    hops: HopsV1,
    /// The short answers about the chains and about the package stores.
    answers: (Option<Answer>, Option<Answer>),
}

fn examine(
    args: &Args,
    name: &str,
    (mut estate, report): (Estate, &Report),
    message: Option<&str>,
    mut answers: Answers,
    io: &mut Io<'_>,
) -> Result<Examined, Error> {
    let errors = message.map_or_default(logon_errors_in);
    let baseline = args.change.apply_to_estate(&mut estate);
    let has_ssis = estate.services.ids().any(|one| estate.is_ssis(one));
    // Without SSIS, an estate with calls has nobody who could open a package store.
    let has_stores = estate.call_graph.calls.is_empty() || has_ssis;
    let stated_clients: Vec<String> = estate.clients.iter().map(|client| client.name.clone()).collect();
    let estate = if has_stores { with_client_on_each_node(estate) } else { estate };
    let filter = HopFilter::new(&estate, has_stores, &args.clients, &args.targets)?;
    let (error, mut chains) =
        first_that_fits(&errors, |error| simulate_chains(&estate, &filter, args, baseline, error, name))?;
    let error = error.as_ref();
    answers.set_aside_other_servers(&chains);
    // A message that no chain can produce is taken for one from the SSIS service.
    let ssis_message = message.filter(|_| has_ssis && chains.iter().all(|chain| chain.error_trace.is_none()));
    let rows = if error.is_some() && ssis_message.is_none() {
        Vec::new()
    } else {
        simulate_store_access(&estate, &filter, args, name)?
    };
    if ssis_message.is_some() && !rows.is_empty() {
        chains.clear();
    }
    if rows.is_empty() && chains.is_empty() {
        let has_services = !estate.call_graph.services.is_empty() || estate.cluster.nodes.is_empty();
        let what = if has_services || error.is_some() {
            "chain of calls from a client"
        } else {
            "package store of SSIS and no `[[call]]`"
        };
        return Err(Error::NothingFound { name: name.to_owned(), what });
    }
    let mut hops = HopsV1::of(&estate, args.mode.0, &rows);
    let describe = |chain| match &error {
        Some(error) => answer::chains::result::with_error(&estate, chain, error, &answers.replies),
        None => answer::chains::result::from_answer(&estate, chain),
    };
    let mut described = Vec::from_iter(chains.iter().map(describe));
    described.iter_mut().for_each(|chain| answers.renumber_edits(&mut chain.json));
    hops.chains = described.iter().map(|chain| chain.json.clone()).collect();
    let mut stores_answer = None;
    if !rows.is_empty() {
        let requests = StoreRequest::list(&rows, &hops);
        let mut effect = None;
        if let Some((policy, change)) = baseline.zip(args.change.describe_change()) {
            let mut earlier = estate.clone();
            earlier.domain.controller_policy = policy;
            earlier.domain.clear_directory_cache();
            let earlier_rows = simulate_store_access(&earlier, &filter, args, name)?;
            let earlier_hops = HopsV1::of(&earlier, args.mode.0, &earlier_rows);
            let before = StoreRequest::list(&earlier_rows, &earlier_hops);
            effect = Some(package_stores::describe_lost_access(&change, &before, &requests));
        }
        let mut answer = package_stores::package_store_access_answer(name, &estate, (&rows, &hops), effect);
        answer.state(LabelV1::Assumed, describe_assumed_users(&estate));
        if !requests.iter().all(StoreRequest::is_allowed) {
            add_ssis_remedy(&mut answer, name, &estate, report, io);
        }
        if let Some(message) = ssis_message {
            answer = answer::hop::ssis_error::with_message(
                (name, &estate),
                answer,
                &requests_of(&stated_clients, &hops),
                recognize_for_ssis(message),
            );
        }
        stores_answer = Some(answer);
    }
    let mut chains_answer = match &error {
        _ if hops.chains.is_empty() => None,
        Some(error) => Some(answer::hop::error::error_answer(
            name,
            &described,
            message.unwrap_or_default(),
            error,
            &follow_up(args, message.unwrap_or_default(), &answers.files),
        )),
        None => Some(build_chain_answer(name, &estate, &described, args, baseline)),
    };
    if let Some(answer) = stores_answer.as_mut().or(chains_answer.as_mut()) {
        answer.state_first(MAX_REMARKS, LabelV1::Note, answers.remarks);
        add_estate_problems(answer, name, &estate, report, !rows.is_empty());
        answer::checkup::accepted::add_all(answer, Accepted::read(name, io).map(|one| one.words).as_ref());
        answer::hop::qualify_if_cluster_is_down(answer, &estate, &hops);
    }
    if let (Some(answer), None) = (&chains_answer, &stores_answer) {
        hops.assumed.clone_from(&answer.assumed);
    }
    Ok(Examined {
        estate,
        stated_clients,
        has_ssis,
        chains,
        described,
        rows,
        hops,
        answers: (chains_answer, stores_answer),
    })
}

fn exit_code(args: &Args, examined: &Examined, io: &mut Io<'_>) -> Result<Exit, Error> {
    let Examined { estate, stated_clients, rows, hops, .. } = examined;
    let is_checked = |row: &Row| {
        let client = &estate.clients[row.client];
        let is_asked_for = !client.is_assumed || !args.clients.is_empty();
        examined.has_ssis
            && stated_clients.contains(&client.name)
            && (is_asked_for || store_access::concerns_everybody(estate, row))
    };
    let mut requests = StoreRequest::list(rows, hops);
    requests.retain(|request| is_checked(request.row));
    if hops.chains.is_empty() && requests.is_empty() && !args.fail_on.is_empty() {
        let Some(client) = estate.clients.iter().find(|client| client.is_assumed && examined.has_ssis) else {
            writeln!(
                io.err,
                "error: --fail-on found no chain of calls and no SSIS request of a [[client]] to check"
            )?;
            return Ok(Exit::NothingMatched);
        };
        writeln!(
            io.err,
            "warning: --fail-on checks the double hop and the rights of the assumed workstation only with --client {}",
            client.name
        )?;
    }
    let request_failures = requests.into_iter().filter_map(HopFailOn::from_ssis_request);
    let mut results = hops.chains.iter().filter_map(HopFailOn::from_chain).chain(request_failures);
    Ok(if results.any(|result| args.fail_on.contains(&result)) { Exit::Failed } else { Exit::Ok })
}

/// Simulates the chains with the first error that has a cause on one of them, or else with the best match.
/// Of two meanings of one message, the one with more support in the estate counts.
fn first_that_fits(
    errors: &[ReportedError],
    simulate: impl Fn(Option<&ReportedError>) -> Result<Vec<ChainAnswer>, Error>,
) -> Result<(Option<ReportedError>, Vec<ChainAnswer>), Error> {
    if errors.len() > 1 || errors.iter().any(|error| error.other_symptom.is_some()) {
        for error in errors {
            let chains = simulate(Some(error))?;
            let own_support = support(error, &chains);
            if let Some(other) = error.other_meaning() {
                let other_chains = simulate(Some(&other))?;
                if support(&other, &other_chains) > own_support {
                    return Ok((Some(other), other_chains));
                }
            }
            if own_support.is_some() {
                return Ok((Some(error.clone()), chains));
            }
        }
    }
    Ok((errors.first().cloned(), simulate(errors.first())?))
}

/// Leaves out the clients that were added on each node, because they are not in the estate.
fn requests_of<'a>(stated_clients: &[String], hops: &'a HopsV1) -> Vec<&'a PackageStoreRequestV1> {
    hops.hops.iter().filter(|hop| stated_clients.contains(&hop.client)).collect()
}

/// Repeats the call with one more answer.
fn follow_up(args: &Args, message: &str, answers: &[String]) -> FollowUp {
    let mut names = (1..=answers.len() + 1).rev().map(|number| format!("answer{number}.txt"));
    let file = names.find(|name| !answers.contains(name)).unwrap_or_default();
    let message = args.error.as_deref().filter(|typed| *typed != STANDARD_INPUT).unwrap_or(message);
    // Windows PowerShell cuts an argument at its double quotes.
    let message = message.lines().collect::<Vec<_>>().join(" ").replace('"', "'");
    let estate = args.estate.as_deref().map_or_default(portable_file_name);
    let mut words = vec!["hop", &estate, "--error", &message];
    words.extend(args.as_stated.then_some("--as-stated"));
    if args.mode.0 != KdcMode::Windows {
        words.extend(["--mode", args.mode.0.name()]);
    }
    for (option, values) in
        [("--client", &args.clients[..]), ("--target", &args.targets[..]), ("--answer", answers)]
    {
        words.extend(values.iter().flat_map(|value| [option, value.as_str()]));
    }
    words.extend(["--answer", &file]);
    let arguments = words.into_iter().map(quote_argument).collect::<Vec<_>>().join(" ");
    FollowUp { file, arguments }
}

fn simulate_store_access(
    estate: &Estate,
    chosen: &HopFilter,
    args: &Args,
    name: &str,
) -> Result<Vec<Row>, Error> {
    let Some(selection) = chosen.store_selection(args.as_stated) else { return Ok(Vec::new()) };
    store_access::simulate(estate, args.mode.0, &selection).ok_or_else(|| {
        too_many_results_error(name, format!("more than {MAX_ROWS} {STORE_COMBINATIONS_LABEL}"))
    })
}

fn simulate_chains(
    estate: &Estate,
    chosen: &HopFilter,
    args: &Args,
    baseline: Option<DomainPolicy>,
    error: Option<&ReportedError>,
    name: &str,
) -> Result<Vec<ChainAnswer>, Error> {
    let filter = |route: &CallRoute| chosen.includes_call_chain(route);
    let query = ChainQuery {
        kdc_mode: args.mode.0,
        stated_owners_only: args.as_stated,
        route_filter: Some(&filter),
        baseline_policy: baseline,
        skips_defaults: false,
        error,
    };
    call_chain::evaluate_chains(estate, query).ok_or_else(|| {
        too_many_results_error(
            name,
            format!("more than {MAX_SIMULATIONS_PER_QUERY} combinations of chain and owner nodes"),
        )
    })
}

fn build_chain_answer(
    name: &str,
    estate: &Estate,
    chains: &[DescribedChain],
    args: &Args,
    baseline: Option<DomainPolicy>,
) -> Answer {
    let change = args.change.describe_change();
    let mut answer = answer::hop::chains::chains_answer(name, chains, change.as_deref());
    if let Some(fact) = baseline.and_then(|policy| args.change.aes_keys_caveat(estate, policy)) {
        answer.lacks(fact);
    }
    answer
}

/// Adds to an answer the problems that the estate has even without a fault. Offline services and lost quorum
/// count only for SSIS package stores; for chains of service calls, only validation errors do.
fn add_estate_problems(answer: &mut Answer, name: &str, estate: &Estate, report: &Report, has_stores: bool) {
    if has_stores {
        answer::checkup::existing_problems::add_problems_of_estate(answer, name, estate, report);
    } else {
        answer::checkup::existing_problems::add_errors_of_estate(answer, name, estate, report);
    }
}

/// Adds the steps that correct SSIS. The cluster is examined only if there may be something to correct.
fn add_ssis_remedy(answer: &mut Answer, name: &str, estate: &Estate, report: &Report, io: &Io<'_>) {
    let has_slip =
        report.findings.iter().any(|one| one.severity > Severity::Info && correction_of(one.code).is_some());
    let is_offline = estate.intended.iter().any(|ssis| !estate.resources[ssis.resource].starts_online);

    if (has_slip || is_offline || answer.is_about(&Subject::SsisSetup))
        && let Some(checkup) = check_up(name, io)
    {
        answer::checkup::ssis::add_remedy(answer, name, &checkup, LabelV1::Cause);
    }
}

/// Writes the result of `hop`. `answers` holds the short answers about the chains and about the package
/// stores, at least one of which is present.
fn write_hop_results(
    args: &Args,
    name: &str,
    hops: &HopsV1,
    simulated: Simulated<'_>,
    answers: (Option<Answer>, Option<Answer>),
    io: &mut Io<'_>,
) -> Result<(), Error> {
    let answer = join_answers(answers).finish();
    let lead = match args.error {
        _ if !args.view.are_sections_supplements() => None,
        Some(_) => answer::hop::error::find_lead(simulated.described),
        None => answer::hop::chains::find_lead(simulated.described),
    };
    let ids = Ids { are_shown: args.view.verbose };
    let section: render::SectionPrinter<'_> =
        &|name, out| render::hops::print_section(hops, simulated.described, lead, name, ids, out);
    let format = match args.format {
        HopsFormat::Text => AnswerFormat::Text,
        HopsFormat::Json => AnswerFormat::Json,
        HopsFormat::Brief => AnswerFormat::Brief,
        HopsFormat::Mermaid => return write_sequence_diagram(hops, name, io),
        HopsFormat::Html => {
            render::parts::announce_verdict(&answer.parts, io)?;
            return Ok(io.out.write_all(render_page(&answer.parts, simulated).as_bytes())?);
        }
    };
    let sections = if hops.chains.is_empty() { SSIS_SECTIONS } else { SECTION_NAMES };
    args.view.write_answer(format, &answer, || hops, (sections, section), io)
}

fn join_answers((chains, stores): (Option<Answer>, Option<Answer>)) -> Answer {
    let Some(mut chains) = chains else { return stores.unwrap_or_default() };
    stores.into_iter().for_each(|stores| chains.append(stores));
    chains
}

fn write_sequence_diagram(hops: &HopsV1, name: &str, io: &mut Io<'_>) -> Result<(), Error> {
    match (hops.hops.as_slice(), hops.chains.as_slice()) {
        ([one], []) => Ok(render::sequence::render(one, io.out)?),
        ([], [one]) => Ok(render::sequence::render_call_chain(one, io.out)?),
        (stores, []) => Err(too_many_results_error(
            name,
            format!("{} {STORE_COMBINATIONS_LABEL}, and a diagram shows one", stores.len()),
        )),
        (stores, chains) => Err(too_many_results_error(
            name,
            format!("{} results, and a diagram shows one", stores.len() + chains.len()),
        )),
    }
}

fn too_many_results_error(name: &str, found: String) -> Error {
    Error::TooMany { name: name.to_owned(), found, help: "choose with --client, --target and --as-stated" }
}

const STORE_COMBINATIONS_LABEL: &str = "combinations of client, store and owner nodes";
