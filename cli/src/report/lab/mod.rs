//! The double-hop lab: an HTML page on which a learner predicts which server refuses a logon, follows the
//! Kerberos tickets, and changes one setting.
//!
//! Each file in `experiments/` has settings and the template of an estate. Every combination of settings is
//! simulated here, and the page only looks results up.

mod experiment;
mod guide;
mod outcome;

use std::collections::BTreeMap;

use callboard_diagnosis::lessons::narration::AuthExchange;
use serde::Serialize;

use self::experiment::LabExperiment;
use self::guide::Guide;
use self::outcome::LabOutcome;
use super::html::PageTemplate;

/// The name of the only lesson that has an interactive lab.
pub(crate) const LAB_LESSON_NAME: &str = "double-hop";

const LAB_PAGE_TEMPLATE: PageTemplate = PageTemplate {
    template: include_str!("../templates/lab.html"),
    styles: &[include_str!("../assets/exchanges.css"), include_str!("../assets/lab.css")],
    scripts: &[include_str!("../assets/lab.js")],
};

/// The variables of the lab's HTML template.
#[derive(Serialize)]
struct LabPageData {
    guide: Guide,
    messages: Vec<StartPageErrorMessage>,
    data: LabScriptData,
}

/// An error message on the lab's start page, with a link to the settings that produce it.
#[derive(Serialize)]
struct StartPageErrorMessage {
    text: String,
    /// The title of the experiment that produces the message.
    source: String,
    /// The URL fragment that opens the experiment with the settings that produce the message.
    link: String,
}

/// The data for the lab's JavaScript. Results share most of their parts, so each part is stored once and
/// referred to by index.
#[derive(Default, Serialize)]
struct LabScriptData {
    experiments: Vec<SimulatedExperiment>,
    outcomes: DeduplicatedList<LabOutcome>,
    exchanges: DeduplicatedList<AuthExchange>,
    lines: DeduplicatedList<String>,
}

#[derive(Serialize)]
struct SimulatedExperiment {
    #[serde(flatten)]
    experiment: LabExperiment,
    /// The names of the client and of the two services in the double hop.
    parties: Vec<String>,
    /// The `callboard` command that reproduces the experiment's result, once the learner has saved its estate
    /// file.
    command: &'static str,
    /// The simulation result for each combination of settings, keyed by
    /// [`experiment::SettingCombination::key`].
    states: BTreeMap<String, SettingCombinationResult>,
}

#[derive(Serialize)]
struct SettingCombinationResult {
    outcome: usize,
    exchanges: Vec<usize>,
    /// The lines of the estate file, as indexes into the shared list of lines.
    estate: Vec<usize>,
}

/// A list that stores each distinct item once, so that items can be referred to by index.
#[derive(Serialize)]
#[serde(transparent)]
struct DeduplicatedList<T>(Vec<T>);

impl<T> Default for DeduplicatedList<T> {
    fn default() -> Self {
        DeduplicatedList(Vec::new())
    }
}

impl<T: PartialEq> DeduplicatedList<T> {
    /// Returns the index of an item, adding it if it is new. The search is linear, because the list has a few
    /// hundred items at most.
    fn intern(&mut self, item: T) -> usize {
        self.0.iter().position(|known| *known == item).unwrap_or_else(|| {
            self.0.push(item);
            self.0.len() - 1
        })
    }
}

/// Simulates every combination of settings and renders the lab's HTML page, with the lesson's terms as a
/// glossary.
pub(crate) fn render_page(terms: &[(String, String)]) -> Result<String, String> {
    let mut lab = LabPageData {
        guide: Guide::with_terms(terms)?,
        messages: Vec::new(),
        data: LabScriptData::default(),
    };
    for source in experiment::EXPERIMENT_FILES {
        lab.add_experiment(LabExperiment::parse(source)?)?;
    }
    Ok(LAB_PAGE_TEMPLATE.render(&lab))
}

impl LabPageData {
    fn add_experiment(&mut self, experiment: LabExperiment) -> Result<(), String> {
        let LabScriptData { outcomes, exchanges, lines, .. } = &mut self.data;
        let (mut states, mut parties, mut command) = (BTreeMap::new(), Vec::new(), "");
        for (combination, estate) in experiment.render_estates()? {
            let link = format!("{}/{}", experiment.id, combination.key());
            let run =
                outcome::simulate_estate(&estate).ok_or_else(|| format!("`{link}` cannot be simulated"))?;
            if let Some(text) =
                run.outcome.message.clone().filter(|_| experiment.is_offered_on_start_page(&combination))
            {
                self.messages.push(StartPageErrorMessage {
                    text,
                    source: experiment.title.clone(),
                    link: link.clone(),
                });
            }
            let task = experiment.tasks.iter().find(|task| task.key == combination.key());
            if let Some(task) = task.filter(|task| task.failing_hop != run.outcome.failing_hop) {
                return Err(format!("the answer to \"{}\" is not the result of `{link}`", task.question));
            }
            let state = SettingCombinationResult {
                outcome: outcomes.intern(run.outcome),
                exchanges: run
                    .auth_exchanges
                    .into_iter()
                    .map(|exchange| exchanges.intern(exchange))
                    .collect(),
                estate: estate.lines().map(|line| lines.intern(line.to_owned())).collect(),
            };
            states.insert(combination.key(), state);
            (parties, command) = (run.client_and_service_names, run.equivalent_command);
        }
        if let Some(task) = experiment.tasks.iter().find(|task| !states.contains_key(&task.key)) {
            return Err(format!("`{}` has no settings `{}`", experiment.id, task.key));
        }
        self.data.experiments.push(SimulatedExperiment { experiment, parties, command, states });
        Ok(())
    }
}
