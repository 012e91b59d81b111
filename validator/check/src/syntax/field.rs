//! Field types for deserialized documents: values with source locations, and keys that may be missing or
//! invalid.

use std::borrow::Cow;
use std::fmt;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::de::{Deserialize, Deserializer, IgnoredAny, MapAccess, Visitor};

use crate::source::{Located, Place};

/// The special type name by which `Located` asks the deserializer for a source location.
pub(super) const LOCATED_TYPE_NAME: &str = "$Located";
/// The marker type name by which `Field` tells the deserializer that it tolerates an invalid value, so that
/// decoding continues.
pub(super) const FIELD_TYPE_NAME: &str = "$Field";
pub(super) const LOCATED_FIELDS: &[&str] = &["$source", "$start", "$end", "$value"];

/// An optional value with its source location. It is `None` if the key is missing or its value is invalid.
/// The value is boxed because most keys are absent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Field<T>(pub Option<Box<Located<T>>>);

impl<T> Default for Field<T> {
    fn default() -> Self {
        Field(None)
    }
}

impl<T> Field<T> {
    /// Creates the field of a deserialized file for a key that is present and has `value`.
    pub fn of(value: Located<T>) -> Field<T> {
        Field(Some(Box::new(value)))
    }

    /// Returns the field's value, if its key is present and valid.
    pub(crate) fn value(&self) -> Option<&T> {
        self.0.as_deref().map(|located| &located.value)
    }

    /// Returns the field's value with its source location, if its key is present and valid.
    pub(crate) fn located(&self) -> Option<Located<&T>> {
        self.0.as_deref().map(Located::as_ref)
    }

    /// Returns the source location of the field's value, if its key is present and valid.
    pub fn place(&self) -> Option<Place> {
        self.0.as_ref().map(|located| located.place)
    }
}

impl Field<String> {
    /// Returns the field's value as a string slice, if its key is present and valid.
    pub fn text(&self) -> Option<&str> {
        self.value().map(String::as_str)
    }
}

/// A TOML table with user-defined keys, in file order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Entries<T>(pub Vec<(Located<String>, Located<T>)>);

impl<T> Default for Entries<T> {
    fn default() -> Self {
        Entries(Vec::new())
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Located<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct LocatedVisitor<T>(std::marker::PhantomData<T>);
        impl<'de, T: Deserialize<'de>> Visitor<'de> for LocatedVisitor<T> {
            type Value = Located<T>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a value with its place")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Located<T>, A::Error> {
                let part = |map: &mut A| {
                    map.next_key::<IgnoredAny>()?;
                    map.next_value::<u32>()
                };
                let (source, start, end) = (part(&mut map)?, part(&mut map)?, part(&mut map)?);
                map.next_key::<IgnoredAny>()?;
                let value = map.next_value()?;
                Ok(Located::new(value, Place::from_parts(source, start, end)))
            }
        }
        // If it came through `deserialize_struct`, the visitor of every struct would be compiled for it too.
        deserializer.deserialize_tuple_struct(
            LOCATED_TYPE_NAME,
            LOCATED_FIELDS.len(),
            LocatedVisitor(std::marker::PhantomData),
        )
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Field<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct FieldVisitor<T>(std::marker::PhantomData<T>);
        impl<'de, T: Deserialize<'de>> Visitor<'de> for FieldVisitor<T> {
            type Value = Field<T>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a value")
            }

            // An invalid value was already reported, so it is dropped and decoding continues.
            fn visit_newtype_struct<D: Deserializer<'de>>(
                self,
                deserializer: D,
            ) -> Result<Field<T>, D::Error> {
                Ok(Field(Located::deserialize(deserializer).ok().map(Box::new)))
            }
        }
        deserializer.deserialize_newtype_struct(FIELD_TYPE_NAME, FieldVisitor(std::marker::PhantomData))
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Entries<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct EntriesVisitor<T>(std::marker::PhantomData<T>);
        impl<'de, T: Deserialize<'de>> Visitor<'de> for EntriesVisitor<T> {
            type Value = Entries<T>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a table")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Entries<T>, A::Error> {
                let mut entries = Vec::new();
                while let Some(key) = map.next_key()? {
                    let value: Field<T> = map.next_value()?;
                    entries.extend(value.0.map(|value| (key, *value)));
                }
                Ok(Entries(entries))
            }
        }
        deserializer.deserialize_map(EntriesVisitor(std::marker::PhantomData))
    }
}

/// Gives a wrapper type the JSON Schema of the value in it.
macro_rules! transparent_schema {
    ($wrapper:ident) => {
        impl<T: JsonSchema> JsonSchema for $wrapper<T> {
            fn inline_schema() -> bool {
                T::inline_schema()
            }
            fn schema_name() -> Cow<'static, str> {
                T::schema_name()
            }
            fn json_schema(generator: &mut SchemaGenerator) -> Schema {
                T::json_schema(generator)
            }
        }
    };
}

transparent_schema!(Field);
transparent_schema!(Located);

impl<T: JsonSchema> JsonSchema for Entries<T> {
    fn inline_schema() -> bool {
        true
    }
    fn schema_name() -> Cow<'static, str> {
        format!("MapOf{}", T::schema_name()).into()
    }
    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let values = generator.subschema_for::<T>();
        schemars::json_schema!({"type": "object", "additionalProperties": values})
    }
}
