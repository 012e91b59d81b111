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
use crate::commands::playable;
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::output::hops::HopsV1;
use crate::output::write_json;
use crate::render;

/// Which ways are followed.
#[derive(Debug, clap::Args)]
#[group(id = "ways")]
pub struct Args {
    /// The estate; `-` for standard input
    #[arg(required = true)]
    estate: Option<PathBuf>,
    /// Only from this seat: a client, or a node; may be repeated
    #[arg(long = "client", value_name = "NAME")]
    clients: Vec<String>,
    /// Only to stores whose name contains this, such as `msdb`; may be repeated
    #[arg(long = "target", value_name = "TEXT")]
    targets: Vec<String>,
    /// Only with the groups where the estate states them
    #[arg(long)]
    as_stated: bool,
    /// The KDC that is played
    #[arg(long, value_enum, default_value_t = Kdc(Mode::Windows))]
    mode: Kdc,
    /// How results are written
    #[arg(long, value_enum, default_value_t)]
    format: HopsFormat,
}

/// How ways are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
enum HopsFormat {
    /// For people.
    #[default]
    Text,
    /// For programs.
    Json,
    /// A Mermaid sequence diagram of one way.
    Mermaid,
}

/// Reads, follows, renders.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let Some(path) = &args.estate else { return Ok(Exit::CouldNot) };
    let name = inputs::file(path, io)?;
    let estate = with_client_on_each_node(playable(&name, io)?);
    let rows = follow(&estate, args, &name)?;
    if rows.is_empty() {
        return Err(Error::NothingFound { name, what: "store to follow anybody to" });
    }
    let hops = HopsV1::of(&estate, args.mode.0, &rows);
    match args.format {
        HopsFormat::Json => write_json(&hops, io.out)?,
        HopsFormat::Text => render::hops::render(&hops, io.out)?,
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
            Error::none_of("seat", wanted, &names)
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

const COMBINATIONS: &str = "combinations of seat, store and places of the groups";
const HOW_TO_CHOOSE: &str = "choose with --client, --target and --as-stated";
