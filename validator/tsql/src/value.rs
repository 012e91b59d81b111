//! The values of a query, and how SQL Server compares and converts them.

use std::cmp::Ordering;
use std::fmt;

use callboard_check::words::names::folded;
use jiff::Timestamp;

use super::errors;
use super::query::ServerError;

/// A value in a row.
#[derive(Debug, Clone, PartialEq)]
pub enum Value {
    /// NULL.
    Null,
    /// A `bit`.
    Bit(bool),
    /// An integer of any size.
    Number(i64),
    /// A text.
    Text(String),
    /// A `uniqueidentifier`.
    Id(String),
    /// A `datetime`, in milliseconds since 1970.
    Time(i64),
}

/// A type of `CAST` and `CONVERT`.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Type {
    Bit,
    Number,
    Text { length: usize, is_padded: bool },
}

/// A value as it is sorted and grouped: NULL comes first, and letter case and trailing blanks do not count.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum SortValue {
    Null,
    Number(i64),
    Text(String),
}

impl Value {
    /// Returns the content of a text.
    pub fn as_text(&self) -> Option<&str> {
        if let Value::Text(text) = self { Some(text) } else { None }
    }

    pub(super) fn sort_value(&self) -> SortValue {
        match self {
            Value::Null => SortValue::Null,
            Value::Bit(bit) => SortValue::Number((*bit).into()),
            Value::Number(number) | Value::Time(number) => SortValue::Number(*number),
            Value::Text(text) | Value::Id(text) => SortValue::Text(folded(text.trim_end_matches(' '))),
        }
    }

    pub(super) fn to_number(&self) -> Result<i64, ServerError> {
        match self {
            Value::Bit(bit) => Ok((*bit).into()),
            Value::Number(number) => Ok(*number),
            Value::Time(_) => Err(ServerError::not_simulated("dates as numbers or in texts")),
            Value::Text(text) if text.trim().is_empty() => Ok(0),
            _ => {
                let text = self.to_string();
                text.trim().parse().map_err(|_| {
                    ServerError::new(errors::CONVERSION_FAILED, format!("'{text:.60}' is not a number"))
                })
            }
        }
    }

    fn to_bit(&self) -> Result<bool, ServerError> {
        let word = self.as_text().and_then(|text| text.to_lowercase().parse().ok());
        word.map_or_else(|| Ok(self.to_number()? != 0), Ok)
    }

    /// Compares two values; `None` if one is NULL.
    pub(super) fn compare(&self, other: &Value) -> Result<Option<Ordering>, ServerError> {
        Ok(Some(match (self, other) {
            (Value::Null, _) | (_, Value::Null) => return Ok(None),
            (Value::Text(_) | Value::Id(_), Value::Text(_) | Value::Id(_))
            | (Value::Time(_), Value::Time(_)) => self.sort_value().cmp(&other.sort_value()),
            (Value::Bit(_), Value::Text(_)) | (Value::Text(_), Value::Bit(_)) => {
                self.to_bit()?.cmp(&other.to_bit()?)
            }
            _ => self.to_number()?.cmp(&other.to_number()?),
        }))
    }

    pub(super) fn cast(&self, to: Type, style: Option<&Value>) -> Result<Value, ServerError> {
        let Type::Text { length, is_padded } = to else {
            return match (self, to) {
                (Value::Null, _) => Ok(Value::Null),
                (_, Type::Bit) => self.to_bit().map(Value::Bit),
                _ => self.to_number().map(Value::Number),
            };
        };
        let text = match (self, style) {
            (Value::Null, _) => return Ok(Value::Null),
            (Value::Time(_), Some(Value::Number(126 | 127))) => self.to_string().replace(' ', "T"),
            (Value::Time(_), Some(Value::Number(20 | 120))) => format!("{:.19}", self.to_string()),
            (Value::Time(_), Some(Value::Number(21 | 121))) => self.to_string(),
            (Value::Time(_), _) => {
                return Err(ServerError::not_simulated("date styles but 120, 121 and 126"));
            }
            _ => self.to_string(),
        };
        let padding = std::iter::repeat_n(' ', if is_padded { length } else { 0 });
        Ok(Value::Text(text.chars().chain(padding).take(length).collect()))
    }
}

/// Shows a value as sqlcmd does.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Null => f.write_str("NULL"),
            Value::Bit(bit) => write!(f, "{}", u8::from(*bit)),
            Value::Number(number) => write!(f, "{number}"),
            Value::Text(text) => f.write_str(text),
            Value::Id(id) => f.write_str(&id.to_uppercase()),
            Value::Time(millis) => {
                let time = Timestamp::from_millisecond(*millis).unwrap_or(Timestamp::UNIX_EPOCH);
                write!(f, "{}", time.strftime("%Y-%m-%d %H:%M:%S%.3f"))
            }
        }
    }
}

impl From<bool> for Value {
    fn from(bit: bool) -> Value {
        Value::Bit(bit)
    }
}

impl From<i64> for Value {
    fn from(number: i64) -> Value {
        Value::Number(number)
    }
}

impl From<usize> for Value {
    fn from(count: usize) -> Value {
        Value::Number(count.try_into().unwrap_or(i64::MAX))
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Value {
        Value::Text(text.to_owned())
    }
}

impl From<String> for Value {
    fn from(text: String) -> Value {
        Value::Text(text)
    }
}

impl<T: Into<Value>> From<Option<T>> for Value {
    fn from(value: Option<T>) -> Value {
        value.map_or(Value::Null, Into::into)
    }
}
