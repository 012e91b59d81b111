//! Writes small Extended Events files, in which every field is a text.

/// The FILETIME of 2026-05-12 00:00:00 UTC.
const START: u64 = (1_778_544_000 + 11_644_473_600) * 10_000_000;
const UNICODE_STRING: u32 = 6 << 28 | 20 << 10;
const PACKAGE: u32 = 8 << 28;

pub struct Event {
    /// The second of that day.
    pub second: u32,
    pub name: String,
    pub fields: Vec<(String, String)>,
}

#[derive(Default)]
struct Bytes(Vec<u8>);

impl Bytes {
    fn raw(&mut self, bytes: &[u8]) -> &mut Bytes {
        self.0.extend(bytes);
        self
    }

    fn zeros(&mut self, count: usize) -> &mut Bytes {
        self.raw(&vec![0; count])
    }

    fn number(&mut self, value: usize, size: usize) -> &mut Bytes {
        self.raw(&value.to_le_bytes()[..size])
    }

    fn utf16(&mut self, text: &str) -> &mut Bytes {
        self.raw(&Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes)))
    }

    fn head(&mut self, id: u32, name: &str) -> &mut Bytes {
        self.zeros(4).raw(&id.to_le_bytes()).utf16(name).zeros(4)
    }

    fn buffer(&mut self, kind: usize, data: &Bytes) -> &mut Bytes {
        self.zeros(12).number(10, 2).number(kind, 2).number(28 + data.0.len(), 4);
        self.zeros(2).number(28, 2).number(data.0.len(), 4).raw(&data.0)
    }
}

pub fn write(events: &[Event]) -> Vec<u8> {
    let mut package = Bytes::default();
    package.zeros(26).raw(&START.to_le_bytes()).raw(&1_u64.to_le_bytes());
    package.head(PACKAGE, "package0").zeros(38).number(events.len(), 4);
    let mut records = Bytes::default();
    for (index, Event { second, name, fields }) in (0_u32..).zip(events) {
        package.head(index << 10, name).zeros(4).number(fields.len(), 2).zeros(2);
        let mut body = Bytes::default();
        let mut values = Bytes::default();
        for (label, value) in fields {
            package.raw(&UNICODE_STRING.to_le_bytes()).utf16(label).zeros(2).number(body.0.len(), 2).zeros(4);
            body.number(8 * fields.len() + values.0.len(), 4).number(2 * value.len(), 4);
            values.utf16(value);
        }
        body.raw(&values.0);
        records
            .raw(&(index << 10).to_le_bytes())
            .number(10, 4)
            .zeros(4)
            .raw(&u64::from(*second).to_le_bytes());
        records.number(body.0.len(), 4).raw(&body.0);
    }
    package.zeros(8).number(1, 4).head(UNICODE_STRING, "unicode_string").zeros(1);
    let mut file = Bytes::default();
    file.raw(b"Z7\xab\xef").number(10, 2).number(512, 2).zeros(504);
    file.buffer(1, Bytes::default().number(10, 2).number(6 + package.0.len(), 4).raw(&package.0));
    file.buffer(0, &records);
    file.0
}
