//! Parses `Export-Clixml` into the tree that `ConvertTo-Json` would give.

use std::collections::HashMap;

use callboard_check::source::{Located, Place, SourceId};
use callboard_check::syntax::tree::{Node, Table, Tree};
use quick_xml::Reader;
use quick_xml::escape::unescape;
use quick_xml::events::{BytesStart, Event};

use super::objects::{self, DOTNET_TYPE_NAME_KEY};
use crate::record::{LineIndex, PropertyValue};

const MAX_NESTING_DEPTH: usize = 64;
/// The size limit for a value that `<Ref>` repeats. Without it, a small file could expand without bound.
const MAX_REFERENCED_VALUE_SIZE: usize = 2048;

/// An XML element whose end tag has not been read yet.
struct OpenElement {
    tag: String,
    name: String,
    ref_id: String,
    content_start: usize,
    children: Table,
}

/// The objects and types read so far, which CLIXML refers to by number instead of repeating them.
#[derive(Default)]
struct BackReferenceTable {
    objects_by_ref_id: HashMap<String, Node>,
    type_names_by_ref_id: HashMap<String, Node>,
}

pub(super) fn parse_clixml(source: SourceId, text: &str) -> Result<Tree, String> {
    let mut reader = Reader::from_str(text);
    reader.config_mut().expand_empty_elements = true;
    let (mut open, mut earlier, mut all) =
        (Vec::<OpenElement>::new(), BackReferenceTable::default(), Vec::new());
    loop {
        let before = reader.buffer_position() as usize;
        match reader.read_event() {
            Ok(Event::Start(_)) if open.len() == MAX_NESTING_DEPTH => {
                return Err(format!("its elements are nested more than {MAX_NESTING_DEPTH} deep"));
            }
            Ok(Event::Start(tag)) => open.push(OpenElement {
                tag: tag.local_name().as_ref().to_owned(),
                name: attribute_value(&tag, "N"),
                ref_id: attribute_value(&tag, "RefId"),
                content_start: reader.buffer_position() as usize,
                children: Vec::new(),
            }),
            Ok(Event::End(_)) => {
                let Some(element) = open.pop() else { continue };
                let place = Place::new(source, element.content_start..element.content_start);
                let content = text.get(element.content_start..before).unwrap_or_default();
                let siblings = open.last_mut().map_or(&mut all, |parent| &mut parent.children);
                close_element(element, content, place, siblings, &mut earlier);
            }
            Ok(Event::Eof) if open.is_empty() => {
                return Ok(Tree { place: Place::new(source, 0..0), node: children_to_array(all) });
            }
            Ok(Event::Eof) | Err(_) => {
                return Err(format!(
                    "the XML is damaged or cut off at line {}",
                    LineIndex::new(text).line_at_offset(before)
                ));
            }
            Ok(_) => {}
        }
    }
}

fn attribute_value(tag: &BytesStart<'_>, name: &str) -> String {
    tag.try_get_attribute(name).ok().flatten().map_or_default(|found| decode_escapes(&found.value))
}

fn children_to_array(children: Table) -> Node {
    Node::Array(children.into_iter().map(|(_, child)| child).collect())
}

fn close_element(
    mut element: OpenElement,
    content: &str,
    place: Place,
    siblings: &mut Table,
    earlier: &mut BackReferenceTable,
) {
    const COLLECTION_ITEMS_KEY: &str = "$items";
    let (name, node) = match element.tag.as_str() {
        "Props" | "MS" | "DCT" => return siblings.append(&mut element.children),
        "En" => {
            if let Ok([(_, key), (_, value)]) = <[_; 2]>::try_from(element.children) {
                siblings.push((Located::new(key.text().unwrap_or_default().to_owned(), place), value));
            }
            return;
        }
        "TN" => {
            let first = element
                .children
                .first()
                .and_then(|(_, name)| name.text())
                .filter(|name| name.len() <= MAX_REFERENCED_VALUE_SIZE);
            (
                DOTNET_TYPE_NAME_KEY,
                first.map(|name| {
                    earlier
                        .type_names_by_ref_id
                        .entry(element.ref_id)
                        .insert_entry(Node::String(name.to_owned()))
                        .get()
                        .clone()
                }),
            )
        }
        "TNRef" => (DOTNET_TYPE_NAME_KEY, earlier.type_names_by_ref_id.get(&element.ref_id).cloned()),
        "Ref" => (element.name.as_str(), earlier.objects_by_ref_id.get(&element.ref_id).cloned()),
        "Objs" | "LST" | "IE" => (COLLECTION_ITEMS_KEY, Some(children_to_array(element.children))),
        "ToString" => (objects::TO_STRING_KEY, Some(Node::String(decode_escapes(content)))),
        "Obj" => {
            let mut object = Tree { place, node: Node::Table(element.children) };
            let object = object.take(COLLECTION_ITEMS_KEY).unwrap_or(object);
            let shared = match objects::convert_property_value(&object) {
                PropertyValue::Text(text) if text.len() <= MAX_REFERENCED_VALUE_SIZE => {
                    Some(Node::String(text))
                }
                PropertyValue::List(items) => Some(items.join("\n"))
                    .filter(|text| text.len() <= MAX_REFERENCED_VALUE_SIZE)
                    .map(Node::String),
                _ => None,
            };
            earlier.objects_by_ref_id.extend(shared.map(|node| (element.ref_id, node)));
            (element.name.as_str(), Some(object.node))
        }
        // PowerShell 7 can export a property as empty although it has a value, so empty means unknown, except
        // for the witness.
        "Nil" if element.name != "QuorumResource" => return,
        _ => (
            element.name.as_str(),
            element.children.is_empty().then(|| Node::String(decode_escapes(content))),
        ),
    };
    siblings.extend(node.map(|node| (Located::new(name.to_owned(), place), Tree { place, node })));
}

/// Decodes XML entities and PowerShell escapes such as `_x000A_`.
fn decode_escapes(text: &str) -> String {
    let text = unescape(text).unwrap_or(text.into());
    let (mut units, mut rest): (Vec<u16>, &str) = (Vec::new(), &text);
    while let Some((before, behind)) = rest.split_once("_x") {
        units.extend(before.encode_utf16());
        rest = match behind.get(..5).and_then(|code| u16::from_str_radix(code.strip_suffix('_')?, 16).ok()) {
            Some(unit) => {
                units.push(unit);
                &behind[5..]
            }
            None => {
                units.extend("_x".encode_utf16());
                behind
            }
        };
    }
    String::from_utf16_lossy(&units) + rest
}
