//! The operators and functions that need nothing from the server.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use super::errors;
use super::query::{Aggregate, ServerError};
use super::value::Value;

/// The length of the longest text that a function makes, in bytes.
const MAX_TEXT_BYTES: usize = 16_000;
/// The length up to which a text can be added to, or replaced in, a longer one: dynamic SQL is built that way.
const MAX_AFFIX_BYTES: usize = 500;

/// The units of `DATEDIFF` and `DATEADD`, in milliseconds.
pub(super) const TIME_UNITS: [(&str, i64); 5] = [
    ("MILLISECOND MS", 1),
    ("SECOND SS S", 1000),
    ("MINUTE MI N", 60_000),
    ("HOUR HH", 3_600_000),
    ("DAY DD D", 86_400_000),
];

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Function {
    Coalesce,
    NullIf,
    Concat,
    Upper,
    Lower,
    TrimStart,
    TrimEnd,
    Length,
    Left,
    Right,
    Substring,
    Position,
    Replace,
    Reverse,
    DateDiff,
    DateAdd,
}

const FUNCTIONS: [(&str, Function, RangeInclusive<usize>); 17] = [
    ("COALESCE", Function::Coalesce, 2..=254),
    ("ISNULL", Function::Coalesce, 2..=2),
    ("NULLIF", Function::NullIf, 2..=2),
    ("CONCAT", Function::Concat, 2..=254),
    ("UPPER", Function::Upper, 1..=1),
    ("LOWER", Function::Lower, 1..=1),
    ("LTRIM", Function::TrimStart, 1..=1),
    ("RTRIM", Function::TrimEnd, 1..=1),
    ("LEN", Function::Length, 1..=1),
    ("LEFT", Function::Left, 2..=2),
    ("RIGHT", Function::Right, 2..=2),
    ("SUBSTRING", Function::Substring, 3..=3),
    ("CHARINDEX", Function::Position, 2..=2),
    ("REPLACE", Function::Replace, 3..=3),
    ("REVERSE", Function::Reverse, 1..=1),
    ("DATEDIFF", Function::DateDiff, 3..=3),
    ("DATEADD", Function::DateAdd, 3..=3),
];

fn overflow() -> ServerError {
    ServerError::new(errors::ARITHMETIC_OVERFLOW, "a number is too large")
}

fn limited(text: String) -> Result<Value, ServerError> {
    limited_to(MAX_TEXT_BYTES, text)
}

fn limited_to(limit: usize, text: String) -> Result<Value, ServerError> {
    match text.len() > limit {
        true => Err(ServerError::not_simulated(&format!("texts of more than {limit} bytes"))),
        false => Ok(Value::Text(text)),
    }
}

fn length(value: &Value) -> Result<usize, ServerError> {
    value
        .to_number()?
        .try_into()
        .map_err(|_| ServerError::new(errors::INVALID_LENGTH, "a length is negative"))
}

/// Returns the characters of a text as the default collation compares them.
fn letters(text: &str) -> Vec<char> {
    text.chars().map(|letter| letter.to_lowercase().next().unwrap_or(letter)).collect()
}

fn replace(text: &str, old: &str, new: &str) -> Result<Value, ServerError> {
    let (original, all, old): (Vec<char>, _, _) = (text.chars().collect(), letters(text), letters(old));
    let (mut result, mut at) = (String::new(), 0);
    let limit = MAX_TEXT_BYTES.max(text.len());
    while at < all.len() && result.len() <= limit {
        if !old.is_empty() && all[at..].starts_with(&old) {
            result.push_str(new);
            at += old.len();
        } else {
            result.push(original[at]);
            at += 1;
        }
    }
    limited_to(limit, result)
}

impl Function {
    /// Finds a function by its name in capitals, with the numbers of arguments that it takes.
    pub(super) fn named(name: &str) -> Option<(Function, RangeInclusive<usize>)> {
        FUNCTIONS.into_iter().find(|row| row.0 == name).map(|(_, function, counts)| (function, counts))
    }

    pub(super) fn call(self, values: &[Value]) -> Result<Value, ServerError> {
        let mut known = values.iter().filter(|value| **value != Value::Null);
        match (self, values) {
            (Function::Coalesce, _) => Ok(known.next().cloned().unwrap_or(Value::Null)),
            (Function::Concat, _) => limited(known.map(Value::to_string).collect()),
            (Function::NullIf, [value, other]) => {
                Ok(value.compare(other)?.is_none_or(|order| order.is_ne()).then(|| value.clone()).into())
            }
            _ if values.contains(&Value::Null) => Ok(Value::Null),
            (Function::DateDiff, [Value::Number(unit), Value::Time(from), Value::Time(to)]) => {
                Ok(Value::Number(to / unit - from / unit))
            }
            (Function::DateAdd, [Value::Number(unit), count, Value::Time(from)]) => {
                let to = count.to_number()?.checked_mul(*unit).and_then(|span| from.checked_add(span));
                to.filter(|to| (-(1 << 41)..1 << 47).contains(to)).map(Value::Time).ok_or_else(overflow)
            }
            (Function::Replace, [Value::Text(text), Value::Text(old), Value::Text(new)])
                if old.len() <= MAX_AFFIX_BYTES =>
            {
                replace(text, old, new)
            }
            (Function::DateDiff | Function::DateAdd, _) => Err(ServerError::not_simulated("dates in texts")),
            _ => {
                values.iter().try_for_each(|value| limited(value.to_string()).map(drop))?;
                self.call_on_text(&values[0].to_string(), &values[1..])
            }
        }
    }

    fn call_on_text(self, text: &str, more: &[Value]) -> Result<Value, ServerError> {
        let part = |skipped: usize, count: usize| text.chars().skip(skipped).take(count).collect::<String>();
        Ok(match self {
            Function::Upper => text.to_uppercase().into(),
            Function::Reverse => text.chars().rev().collect::<String>().into(),
            Function::Lower => text.to_lowercase().into(),
            Function::TrimStart => text.trim_start_matches(' ').into(),
            Function::TrimEnd => text.trim_end_matches(' ').into(),
            Function::Length => text.trim_end_matches(' ').chars().count().into(),
            Function::Left => part(0, length(&more[0])?).into(),
            Function::Right => {
                part(text.chars().count().saturating_sub(length(&more[0])?), usize::MAX).into()
            }
            Function::Substring => {
                let skipped = more[0].to_number()?.saturating_sub(1);
                let before_start = usize::try_from(skipped.saturating_neg()).unwrap_or(0);
                part(skipped.try_into().unwrap_or(0), length(&more[1])?.saturating_sub(before_start)).into()
            }
            Function::Position => {
                let (wanted, all) = (letters(text), letters(&more[0].to_string()));
                all.windows(wanted.len().max(1)).position(|part| part == wanted).map_or(0, |at| at + 1).into()
            }
            _ => replace(text, &more[0].to_string(), &more[1].to_string())?,
        })
    }
}

pub(super) fn arithmetic(left: &Value, sign: char, right: &Value) -> Result<Value, ServerError> {
    let (left, right) = match (left, right) {
        (Value::Null, _) | (_, Value::Null) => return Ok(Value::Null),
        (Value::Text(left), Value::Text(right)) if sign == '+' => {
            let is_affix = left.len().min(right.len()) <= MAX_AFFIX_BYTES;
            return limited_to(
                if is_affix { super::MAX_SCRIPT_BYTES } else { MAX_TEXT_BYTES },
                format!("{left}{right}"),
            );
        }
        _ => (left.to_number()?, right.to_number()?),
    };
    let result = match sign {
        '+' => left.checked_add(right),
        '-' => left.checked_sub(right),
        '*' => left.checked_mul(right),
        _ if right == 0 => return Err(ServerError::new(errors::DIVISION_BY_ZERO, "division by zero")),
        '/' => left.checked_div(right),
        _ => left.checked_rem(right),
    };
    result.map(Value::Number).ok_or_else(overflow)
}

pub(super) fn aggregate(
    kind: Aggregate,
    is_distinct: bool,
    mut values: Vec<Value>,
) -> Result<Value, ServerError> {
    let mut seen = BTreeSet::new();
    values.retain(|value| *value != Value::Null && (!is_distinct || seen.insert(value.sort_value())));
    let sum = || values.iter().try_fold(Value::Number(0), |sum, value| arithmetic(&sum, '+', value));
    match kind {
        Aggregate::Count => Ok(values.len().into()),
        _ if values.is_empty() => Ok(Value::Null),
        _ if values.iter().all(|value| matches!(value, Value::Bit(_))) => {
            Err(ServerError::new(errors::INVALID_OPERAND, "an aggregate does not take a bit: CAST it AS int"))
        }
        Aggregate::Sum => sum(),
        Aggregate::Avg => arithmetic(&sum()?, '/', &values.len().into()),
        Aggregate::Min => Ok(values.into_iter().min_by_key(Value::sort_value).into()),
        Aggregate::Max => Ok(values.into_iter().max_by_key(Value::sort_value).into()),
    }
}

/// Whether a text matches a pattern of `LIKE`.
pub(super) fn matches_pattern(text: &str, pattern: &str) -> bool {
    let (text, pattern) = (letters(text), letters(pattern));
    // `ends[n]` says whether the pattern so far matches the first n characters.
    let mut ends: Vec<bool> = (0..=text.len()).map(|length| length == 0).collect();
    let mut rest = &pattern[..];
    while let [first, after @ ..] = rest {
        let set = if *first == '[' { after.iter().position(|close| *close == ']') } else { None };
        let fits = |letter: char| match set {
            Some(end) => is_in_set(letter, &after[..end]),
            None => *first == '_' || *first == letter,
        };
        ends = match first {
            '%' => (0..ends.len())
                .scan(false, |any, at| Some(*any | ends[at]).inspect(|now| *any = *now))
                .collect(),
            '[' if set.is_none() => return false,
            _ => (0..ends.len()).map(|at| at > 0 && ends[at - 1] && fits(text[at - 1])).collect(),
        };
        rest = &after[set.map_or(0, |end| end + 1)..];
    }
    let blanks = text.iter().rev().take_while(|letter| **letter == ' ').count();
    ends[text.len() - blanks..].contains(&true)
}

fn is_in_set(letter: char, set: &[char]) -> bool {
    let (is_negated, set) = set.strip_prefix(&['^']).map_or((false, set), |rest| (true, rest));
    let is_in_range = set.windows(3).any(|range| range[1] == '-' && (range[0]..=range[2]).contains(&letter));
    let is_listed = match letter {
        '-' => set.first() == Some(&'-') || set.last() == Some(&'-'),
        _ => set.contains(&letter),
    };
    (is_in_range || is_listed) != is_negated
}
