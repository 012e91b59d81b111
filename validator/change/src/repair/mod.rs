//! A repair as a setting of a plan.

mod apply;
mod sessions;

pub use callboard_sim::impact::fix::Repair;
pub use callboard_sim::model::replica_health::SUSPENDED_BY_USER;

use super::Value;

impl Value {
    /// Returns the value of the setting of a repair, before and after it.
    #[doc(hidden)]
    pub fn around(repair: &Repair) -> [Value; 2] {
        match repair {
            Repair::CreateFolder { .. } | Repair::GrantFolder { .. } => [Value::None, Value::PRESENT],
            Repair::StartService { .. } => [Value::STOPPED, Value::RUNNING],
            Repair::ResumeNode { .. } => [Value::PAUSED, Value::UP],
            Repair::ResumeDatabases { .. } => [Value::Word(SUSPENDED_BY_USER), Value::DONE],
            Repair::EnableLogin { .. }
            | Repair::GrantSystem { .. }
            | Repair::GrantConnect { .. }
            | Repair::StartEndpoint { .. } => [Value::None, Value::DONE],
        }
    }
}
