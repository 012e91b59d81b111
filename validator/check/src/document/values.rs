//! Value types that accept several TOML forms, such as a duration as a number or as text.

use std::borrow::Cow;
use std::fmt;

use callboard_sim::model::time::{Millis, Timing};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::{self, Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};

use crate::source::Located;
use crate::words::keywords::parse_bool;

pub use crate::words::times::parse_time;

/// A number in the unit that Windows uses for the key, or a text: a duration (`"15min"`) or an enum name.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are plain words")]
pub enum Quantity {
    Number(u64),
    Text(String),
}

/// The time unit of a number that is written without one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are units")]
pub enum Unit {
    Milliseconds,
    Seconds,
    Minutes,
    Hours,
}

impl Unit {
    fn milliseconds(self) -> u64 {
        match self {
            Unit::Milliseconds => 1,
            Unit::Seconds => 1_000,
            Unit::Minutes => 60_000,
            Unit::Hours => 3_600_000,
        }
    }

    /// Returns the time unit's name in the plural, for messages.
    pub fn name(self) -> &'static str {
        match self {
            Unit::Milliseconds => "milliseconds",
            Unit::Seconds => "seconds",
            Unit::Minutes => "minutes",
            Unit::Hours => "hours",
        }
    }
}

impl Quantity {
    /// Interprets the value as a duration. A bare number is in `unit`. Returns `None` if it is not a valid
    /// duration.
    pub fn time(&self, unit: Unit) -> Option<Millis> {
        match self {
            Quantity::Number(number) => number.checked_mul(unit.milliseconds()).map(Millis),
            Quantity::Text(text) => parse_time(text),
        }
    }
}

/// Displays the value as it is written in the file.
impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Quantity::Number(number) => number.fmt(f),
            Quantity::Text(text) => text.fmt(f),
        }
    }
}

/// A boolean that can also be written as 0 or 1, as Windows does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Flag(pub bool);

/// A duration, or a probability distribution of durations.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are the keys of the format")]
pub enum TimeDistribution {
    Plain(Quantity),
    Fixed(Quantity),
    Uniform(Quantity, Quantity),
    Exponential(Quantity),
}

impl TimeDistribution {
    /// Converts the value to the time that a resource needs to start or stop: a plain duration is fixed, and
    /// a bare number is milliseconds.
    pub(crate) fn timing(&self) -> Option<Timing> {
        self.to_timing_with_unit(Unit::Milliseconds)
    }

    /// Interprets the value as a failure or repair time: a plain duration is the mean of an exponential
    /// distribution, and a bare number is hours.
    pub(crate) fn to_failure_or_repair_time(&self) -> Option<Timing> {
        match self {
            TimeDistribution::Plain(mean) => mean.time(Unit::Hours).map(Timing::Exponential),
            _ => self.to_timing_with_unit(Unit::Hours),
        }
    }

    /// Interprets the value as the interval or the length of scheduled SSIS package runs: a plain duration is
    /// fixed, and a bare number is hours.
    pub(crate) fn schedule(&self) -> Option<Timing> {
        self.to_timing_with_unit(Unit::Hours)
    }

    fn to_timing_with_unit(&self, unit: Unit) -> Option<Timing> {
        let time = |quantity: &Quantity| quantity.time(unit);
        Some(match self {
            TimeDistribution::Plain(value) | TimeDistribution::Fixed(value) => Timing::Fixed(time(value)?),
            TimeDistribution::Exponential(mean) => Timing::Exponential(time(mean)?),
            TimeDistribution::Uniform(low, high) if time(low)? <= time(high)? => {
                Timing::Uniform(time(low)?, time(high)?)
            }
            TimeDistribution::Uniform(..) => return None,
        })
    }
}

/// A probability, written as 0.99 or "99%", and stored in millionths.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Probability(pub u32);

impl<'de> Deserialize<'de> for Probability {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct ProbabilityVisitor;
        impl Visitor<'_> for ProbabilityVisitor {
            type Value = Probability;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a number from 0 to 1, or a percentage such as \"99.5%\"")
            }

            fn visit_f64<E: de::Error>(self, number: f64) -> Result<Probability, E> {
                match (0.0..=1.0).contains(&number) {
                    true => Ok(Probability((number * 1e6).round() as u32)),
                    false => Err(E::invalid_value(de::Unexpected::Float(number), &self)),
                }
            }

            fn visit_i64<E: de::Error>(self, number: i64) -> Result<Probability, E> {
                self.visit_f64(number as f64)
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<Probability, E> {
                let percent = text
                    .trim()
                    .strip_suffix('%')
                    .and_then(|number| number.trim().replace(',', ".").parse::<f64>().ok());
                match percent {
                    Some(percent) if (0.0..=100.0).contains(&percent) => self.visit_f64(percent / 100.0),
                    _ => Err(E::invalid_value(de::Unexpected::Str(text), &self)),
                }
            }
        }
        deserializer.deserialize_any(ProbabilityVisitor)
    }
}

impl JsonSchema for Probability {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "Share".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"anyOf": [{"type": "number", "minimum": 0, "maximum": 1}, {"type": "string"}]})
    }
}

/// A dependency expression as text, or a list of names that must all be online.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs, reason = "the variants are plain words")]
pub enum Dependencies {
    Expression(String),
    All(Vec<Located<String>>),
}

/// One name or a list of them: a side of a network partition, or an item of a routing list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Side(pub Vec<String>);

impl<'de> Deserialize<'de> for Side {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct SideVisitor;
        impl<'de> Visitor<'de> for SideVisitor {
            type Value = Side;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a name, or a list of names")
            }

            fn visit_str<E: de::Error>(self, name: &str) -> Result<Side, E> {
                Ok(Side(vec![name.to_owned()]))
            }

            fn visit_seq<A: SeqAccess<'de>>(self, mut names: A) -> Result<Side, A::Error> {
                let mut all = Vec::new();
                while let Some(name) = names.next_element()? {
                    all.push(name);
                }
                Ok(Side(all))
            }
        }
        deserializer.deserialize_any(SideVisitor)
    }
}

impl JsonSchema for Side {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "Side".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"anyOf": [{"type": "string"}, {"type": "array", "items": {"type": "string"}}]})
    }
}
struct QuantityVisitor;

impl Visitor<'_> for QuantityVisitor {
    type Value = Quantity;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a whole number (0 or more), or text")
    }

    fn visit_bool<E: de::Error>(self, value: bool) -> Result<Quantity, E> {
        Ok(Quantity::Text(value.to_string()))
    }

    fn visit_i64<E: de::Error>(self, number: i64) -> Result<Quantity, E> {
        let whole = u64::try_from(number);
        whole.map(Quantity::Number).map_err(|_| E::invalid_value(de::Unexpected::Signed(number), &self))
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Quantity, E> {
        Ok(Quantity::Text(text.to_owned()))
    }
}

impl<'de> Deserialize<'de> for Quantity {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(QuantityVisitor)
    }
}

impl JsonSchema for Quantity {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "Quantity".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": ["integer", "string", "boolean"], "minimum": 0})
    }
}

impl<'de> Deserialize<'de> for Flag {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct FlagVisitor;
        impl Visitor<'_> for FlagVisitor {
            type Value = Flag;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("0, 1, true or false")
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<Flag, E> {
                parse_bool(text).map(Flag).ok_or_else(|| E::invalid_value(de::Unexpected::Str(text), &self))
            }
            fn visit_bool<E: de::Error>(self, value: bool) -> Result<Flag, E> {
                Ok(Flag(value))
            }

            fn visit_i64<E: de::Error>(self, number: i64) -> Result<Flag, E> {
                match number {
                    0 | 1 => Ok(Flag(number == 1)),
                    _ => Err(E::invalid_value(de::Unexpected::Signed(number), &self)),
                }
            }
        }
        deserializer.deserialize_any(FlagVisitor)
    }
}

impl JsonSchema for Flag {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "Flag".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"enum": [0, 1, false, true]})
    }
}

impl<'de> Deserialize<'de> for TimeDistribution {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct TimeDistributionVisitor;
        impl<'de> Visitor<'de> for TimeDistributionVisitor {
            type Value = TimeDistribution;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(
                    "a duration, or one of { fixed = t }, { uniform = [low, high] }, { exponential = mean }",
                )
            }

            fn visit_i64<E: de::Error>(self, number: i64) -> Result<TimeDistribution, E> {
                QuantityVisitor.visit_i64(number).map(TimeDistribution::Plain)
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<TimeDistribution, E> {
                Ok(TimeDistribution::Plain(Quantity::Text(text.to_owned())))
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<TimeDistribution, A::Error> {
                let key: String = map.next_key()?.ok_or_else(|| de::Error::invalid_length(0, &self))?;
                let spread = match key.as_str() {
                    "fixed" => TimeDistribution::Fixed(map.next_value()?),
                    "exponential" => TimeDistribution::Exponential(map.next_value()?),
                    "uniform" => {
                        let (low, high) = map.next_value()?;
                        TimeDistribution::Uniform(low, high)
                    }
                    other => {
                        return Err(de::Error::unknown_field(other, &["fixed", "uniform", "exponential"]));
                    }
                };
                match map.next_key::<String>()? {
                    None => Ok(spread),
                    Some(_) => Err(de::Error::invalid_length(2, &self)),
                }
            }
        }
        deserializer.deserialize_any(TimeDistributionVisitor)
    }
}

impl JsonSchema for TimeDistribution {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "Timing".into()
    }
    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let time = generator.subschema_for::<Quantity>();
        json_schema!({"anyOf": [
            time,
            {"type": "object", "properties": {"fixed": time}, "required": ["fixed"], "additionalProperties": false},
            {"type": "object", "properties": {"exponential": time}, "required": ["exponential"], "additionalProperties": false},
            {"type": "object", "properties": {"uniform": {"type": "array", "items": time, "minItems": 2, "maxItems": 2}},
             "required": ["uniform"], "additionalProperties": false},
        ]})
    }
}

impl<'de> Deserialize<'de> for Dependencies {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct DependenciesVisitor;
        impl<'de> Visitor<'de> for DependenciesVisitor {
            type Value = Dependencies;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an expression such as \"([a] or [b]) and [c]\", or a list of resource names")
            }

            fn visit_str<E: de::Error>(self, text: &str) -> Result<Dependencies, E> {
                Ok(Dependencies::Expression(text.to_owned()))
            }

            fn visit_seq<A: SeqAccess<'de>>(self, mut names: A) -> Result<Dependencies, A::Error> {
                let mut all = Vec::new();
                while let Some(name) = names.next_element()? {
                    all.push(name);
                }
                Ok(Dependencies::All(all))
            }
        }
        deserializer.deserialize_any(DependenciesVisitor)
    }
}

impl JsonSchema for Dependencies {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        "Dependencies".into()
    }
    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"anyOf": [{"type": "string"}, {"type": "array", "items": {"type": "string"}}]})
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;

    #[test]
    fn times_are_exact_to_the_millisecond_or_refused() {
        let ms = |text| parse_time(text).map(|time| time.0);
        assert_eq!(ms("46.6s"), Some(46_600));
        assert_eq!(ms("500ms"), Some(500));
        assert_eq!(ms("15min"), Some(900_000));
        assert_eq!(ms("1h 30min"), Some(5_400_000));
        assert_eq!(ms(" 2 d "), Some(172_800_000));
        for wrong in ["", "5", "s", "1.5ms", "-1s", "1 fortnight", "1..5s", "9999999999999999999s", "1.s"] {
            assert_eq!(ms(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn a_bare_number_is_in_the_unit_of_its_key() {
        assert_eq!(Quantity::Number(6).time(Unit::Hours), Some(Millis::hours(6)));
        assert_eq!(Quantity::Number(500).time(Unit::Milliseconds), Some(Millis(500)));
        assert_eq!(Quantity::Number(u64::MAX).time(Unit::Hours), None);
    }
}
