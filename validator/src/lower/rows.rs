//! Reads values with the unit, range, default and minimum release that the key table gives for their key.

use std::ops::RangeInclusive;

use callboard_sim::model::time::Millis;

use super::Lowering;
use crate::document::keys::{Form, Key};
use crate::document::values::{Flag, Quantity, Unit};
use crate::source::Place;
use crate::syntax::field::Field;

fn default_of(key: Key) -> u32 {
    key.row().default_number().expect("the row of the key has a fixed default")
}

fn time_form(key: Key) -> (Unit, u32, u32) {
    let Form::Time(unit, min, max) = key.row().form else { unreachable!("`{key}` is no duration") };
    (unit, min, max)
}

/// The default of a key that holds a duration.
pub(super) fn default_duration(key: Key) -> Millis {
    Quantity::Number(default_of(key).into()).time(time_form(key).0).expect("a default is within the range")
}

impl Lowering<'_, '_> {
    /// Whether the estate's Windows release has this key. If not, the key has no effect, and a stated value
    /// gets a warning (SYN011).
    pub(super) fn check_key_supported(&mut self, key: Key, stated: Option<Place>) -> bool {
        key.row().since.is_none_or(|first| self.check_min_release(first, stated, key.name()))
    }

    /// Returns the stated duration, or the key's default.
    pub(super) fn duration(&mut self, key: Key, field: &Field<Quantity>) -> Millis {
        self.stated_duration(key, field).unwrap_or_else(|| default_duration(key))
    }

    /// Returns the stated duration, if it is valid and the Windows release has the key.
    pub(super) fn stated_duration(&mut self, key: Key, field: &Field<Quantity>) -> Option<Millis> {
        let exists = self.check_key_supported(key, Some(field.place()?));
        self.duration_in_any_release(key, field).filter(|_| exists)
    }

    /// Returns the stated duration, even if the Windows release does not have the key.
    pub(super) fn duration_in_any_release(&mut self, key: Key, field: &Field<Quantity>) -> Option<Millis> {
        let (unit, min, max) = time_form(key);
        self.time(key, field, unit, min.into()..=max.into())
    }

    /// Returns the stated number, or the key's default.
    pub(super) fn count(&mut self, key: Key, field: &Field<u32>) -> u32 {
        self.stated_count(key, field, u32::MAX).unwrap_or_else(|| default_of(key))
    }

    /// Returns the stated number or the default, for a key whose range fits a `u8`.
    pub(super) fn count_u8(&mut self, key: Key, field: &Field<u32>) -> u8 {
        self.count_u8_with_min(key, field, 0)
    }

    /// Returns the stated number or the default as a `u8`, for a resource type with a higher minimum than the
    /// key table's.
    pub(super) fn count_u8_with_min(&mut self, key: Key, field: &Field<u32>, min: u32) -> u8 {
        let number = self.count_within(key, field, min..=u32::MAX).unwrap_or_else(|| default_of(key));
        u8::try_from(number).expect("the range of the key fits a byte")
    }

    /// Returns the stated number, if it is valid and the release has the key. `limit` lowers the maximum for
    /// older releases.
    pub(super) fn stated_count(&mut self, key: Key, field: &Field<u32>, limit: u32) -> Option<u32> {
        self.count_within(key, field, 0..=limit)
    }

    fn count_within(&mut self, key: Key, field: &Field<u32>, bounds: RangeInclusive<u32>) -> Option<u32> {
        let (min, max) = match key.row().form {
            Form::Number(min, max) => (min, max),
            Form::Coded(codes) => (codes[0].0, codes[codes.len() - 1].0),
            _ => unreachable!("`{key}` is no number"),
        };
        let exists = self.check_key_supported(key, Some(field.place()?));
        self.number(key, field, min.max(*bounds.start())..=max.min(*bounds.end())).filter(|_| exists)
    }

    /// Returns the stated flag or its default. It is false if the Windows release does not have the key.
    pub(super) fn is_on(&mut self, key: Key, field: &Field<Flag>) -> bool {
        self.check_key_supported(key, field.place()) && self.flag(field, default_of(key) == 1)
    }

    /// Returns the stated enum variant, or the default. `variants` must be parallel to the codes in the key
    /// table.
    pub(super) fn variant<T: Copy>(&mut self, key: Key, field: &Field<Quantity>, variants: &[T]) -> T {
        let Form::Coded(codes) = key.row().form else { unreachable!("`{key}` is no enumeration") };
        let mut stated = None;
        if let Some(written) = field.located() {
            let text = written.value.to_string();
            let code = text.parse().ok().or_else(|| key.row().form.code_of(&text));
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
