//! Reads the times of exports, in the spellings of consoles and spreadsheets.
//!
//! `01/05/2027` has two readings. The other times of its file can settle which one is meant.

use callboard_logs::{self as logs, DateFormat, parse_utc_offset};
use jiff::civil::{Date, DateTime};
use jiff::tz::Offset;
use jiff::{SignedDuration, Timestamp};

/// The beginnings of the names of each month in western European languages, the English one first.
const MONTHS: [&[&str]; 12] = [
    &["Jan", "jän", "ene", "gen"],
    &["Feb", "fév", "fev"],
    &["Mar", "mär", "mrz", "maa", "mrt"],
    &["Apr", "avr", "abr"],
    &["May", "mai", "mei", "maj", "mag"],
    &["Jun", "juin", "giu"],
    &["Jul", "juil", "lug"],
    &["Aug", "aoû", "ago"],
    &["Sep", "set"],
    &["Oct", "okt", "ott", "out"],
    &["Nov"],
    &["Dec", "dez", "déc", "dic"],
];

/// The words of long dates that say nothing.
const FILLERS: [&str; 6] = ["de", "at", "à", "um", "Uhr", "den"];

/// The largest distance between the clock of a server and UTC, with room for a clock that is wrong.
const MAX_CLOCK_DISTANCE: SignedDuration = SignedDuration::from_hours(24);

/// A time in an export.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct StatedTime {
    /// The time, taken as UTC if the text has no offset.
    pub(super) time: Timestamp,
    pub(super) has_offset: bool,
    /// A spreadsheet drops the seconds when it saves a time again.
    pub(super) has_seconds: bool,
}

/// The reason why a text gives no time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TimeError {
    Unreadable,
    /// Day and month could be swapped.
    Ambiguous,
}

/// One meaning of a text.
#[derive(Clone, Copy)]
struct Reading {
    stated: StatedTime,
    /// The order that this meaning assumes; `None` if the spelling leaves no choice, as in `05.01.2027`.
    order: Option<DateFormat>,
}

/// The orders of day, month and year that the dates of one file can have.
pub(super) struct DateOrders(Vec<DateFormat>);

impl Default for DateOrders {
    fn default() -> Self {
        DateOrders(vec![DateFormat::DayFirst, DateFormat::MonthFirst, DateFormat::YearFirst])
    }
}

impl DateOrders {
    /// Keeps the orders in which all `texts` are dates, and none is later than `read_at`, the time of the export. If
    /// some of them put a date on that very day, only those stay.
    pub(super) fn of<'a>(texts: impl Iterator<Item = &'a str>, read_at: Option<Timestamp>) -> DateOrders {
        let mut open: Vec<Vec<Reading>> = texts.map(find_readings).collect();
        open.retain(|readings| readings.iter().any(|reading| reading.order.is_some()));

        let mut orders = DateOrders::default();
        let all_have = |order, fits: &dyn Fn(&Reading) -> bool| {
            open.iter().all(|readings| readings.iter().any(|one| one.order == Some(order) && fits(one)))
        };
        orders.narrow(|order| all_have(order, &|_| true));

        if let Some(read_at) = read_at {
            let lead = |reading: &Reading| reading.stated.time.duration_since(read_at);
            orders.narrow(|order| all_have(order, &|reading| lead(reading) <= MAX_CLOCK_DISTANCE));
            orders.narrow(|order| {
                let mut readings = open.iter().flatten();
                readings.any(|one| one.order == Some(order) && lead(one).abs() <= MAX_CLOCK_DISTANCE)
            });
        }
        orders
    }

    /// Keeps the orders that pass a test. A test that none passes shows nothing.
    fn narrow(&mut self, passes: impl Fn(DateFormat) -> bool) {
        if self.0.iter().any(|order| passes(*order)) {
            self.0.retain(|order| passes(*order));
        }
    }

    /// Reads a date with a time of day, if it has only one meaning in these orders.
    pub(super) fn read(&self, text: &str) -> Result<StatedTime, TimeError> {
        let mut readings = find_readings(text);
        readings.retain(|reading| reading.order.is_none_or(|order| self.0.contains(&order)));
        let first = readings.first().ok_or(TimeError::Unreadable)?.stated;
        if readings.iter().all(|other| other.stated == first) { Ok(first) } else { Err(TimeError::Ambiguous) }
    }
}

/// Whether a text is a date with a time of day, in any order of day and month.
pub(super) fn is_time(text: &str) -> bool {
    !find_readings(text).is_empty()
}

fn find_readings(text: &str) -> Vec<Reading> {
    let text = text.trim();
    match parse_count(text) {
        Some(stated) => vec![Reading { stated, order: None }],
        None => find_written_readings(text).unwrap_or_default(),
    }
}

/// Parses `/Date(1799145816000)/` of `ConvertTo-Json`, and `46392.446944`, the days of a spreadsheet.
fn parse_count(text: &str) -> Option<StatedTime> {
    const DAYS_BEFORE_1970: f64 = 25_569.0;
    /// With fewer decimals, the seconds are lost.
    const MIN_DECIMALS: usize = 5;

    if let Some(millis) = text.strip_prefix("/Date(").and_then(|rest| rest.strip_suffix(")/")) {
        let time = Timestamp::from_millisecond(millis.parse().ok()?).ok()?;
        return Some(StatedTime { time, has_offset: true, has_seconds: true });
    }

    let (days, decimals) = text.split_once(['.', ','])?;
    let has_digits = days.len() == 5 && decimals.len() >= MIN_DECIMALS;
    let days = format!("{days}.{decimals}").parse::<f64>().ok().filter(|_| has_digits)?;
    let time = Timestamp::from_second(((days - DAYS_BEFORE_1970) * 86_400.0).round() as i64).ok()?;
    Some(StatedTime { time, has_offset: false, has_seconds: true })
}

fn find_written_readings(text: &str) -> Option<Vec<Reading>> {
    let (text, offset) = split_offset(text);
    let text = simplify(text);
    let has_seconds = count_clock_parts(&text)? > 2;
    let first = parse_whole_text(&text)?;

    let leading_digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let is_open = (1..=2).contains(&leading_digits)
        && matches!(text.as_bytes()[leading_digits..], [b'/' | b'-', b'0'..=b'9', ..]);
    let mut times = Vec::new();
    match first.date_format {
        _ if !is_open => times.push((None, first.date_time)),
        DateFormat::Ambiguous => {
            times.push((Some(DateFormat::MonthFirst), first.date_time));
            times.push((Some(DateFormat::DayFirst), swap_day_and_month(first.date_time)?));
        }
        order => times.push((Some(order), first.date_time)),
    }
    // Only a date with a short year can be read with a century before it. Where the year comes first, every part
    // has two digits.
    if is_open
        && leading_digits == 2
        && let Some(other) = parse_whole_text(&format!("20{text}"))
    {
        times.push((Some(DateFormat::YearFirst), other.date_time));
    }

    let to_reading = |(order, time)| {
        let time = offset.unwrap_or(Offset::UTC).to_timestamp(time).ok()?;
        Some(Reading { stated: StatedTime { time, has_offset: offset.is_some(), has_seconds }, order })
    };
    times.into_iter().map(to_reading).collect()
}

fn parse_whole_text(text: &str) -> Option<logs::Timestamp> {
    let (time, rest) = logs::Timestamp::parse(text)?;
    (rest.is_empty() && time.has_full_date() && time.date_time.year() >= 1900).then_some(time)
}

fn swap_day_and_month(time: DateTime) -> Option<DateTime> {
    Some(Date::new(time.year(), time.day(), time.month()).ok()?.to_datetime(time.time()))
}

/// Counts the hours, minutes, seconds and fraction that a text has. Returns `None` if it ends within one, as a narrow
/// column leaves it.
fn count_clock_parts(text: &str) -> Option<usize> {
    let clock = text.trim_end_matches(|c: char| !c.is_ascii_digit());
    let clock = clock.rsplit(|c: char| !c.is_ascii_digit() && c != ':' && c != '.').next()?;
    let parts: Vec<&str> = clock.split([':', '.']).collect();
    parts.iter().skip(1).take(2).all(|part| part.len() == 2).then_some(parts.len())
}

/// Splits off `Z`, `UTC`, `GMT` or an offset such as `+01:00`.
fn split_offset(text: &str) -> (&str, Option<Offset>) {
    let signed = text.rfind(['+', '-']).filter(|at| text[..*at].contains(':')).and_then(|at| {
        let offset = Offset::from_seconds(i32::from(parse_utc_offset(&text[at..])?) * 60).ok()?;
        Some((text[..at].trim_end(), Some(offset)))
    });
    let (text, offset) = signed.unwrap_or((text, None));
    match ["Z", "UTC", "GMT"].iter().find_map(|zone| text.strip_suffix(zone)) {
        Some(text) => (text.trim_end(), offset.or(Some(Offset::UTC))),
        None => (text, offset),
    }
}

/// Rewrites a long date as logs have it: `Dienstag, 5. Januar 2027 10:43:36,5` becomes `5. Jan 2027 10:43:36.5`.
fn simplify(text: &str) -> String {
    let mut words: Vec<&str> = text.split_whitespace().filter(|word| !FILLERS.contains(word)).collect();
    // A word before the date is a weekday, unless it is the only name of a month.
    if let [first, rest @ ..] = &words[..]
        && !first.contains(|c: char| c.is_ascii_digit())
        && (find_month(first).is_none() || rest.iter().any(|word| find_month(word).is_some()))
    {
        words.remove(0);
    }

    let simplify_word = |word: &str| match word.rfind([':', ',']) {
        Some(at) if word[..at].matches(':').count() == 2 => format!("{}.{}", &word[..at], &word[at + 1..]),
        _ => Vec::from_iter(word.split('-').map(|part| find_month(part).unwrap_or(part))).join("-"),
    };
    Vec::from_iter(words.into_iter().map(simplify_word)).join(" ")
}

/// Returns the English abbreviation for the name of a month.
fn find_month(word: &str) -> Option<&'static str> {
    let name = word.trim_end_matches(['.', ',']);
    if !name.chars().all(char::is_alphabetic) {
        return None;
    }

    let name = name.to_lowercase();
    // The Finnish `marraskuu` is November.
    let is_named = |start: &&str| name.starts_with(&start.to_lowercase()) && !name.starts_with("marr");
    MONTHS.iter().find(|starts| starts.iter().any(is_named)).map(|starts| starts[0])
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    fn read(text: &str, others: &[&str], read_at: &str) -> Result<String, TimeError> {
        let orders = DateOrders::of(others.iter().copied().chain([text]), read_at.parse().ok());
        orders.read(text).map(|stated| stated.time.to_string())
    }

    #[test]
    fn each_local_spelling_gives_the_same_time() {
        for text in [
            "2027-01-05T14:43:36",
            "2027-01-05 14:43:36,000",
            "2027-01-05T15:43:36.0000000+01:00",
            "2027-01-05 09:43:36 -0500",
            "2027/01/05 14:43:36 UTC",
            "05.01.2027 14:43:36",
            "5.1.27 14.43.36",
            "05-Jan-27 2:43:36 PM",
            "05-JAN-2027 14:43:36",
            "Jan  5 2027  2:43:36:000PM",
            "Tuesday, January 5, 2027 2:43:36\u{202f}PM",
            "Tue, 05 Jan 2027 14:43:36 GMT",
            "Dienstag, 5. Januar 2027 14:43:36",
            "martes, 5 de enero de 2027 2:43:36 p. m.",
            "5 janv. 2027 à 14:43:36",
            "2027-01-05 오후 2:43:36",
            "46392,61361111",
            "/Date(1799160216000)/",
        ] {
            assert_eq!(read(text, &[], "").as_deref(), Ok("2027-01-05T14:43:36Z"), "{text}");
        }
    }

    #[test]
    fn a_part_of_a_time_is_not_read() {
        for text in ["43:36.0", "05.01.2027", "2027-01-05T14:4", "Jan 5 14:43", "46392.61", "########", ""] {
            assert_eq!(read(text, &[], ""), Err(TimeError::Unreadable), "{text}");
        }
    }

    #[test]
    fn the_file_settles_day_and_month() {
        let text = "01/05/2027 10:43";
        let [january, may] = ["2027-01-05T10:43:00Z", "2027-05-01T10:43:00Z"].map(|time| Ok(time.to_owned()));
        assert_eq!(read(text, &[], ""), Err(TimeError::Ambiguous));
        assert_eq!(read(text, &[], "2027-08-01T00:00Z"), Err(TimeError::Ambiguous));
        assert_eq!(read(text, &["13.04.2027 09:00"], ""), Err(TimeError::Ambiguous));
        assert_eq!(read(text, &["12/31/2026 09:00"], ""), january);
        assert_eq!(read(text, &["30/04/2027 09:00"], ""), may);
        assert_eq!(read(text, &[], "2027-02-01T00:00Z"), january);
        assert_eq!(read(text, &[], "2027-05-01T11:00Z"), may);
        assert_eq!(read("27-01-05 10:43", &[], "2027-01-05T11:00Z"), january);
    }
}
