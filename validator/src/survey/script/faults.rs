//! Parses the script steps that inject faults, with their durations.

use super::*;

impl LineReader<'_, '_> {
    /// Builds the step for a fault. Without `lasts`, the fault persists to the end.
    pub(super) fn fault(&mut self, fault: FaultRef) -> Option<Step> {
        let written = self.line.value.lasts.located();
        let lasts = match written {
            Some(written) => Some(self.duration(written)?),
            None => None,
        };
        Some(Step::Fault { fault, lasts })
    }

    /// Adds the optional `lasts` to a fault that otherwise persists until another verb ends it.
    pub(super) fn interruption(&mut self, fault: Step) -> Option<Step> {
        match self.line.value.lasts.located() {
            Some(written) => {
                Some(Step::Interruption { fault: Box::new(fault), lasts: self.duration(written)? })
            }
            None => Some(fault),
        }
    }

    pub(super) fn resource_fault(&mut self, verb: Verb, target: Located<&String>) -> Option<Step> {
        let resource = self.resource(target)?;
        let node = match self.line.value.node.located() {
            Some(node) => Some(self.node(node)?),
            None => None,
        };
        self.fault(match verb {
            Verb::DllHang => FaultRef::DllHang(resource),
            Verb::DiskCorrupt => FaultRef::DiskCorrupt(resource),
            Verb::IpConflict => FaultRef::IpConflict(resource),
            _ => FaultRef::DiskPathLoss { disk: resource, node },
        })
    }
}
