//! The simulation of Windows clustering: scenarios, laws, and comparisons with real clusters and other programs.

mod assumption_laws;
mod availability_groups;
mod crossing_orders;
mod events;
mod expectations;
mod laws;
mod library;
mod membership_laws;
mod observed;
mod ordinary_clusters;
mod peers;
mod placement;
mod promises;
mod replay;
mod settings;
mod stated_states;
mod versions;
mod witness_networks;
