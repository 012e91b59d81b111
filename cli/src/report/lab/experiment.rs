//! Reads the lab's files in `experiments/`. Each has a chain of calls, the settings that a learner can
//! change, and a template of the estate.

use std::collections::BTreeMap;

use minijinja::syntax::SyntaxConfig;
use minijinja::value::Serde;
use minijinja::{Environment, UndefinedBehavior};
use serde::{Deserialize, Serialize};

/// The TOML definition of each experiment in the double-hop lab (an interactive HTML lesson), in the order in
/// which its page shows them.
pub(super) const EXPERIMENT_FILES: [&str; 4] = [
    include_str!("experiments/web.toml"),
    include_str!("experiments/remoting.toml"),
    include_str!("experiments/linked-server.toml"),
    include_str!("experiments/ssis.toml"),
];

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(super) struct LabExperiment {
    pub(super) id: String,
    pub(super) title: String,
    story: String,
    /// Explains the SPNs that the exchanges of this chain show.
    about_spns: String,
    /// The tasks for the learner, in the order in which the page suggests them.
    #[serde(rename(deserialize = "task"))]
    pub(super) tasks: Vec<Task>,
    /// The combinations of settings whose error messages the lab's start page lists as entry points. Each
    /// holds only the settings that differ from the default.
    #[serde(default, skip_serializing)]
    presets: Vec<BTreeMap<String, String>>,
    /// The template of the estate file. It has one variable for each setting, whose value is the id of the
    /// chosen option.
    #[serde(skip_serializing)]
    estate: String,
    #[serde(rename(deserialize = "setting"))]
    settings: Vec<ExperimentSetting>,
}

/// A question, the settings that answer it, and what they show.
#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Task {
    pub(super) question: String,
    /// The settings that differ from the default.
    #[serde(default, skip_serializing)]
    settings: BTreeMap<String, String>,
    /// The [`SettingCombination::key`] of the settings.
    #[serde(skip_deserializing)]
    pub(super) key: String,
    /// The result for which the answer was written. If the simulation has another, the lab is refused.
    #[serde(skip_serializing)]
    pub(super) failing_hop: Option<usize>,
    answer: String,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct ExperimentSetting {
    id: String,
    title: String,
    /// The options that a learner can choose for the setting. The first is the default.
    #[serde(rename(deserialize = "option"))]
    options: Vec<SettingOption>,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct SettingOption {
    id: String,
    label: String,
    /// An explanation of the option for the learner, worded so that it does not reveal the experiment's
    /// result.
    note: Option<String>,
    /// A warning about how the option weakens security.
    warning: Option<String>,
}

/// One choice of options for an experiment: the id of one option for each setting, in the order of the
/// settings.
#[derive(Default)]
pub(super) struct SettingCombination<'a>(Vec<&'a str>);

impl SettingCombination<'_> {
    /// Returns the option ids joined by periods, which identify the combination in the page's data and URL.
    pub(super) fn key(&self) -> String {
        self.0.join(".")
    }
}

impl LabExperiment {
    pub(super) fn parse(source: &str) -> Result<LabExperiment, String> {
        let mut experiment: LabExperiment = toml::from_str(source).map_err(|error| error.to_string())?;
        for at in 0..experiment.tasks.len() {
            experiment.tasks[at].key = experiment.with_changes(&experiment.tasks[at].settings).key();
        }
        Ok(experiment)
    }

    fn with_changes<'a>(&'a self, changes: &'a BTreeMap<String, String>) -> SettingCombination<'a> {
        let chosen =
            self.settings.iter().map(|setting| changes.get(&setting.id).unwrap_or(&setting.options[0].id));
        SettingCombination(chosen.map(String::as_str).collect())
    }

    /// Renders the estate file for every combination of the experiment's settings.
    pub(super) fn render_estates(&self) -> Result<Vec<(SettingCombination<'_>, String)>, String> {
        let render = || -> Result<_, minijinja::Error> {
            let mut environment = Environment::new();
            environment.set_syntax(SyntaxConfig::builder().trim_blocks(true).build()?);
            environment.set_undefined_behavior(UndefinedBehavior::Strict);
            let template = environment.template_from_str(&self.estate)?;
            let mut estates = Vec::new();
            for combination in self.all_combinations() {
                let ids = self.settings.iter().map(|setting| &setting.id);
                let estate = template.render(Serde(ids.zip(&combination.0).collect::<BTreeMap<_, _>>()))?;
                estates.push((combination, estate));
            }
            Ok(estates)
        };
        render().map_err(|error| format!("the estate of `{}`: {error}", self.id))
    }

    pub(super) fn is_offered_on_start_page(&self, combination: &SettingCombination<'_>) -> bool {
        self.presets.iter().any(|preset| self.with_changes(preset).0 == combination.0)
    }

    fn all_combinations(&self) -> Vec<SettingCombination<'_>> {
        let mut all = vec![SettingCombination::default()];
        for setting in &self.settings {
            let extended = all.iter().flat_map(|start| {
                setting
                    .options
                    .iter()
                    .map(|option| SettingCombination([&start.0[..], &[option.id.as_str()]].concat()))
            });
            all = extended.collect();
        }
        all
    }
}
