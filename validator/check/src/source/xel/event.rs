//! An event in its buffer. A value is decoded only when it is asked for.

use std::fmt;

use jiff::Timestamp;

use super::cursor::{Cursor, decode_utf16};
use super::metadata::{EventLayout, Metadata, ObjectId, PackageClock};

/// Most other bits of an event's flags are garbage.
const HAS_ACTIONS: u32 = 1 << 31;
const FILETIME_TICKS_PER_SECOND: i128 = 10_000_000;
const FILETIME_OF_1970: i128 = 11_644_473_600 * FILETIME_TICKS_PER_SECOND;

pub struct Event<'a> {
    /// Its place in the file, from 1.
    pub number: usize,
    metadata: &'a Metadata,
    layout: &'a EventLayout,
    clock: PackageClock,
    ticks: u64,
    body: &'a [u8],
    actions: &'a [(ObjectId, &'a [u8])],
}

#[derive(Debug, Clone, PartialEq)]
pub enum Value<'a> {
    Integer(i128),
    Float(f64),
    Boolean(bool),
    Time(Timestamp),
    /// A string, XML or a GUID.
    Text(String),
    /// The entry of a map.
    Name(&'a str),
    Bytes(&'a [u8]),
}

/// Visits and counts the events of one buffer. Returns `None` at the first that is damaged.
pub(super) fn read_all(
    data: &[u8],
    metadata: &Metadata,
    count: &mut usize,
    visit: &mut dyn FnMut(&Event<'_>),
) -> Option<()> {
    let mut rest = Cursor(data);
    let mut actions = Vec::new();
    while !rest.0.is_empty() {
        let id = ObjectId(rest.u32()?);
        let flags = rest.u32()?;
        let ticks = rest.skip(4)?.u64()?;
        let body = rest.counted()?;
        actions.clear();
        if flags & HAS_ACTIONS != 0 {
            while let Some(action) = Some(ObjectId(rest.u32()?)).filter(|id| id.is_action()) {
                actions.push((action, rest.counted()?));
            }
            rest.skip(4)?;
        }
        let layout = metadata.events.get(&id)?;
        let clock = *metadata.clocks.get(&id.package())?;
        *count += 1;
        visit(&Event { number: *count, metadata, layout, clock, ticks, body, actions: &actions });
    }
    Some(())
}

impl<'a> Event<'a> {
    pub fn name(&self) -> &'a str {
        &self.layout.name
    }

    pub fn time(&self) -> Option<Timestamp> {
        let ticks = i128::from(self.ticks);
        let elapsed = (ticks * FILETIME_TICKS_PER_SECOND).checked_div(self.clock.frequency.into());
        from_filetime(i128::from(self.clock.start) + elapsed.unwrap_or(ticks))
    }

    /// Returns the time from which ticks count, which is about when Windows started.
    pub fn clock_start(&self) -> Option<Timestamp> {
        from_filetime(self.clock.start.into())
    }

    pub fn field(&self, name: &str) -> Option<Value<'a>> {
        let field = self.layout.fields.get(name)?;
        let mut slot = Cursor(self.body.get(field.offset..)?);
        let bytes = match *self.metadata.sizes.get(&field.value_type)? {
            0 => match (slot.length()?, slot.length()?) {
                (_, 0) => &[],
                (offset, length) => Cursor(self.body).skip(offset)?.take(length)?,
            },
            size => slot.take(size.into())?,
        };
        self.decode(field.value_type, bytes)
    }

    pub fn action(&self, name: &str) -> Option<Value<'a>> {
        self.actions.iter().find_map(|(id, bytes)| {
            let (_, value_type) = self.metadata.actions.get(id).filter(|(own, _)| own == name)?;
            self.decode(*value_type, bytes)
        })
    }

    fn decode(&self, value_type: ObjectId, bytes: &'a [u8]) -> Option<Value<'a>> {
        if let Some(entries) = self.metadata.maps.get(&value_type) {
            let number = integer(bytes, false)?;
            let entry = u32::try_from(number).ok().and_then(|number| entries.get(&number));
            return Some(entry.map_or(Value::Integer(number), |name| Value::Name(name)));
        }
        let mut cursor = Cursor(bytes);
        // The basic types have the same indexes in every release.
        Some(match (value_type.package(), value_type.index()) {
            (0, 1..=4) => Value::Integer(integer(bytes, true)?),
            (0, 5..=8) => Value::Integer(integer(bytes, false)?),
            (0, 9) => Value::Float(f32::from_bits(cursor.u32()?).into()),
            (0, 10) => Value::Float(f64::from_bits(cursor.u64()?)),
            (0, 12) => Value::Time(from_filetime(cursor.u64()?.into())?),
            (0, 19) => Value::Text(String::from_utf8_lossy(bytes).into_owned()),
            (0, 20 | 27) => Value::Text(decode_utf16(bytes)),
            (0, 21) => Value::Text(guid(&mut cursor)?),
            (0, 24 | 25) => Value::Text(format!("{}:{}", guid(&mut cursor)?, cursor.u32()?)),
            (0, 26) => Value::Boolean(cursor.u8()? != 0),
            _ => Value::Bytes(bytes),
        })
    }
}

fn integer(bytes: &[u8], is_signed: bool) -> Option<i128> {
    let is_negative = is_signed && *bytes.last()? >= 0x80;
    let mut extended = [if is_negative { 0xff } else { 0 }; 16];
    extended.get_mut(..bytes.len())?.copy_from_slice(bytes);
    Some(i128::from_le_bytes(extended))
}

fn from_filetime(ticks: i128) -> Option<Timestamp> {
    let since_1970 = ticks - FILETIME_OF_1970;
    let seconds = (since_1970 / FILETIME_TICKS_PER_SECOND).try_into().ok()?;
    Timestamp::new(seconds, (since_1970 % FILETIME_TICKS_PER_SECOND * 100).try_into().ok()?).ok()
}

fn guid(cursor: &mut Cursor<'_>) -> Option<String> {
    let start = format!("{:08x}-{:04x}-{:04x}", cursor.u32()?, cursor.u16()?, cursor.u16()?);
    let end = u64::from_be_bytes(cursor.array()?);
    Some(format!("{start}-{:04x}-{:012x}", end >> 48, end & 0xffff_ffff_ffff))
}

impl fmt::Display for Value<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Integer(number) => number.fmt(f),
            Value::Float(number) => number.fmt(f),
            Value::Boolean(truth) => truth.fmt(f),
            Value::Time(time) => write!(f, "{time:.7}"),
            Value::Text(text) => text.fmt(f),
            Value::Name(name) => name.fmt(f),
            Value::Bytes(bytes) => {
                f.write_str("0x")?;
                bytes.iter().try_for_each(|byte| write!(f, "{byte:02x}"))
            }
        }
    }
}
