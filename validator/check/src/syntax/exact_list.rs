//! Reads a list of large tables without spare capacity.

use std::fmt;
use std::marker::PhantomData;

use serde::de::{Deserialize, Deserializer, SeqAccess, Visitor};

/// Serde reserves at most 1 MB and then doubles, which can take three times the memory. Our lists are parsed already,
/// so none needs to grow beyond its known length.
pub(crate) fn deserialize<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    input: D,
) -> Result<Vec<T>, D::Error> {
    input.deserialize_seq(ListVisitor(PhantomData))
}

/// Only tables that were read justify more room: the rest of a list may be tiny values that are refused.
const MAX_GROWTH: usize = 15;

struct ListVisitor<T>(PhantomData<T>);

impl<'de, T: Deserialize<'de>> Visitor<'de> for ListVisitor<T> {
    type Value = Vec<T>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a sequence")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Vec<T>, A::Error> {
        let mut all = Vec::new();
        while let Some(item) = items.next_element()? {
            if all.len() == all.capacity() {
                let read = all.len().max(1);
                let left = items.size_hint().map_or(read, |left| left + 1);
                all.reserve_exact(left.min(read * MAX_GROWTH));
            }
            all.push(item);
        }
        Ok(all)
    }
}
