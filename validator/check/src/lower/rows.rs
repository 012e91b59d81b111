//! Reads the values of estate keys, applying each key's unit, range, default and minimum Windows release.

use std::ops::RangeInclusive;

use callboard_sim::model::time::Millis;

use super::Lowering;
use crate::document::keys::{Key, ValueType};
use crate::document::values::{Flag, Quantity, Unit};
use crate::source::Place;
use crate::syntax::field::Field;

fn default_number_for_key(key: Key) -> u32 {
    key.row().default_number().expect("the row of the key has a fixed default")
}

fn duration_unit_and_range(key: Key) -> (Unit, u32, u32) {
    let ValueType::Time(unit, min, max) = key.row().value_type else {
        unreachable!("`{key}` is no duration")
    };
    (unit, min, max)
}

/// Returns the default value of an estate key that holds a duration.
pub(super) fn default_duration(key: Key) -> Millis {
    Quantity::Number(default_number_for_key(key).into())
        .time(duration_unit_and_range(key).0)
        .expect("a default is within the range")
}

impl Lowering<'_, '_> {
    /// Whether the estate's Windows Server release supports a key. If not, the key has no effect, and a
    /// stated value gets a warning (SYN011).
    pub(super) fn check_key_supported(&mut self, key: Key, stated: Option<Place>) -> bool {
        key.row()
            .first_windows_release
            .is_none_or(|first| self.check_min_windows_release(first, stated, key.name()))
    }

    /// Returns the duration that the estate states for a key, or the key's default.
    pub(super) fn duration_or_default(&mut self, key: Key, field: &Field<Quantity>) -> Millis {
        self.duration_if_set(key, field).unwrap_or_else(|| default_duration(key))
    }

    /// Returns the duration that the estate states for a key, if it is valid and the Windows Server release
    /// supports the key.
    pub(super) fn duration_if_set(&mut self, key: Key, field: &Field<Quantity>) -> Option<Millis> {
        let exists = self.check_key_supported(key, Some(field.place()?));
        self.duration_even_if_unsupported(key, field).filter(|_| exists)
    }

    /// Returns the duration that the estate states for a key, even if the Windows Server release does not
    /// support the key.
    pub(super) fn duration_even_if_unsupported(
        &mut self,
        key: Key,
        field: &Field<Quantity>,
    ) -> Option<Millis> {
        let (unit, min, max) = duration_unit_and_range(key);
        self.parse_duration_in_range(key, field, unit, min.into()..=max.into())
    }

    /// Returns the number that the estate states for a key, or the key's default.
    pub(super) fn number_or_default(&mut self, key: Key, field: &Field<u32>) -> u32 {
        self.number_if_set(key, field, u32::MAX).unwrap_or_else(|| default_number_for_key(key))
    }

    /// Returns the stated or default number of an estate key whose range fits a `u8`.
    pub(super) fn u8_or_default(&mut self, key: Key, field: &Field<u32>) -> u8 {
        self.u8_or_default_with_min(key, field, 0)
    }

    /// Returns the stated or default number of an estate key as a `u8`. `min` raises the key's minimum for
    /// one resource type.
    pub(super) fn u8_or_default_with_min(&mut self, key: Key, field: &Field<u32>, min: u32) -> u8 {
        let number = self
            .number_in_range_if_set(key, field, min..=u32::MAX)
            .unwrap_or_else(|| default_number_for_key(key));
        u8::try_from(number).expect("the range of the key fits a byte")
    }

    /// Returns the number that the estate states for a key, if it is valid and the Windows Server release
    /// supports the key. `limit` lowers the maximum for older releases.
    pub(super) fn number_if_set(&mut self, key: Key, field: &Field<u32>, limit: u32) -> Option<u32> {
        self.number_in_range_if_set(key, field, 0..=limit)
    }

    fn number_in_range_if_set(
        &mut self,
        key: Key,
        field: &Field<u32>,
        bounds: RangeInclusive<u32>,
    ) -> Option<u32> {
        let (min, max) = match key.row().value_type {
            ValueType::Number(min, max) => (min, max),
            ValueType::NumericEnum(codes) => (codes[0].0, codes[codes.len() - 1].0),
            _ => unreachable!("`{key}` is no number"),
        };
        let exists = self.check_key_supported(key, Some(field.place()?));
        self.number_in_range(key, field, min.max(*bounds.start())..=max.min(*bounds.end())).filter(|_| exists)
    }

    /// Returns the stated or default value of a boolean estate key. It is false if the Windows Server release
    /// does not support the key.
    pub(super) fn is_flag_key_enabled(&mut self, key: Key, field: &Field<Flag>) -> bool {
        self.check_key_supported(key, field.place())
            && self.flag_or_default(field, default_number_for_key(key) == 1)
    }

    /// Returns the enum variant that the estate states for a key, or the key's default. `variants` must be in
    /// the order in which the key's metadata lists its numeric codes.
    pub(super) fn variant_or_default<T: Copy>(
        &mut self,
        key: Key,
        field: &Field<Quantity>,
        variants: &[T],
    ) -> T {
        let ValueType::NumericEnum(codes) = key.row().value_type else {
            unreachable!("`{key}` is no enumeration")
        };
        let mut stated = None;
        if let Some(written) = field.located() {
            let text = written.value.to_string();
            let code = text.parse().ok().or_else(|| key.row().value_type.enum_code(&text));
            stated = codes.iter().position(|(known, _)| Some(*known) == code);
            if stated.is_none() {
                let word =
                    |words: &[&'static str]| words.iter().copied().find(|word| word.parse::<u32>().is_err());
                let all: Vec<String> = codes
                    .iter()
                    .map(|(code, words)| format!("{code} ({})", word(words).unwrap_or_default()))
                    .collect();
                let message = format!("`{text}` is not a valid value for `{key}`");
                self.reader
                    .report("SYN003", text, written.place, message)
                    .help(format!("one of: {}", all.join(", ")));
            }
        }
        let exists = self.check_key_supported(key, field.place());
        let default = || codes.iter().position(|(code, _)| key.row().default_number() == Some(*code));
        // The fallback to index 0 is harmless: without a fixed default a value was stated, and an invalid one
        // stops lowering.
        variants[stated.filter(|_| exists).or_else(default).unwrap_or_default()]
    }
}
