//! A request to an SSIS package store, as it was simulated and in words.

use callboard_sim::clients::RequestVerdict;
use callboard_sim::second_hop::table::Row;

use crate::json::hops::{HopsV1, PackageStoreRequestV1};

#[derive(Clone, Copy)]
pub(crate) struct StoreRequest<'a> {
    pub(crate) row: &'a Row,
    pub(crate) json: &'a PackageStoreRequestV1,
}

impl<'a> StoreRequest<'a> {
    /// Lists the requests of `hops`, which must have been made from `rows`.
    pub(crate) fn list(rows: &'a [Row], hops: &'a HopsV1) -> Vec<StoreRequest<'a>> {
        rows.iter().zip(&hops.hops).map(|(row, json)| StoreRequest { row, json }).collect()
    }

    /// Returns whether two requests differ only in the owner nodes of the roles.
    pub(crate) fn has_same_ends(&self, other: &StoreRequest<'_>) -> bool {
        (&self.json.client, &self.json.target) == (&other.json.client, &other.json.target)
    }

    /// Returns whether it is allowed without a caveat.
    pub(crate) fn is_allowed(&self) -> bool {
        let answer = &self.row.followed.answer;
        answer.verdict == RequestVerdict::Allowed && answer.caveat.is_none()
    }
}
