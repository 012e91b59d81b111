//! Tests of the TOML tree, including that the fast path and the general parser agree.

use super::*;
use crate::source::Sources;

fn parse_text(text: &str) -> (Tree, Vec<Complaint>) {
    let mut sources = Sources::default();
    let source = sources.add("x.toml", text);
    parse(source, text)
}

#[test]
fn keys_keep_the_order_and_the_places_of_the_file() {
    let text = "b = 1\na = \"x\"\n[[c]]\nd = true\n";
    let (tree, complaints) = parse_text(text);
    assert_eq!(complaints, []);
    let Node::Table(entries) = &tree.node else { panic!("a file is a table") };
    let keys: Vec<_> = entries.iter().map(|(key, _)| key.value.as_str()).collect();
    assert_eq!(keys, ["b", "a", "c"]);
    assert_eq!(&text[entries[1].1.place.span()], "\"x\"");
}

#[test]
fn a_syntax_error_has_a_place_and_the_rest_is_still_read() {
    let (tree, complaints) = parse_text("a = \nb = 2\n");
    assert_eq!(complaints.len(), 1);
    assert_eq!(complaints[0].code, "SYN001");
    assert!(tree.get("b").is_some());
}

#[test]
fn unbounded_nesting_is_rejected() {
    let (_, complaints) = parse_text(&"[".repeat(2_000_000));
    assert!(!complaints.is_empty());
    let (_, complaints) = parse_text(&format!("a = {}", "[".repeat(2_000_000)));
    assert!(!complaints.is_empty());
}

/// Parses a text with the fast path and with the general parser. Each gives `None` if it rejects the text.
fn parse_with_both(text: &str) -> (Option<Table>, Option<Table>) {
    let source = Sources::default().add("x.toml", "");
    let fast_path = fast_path::parse_in_chunks(text, fast_path::CHUNK_SIZE, &mut NodeFactory::new(source));
    for chunk in [0, 5, 17] {
        let in_chunks = fast_path::parse_in_chunks(text, chunk, &mut NodeFactory::new(source));
        assert!(in_chunks.is_none() || in_chunks == fast_path, "in pieces of {chunk}: {text}");
    }
    let mut values = NodeFactory::new(source);
    let any = parse_with_recovery(text, &mut values);
    let valid = values.complaints.into_list().iter().all(|complaint| complaint.code != "SYN001");
    (fast_path, valid.then_some(any))
}

#[test]
fn the_two_parsers_agree_on_tables_and_their_headers() {
    for text in [
        "[a]\n[a.b]\nc=1\n[d.e]\n[d]\nf={g=[1,{h=2}],i=''}\n",
        "[[a]]\nb=1\n[[a]]\n[a.c]\nd=1\n[[a.e]]\n[[a.e]]\nf=1.5\n[[a]]\n[[a.e]]\n",
        "a.b=1\nc=2\na . 'd'.e=3\n[a.f]\n[[g]]\nh.i=1\n[[g]]\nh.i=2\n",
        "[x.y.z]\n[x]\na=1\n[x.y]\nb=0x10\n",
        "a=[\n1, # one\n'two',\n]\n\"b c\"=\"\"\"x\ny\"\"\"\nd=-inf\n",
    ] {
        let (fast_path, any) = parse_with_both(text);
        assert!(fast_path.is_some(), "{text}");
        assert_eq!(fast_path, any, "{text}");
        assert!(
            fast_path::parse_in_chunks(text, 0, &mut NodeFactory::new(Sources::default().add("x.toml", "")))
                .is_some(),
            "{text}"
        );
    }
}

#[test]
fn both_parsers_reject_the_same_texts() {
    for text in [
        "a=1\na=2\n",
        "[a]\n[a]\n",
        "[a]\n[[a]]\n",
        "[[a]]\n[a]\n",
        "a=[]\n[[a]]\n",
        "a={}\n[a.b]\n",
        "a={b=1,b=2}\n",
        "[a.b]\n[[a]]\n",
        "a=1\n[a.b]\n",
        "[a]\nb=1\n[a.b]\n",
        "[a.b]\n[a]\nb=1\n",
        "a=\u{1}\n",
        "a=1 # \u{1}\n",
        "[]\n",
        "a='\n'\n",
        "a=1 b=2\n",
        "a=[1 2]\n",
        "a={b}\n",
        "a\n",
        "=1\n",
        "a=1979-13-41\n",
    ] {
        let (fast_path, any) = parse_with_both(text);
        assert!(fast_path.is_none() && any.is_none(), "{text}");
    }
}

#[test]
fn the_two_parsers_agree_on_dotted_keys_among_headers() {
    let lines =
        ["", "a.b=1", "a.b.c=1", "a.c={}", "b.c=1", "a={}", "[a]", "[a.b]", "[a.b.d]", "[[a]]", "[[a.b]]"];
    let deep = (75..85).map(|depth| format!("{}b=1", "a.".repeat(depth)));
    let line = |number: usize, at: u32| lines[number / lines.len().pow(at) % lines.len()];
    let mixed = (0..lines.len().pow(4)).map(|number| [0, 1, 2, 3].map(|at| line(number, at)).join("\n"));
    for text in mixed.chain(deep) {
        let (fast_path, any) = parse_with_both(&text);
        assert!(fast_path.is_none() || fast_path == any, "{text}");
    }
}

const TOML_FRAGMENTS: &[&str] = &[
    "a",
    "b",
    "a.b",
    "\"a\"",
    "=",
    "= 1\n",
    "= 'x'\n",
    "[a]\n",
    "[[a]]\n",
    "[a.b]\n",
    "[[a.b]]\n",
    "[b.a]\n",
    "[b]\n",
    "[[",
    "]]",
    "[",
    "]",
    "{",
    "}",
    ",",
    "\n",
    "a = 1\n",
    "b = {a = 1}\n",
    "a = [{}]\n",
    "# c\n",
    "c = 0b12\n",
    "d = 1e9\n",
    "'''",
    "\"\"\"",
    "\"",
    "'",
    "= \"\\u0041\"\n",
    "= '\\'\n",
    "é",
    "= \"é\"\n",
    "\u{7f}",
    "\t",
    "= true\n",
    "= \"x\"\n",
    "\r\n",
    "e = 1979-05-27\n",
];

#[test]
fn the_two_parsers_agree_on_anything() {
    use proptest::prelude::*;
    let word = proptest::sample::select(TOML_FRAGMENTS.to_vec());
    proptest!(ProptestConfig { cases: 4000, failure_persistence: None, ..ProptestConfig::default() }, |(words in proptest::collection::vec(word, 0..14))| {
        let text = words.concat();
        let (fast_path, any) = parse_with_both(&text);
        if fast_path.is_some() {
            prop_assert_eq!(&fast_path, &any, "{}", text);
        }
        let is_rare = ["a.b", "b.a", "1979"].iter().any(|rare| text.contains(rare));
        prop_assert!(is_rare || fast_path.is_some() == any.is_some(), "{}", text);
    });
}
