//! Promises: availability guarantees that an estate claims, and the faults that they cover.

use super::expectation::StateExpectation;
use super::ids::ClientId;
use super::scenario::Request;
use super::time::Millis;

/// An availability guarantee: conditions that must hold again within a time limit after certain faults.
#[derive(Debug, Clone)]
pub struct Promise {
    /// A sentence that describes the promise, built from the keys in the file.
    pub text: String,
    /// The conditions that must all hold.
    pub conditions: Vec<Condition>,
    /// The time limit after the last fault; `None` means once the cluster has settled.
    pub within: Option<Millis>,
    /// The faults that the promise covers.
    pub after: After,
}

/// One condition of a [`Promise`].
#[derive(Debug, Clone)]
pub enum Condition {
    /// A client's request is allowed.
    Can {
        /// The client that makes the request.
        client: ClientId,
        /// The request that must succeed.
        request: Request,
    },
    /// A group or resource is in a state.
    Is(StateExpectation),
}

/// The faults after which a promise is to hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct After {
    /// The keyword in estate files.
    pub word: &'static str,
    /// Whether only node losses are covered, rather than any fault.
    pub only_losses: bool,
    /// The maximum number of faults covered; `None` is unlimited.
    pub most: Option<usize>,
    /// Whether it covers exactly the loss of one site. No other promise covers that.
    pub site_loss: bool,
}

impl After {
    /// Every value except `site-loss`. The length is part of the public API.
    pub const ALL: [After; 6] = [
        After { word: "any-one-loss", only_losses: true, most: Some(1), site_loss: false },
        After { word: "any-two-losses", only_losses: true, most: Some(2), site_loss: false },
        After { word: "any-losses", only_losses: true, most: None, site_loss: false },
        After { word: "any-one-fault", only_losses: false, most: Some(1), site_loss: false },
        After { word: "any-two-faults", only_losses: false, most: Some(2), site_loss: false },
        After { word: "any-faults", only_losses: false, most: None, site_loss: false },
    ];

    /// Every value.
    pub const WITH_SITES: [After; 7] = {
        let [a, b, c, d, e, f] = Self::ALL;
        [a, b, c, d, e, f, After { word: "site-loss", only_losses: false, most: Some(1), site_loss: true }]
    };

    /// Looks up a value by its keyword.
    pub fn named(word: &str) -> Option<After> {
        Self::WITH_SITES.into_iter().find(|after| after.word == word)
    }

    /// Whether a sequence of this many faults is covered, given that none is a site loss. Zero faults are
    /// never covered.
    pub fn covers(self, faults: usize, only_losses: bool) -> bool {
        !self.site_loss
            && faults > 0
            && self.most.is_none_or(|most| faults <= most)
            && (only_losses || !self.only_losses)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_promise_covers_as_many_faults_of_its_kind_as_it_says() {
        let covers = |word, faults, only_losses| After::named(word).unwrap().covers(faults, only_losses);
        assert!(covers("any-one-loss", 1, true) && !covers("any-one-loss", 1, false));
        assert!(!covers("any-one-loss", 2, true) && covers("any-two-losses", 2, true));
        assert!(covers("any-faults", 9, false) && covers("any-one-fault", 1, true));
        assert!(After::WITH_SITES.iter().all(|after| !after.covers(0, true)));
    }
}
