//! `hop ESTATE`.

use std::path::PathBuf;

use callboard_sim::call_chain::{self, MAX_SIMULATIONS, Query, Route};
use callboard_sim::clients::RequestVerdict;
use callboard_sim::delegation::mode::Mode;
use callboard_sim::delegation::policy::DomainPolicy;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::seats::with_client_on_each_node;
use callboard_sim::second_hop::table::{MOST_ROWS, Row, table};
use callboard_validator::finding::Report;
use clap::ValueEnum;

use super::Kdc;
use super::domain_change::DomainChange;
use super::selection::Chosen;
use crate::answer;
use crate::commands::options::view::{AnswerFormat, View, sections};
use crate::commands::with_or_without_cluster;
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::answer::AnswerV1;
use crate::json::chains::ChainV1;
use crate::json::hops::{HopV1, HopsV1};
use crate::render;
use crate::render::hops::{CHAIN_SECTIONS, SECTIONS, SSIS_SECTIONS};
use crate::render::layout::Layout;

/// The options of `hop ESTATE`.
#[derive(Debug, clap::Args)]
#[group(id = "ways")]
#[command(mut_arg("show", sections(SECTIONS)))]
pub struct Args {
    /// The estate; `-` for standard input
    #[arg(required = true)]
    estate: Option<PathBuf>,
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
    #[arg(long, value_enum, default_value_t = Kdc(Mode::Windows))]
    mode: Kdc,
    #[command(flatten)]
    change: DomainChange,
    /// End with exit code 1 if a chain, or a client's SSIS request, has this result in any placement of the roles
    #[arg(long, value_enum, value_name = "RESULT", value_delimiter = ',')]
    fail_on: Vec<FailOn>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: HopsFormat,
    #[command(flatten)]
    view: View,
}

/// The results of a chain or an SSIS request that a pipeline can fail on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum FailOn {
    /// Nobody or ANONYMOUS LOGON arrives, or SSIS refuses a client.
    Broken,
    /// No source settles the result, or a fact is missing.
    Unknown,
}

impl FailOn {
    fn of_chain(chain: &ChainV1) -> Option<FailOn> {
        let failure = if chain.arrival.is_broken() { FailOn::Broken } else { FailOn::Unknown };
        (!chain.arrival.works()).then_some(failure)
    }

    fn of_request(hop: &HopV1) -> Option<FailOn> {
        let is_unknown = hop.verdict == RequestVerdict::Unknown.name();
        (!answer::hops::works(hop)).then_some(if is_unknown { FailOn::Unknown } else { FailOn::Broken })
    }
}

/// The output formats of `hop`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum HopsFormat {
    /// For people.
    #[default]
    Text,
    /// For programs.
    Json,
    /// The answer alone, in at most 30 lines.
    Brief,
    /// A Mermaid sequence diagram for one chain, or for one client and one store.
    Mermaid,
}

/// Follows the chains and the SSIS hops of an estate, and writes the result.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let Some(path) = &args.estate else { return Ok(Exit::CouldNot) };
    let name = inputs::estate(path, io)?;
    let (mut estate, report) = with_or_without_cluster(&name, io)?;
    let baseline = args.change.apply(&mut estate);
    let has_ssis = estate.services.ids().any(|one| estate.is_ssis(one));
    // Without SSIS, an estate with calls has nobody who could open a package store.
    let has_stores = estate.calls.calls.is_empty() || has_ssis;
    let stated_clients: Vec<String> = estate.clients.iter().map(|client| client.name.clone()).collect();
    let estate = if has_stores { with_client_on_each_node(estate) } else { estate };
    let chosen = Chosen::of(&estate, has_stores, &args.clients, &args.targets)?;
    let rows = store_rows(&estate, &chosen, args, &name)?;
    let chains = chains(&estate, &chosen, args, baseline, &name)?;
    if rows.is_empty() && chains.is_empty() {
        let has_services = !estate.calls.services.is_empty() || estate.cluster.nodes.is_empty();
        let what = if has_services { "chain of calls from a client" } else { "package store" };
        return Err(Error::NothingFound { name, what });
    }
    let mut hops = HopsV1::of(&estate, args.mode.0, &rows);
    hops.chains = chains;
    let mut of_stores = (!rows.is_empty()).then(|| answer::hops::of(&name, &estate, &hops));
    if let (Some(answer), Some(policy), Some(change)) = (&mut of_stores, baseline, args.change.phrase()) {
        let mut earlier = estate.clone();
        earlier.domain.policy = policy;
        earlier.domain.forget();
        let before = HopsV1::of(&earlier, args.mode.0, &store_rows(&earlier, &chosen, args, &name)?);
        answer.sentences.insert(0, answer::hops::effect_of_change(&change, &before, &hops));
    }
    let mut of_chains =
        (!hops.chains.is_empty()).then(|| chain_answer(&name, &estate, &hops, args, baseline));
    if let Some(answer) = of_stores.as_mut().or(of_chains.as_mut()) {
        add_problems(answer, &name, &estate, &report, !rows.is_empty());
    }
    if let (Some(answer), None) = (&of_chains, &of_stores) {
        hops.assumed.clone_from(&answer.assumed);
    }
    write(args, &name, &hops, (of_chains, of_stores), io)?;
    // The users that stand in on the nodes are not the estate's own, so they fail no pipeline.
    let requests: Vec<&HopV1> =
        hops.hops.iter().filter(|hop| has_ssis && stated_clients.contains(&hop.client)).collect();
    if hops.chains.is_empty() && requests.is_empty() && !args.fail_on.is_empty() {
        writeln!(
            io.err,
            "warning: --fail-on found no chain of calls and no SSIS request of a [[client]] to check"
        )?;
    }
    let of_requests = requests.into_iter().filter_map(FailOn::of_request);
    let mut results = hops.chains.iter().filter_map(FailOn::of_chain).chain(of_requests);
    Ok(if results.any(|result| args.fail_on.contains(&result)) { Exit::Failed } else { Exit::Ok })
}

fn store_rows(estate: &Estate, chosen: &Chosen, args: &Args, name: &str) -> Result<Vec<Row>, Error> {
    let Some(selection) = chosen.stores(args.as_stated) else { return Ok(Vec::new()) };
    table(estate, args.mode.0, &selection)
        .ok_or_else(|| too_many(name, format!("more than {MOST_ROWS} {COMBINATIONS}")))
}

fn chains(
    estate: &Estate,
    chosen: &Chosen,
    args: &Args,
    baseline: Option<DomainPolicy>,
    name: &str,
) -> Result<Vec<ChainV1>, Error> {
    let filter = |route: &Route| chosen.includes(route);
    let query = Query { mode: args.mode.0, as_stated: args.as_stated, filter: Some(&filter), baseline };
    let answers = call_chain::answers(estate, query).ok_or_else(|| {
        too_many(name, format!("more than {MAX_SIMULATIONS} combinations of chain and owner nodes"))
    })?;
    Ok(answers.iter().map(|answer| ChainV1::of(estate, answer)).collect())
}

fn chain_answer(
    name: &str,
    estate: &Estate,
    hops: &HopsV1,
    args: &Args,
    baseline: Option<DomainPolicy>,
) -> AnswerV1 {
    let mut answer = answer::chains::of(name, &hops.chains, args.change.phrase().as_deref());
    let prints_fixes = args.format == HopsFormat::Text && args.view.shows("fixes");
    if let Some(reference) = answer::chains::reference_to_fixes(&hops.chains).filter(|_| prints_fixes) {
        answer.to_do = vec![reference];
    }
    answer.unknown.extend(baseline.and_then(|policy| args.change.caveat(estate, policy)));
    answer
}

/// The state of the cluster matters to SSIS. For chains alone, only errors in the estate do.
fn add_problems(answer: &mut AnswerV1, name: &str, estate: &Estate, report: &Report, has_stores: bool) {
    if has_stores {
        answer::add_problems_of_estate(answer, name, estate, report);
    } else {
        answer::add_errors_of_estate(answer, name, estate, report);
    }
}

/// `answers` are those about the chains and about the package stores; at least one is there.
fn write(
    args: &Args,
    name: &str,
    hops: &HopsV1,
    answers: (Option<AnswerV1>, Option<AnswerV1>),
    io: &mut Io<'_>,
) -> Result<(), Error> {
    let section: render::Section<'_> = &|name, out| render::hops::section(hops, name, out);
    let format = match args.format {
        HopsFormat::Text => AnswerFormat::Text,
        HopsFormat::Json => AnswerFormat::Json,
        HopsFormat::Brief => AnswerFormat::Brief,
        HopsFormat::Mermaid => return diagram(hops, name, io),
    };
    match answers {
        (Some(chains), stores) if format == AnswerFormat::Text => {
            let offered = if stores.is_some() { &[] } else { args.view.offered(CHAIN_SECTIONS) };
            render::chains::text(&chains, &hops.chains, offered, &mut Layout::of(io))?;
            let Some(stores) = stores else { return args.view.write_sections(SECTIONS, section, io) };
            writeln!(io.out)?;
            args.view.write(format, &stores, || hops, (SECTIONS, section), io)
        }
        (Some(mut chains), stores) => {
            if let Some(stores) = stores {
                chains.sentences.extend(stores.sentences);
                chains.to_do.extend(stores.to_do);
                chains.unknown.extend(stores.unknown);
                chains.assumed.extend(stores.assumed);
            }
            args.view.write(format, &chains, || hops, (SECTIONS, section), io)
        }
        (None, stores) => {
            args.view.write(format, &stores.unwrap_or_default(), || hops, (SSIS_SECTIONS, section), io)
        }
    }
}

fn diagram(hops: &HopsV1, name: &str, io: &mut Io<'_>) -> Result<(), Error> {
    match (hops.hops.as_slice(), hops.chains.as_slice()) {
        ([one], []) => Ok(render::sequence::render(one, io.out)?),
        ([], [one]) => Ok(render::sequence::render_chain(one, io.out)?),
        (stores, []) => {
            Err(too_many(name, format!("{} {COMBINATIONS}, and a diagram shows one", stores.len())))
        }
        (stores, chains) => {
            Err(too_many(name, format!("{} results, and a diagram shows one", stores.len() + chains.len())))
        }
    }
}

fn too_many(name: &str, found: String) -> Error {
    Error::TooMany { name: name.to_owned(), found, help: "choose with --client, --target and --as-stated" }
}

const COMBINATIONS: &str = "combinations of client, store and owner nodes";
