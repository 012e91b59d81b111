//! Finds the parts of a scenario that are valid, and easily mean something else than their author thinks.
//! They are no findings, because `--fail-on warning` would then fail scenarios that are right.

use crate::document::scenario::ScenarioDocument;
use crate::document::values::Quantity;
use crate::source::Located;

#[derive(Debug, Clone, Copy)]
pub enum Slip {
    /// A time without a unit, which counts as milliseconds and looks like seconds.
    BareTime { key: &'static str, number: u64 },
    /// A step without a time, which waits until the temporary fault above it has ended.
    WaitsForEndOfFault,
}

pub(super) fn find_slips(document: &ScenarioDocument) -> Vec<Located<Slip>> {
    let mut slips = find_bare_times(document);
    for (fault, next) in document.script.iter().zip(document.script.iter().skip(1)) {
        if fault.value.lasts.0.is_some() && fault.value.package.0.is_none() && next.value.at.0.is_none() {
            slips.push(Located::new(Slip::WaitsForEndOfFault, next.place));
        }
    }
    slips
}

fn find_bare_times(document: &ScenarioDocument) -> Vec<Located<Slip>> {
    let expect = &document.expect;
    let mut times = vec![("horizon", &document.horizon)];
    times.extend(document.script.iter().flat_map(|one| [("at", &one.value.at), ("lasts", &one.value.lasts)]));
    times.extend(expect.by.iter().flat_map(|one| [("at", &one.value.at), ("within", &one.value.within)]));
    times.extend(expect.client.iter().map(|one| ("at", &one.value.at)));
    times.extend(expect.replica.iter().map(|one| ("at", &one.value.at)));
    times.extend(expect.outage.iter().flat_map(|one| [("from", &one.value.from), ("to", &one.value.to)]));
    times.extend(expect.event.iter().flat_map(|one| [("from", &one.value.from), ("to", &one.value.to)]));
    let slips = times.into_iter().filter_map(|(key, field)| {
        let Located { value: &Quantity::Number(number), place } = field.located()? else { return None };
        looks_like_seconds(number).then(|| Located::new(Slip::BareTime { key, number }, place))
    });
    slips.collect()
}

/// Less than a second is seldom meant. Nor is 1800 or 3600, which is round only as a number of seconds.
fn looks_like_seconds(number: u64) -> bool {
    (1..1_000).contains(&number)
        || number <= 86_400 && number.is_multiple_of(600) && !number.is_multiple_of(1_000)
}
