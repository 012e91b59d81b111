//! The part of an entry that may be shown for a query. Every output takes its advice from here.

use super::Entry;
use super::find::{MatchQuality, MessageSearchResult};
use super::traits::DestructiveAdvice;

#[derive(Debug, Clone, Copy)]
pub struct Explanation {
    /// A copy of the entry, without the advice that does not apply.
    pub entry: Entry,
    /// Only the best match has it, and only if it is a full one.
    pub destructive: Option<DestructiveAdvice>,
}

impl Explanation {
    /// Explains an entry that answers no query, as in the list of all.
    pub fn of(entry: &Entry) -> Explanation {
        Explanation { entry: *entry, destructive: None }
    }
}

impl MessageSearchResult {
    /// Explains each match, the best first.
    pub fn explanations(&self) -> Vec<Explanation> {
        let explain = |(position, entry): (usize, &&Entry)| {
            if self.advice_applies(entry) {
                let is_certain = position == 0 && self.quality == MatchQuality::Full;
                return Explanation {
                    entry: **entry,
                    destructive: entry.traits.destructive.filter(|_| is_certain),
                };
            }
            let cause = if self.quality == MatchQuality::Topic {
                entry.cause
            } else {
                "The error inside the message has the cause."
            };
            Explanation::of(&Entry { cause, fix: "", check: "", rehearse: "", powershell: &[], ..**entry })
        };
        self.matches.iter().enumerate().map(explain).collect()
    }
}
