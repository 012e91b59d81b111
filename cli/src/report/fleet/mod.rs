//! The report of many clusters: `row` sums one cluster up, `since` compares the rows with those of an earlier
//! report, and `page` arranges them for `fleet.html`.

pub(super) mod page;
pub(crate) mod row;
pub(crate) mod since;
