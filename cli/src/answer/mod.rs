//! Builds the short answer of each command from its result: a verdict, labelled lines and one next step,
//! and the same in whole sentences.

pub(crate) mod actions;
pub(crate) mod apply;
pub(crate) mod availability;
pub(crate) mod broken_chains;
pub(crate) mod chains;
pub(crate) mod checkup;
mod cloud;
pub(crate) mod compare;
pub(crate) mod diff;
mod effects;
mod events;
mod existing_problems;
pub(crate) mod explain;
mod failure_causes;
mod fetch;
pub(crate) mod findings;
pub(crate) mod hops;
mod impact;
pub(crate) mod import;
pub(crate) mod incident;
mod layout;
pub(crate) mod line;
mod membership;
pub(crate) mod message;
mod parts;
pub(crate) mod plan;
mod plan_lines;
pub(crate) mod protection;
mod recovery;
pub(crate) mod redact;
mod risks;
mod run_verdict;
pub(crate) mod runs;
pub(crate) mod sample;
pub(crate) mod shared_volumes;
pub(crate) mod sweep;
pub(crate) mod timeline;
pub(crate) mod uncertainty;
pub(crate) mod unknown;
pub(crate) mod validation;
pub(crate) mod what_if;
pub(crate) mod wording;

pub(crate) use existing_problems::{
    add_errors_of_estate, add_problems_of_estate, describe_existing_problems, existing_problems_without_paths,
};
pub(crate) use layout::{Headline, Layout, Priority};
pub(crate) use parts::{Answer, Unknown, Urgency, Weight};
pub(crate) use plan_lines::PlanPlace;
