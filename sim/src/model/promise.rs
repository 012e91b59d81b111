//! The promises of an estate, and the faults that they cover.

use super::estate::Estate;
use super::expectation::{StateExpectation, Subject};
use super::ids::{ClientId, GroupId};
use super::scenario::Request;
use super::time::Millis;

/// A promise: conditions that must hold again within a time limit after certain faults.
#[derive(Debug, Clone)]
pub struct Promise {
    /// A sentence that describes the promise, built from its settings in the estate file.
    pub text: String,
    /// The conditions that must all hold for the promise to be met.
    pub conditions: Vec<Condition>,
    /// The time after the last fault by which the conditions must hold; `None` means once the cluster has
    /// settled.
    pub within: Option<Millis>,
    /// The faults after which the promise must hold.
    pub after: CoveredFaults,
}

impl Promise {
    /// Whether one of its conditions needs this role.
    pub fn is_about(&self, estate: &Estate, role: GroupId) -> bool {
        let is_about_role = |condition: &Condition| match condition {
            Condition::Is(state) => match state.subject {
                Subject::Group(group) => group == role,
                Subject::Resource(resource) => estate.resources[resource].group == role,
                Subject::Node(_) => false,
            },
            Condition::Can { .. } => {
                estate.intended.iter().any(|ssis| estate.resources[ssis.resource].group == role)
            }
        };

        self.conditions.iter().any(is_about_role)
    }
}

/// One condition of a [`Promise`].
#[derive(Debug, Clone)]
pub enum Condition {
    /// The condition that a client's request to the SSIS service is allowed.
    Can {
        /// The client that makes the request.
        client: ClientId,
        /// The client's request to the SSIS service that must succeed.
        request: Request,
    },
    /// The condition that a group or resource is in a given state.
    Is(StateExpectation),
}

/// The number and kind of faults after which a promise must hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CoveredFaults {
    /// The keyword for these faults in estate files, such as `any-one-loss`.
    pub word: &'static str,
    /// Whether the promise covers only node losses, rather than any fault.
    pub only_losses: bool,
    /// The maximum number of faults after which the promise must hold; `None` is unlimited.
    pub most: Option<usize>,
    /// Whether the promise covers exactly the loss of one site. No other kind of promise covers that.
    pub is_site_loss: bool,
}

impl CoveredFaults {
    /// Every set of faults after which a promise can be required to hold, except `site-loss`. The length is
    /// part of the public API.
    pub(crate) const ALL: [CoveredFaults; 6] = [
        CoveredFaults { word: "any-one-loss", only_losses: true, most: Some(1), is_site_loss: false },
        CoveredFaults { word: "any-two-losses", only_losses: true, most: Some(2), is_site_loss: false },
        CoveredFaults { word: "any-losses", only_losses: true, most: None, is_site_loss: false },
        CoveredFaults { word: "any-one-fault", only_losses: false, most: Some(1), is_site_loss: false },
        CoveredFaults { word: "any-two-faults", only_losses: false, most: Some(2), is_site_loss: false },
        CoveredFaults { word: "any-faults", only_losses: false, most: None, is_site_loss: false },
    ];

    /// Every set of faults after which a promise can be required to hold, including `site-loss`.
    pub const ALL_WITH_SITES: [CoveredFaults; 7] = {
        let [a, b, c, d, e, f] = Self::ALL;
        [
            a,
            b,
            c,
            d,
            e,
            f,
            CoveredFaults { word: "site-loss", only_losses: false, most: Some(1), is_site_loss: true },
        ]
    };

    /// Looks up the faults that a promise covers by their keyword, such as `any-one-loss`.
    pub fn named(word: &str) -> Option<CoveredFaults> {
        Self::ALL_WITH_SITES.into_iter().find(|after| after.word == word)
    }

    /// Returns whether a promise applies after a sequence of this many faults, given that none is a site
    /// loss. Zero faults are never covered.
    pub fn covers(self, faults: usize, only_losses: bool) -> bool {
        !self.is_site_loss
            && faults > 0
            && self.most.is_none_or(|most| faults <= most)
            && (only_losses || !self.only_losses)
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn a_promise_covers_as_many_faults_of_its_kind_as_it_says() {
        let covers =
            |word, faults, only_losses| CoveredFaults::named(word).unwrap().covers(faults, only_losses);
        assert!(covers("any-one-loss", 1, true) && !covers("any-one-loss", 1, false));
        assert!(!covers("any-one-loss", 2, true) && covers("any-two-losses", 2, true));
        assert!(covers("any-faults", 9, false) && covers("any-one-fault", 1, true));
        assert!(CoveredFaults::ALL_WITH_SITES.iter().all(|after| !after.covers(0, true)));
    }
}
