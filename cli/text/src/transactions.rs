//! The warning about a lost MSDTC, which `what-if`, `plan` and `diff` share.

use callboard_sim::impact::LostCoordinator;

use super::phrases::{join_list, quoted_name};

pub fn describe_lost_coordinator(lost: &LostCoordinator) -> String {
    let (name, instances) =
        (quoted_name(&lost.name), join_list(lost.instances.iter().map(|one| quoted_name(one)), "and"));
    match lost.is_removed {
        true => format!(
            "without {name}, distributed transactions of {instances} may fail (8501) until SQL Server \
             restarts and finds another MSDTC"
        ),
        false => format!("while {name} is offline, distributed transactions of {instances} may fail (8501)"),
    }
}
