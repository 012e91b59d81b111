//! Parses the script steps that inject faults, with their durations.

use super::*;

/// The faults that `repair` ends. The others end with verbs of their own, such as `node-start`.
const REPAIRABLE_FAULTS: [Verb; 8] = [
    Verb::DiskPathLoss,
    Verb::DiskCorrupt,
    Verb::IpConflict,
    Verb::DnsLoss,
    Verb::AdLoss,
    Verb::NodeHang,
    Verb::ServiceHang,
    Verb::DllHang,
];

impl StepParser<'_, '_> {
    /// Parses a `repair` step, whose target and node are read as those of the fault that it names.
    pub(super) fn parse_repair(&mut self) -> Option<Step> {
        let written = self.step_document.value.fault.located()?;
        let Some(verb) = Verb::named(written.value).filter(|verb| REPAIRABLE_FAULTS.contains(verb)) else {
            let names = REPAIRABLE_FAULTS.map(|verb| verb.info().name).join(", ");
            self.report_invalid_step(written.place, format!("`repair` does not end `{}`", written.value))
                .help(format!(
                    "it ends {names}; for other faults use `node-start`, `network-heal` or `witness-return`"
                ));
            return None;
        };
        if let Some(place) =
            self.step_document.value.node.place().filter(|_| !verb.info().optional.contains(&"node"))
        {
            self.report_invalid_step(place, format!("`{}` has no `node`", written.value)).help("remove it");
        }
        match self.parse_arguments(verb)? {
            Step::Fault { fault, .. } => Some(Step::Repair(fault)),
            _ => None,
        }
    }

    /// Builds the script step for a fault. Without the key `lasts`, the fault persists to the end of the
    /// simulation.
    pub(super) fn parse_fault_step(&mut self, fault: FaultRef) -> Option<Step> {
        let written = self.step_document.value.lasts.located();
        let lasts = match written {
            Some(written) => Some(self.parse_duration(written)?),
            None => None,
        };
        Some(Step::Fault { fault, lasts })
    }

    /// Limits a fault to the duration in the step's `lasts` key, if it has one. Otherwise the fault persists
    /// until another step ends it.
    pub(super) fn with_optional_duration(&mut self, fault: Step) -> Option<Step> {
        match self.step_document.value.lasts.located() {
            Some(written) => {
                Some(Step::Interruption { fault: Box::new(fault), lasts: self.parse_duration(written)? })
            }
            None => Some(fault),
        }
    }

    pub(super) fn parse_resource_fault(&mut self, verb: Verb, target: Located<&String>) -> Option<Step> {
        let resource = self.resolve_resource(target)?;
        let node = match self.step_document.value.node.located() {
            Some(node) => Some(self.resolve_node(node)?),
            None => None,
        };
        self.parse_fault_step(match verb {
            Verb::DllHang => FaultRef::DllHang(resource),
            Verb::DiskCorrupt => FaultRef::DiskCorrupt(resource),
            Verb::IpConflict => FaultRef::IpConflict(resource),
            _ => FaultRef::DiskPathLoss { disk: resource, node },
        })
    }
}
