//! Parses the script steps that start, stop, drain and resume a node, and that set the clock.

use super::*;
use crate::words::times;

impl StepParser<'_, '_> {
    pub(super) fn parse_node_start_kind(&mut self) -> Option<StartKind> {
        let kinds = [
            ("normal", StartKind::Normal),
            ("force-quorum", StartKind::ForceQuorum),
            ("prevent-quorum", StartKind::PreventQuorum),
            ("clear-quarantine", StartKind::ClearQuarantine),
        ];
        let Some(how) = self.step_document.value.how.located() else { return Some(StartKind::Normal) };
        let known = kinds.iter().find(|(name, _)| name == how.value);
        if known.is_none() {
            self.report_invalid_step(how.place, format!("`{}` is not a way to start a node", how.value))
                .help("one of: normal, force-quorum, prevent-quorum, clear-quarantine");
        }
        known.map(|(_, kind)| *kind)
    }

    pub(super) fn parse_node_stop_kind(&mut self) -> Option<StopKind> {
        match self.step_document.value.how.located() {
            None => Some(StopKind::ClusterService),
            Some(how) => match how.value.as_str() {
                "cluster-service" => Some(StopKind::ClusterService),
                "shutdown" => Some(StopKind::Shutdown),
                other => {
                    self.report_invalid_step(how.place, format!("`{other}` is not a way to stop a node"))
                        .help("one of: cluster-service, shutdown");
                    None
                }
            },
        }
    }

    pub(super) fn parse_failback(&mut self) -> Option<Option<ResumeFailback>> {
        let Some(written) = self.step_document.value.failback.located() else { return Some(None) };
        let known = ResumeFailback::NAMED.iter().find(|(word, _)| word == written.value);
        if known.is_none() {
            self.report_invalid_step(written.place, format!("`{}` is not a failback option", written.value))
                .help("one of: no, immediate, policy");
        }
        known.map(|(_, failback)| Some(*failback))
    }

    /// Parses a `drain` step. Warns on releases before Windows Server 2012, which cannot drain.
    pub(super) fn parse_drain(&mut self, target: Located<&String>) -> Option<Step> {
        if let Some(windows) = self.survey.windows.filter(|windows| !windows.has_priorities()) {
            let message = format!("`drain` has no effect on Windows Server {windows}");
            let help = "it needs Windows Server 2012 or later; move the roles, then pause the node";
            self.reader.report("SYN011", "drain", self.step_document.place, message).help(help);
        }
        let to = match self.step_document.value.to.located() {
            Some(to) => Some(self.resolve_node(to)?),
            None => None,
        };
        let force = self.step_document.value.force.value().copied().unwrap_or(false);
        Some(Step::Drain { node: self.resolve_node(target)?, to, force })
    }

    /// Parses a time of day such as `"22:30"` or `"21:59:59.999"`.
    pub(super) fn parse_time_of_day(&mut self) -> Option<Millis> {
        let written = self.step_document.value.time_of_day.located()?;
        let time = times::time_of_day(written.value);
        if time.is_none() {
            self.report_invalid_step(written.place, format!("`{}` is not a time of day", written.value))
                .help("use \"00:00\" to \"23:59\", or add seconds as in \"21:59:59.999\"");
        }
        time
    }
}
