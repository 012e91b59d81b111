//! `sample` and `merge`: downtime over years.

mod lives_within_sweeps;
mod lost_work;
mod memory;
mod oracle;
mod sample;
mod signals;
