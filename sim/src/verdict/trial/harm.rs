//! The scale on which the results of faults are ranked.

use crate::model::availability_group::DataLoss;
use crate::sweep::weak_points::WeakPoint;

/// The effect of a fault on a role or resource, from the mildest to the worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Harm {
    /// It comes back by itself.
    Outage,
    /// It stays failed until the cluster's later retry succeeds.
    UntilRetry,
    /// It comes back with a wrong configuration.
    WrongConfiguration,
    /// It stays offline until somebody acts.
    Offline,
    /// It stays offline, and going on can lose committed data.
    DataLoss,
}

impl Harm {
    /// Ranks something that is down when the cluster has settled.
    pub fn while_down(is_retried: bool, loss: DataLoss) -> Harm {
        match (is_retried, loss) {
            (true, _) => Harm::UntilRetry,
            (false, DataLoss::None) => Harm::Offline,
            (false, _) => Harm::DataLoss,
        }
    }

    /// Ranks a result of a sweep, which does not follow the data.
    pub(crate) fn of(point: &WeakPoint) -> Harm {
        match (point.outage, point.outage_until_retry, point.wrong) {
            (None, None, _) => Harm::Offline,
            (.., Some(_)) => Harm::WrongConfiguration,
            (None, ..) => Harm::UntilRetry,
            _ => Harm::Outage,
        }
    }

    /// Returns whether the harm is still there when the cluster has settled.
    pub fn lasts(self) -> bool {
        self > Harm::Outage
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::decisions::ssis::EffectiveConfig;
    use crate::model::ids::{Id, ResourceId};
    use crate::model::time::Millis;

    fn harm(outage: Option<u64>, until_retry: Option<u64>, is_wrong: bool) -> Harm {
        Harm::of(&WeakPoint {
            fault: 0,
            resource: ResourceId::from_index(0),
            outage: outage.map(Millis),
            outage_until_retry: until_retry.map(Millis),
            role_outage: Millis::ZERO,
            alike: 1,
            wrong: is_wrong.then_some(EffectiveConfig::WrongFile),
        })
    }

    #[test]
    fn a_result_that_is_bad_in_two_ways_gets_the_worse_rank() {
        assert_eq!(harm(Some(5), None, false), Harm::Outage);
        assert_eq!(harm(None, Some(5), false), Harm::UntilRetry);
        assert_eq!(harm(None, Some(5), true), Harm::WrongConfiguration);
        assert_eq!(harm(None, None, true), Harm::Offline);
    }

    #[test]
    fn data_is_at_risk_only_where_a_person_must_act() {
        assert_eq!(Harm::while_down(true, DataLoss::Unknown), Harm::UntilRetry);
        assert_eq!(Harm::while_down(false, DataLoss::None), Harm::Offline);
        assert_eq!(Harm::while_down(false, DataLoss::Unknown), Harm::DataLoss);
    }
}
