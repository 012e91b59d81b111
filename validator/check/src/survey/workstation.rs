//! The one place that assumes a client. No export shows who manages the packages, and without a third computer the
//! double hop never shows.

use super::{ClientFacts, Survey};
use crate::finding::{Finding, Severity, Subject};
use crate::source::Located;
use crate::words::accounts::ADMINISTRATORS;

/// The name of the assumed client, which steps and expectations can use.
const NAME: &str = "WORKSTATION";
const USER: &str = "ssis-admin";
/// The assumed client in the message of a finding.
pub(crate) const ASSUMED_WORKSTATION: &str = "a workstation (assumed)";

impl Finding {
    /// Whether the finding fails a check with this threshold. A note about the assumed workstation never does.
    #[doc(hidden)]
    pub fn fails_at(&self, threshold: Severity) -> bool {
        let is_note = self.severity == Severity::Info && self.acknowledged.is_none();
        self.severity >= threshold
            && self.accepted.is_none()
            && !(is_note && self.subject == Subject::Client && self.object == NAME)
    }
}

impl Survey {
    /// Adds an administrator on a workstation, if the estate has SSIS and no client.
    pub(super) fn assume_workstation(&mut self) {
        if !self.clients.is_empty() || self.ssis_resource_indexes.is_empty() && self.ssis_nodes().is_empty() {
            return;
        }
        self.client_names.insert_if_absent(NAME, 0);
        self.clients.push(ClientFacts {
            name: Located::new(NAME.to_owned(), self.place),
            computer: NAME.to_owned(),
            node: None,
            user: USER.to_owned(),
            principals: vec![USER.to_owned(), ADMINISTRATORS.to_owned()],
            connects_to: None,
            position: self.calling_clients.len(),
            is_assumed: true,
        });
    }

    pub(crate) fn assumed_workstation(&self) -> Option<&ClientFacts> {
        self.clients.first().filter(|client| client.is_assumed)
    }
}
