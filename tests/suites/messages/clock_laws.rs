//! Whatever the time zones, date formats, forms and languages of the logs, the history has each change once and at
//! the right moment, or says what it could not settle.

use std::collections::BTreeSet;

use callboard_tests::logs::day::{
    Day, ERROR_LOGS, Event, Failover, GROUP, Log, OTHER_LOGS, Region, SERVERS, STALL, days, logs,
};
use callboard_validator::logs::{
    Cause, Change, ClockDoubt, ClockSetting, DateFormat, Host, LogDiagnosis, LogSet,
};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

/// The error logs of both servers, and up to three other logs, in any order.
fn folders() -> impl Strategy<Value = Vec<Log>> {
    let others = prop::collection::vec(logs(0..2_usize, OTHER_LOGS), 0..4);
    let all = (logs(Just(0), ERROR_LOGS), logs(Just(1), ERROR_LOGS), others);
    all.prop_map(|(first, second, others)| [vec![first, second], others].concat()).prop_shuffle()
}

fn read(day: &Day, logs: &[Log]) -> LogSet {
    let mut set = LogSet::default();
    for (number, log) in logs.iter().enumerate() {
        set.read_named(&log.path(number), &mut log.write(day).as_bytes()).unwrap();
    }
    set
}

fn is_same(change: &Change, failover: &Failover, clock_offset: i64) -> bool {
    let time = change.observation.time_on_clock().unwrap().date_time;
    let seconds = time.duration_since("2026-03-01T00:00".parse().unwrap()).as_secs() - clock_offset * 60;
    // Without a log of the takeover, the only time is that of the stalled primary.
    let delay = if failover.event == Event::Stall && change.to.is_none() { STALL } else { 0 };
    let may_be = |host: &Option<Host>, server: usize| !matches!(host, Some(Host::Named(name)) if name != SERVERS[server]);
    change.role == GROUP
        && (0..5).contains(&(seconds - delay - failover.at))
        && may_be(&change.from, failover.from)
        && may_be(&change.to, failover.to)
}

/// Checks that each change is another failover of the day, and that no wrong cause is given for it.
fn assert_true(diagnosis: &LogDiagnosis, day: &Day, logs: &[Log]) {
    let clock = diagnosis.clock.as_ref().unwrap();
    let offset = logs[clock.file_index].offset(day);
    assert!(clock.utc_offset_minutes.is_none_or(|named| named == offset), "{clock:?}");
    let mut seen = BTreeSet::new();
    for (change, incident) in diagnosis.history() {
        let failover = day.failovers.iter().find(|one| is_same(change, one, offset));
        let failover = failover.unwrap_or_else(|| panic!("this did not happen: {change:?}"));
        assert!(seen.insert(failover.at), "twice: {change:?}");
        let causes: &[Cause] = match failover.event {
            Event::Move => &[Cause::AdminMove],
            Event::Reboot => &[Cause::NodeStopped, Cause::AdminMove],
            Event::CutOff => &[Cause::HeartbeatsLost, Cause::QuorumLost],
            Event::Stall => &[Cause::LeaseExpired],
        };
        assert!(
            incident.cause == Cause::Unknown || causes.contains(&incident.cause),
            "{:?} for {failover:?}",
            incident.cause
        );
    }
}

proptest! {
    #![proptest_config(callboard_tests::cases::cases(96))]

    #[test]
    fn the_history_has_each_change_once_or_says_what_is_open(day in days(), logs in folders()) {
        let diagnosis = read(&day, &logs).diagnose();
        if diagnosis.clock_doubts.is_empty() {
            assert_true(&diagnosis, &day, &logs);
        }
        if diagnosis.clock_doubts.iter().all(|(_, doubt)| matches!(doubt, ClockDoubt::DateOrder(_))) {
            prop_assert_eq!(diagnosis.history().len(), day.failovers.len());
            prop_assert_eq!(diagnosis.incidents.len(), day.failovers.len());
        }
    }

    #[test]
    fn adding_a_log_adds_no_change_that_did_not_happen(day in days(), logs in folders()) {
        for count in 1..=logs.len() {
            let diagnosis = read(&day, &logs[..count]).diagnose();
            prop_assert!(diagnosis.history().len() <= day.failovers.len(), "{} logs: {:?}", count, diagnosis.clock_doubts);
            if diagnosis.clock_doubts.is_empty() {
                assert_true(&diagnosis, &day, &logs);
            }
        }
    }

    #[test]
    fn the_options_settle_every_doubt(day in days(), logs in folders()) {
        let mut set = read(&day, &logs);
        for (index, log) in logs.iter().enumerate() {
            let format = if log.region == Region::British { DateFormat::DayFirst } else { DateFormat::MonthFirst };
            let offset = Some(log.offset(&day));
            set.set_clock(index, ClockSetting { utc_offset_minutes: offset, date_format: Some(format), ..ClockSetting::default() });
        }
        let diagnosis = set.diagnose();
        prop_assert_eq!(&diagnosis.clock_doubts, &[]);
        prop_assert_eq!(diagnosis.history().len(), day.failovers.len());
        assert_true(&diagnosis, &day, &logs);
    }
}

/// A reader that doubts everything would keep the laws above.
#[test(thorough)]
fn most_days_are_settled_without_an_option() {
    let mut runner = TestRunner::deterministic();
    let cases = std::iter::repeat_with(|| (days(), folders()).new_tree(&mut runner).unwrap().current());
    let settled =
        cases.take(200).filter(|(day, logs)| read(day, logs).diagnose().clock_doubts.is_empty()).count();
    assert!(settled >= 150, "{settled} of 200");
}
