//! The report of many clusters: `row` sums one cluster up, `since` and `causes` compare the rows with those of an
//! earlier report, and `page` arranges them for `fleet.html`. `unknown` records what was not read, and `jobs` keeps
//! the jobs open that a failover has left behind. `stored` reads the earlier report.

mod causes;
mod decisions;
mod headroom;
mod jobs;
pub(super) mod page;
pub(crate) mod row;
pub(crate) mod since;
pub(crate) mod stored;
mod unknown;
pub(crate) mod urgency;
