//! `validate` and its rules.

mod artefacts;
mod clauses;
mod end_states;
mod finding_texts;
mod harm;
mod predicted_harm;
mod selection;
mod severities;
mod sick_clusters;
mod suggestions;
