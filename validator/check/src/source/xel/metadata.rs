//! The descriptions of packages, events, actions, maps and types that a file carries.

use std::collections::BTreeMap;

use super::cursor::Cursor;

/// The limit on the metadata of one file, which stays in memory. Real files have less than 1 MiB.
const MAX_BYTES: usize = 16 << 20;

/// The id of an object. It differs between releases of SQL Server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ObjectId(pub(super) u32);

impl ObjectId {
    pub(super) fn package(self) -> u32 {
        self.0 & 0x3ff
    }

    pub(super) fn index(self) -> u32 {
        (self.0 >> 10) & 0x3_ffff
    }

    fn is_map(self) -> bool {
        self.0 >> 28 == 3
    }

    pub(super) fn is_action(self) -> bool {
        self.0 >> 28 == 1
    }
}

#[derive(Default)]
pub(super) struct Metadata {
    pub(super) clocks: BTreeMap<u32, PackageClock>,
    pub(super) events: BTreeMap<ObjectId, EventLayout>,
    /// The name and the type of each action.
    pub(super) actions: BTreeMap<ObjectId, (String, ObjectId)>,
    pub(super) maps: BTreeMap<ObjectId, BTreeMap<u32, String>>,
    /// The size of the values of each type and map; 0 if it varies.
    pub(super) sizes: BTreeMap<ObjectId, u8>,
    byte_count: usize,
}

#[derive(Clone, Copy)]
pub(super) struct PackageClock {
    /// The FILETIME of tick 0.
    pub(super) start: u64,
    /// Ticks per second; 0 if they are those of a FILETIME.
    pub(super) frequency: u64,
}

pub(super) struct EventLayout {
    pub(super) name: String,
    pub(super) fields: BTreeMap<String, FieldLayout>,
}

pub(super) struct FieldLayout {
    pub(super) value_type: ObjectId,
    pub(super) offset: usize,
}

/// The part that all objects have.
struct Head {
    id: ObjectId,
    name: String,
}

impl Metadata {
    /// Adds the packages of a buffer. One package can come several times, with different objects.
    pub(super) fn add(&mut self, data: &[u8]) -> Option<()> {
        self.byte_count = self.byte_count.saturating_add(data.len());
        if self.byte_count > MAX_BYTES {
            return None;
        }
        let mut rest = Cursor(data);
        while !rest.0.is_empty() {
            let size = Cursor(rest.0).skip(2)?.length()?;
            self.add_package(&mut Cursor(rest.take(size.min(rest.0.len()))?))?;
        }
        Some(())
    }

    fn add_package(&mut self, block: &mut Cursor<'_>) -> Option<()> {
        let clock = PackageClock { start: block.skip(32)?.u64()?, frequency: block.u64()? };
        self.clocks.insert(read_head(block)?.id.package(), clock);
        let unused_entries = block.skip(34)?.length()?;
        block.skip(unused_entries.checked_mul(12)?)?;
        (0..block.u32()?).try_for_each(|_| self.add_event(block))?;
        (0..block.u32()?).try_for_each(|_| self.add_action(block))?;
        (0..block.u32()?).try_for_each(|_| self.add_map(block))?;
        let type_count = block.u32()?;
        for _ in 0..type_count {
            self.sizes.insert(read_head(block)?.id, block.u8()?);
        }
        Some(())
    }

    fn add_event(&mut self, block: &mut Cursor<'_>) -> Option<()> {
        let head = read_head(block)?;
        let constant_count = block.u16()?;
        let option_count = block.u16()?;
        let field_count = block.u16()?;
        block.skip(2)?;
        (0..constant_count).try_for_each(|_| skip_attribute(block, 0))?;
        (0..option_count).try_for_each(|_| skip_attribute(block, 16))?;
        let mut fields = BTreeMap::new();
        for _ in 0..field_count {
            let value_type = ObjectId(block.u32()?);
            fields.insert(block.text()?, FieldLayout { value_type, offset: block.u16()?.into() });
            let _description = block.skip(2)?.text()?;
        }
        self.events.insert(head.id, EventLayout { name: head.name, fields });
        Some(())
    }

    fn add_action(&mut self, block: &mut Cursor<'_>) -> Option<()> {
        let head = read_head(block)?;
        self.actions.insert(head.id, (head.name, ObjectId(block.u32()?)));
        block.skip(8)?;
        Some(())
    }

    fn add_map(&mut self, block: &mut Cursor<'_>) -> Option<()> {
        let head = read_head(block)?;
        let entries = self.maps.entry(head.id).or_default();
        self.sizes.insert(head.id, block.u8()?);
        for _ in 0..block.u16()? {
            entries.insert(block.u32()?, block.text()?);
        }
        Some(())
    }
}

fn read_head(block: &mut Cursor<'_>) -> Option<Head> {
    let head = Head { id: ObjectId(block.skip(4)?.u32()?), name: block.text()? };
    let _description = block.text()?;
    Some(head)
}

/// Skips a constant or an option of an event. They differ in the bytes after their value.
fn skip_attribute(block: &mut Cursor<'_>, trailing_bytes: usize) -> Option<()> {
    const TEXT: u32 = 15;
    const GUID: u32 = 16;
    let value_type = ObjectId(block.u32()?);
    let _name = block.text()?;
    let is_basic = !value_type.is_map();
    if is_basic && value_type.index() == TEXT {
        block.text()?;
    } else {
        block.skip(if is_basic && value_type.index() == GUID { 16 } else { 8 })?;
    }
    let _description = block.skip(trailing_bytes)?.text()?;
    Some(())
}
