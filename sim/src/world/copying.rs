//! `Clone` for `World`. `clone_from` skips shared data, so that one allocation can be reused for many runs.

use crate::world::World;

/// Implements `Clone` field by field. A missing field is a compile error.
macro_rules! impl_clone {
    ($($field:ident),* $(,)?) => {
        impl Clone for World {
            fn clone(&self) -> World {
                World { $($field: self.$field.clone()),* }
            }

            fn clone_from(&mut self, other: &World) {
                $(self.$field.clone_from(&other.$field);)*
            }
        }
    };
}

impl_clone! {
    now, estate, nodes, groups, resources, services, alive, view, forced, forming, others, missed, drains,
    waiting, blocked, failbacks, failovers, restarts, links, networks, leaving, waited_for, database, votes,
    witness_lost_at, witness_reachable, dns_lost, ad_lost, files, checkpoints, packages, running, polls,
    group_sets, clock, queue, before_force, replication, loops,
}
