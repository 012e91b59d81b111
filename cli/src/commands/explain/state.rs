//! `explain state`: shows why a node, role or resource is in its state.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_sim::record_text;
use callboard_validator::words::names::{refers_to_resource, refers_to_role, same_name};

use super::moment::{self, SimulatedMoment, unknown_object_error};
use crate::answer;
use crate::commands::options::view::{AnswerFormat, VerbosityOptions, set_show_values};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::state::{StatesV1, recent_records};
use crate::render;

/// Show why a node, a role or a resource is in its state
///
/// `--then` simulates faults and actions first, as `what-if` does.
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", set_show_values(&["rules"])))]
#[command(after_help = "Examples:
  callboard explain state shipped:ssis-same-role SSIS --then lose N1")]
pub(crate) struct Args {
    #[command(flatten)]
    moment: moment::Args,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[command(flatten)]
    view: VerbosityOptions,
}

/// Runs `explain state`: simulates the `--then` actions, and prints the state of every node, role or resource
/// with the given name.
pub(crate) fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let mut moment = SimulatedMoment::simulate(&args.moment, io)?;
    let assessment = moment.assess_impact();
    let (estate, name) = (moment.estate(), &args.moment.name);
    let all = cluster_objects_by_name(estate);
    let matches_name = |(known, subject): &&(&str, Subject)| match subject {
        Subject::Node(_) => same_name(name, known),
        Subject::Group(_) => refers_to_role(name, known),
        Subject::Resource(_) => refers_to_resource(name, known),
    };
    let subjects: Vec<Subject> = all.iter().filter(matches_name).map(|(_, subject)| *subject).collect();
    if subjects.is_empty() {
        return Err(unknown_object_error(
            "node, role or resource",
            name,
            all.iter().map(|(known, _)| *known),
        ));
    }
    let result = StatesV1::of(estate, &moment.outcome.run, &subjects, moment.at_ms());
    let tell_history = |subject: &Subject| {
        let records = recent_records(estate, &moment.outcome.run, *subject);
        Vec::from_iter(records.into_iter().map(|record| record_text::sentence(estate, record)))
    };
    let histories = Vec::from_iter(subjects.iter().map(tell_history));

    args.view.write_answer(
        args.format,
        &answer::explain::explain_state_answer(
            &moment.estate_path,
            (estate, &subjects),
            &result,
            &histories,
            &assessment,
        ),
        || &result,
        (&["rules"], &|_, out| render::state::render(&result, &histories, out)),
        io,
    )?;
    Ok(Exit::Ok)
}

fn cluster_objects_by_name(estate: &Estate) -> Vec<(&str, Subject)> {
    let nodes = estate.cluster.nodes.pairs().map(|(id, node)| (node.name.as_str(), Subject::Node(id)));
    let groups = estate.groups.pairs().map(|(id, group)| (group.name.as_str(), Subject::Group(id)));
    let resources =
        estate.resources.pairs().map(|(id, resource)| (resource.name.as_str(), Subject::Resource(id)));
    nodes.chain(groups).chain(resources).collect()
}
