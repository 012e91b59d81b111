//! `explain state`.

use callboard_sim::model::estate::Estate;
use callboard_sim::model::expectation::Subject;
use callboard_validator::words::names::{means_resource, means_role, same_name};

use super::moment::{self, Moment, unknown};
use crate::answer;
use crate::commands::options::view::{AnswerFormat, View, sections};
use crate::error::Error;
use crate::exit::Exit;
use crate::io::Io;
use crate::json::state::StatesV1;
use crate::render;

/// Show why a node, a role or a resource is in its state
///
/// `--then` simulates faults and actions first, as `what-if` does.
#[derive(Debug, clap::Args)]
#[command(mut_arg("show", sections(&["rules"])))]
pub struct Args {
    #[command(flatten)]
    of: moment::Args,
    /// Output format
    #[arg(long, value_enum, default_value_t)]
    format: AnswerFormat,
    #[command(flatten)]
    view: View,
}

/// Simulates the steps, and prints the state of every object that has the name.
pub fn run(args: &Args, io: &mut Io<'_>) -> Result<Exit, Error> {
    let mut moment = Moment::of(&args.of, io)?;
    let assessment = moment.assess();
    let (estate, name) = (moment.estate(), &args.of.name);
    let all = named(estate);
    let is_meant = |(known, subject): &&(&str, Subject)| match subject {
        Subject::Node(_) => same_name(name, known),
        Subject::Group(_) => means_role(name, known),
        Subject::Resource(_) => means_resource(name, known),
    };
    let subjects: Vec<Subject> = all.iter().filter(is_meant).map(|(_, subject)| *subject).collect();
    if subjects.is_empty() {
        return Err(unknown("node, role or resource", name, all.iter().map(|(known, _)| *known)));
    }
    let result = StatesV1::of(estate, &moment.played.run, &subjects, moment.at_ms());
    args.view.write(
        args.format,
        &answer::explain::of_states(&moment.path, (estate, &subjects), &result, &assessment),
        || &result,
        (&["rules"], &|_, out| render::state::render(&result, out)),
        io,
    )?;
    Ok(Exit::Ok)
}

fn named(estate: &Estate) -> Vec<(&str, Subject)> {
    let nodes = estate.cluster.nodes.pairs().map(|(id, node)| (node.name.as_str(), Subject::Node(id)));
    let groups = estate.groups.pairs().map(|(id, group)| (group.name.as_str(), Subject::Group(id)));
    let resources =
        estate.resources.pairs().map(|(id, resource)| (resource.name.as_str(), Subject::Resource(id)));
    nodes.chain(groups).chain(resources).collect()
}
