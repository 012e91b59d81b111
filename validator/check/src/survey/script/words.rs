//! Shared parsing helpers for one script step: its time, its keys and the names that it uses.

use callboard_sim::model::verb::VerbInfo;

use super::*;

/// The syntax in which a step was written, so that error messages can use the same syntax.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum StepSyntax {
    /// The syntax of a scenario file, as in `to = "N2"`.
    ScenarioFile,
    /// The syntax of the command line, as in `to=N2`.
    CommandLine,
}

impl StepSyntax {
    fn missing_key_message(self, verb: &str, key: &str) -> String {
        match self {
            StepSyntax::ScenarioFile => format!("`{verb}` needs the key `{key}`"),
            StepSyntax::CommandLine if key == "target" => format!("`{verb}` needs a target"),
            StepSyntax::CommandLine => format!("`{verb}` needs `{key}=...`"),
        }
    }

    fn unexpected_key_message(self, info: &VerbInfo, key: &str) -> (String, String) {
        let known = info.required.iter().chain(info.optional);
        let (beside, list) = match self {
            StepSyntax::ScenarioFile => ("`at` and `target`", known.copied().collect::<Vec<_>>().join(", ")),
            StepSyntax::CommandLine => {
                ("its target", known.map(|key| format!("`{key}=...`")).collect::<Vec<_>>().join(", "))
            }
        };
        let mut help = match list.is_empty() {
            true => format!("it takes only {beside}"),
            false => format!("besides {beside} it takes: {list}"),
        };
        if key == "lasts" {
            help += "; to end it, add a later step with its own `at`, such as `start` for lost nodes";
        }

        let message = match self {
            StepSyntax::ScenarioFile => format!("`{}` does not take the key `{key}`", info.name),
            StepSyntax::CommandLine => format!("`{}` does not take `{key}=...`", info.name),
        };
        (message, help)
    }

    /// Returns the help text for a missing required key.
    fn missing_key_help(self, info: &'static VerbInfo) -> String {
        match self {
            StepSyntax::ScenarioFile => info.meaning.to_owned(),
            StepSyntax::CommandLine => {
                let needed: Vec<String> = info.required.iter().map(|key| format!("`{key}=...`")).collect();
                format!("it needs {}; values with spaces go in quotes", needed.join(" and "))
            }
        }
    }

    /// Returns the help text that shows how to name the two sides of a network cut with `between`.
    pub(super) fn partition_sides_help(self) -> &'static str {
        match self {
            StepSyntax::ScenarioFile => "name two sides: `between = [\"N1\", [\"N2\", \"N3\"]]`",
            StepSyntax::CommandLine => "name two sides: `'between=N1,N2+N3'`",
        }
    }
}

/// The parser for one script step.
pub(super) struct StepParser<'a, 'r> {
    pub(super) step_document: &'a Located<ScriptDocument>,
    pub(super) survey: &'a Survey,
    pub(super) reader: &'a mut Reader<'r>,
    pub(super) syntax: StepSyntax,
}

impl StepParser<'_, '_> {
    pub(super) fn parse_step_time(&mut self) -> Option<SimTime> {
        let at = self.step_document.value.at.located()?;
        let time = at.value.time(Unit::Milliseconds);
        if time.is_none() {
            self.report_invalid_step(at.place, format!("`{}` is not a duration", at.value))
                .help("for example \"60s\", \"1.5s\", \"15min\"");
        }
        time.map(|time| SimTime(time.0))
    }

    pub(super) fn report_missing_key(&mut self, key: &str, help: &str) {
        let (verb, message) = match self.step_document.value.verb.text() {
            Some(verb) => (verb, self.syntax.missing_key_message(verb, key)),
            None => ("a step", format!("a step needs the key `{key}`")),
        };
        self.reader.report_missing(&[key], verb, self.step_document.place, message, help);
    }

    pub(super) fn report_invalid_step(&mut self, place: Place, message: String) -> &mut Finding {
        let verb = self.step_document.value.verb.text().unwrap_or("a step").to_owned();
        self.reader.report("SYN003", verb, place, message)
    }

    pub(super) fn parse_duration(&mut self, written: Located<&Quantity>) -> Option<Millis> {
        let time = written.value.time(Unit::Milliseconds);
        if time.is_none() {
            self.report_invalid_step(written.place, format!("`{}` is not a duration", written.value))
                .help("for example \"10min\"");
        }
        time
    }

    /// Reports keys that this verb does not accept, and required keys that are missing.
    pub(super) fn check_step_keys(&mut self, verb: Verb) {
        let info = verb.info();
        let document = &self.step_document.value;
        let present: Vec<(&'static str, Option<Place>)> = vec![
            ("targets", document.targets.first().map(|first| first.place)),
            ("to", document.to.place()),
            ("how", document.how.place()),
            ("node", document.node.place()),
            ("key", document.key.place()),
            ("value-name", document.value_name.place()),
            ("data", document.data.place()),
            ("from", document.from.place()),
            ("package", document.package.place()),
            ("lasts", document.lasts.place()),
            ("store", document.store.place()),
            ("between", document.between.place()),
            ("on", document.on.place()),
            ("failback", document.failback.place()),
            ("force", document.force.place()),
            ("property", document.property.place()),
            ("value", document.value.place()),
            ("time-of-day", document.time_of_day.place()),
            ("allow-data-loss", document.allow_data_loss.place()),
            ("fault", document.fault.place()),
        ];
        for (key, place) in present {
            let takes = info.required.contains(&key) || info.optional.contains(&key);
            match place {
                Some(place) if !takes => {
                    let (message, help) = self.syntax.unexpected_key_message(info, key);
                    self.reader.report("SYN002", info.name, place, message).help(help);
                }
                None if info.required.contains(&key) => {
                    self.report_missing_key(key, &self.syntax.missing_key_help(info));
                }
                _ => {}
            }
        }
    }

    pub(super) fn resolve_node(&mut self, name: Located<&String>) -> Option<usize> {
        let known = self.survey.node(name.value);
        if known.is_none() {
            report_unknown_name(
                self.reader,
                "node",
                name,
                self.survey.nodes.iter().map(|node| node.name.value.as_str()),
            );
        }
        known
    }

    pub(super) fn resolve_resource(&mut self, name: Located<&String>) -> Option<usize> {
        let known = self.survey.resource(name.value);
        if known.is_none() {
            let names = self.survey.resources.iter().map(|resource| resource.name.value.as_str());
            report_unknown_name(self.reader, "resource", name, names);
        }
        known
    }

    /// Finds a role by its own name or by the name of one of its resources.
    pub(super) fn resolve_role(&mut self, name: Located<&String>) -> Option<usize> {
        let known = self.survey.group(name.value).or_else(|| {
            self.survey.resource(name.value).and_then(|resource| self.survey.resources[resource].group)
        });
        if known.is_none() {
            report_unknown_name(
                self.reader,
                "role",
                name,
                self.survey.groups.iter().map(|group| group.name.value.as_str()),
            );
        }
        known
    }

    /// Resolves a step's target to a resource, or to a service on the node that the step's `node` key names.
    pub(super) fn resolve_service(&mut self, target: Located<&String>) -> Option<ServiceRef> {
        let Some(node) = self.step_document.value.node.located() else {
            return match self.survey.resource(target.value) {
                Some(resource) => Some(ServiceRef::Resource(resource)),
                None if self.is_service_on_any_node(target.value) => {
                    self.report_missing_key(
                        "node",
                        "add the node that runs the service, or name its cluster resource instead",
                    );
                    None
                }
                None => self.resolve_resource(target).map(ServiceRef::Resource),
            };
        };
        let node = self.resolve_node(node)?;
        let services = &self.survey.nodes[node].services;
        let known =
            services.iter().position(|service| crate::survey::same_name(&service.name.value, target.value));
        if known.is_none() {
            report_unknown_name(
                self.reader,
                "service",
                target,
                services.iter().map(|service| service.name.value.as_str()),
            );
        }
        known.map(|service| ServiceRef::OnNode(node, service))
    }

    pub(super) fn is_service_on_any_node(&self, name: &str) -> bool {
        let mut services = self.survey.nodes.iter().flat_map(|node| &node.services);
        services.any(|service| crate::survey::same_name(&service.name.value, name))
    }
}
