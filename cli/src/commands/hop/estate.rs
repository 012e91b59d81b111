//! `hop ESTATE`.

use std::path::PathBuf;

use callboard_sim::delegation::mode::Mode;
use callboard_sim::model::estate::Estate;
use callboard_sim::second_hop::seats::with_client_on_each_node;
use callboard_sim::second_hop::table::{MOST_ROWS, Row, Selection, table};
use callboard_sim::second_hop::target::Target;
use callboard_validator::words::lists;
use callboard_validator::words::names::{folded, same_name};
use clap::ValueEnum;

use super::Kdc;
use crate::answer;
use crate::commands::options::view::{AnswerFormat, View, sections};
use crate::commands::playable;
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::hops::HopsV1;
use crate::render;

/// Which ways are followed.
#[derive(Debug, clap::Args)]
#[group(id = "ways")]
#[command(mut_arg("show", sections(render::hops::SECTIONS)))]
pub struct Args {
    /// The estate; `-` for standard input
    #[arg(required = true)]
    estate: Option<PathBuf>,
    /// Only from this client or node; may be repeated
    #[arg(long = "client", value_name = "NAME")]
    clients: Vec<String>,
    /// Only to stores whose name contains this, such as `msdb`; may be repeated
    #[arg(long = "target", value_name = "TEXT")]
    targets: Vec<String>,
    /// Only with the roles on their current owner nodes
    #[arg(long)]
    as_stated: bool,
    /// The kind of domain controller (KDC) to simulate
    #[arg(long, value_enum, default_value_t = Kdc(Mode::Windows))]
    mode: Kdc,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: HopsFormat,
    #[command(flatten)]
    view: View,
}

/// How ways are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum HopsFormat {
    /// For people.
    #[default]
    Text,
    /// For programs.
    Json,
    /// The answer alone, in at most 30 lines.
    Brief,
    /// A Mermaid sequence diagram for one client and one store.
    Mermaid,
}

/// Reads, follows, renders.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let Some(path) = &args.estate else { return Ok(Exit::CouldNot) };
    let name = inputs::estate(path, io)?;
    let (estate, report) = playable(&name, io)?;
    let estate = with_client_on_each_node(estate);
    let rows = follow(&estate, args, &name)?;
    if rows.is_empty() {
        return Err(Error::NothingFound { name, what: "package store" });
    }
    let hops = HopsV1::of(&estate, args.mode.0, &rows);
    let mut answer = answer::hops::of(&name, &estate, &hops);
    answer::add_problems_of_estate(&mut answer, &name, &estate, &report);
    let mut write = |format| {
        args.view.write(
            format,
            &answer,
            || &hops,
            (render::hops::SECTIONS, &|name, out| render::hops::section(&hops, name, out)),
            io,
        )
    };
    match args.format {
        HopsFormat::Text => write(AnswerFormat::Text)?,
        HopsFormat::Json => write(AnswerFormat::Json)?,
        HopsFormat::Brief => write(AnswerFormat::Brief)?,
        HopsFormat::Mermaid => match hops.hops.as_slice() {
            [one] => render::sequence::render(one, io.out)?,
            several => {
                let found = format!("{} {COMBINATIONS}, and a diagram shows one", several.len());
                return Err(Error::TooMany { name, found, help: HOW_TO_CHOOSE });
            }
        },
    }
    Ok(Exit::Ok)
}

fn follow(estate: &Estate, args: &Args, name: &str) -> Result<Vec<Row>, Error> {
    let mut selection = Selection { as_stated: args.as_stated, ..Selection::default() };
    let client = |name: &str| estate.clients.find(|client| same_name(&client.name, name));
    for wanted in args.clients.iter().flat_map(|list| lists::names(list, |name| client(name).is_some())) {
        selection.clients.push(client(wanted).ok_or_else(|| {
            let names: Vec<&str> = estate.clients.iter().map(|client| client.name.as_str()).collect();
            Error::none_of("client or node", wanted, &names)
        })?);
    }
    let all = Target::all(estate);
    let stores = |text: &str| -> Vec<Target> {
        let fits = |target: &Target| {
            folded(&target.name(estate)).contains(folded(text).replace('/', "\\").trim_end_matches('\\'))
        };
        all.iter().copied().filter(fits).collect()
    };
    for wanted in args.targets.iter().flat_map(|list| lists::names(list, |text| !stores(text).is_empty())) {
        let mut found = stores(wanted);
        if found.is_empty() {
            let names: Vec<String> = all.iter().map(|target| target.name(estate)).collect();
            return Err(Error::none_of(
                "store",
                wanted,
                &names.iter().map(String::as_str).collect::<Vec<_>>(),
            ));
        }
        found.retain(|target| !selection.targets.contains(target));
        selection.targets.extend(found);
    }
    table(estate, args.mode.0, &selection).ok_or_else(|| {
        let found = format!("more than {MOST_ROWS} {COMBINATIONS}");
        Error::TooMany { name: name.to_owned(), found, help: HOW_TO_CHOOSE }
    })
}

const COMBINATIONS: &str = "combinations of client, store and owner nodes";
const HOW_TO_CHOOSE: &str = "choose with --client, --target and --as-stated";
