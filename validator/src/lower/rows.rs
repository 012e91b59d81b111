//! Values whose unit, range, default and first release are in the row of their key.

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
    /// Whether the release has a key. If not, the key does nothing, and is reported where it is stated (`wsfc.md` section 16).
    pub(super) fn exists(&mut self, key: Key, stated: Option<Place>) -> bool {
        key.row().since.is_none_or(|first| self.since(first, stated, key.name()))
    }

    /// A duration, or its default.
    pub(super) fn duration(&mut self, key: Key, field: &Field<Quantity>) -> Millis {
        self.stated_duration(key, field).unwrap_or_else(|| default_duration(key))
    }

    /// A duration, if the estate states one that counts.
    pub(super) fn stated_duration(&mut self, key: Key, field: &Field<Quantity>) -> Option<Millis> {
        let exists = self.exists(key, Some(field.place()?));
        self.duration_in_any_release(key, field).filter(|_| exists)
    }

    /// A stated duration, also in a release that does not have its key.
    pub(super) fn duration_in_any_release(&mut self, key: Key, field: &Field<Quantity>) -> Option<Millis> {
        let (unit, min, max) = time_form(key);
        self.time(key, field, unit, min.into()..=max.into())
    }

    /// A number, or its default.
    pub(super) fn count(&mut self, key: Key, field: &Field<u32>) -> u32 {
        self.stated_count(key, field, u32::MAX).unwrap_or_else(|| default_of(key))
    }

    /// The same for a key whose range fits a byte.
    pub(super) fn small(&mut self, key: Key, field: &Field<u32>) -> u8 {
        self.small_from(key, field, 0)
    }

    /// The same where a type of resource has a higher minimum than the row.
    pub(super) fn small_from(&mut self, key: Key, field: &Field<u32>, min: u32) -> u8 {
        let number = self.count_within(key, field, min..=u32::MAX).unwrap_or_else(|| default_of(key));
        u8::try_from(number).expect("the range of the key fits a byte")
    }

    /// A number, if the estate states one that counts. An older release may have a lower `limit` than the row.
    pub(super) fn stated_count(&mut self, key: Key, field: &Field<u32>, limit: u32) -> Option<u32> {
        self.count_within(key, field, 0..=limit)
    }

    fn count_within(&mut self, key: Key, field: &Field<u32>, bounds: RangeInclusive<u32>) -> Option<u32> {
        let (min, max) = match key.row().form {
            Form::Number(min, max) => (min, max),
            Form::Coded(codes) => (codes[0].0, codes[codes.len() - 1].0),
            _ => unreachable!("`{key}` is no number"),
        };
        let exists = self.exists(key, Some(field.place()?));
        self.number(key, field, min.max(*bounds.start())..=max.min(*bounds.end())).filter(|_| exists)
    }

    /// A flag, or its default. It is off in a release that does not have it.
    pub(super) fn is_on(&mut self, key: Key, field: &Field<Flag>) -> bool {
        self.exists(key, field.place()) && self.flag(field, default_of(key) == 1)
    }

    /// The variant of an enumeration, or its default. `variants` has one for each code of the row, in the same order.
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
        let exists = self.exists(key, field.place());
        let default = || codes.iter().position(|(code, _)| key.row().default_number() == Some(*code));
        // Without a fixed default, the caller asks only for a stated value; a wrong one stops the lowering anyway.
        variants[stated.filter(|_| exists).or_else(default).unwrap_or_default()]
    }
}
