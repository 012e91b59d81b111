//! The `compare` command: measures the trade-offs between placements of SSIS.

use std::path::{Path, PathBuf};

use callboard_sim::model::estate::Estate;
use callboard_sim::model::resource::ResourceKind;
use callboard_sim::trade_off::TradeOffMeasurements;
use callboard_sim::trade_off::subject::MissingComponent;
use callboard_validator::change::ssis::{self, Layout, Request};
use callboard_validator::change::{ClusterDescription, LiveCluster};

use super::change::layouts::LayoutPlanner;
use super::{read_editable_estate, read_estate};
use crate::answer::compare::own_cluster;
use crate::answer::compare::table::{Column, table};
use crate::answer::{self, Answer};
use crate::commands::options::ssis::{SsisOptions, explain_obstacle};
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::error::Error;
use crate::exit::Exit;
use crate::inputs;
use crate::io::Io;
use crate::json::comparison::ValuePerEstateV1;
use crate::render;

/// Compare SSIS in the SQL Server role, in its own role and outside the cluster
///
/// Each layout is simulated in normal operation, after the loss of each node, after a failure of SQL Server,
/// and while SSIS moves.
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", set_show_values(render::comparison::SECTION_NAMES)))]
#[command(after_help = "Examples:
  callboard compare shipped:erp.json
  callboard compare shipped:ssis-same-role shipped:ssis-own-role shipped:ssis-not-clustered")]
pub(crate) struct Args {
    /// Your cluster, as an export or estate; or, of several estates, the one with SSIS in the SQL Server role
    #[arg(value_name = "ESTATE")]
    same: PathBuf,
    /// The estate with SSIS in its own role
    #[arg(value_name = "OWN-ROLE", conflicts_with = "SsisOptions")]
    different: Option<PathBuf>,
    /// The estate with SSIS outside the cluster; it adds a third column to the comparison
    #[arg(value_name = "NOT-CLUSTERED")]
    standalone: Option<PathBuf>,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[command(flatten)]
    view: VerbosityOptions,
    #[command(flatten, next_help_heading = "With one cluster, unless the export shows it")]
    ssis: SsisOptions,
}

/// Runs `callboard compare`.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let mut problems = Answer::default();
    let columns = match &args.different {
        None => measure_layouts(args, &mut problems, io)?,
        Some(different) => {
            let same = measure_estate(&args.same, None, &mut problems, io)?;
            let mut beside = |path: &Path| measure_estate(path, Some(&same), &mut problems, io);
            ValuePerEstateV1 {
                different: beside(different)?,
                standalone: args.standalone.as_deref().map(beside).transpose()?,
                same,
            }
        }
    };
    let table = table(&columns);
    let answer = answer::compare::comparison_answer(&columns, &table, problems);
    args.view.write_answer(
        args.format,
        &answer,
        || &table,
        (render::comparison::SECTION_NAMES, &|name, out| {
            render::comparison::print_section(&table, &columns, name, out)
        }),
        io,
    )?;
    Ok(Exit::Ok)
}

/// Reads one estate and simulates it for the comparison. Adds the problems that it has even without a fault
/// to `problems`.
fn measure_estate(
    path: &Path,
    first: Option<&Column>,
    problems: &mut Answer,
    io: &mut Io<'_>,
) -> Result<Column, Error> {
    let path = inputs::resolve_estate(path, io)?;
    let (estate, report) = read_estate(&path, io)?;
    answer::checkup::existing_problems::add_problems_of_estate(problems, &path, &estate, &report);
    measure(path, &estate, first)
}

/// Simulates one cluster in each layout, as `plan --change ssis` would leave it.
fn measure_layouts(
    args: &Args,
    remarks: &mut Answer,
    io: &mut Io<'_>,
) -> Result<ValuePerEstateV1<Column>, Error> {
    io.cache_standard_input();
    let path = inputs::resolve_estate(&args.same, io)?;
    let (estate, report) = read_estate(&path, io)?;
    answer::checkup::existing_problems::add_problems_of_estate(remarks, &path, &estate, &report);
    let current = read_editable_estate(&args.same, io)?.without_unused_registry_keys();
    let cluster = LiveCluster::new(current, ClusterDescription::default())?;
    let request = Request { may_assume: true, ..args.ssis.to_request(None)? };
    let unnamed = Request { name: None, address: None, ..request };
    let set_up = |layout, request| ssis::set_up(&cluster, layout, request).map_err(explain_obstacle);
    let (same, own) = (set_up(Layout::SameRole, unnamed)?, set_up(Layout::OwnRole, request)?);
    let outside = set_up(Layout::NotClustered, unnamed)?;
    own_cluster::add_choices(remarks, &cluster, [&same, &own, &outside]);

    // The named disk may have chosen the instance, and does not fit every layout.
    let has_choice =
        estate.resources.iter().filter(|one| matches!(one.kind, ResourceKind::SqlServer { .. })).count() > 1;
    let is_chosen =
        request.sql_role.is_some() || has_choice && (request.drive.is_some() || request.disk.is_some());
    let sql_role = is_chosen.then_some(same.role.as_str());
    let planner = LayoutPlanner::new(&path, &cluster, &same.role, io);
    let plans = [
        planner.plan(Layout::SameRole, &same, Request { sql_role, ..unnamed }),
        planner.plan(Layout::OwnRole, &own, Request { sql_role, ..request }),
        planner.plan(Layout::NotClustered, &outside, Request { sql_role, ..unnamed }),
    ];
    own_cluster::add_plans(remarks, &path, request, plans);

    let column = |setup: ssis::Setup, first: Option<&Column>| {
        measure(path.clone(), LiveCluster::new(setup.desired, ClusterDescription::default())?.estate(), first)
    };
    let same = column(same, None)?;
    Ok(ValuePerEstateV1 {
        different: column(own, Some(&same))?,
        standalone: Some(column(outside, Some(&same))?),
        same,
    })
}

fn measure(path: String, estate: &Estate, first: Option<&Column>) -> Result<Column, Error> {
    match TradeOffMeasurements::beside(estate, first.map(|column| &column.measured)) {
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
