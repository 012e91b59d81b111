//! Parses durations and times of day.

use callboard_sim::model::time::Millis;

const TIME_UNITS: [(u64, &[&str]); 7] = [
    (1, &["ms", "msec", "msecs", "millisecond", "milliseconds"]),
    (1_000, &["s", "sec", "secs", "second", "seconds"]),
    (60_000, &["m", "min", "mins", "minute", "minutes"]),
    (3_600_000, &["h", "hr", "hrs", "hour", "hours"]),
    (MILLIS_PER_DAY, &["d", "day", "days"]),
    (7 * MILLIS_PER_DAY, &["w", "week", "weeks"]),
    (365 * MILLIS_PER_DAY, &["y", "yr", "yrs", "year", "years"]),
];
const MILLIS_PER_DAY: u64 = 86_400_000;

/// Parses a duration: `500ms`, `46.6s`, `15 Minutes`, `1h 30min`, `PT15M`, or a .NET TimeSpan such as
/// `1.06:00:00`.
pub fn parse_time(text: &str) -> Option<Millis> {
    let text = text.trim();
    if text.contains(':') {
        return parse_time_span(text).map(Millis);
    }
    let mut rest = super::names::strip_prefix_ignore_case(text, "PT").unwrap_or(text);
    let mut total: u64 = 0;
    loop {
        let (number, after) = rest.split_at(rest.find(|c: char| !matches!(c, '0'..='9' | '.' | ','))?);
        let after = after.trim_start();
        let (unit, after) =
            after.split_at(after.find(|c: char| !c.is_ascii_alphabetic()).unwrap_or(after.len()));
        let (unit, _) =
            TIME_UNITS.iter().find(|(_, words)| words.iter().any(|word| word.eq_ignore_ascii_case(unit)))?;
        total = total.checked_add(scale_amount(number, *unit)?)?;
        rest = after.strip_prefix(", ").unwrap_or(after).trim_start();
        if rest.is_empty() {
            return Some(Millis(total));
        }
    }
}

/// Parses a .NET TimeSpan to milliseconds. It must have three parts, because `15:00` could be minutes or
/// hours.
fn parse_time_span(text: &str) -> Option<u64> {
    let [hours, minutes, seconds] = text.split(':').collect::<Vec<_>>()[..] else { return None };
    let (days, hours) = hours.split_once('.').unwrap_or(("0", hours));
    scale_decimal(days, MILLIS_PER_DAY)?
        .checked_add(scale_decimal(hours, 3_600_000)?)?
        .checked_add(parse_minutes_and_seconds(minutes, seconds)?)
}

fn parse_minutes_and_seconds(minutes: &str, seconds: &str) -> Option<u64> {
    let minutes = scale_decimal(minutes, 60_000).filter(|time| minutes.len() == 2 && *time < 3_600_000)?;
    Some(minutes + scale_decimal(seconds, 1_000).filter(|time| *time < 60_000)?)
}

/// Parses a time of day such as `22:30`, `21:59:59.999` or `10 PM` into the time since midnight.
pub fn time_of_day(text: &str) -> Option<Millis> {
    let text = text.trim().to_lowercase();
    let halves = [("am", 0), ("a.m.", 0), ("pm", 12), ("p.m.", 12)];
    let half = halves.iter().find_map(|(word, begins)| Some((text.strip_suffix(word)?.trim(), *begins)));
    let parts: Vec<&str> = half.map_or(text.as_str(), |(time, _)| time).split(':').collect();
    let (hours, minutes, seconds) = match parts[..] {
        [hours] if half.is_some() => (hours, "00", "00"),
        [hours, minutes] => (hours, minutes, "00"),
        [hours, minutes, seconds] => (hours, minutes, seconds),
        _ => return None,
    };
    let hours = match (hours.parse::<u64>().ok()?, half) {
        (hours @ 0..24, None) => hours,
        (hours @ 1..=12, Some((_, begins))) => begins + hours % 12,
        _ => return None,
    };
    Some(Millis(hours * 3_600_000 + parse_minutes_and_seconds(minutes, seconds)?))
}

/// Multiplies the number before a unit, like [`scale_decimal`]. It leaves out `30.000`, whose dot would say nothing as
/// a decimal point, and so may separate thousands.
pub(crate) fn scale_amount(number: &str, unit: u64) -> Option<u64> {
    let could_be_thousands =
        number.strip_suffix(".000").is_some_and(|whole| whole.len() <= 3 && whole != "0");
    scale_decimal(number, unit).filter(|_| !could_be_thousands)
}

/// Multiplies a decimal number by `unit`, if the result is an exact integer. A comma is a decimal point
/// unless it could separate thousands.
fn scale_decimal(number: &str, unit: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once(['.', ',']).unwrap_or((number, "0"));
    if fraction.len() > 9 || number.contains(',') && fraction.len() == 3 {
        return None;
    }
    let whole: u64 = whole.parse().ok()?;
    let numerator: u64 = fraction.parse().ok()?;
    let denominator = 10u64.pow(u32::try_from(fraction.len()).ok()?);
    let part = numerator.checked_mul(unit)?;
    (part % denominator == 0).then_some(())?;
    whole.checked_mul(unit)?.checked_add(part / denominator)
}
