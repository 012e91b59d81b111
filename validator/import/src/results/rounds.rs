//! Tells whether an instance has answered in the newest round of the query.

use std::collections::BTreeMap;

use callboard_check::words::names::folded;

use super::split;
use crate::instances::Listing;
use crate::record::ParsedExport;

/// The seconds from which a second result of an instance begins another round. An earlier one checks a correction.
const NEW_ROUND: i64 = 60 * 60;

/// The Unix times of all results by the folded name of their instance. A result without a time adds none.
pub(crate) struct Rounds(BTreeMap<String, Vec<i64>>);

impl Rounds {
    /// `earlier` has the listings of the imports before this one.
    pub(crate) fn new(exports: &[ParsedExport], earlier: &[Listing]) -> Rounds {
        let new =
            exports.iter().flat_map(split).filter_map(|result| Some((result.server?, result.origin.time)));
        let stored = earlier.iter().map(|listing| (listing.server.clone(), listing.origin.time));

        let mut times: BTreeMap<String, Vec<i64>> = BTreeMap::new();
        for (server, time) in new.chain(stored) {
            times.entry(folded(&server)).or_default().extend(time);
        }
        Rounds(times)
    }

    /// One round over all instances can take long, because people run the query by hand. It ends when an instance is
    /// asked again.
    pub(crate) fn has_current_result(&self, server: &str) -> bool {
        let Some(own) = self.0.get(&folded(server)) else { return false };
        let Some(&last) = own.iter().max() else { return true };

        let is_in_later_round = |times: &Vec<i64>| {
            let Some((&first, &newest)) = times.iter().min().zip(times.iter().max()) else { return false };
            newest - last.max(first) > NEW_ROUND
        };
        !self.0.values().any(is_in_later_round)
    }
}
