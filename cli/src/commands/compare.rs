//! The `compare` command: measures the trade-offs between placements of SSIS.

use std::path::{Path, PathBuf};

use callboard_sim::trade_off::TradeOffMeasurements;
use callboard_sim::trade_off::subject::MissingComponent;

use super::read_estate;
use crate::answer::compare::table::{Column, table};
use crate::answer::{self, Answer};
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::comparison::ValuePerEstateV1;
use crate::render;

/// Compare SSIS in the SQL Server role with SSIS in a separate role
///
/// Each estate is simulated in normal operation, after the loss of each node, after a failure of SQL Server,
/// and while SSIS moves.
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", set_show_values(render::comparison::SECTION_NAMES)))]
pub struct Args {
    /// The estate with SSIS in the SQL Server role
    same: PathBuf,
    /// The estate with SSIS in a separate role
    different: PathBuf,
    /// The estate with SSIS outside the cluster; it adds a third column to the comparison
    standalone: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

/// Runs `callboard compare`.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let mut problems = Answer::default();
    let same = measure_estate(&args.same, &mut problems, io)?;
    let different = measure_estate(&args.different, &mut problems, io)?;
    let standalone =
        args.standalone.as_ref().map(|path| measure_estate(path, &mut problems, io)).transpose()?;
    let columns = ValuePerEstateV1 { same, different, standalone };
    let table = table(&columns);
    let answer = answer::compare::comparison_answer(&columns, &table, problems);
    args.view.write_answer(
        args.format,
        &answer,
        || &table,
        (render::comparison::SECTION_NAMES, &|name, out| {
            render::comparison::print_section(&table, name, out)
        }),
        io,
    )?;
    Ok(Exit::Ok)
}

/// Reads one estate and simulates it for the comparison. Adds the problems that it has even without a fault
/// to `problems`.
fn measure_estate(path: &Path, problems: &mut Answer, io: &mut Io<'_>) -> Result<Column, Error> {
    let path = inputs::resolve_estate(path, io)?;
    let (estate, report) = read_estate(&path, io)?;
    answer::phrases::existing_problems::add_problems_of_estate(problems, &path, &estate, &report);
    match TradeOffMeasurements::of(&estate) {
        Ok(measured) => Ok(Column { path, measured }),
        Err(lacks) => Err(Error::NothingToMeasure { name: path, lacks: describe_missing_component(lacks) }),
    }
}

fn describe_missing_component(lacks: MissingComponent) -> &'static str {
    match lacks {
        MissingComponent::Ssis => "no SSIS service: no resource runs one, and no node has one by itself",
        MissingComponent::SqlServer => "no resource of type `SQL Server`",
        MissingComponent::Both => "neither an SSIS service nor a resource of type `SQL Server`",
    }
}
