//! The hand-written pages in `docs/`, read as one set of examples.
//!
//! The info string of a fenced block says how it is tested:
//!
//! * `toml estate` is a complete estate, and `toml patch` overrides the estate K2.
//! * `toml scenario` is a complete scenario, and `toml script` a scenario on K2 without `title` and `estate`.
//! * `file=NAME` makes a block of any kind a file that other blocks and commands can name.
//!
//! Examples are read as if they were files in `scenarios/`.

use std::collections::BTreeSet;

use callboard::disk::{files_below, portable_file_name};
use callboard_sim::model::scenario::Scenario;
use callboard_validator::check;

use crate::fresh::read;
use crate::{Overlay, workspace};

/// The file name under which an example is read.
pub const EXAMPLE: &str = "scenarios/example.toml";
/// The estate that `toml patch` and `toml script` blocks are based on.
pub const K2: &str = "scenarios/estates/ssis-same-role.toml";
const HEAD: &str = "title = \"an example\"\nestate = \"estates/ssis-same-role.toml\"\n";
/// Examples of each verb, and of the keys that are too rare for the manual.
const RARE_KEYS: &str = "tests/fixtures/rare-keys.md";
/// The pages that tests generate.
const GENERATED: [&str; 5] = [
    "docs/reference/assumptions.md",
    "docs/contributing/coverage.md",
    "docs/contributing/fidelity.md",
    "docs/keys.md",
    "docs/contributing/observed.md",
];

/// Lists the paths of all pages in `docs/`, relative to the workspace and sorted.
pub fn all_pages() -> Vec<String> {
    let root = workspace();
    let paths = files_below(&root.join("docs"), &["md"]);
    let mut pages: Vec<String> = paths
        .iter()
        .map(|path| portable_file_name(path.strip_prefix(&root).expect("it is below the root")))
        .collect();
    pages.sort();
    pages
}

/// Lists the pages in `docs/` that are not generated.
pub fn hand_written_pages() -> Vec<String> {
    all_pages().into_iter().filter(|page| !GENERATED.contains(&page.as_str())).collect()
}

/// A fenced code block.
#[derive(Debug)]
pub struct Block {
    info: Vec<String>,
    /// The lines between the fences.
    pub text: String,
}

impl Block {
    /// Returns the second word of the info string, such as `patch`.
    pub fn kind(&self) -> &str {
        self.info.get(1).map_or("", String::as_str)
    }

    /// Returns the name after `file=` in the info string.
    pub fn file(&self) -> Option<&str> {
        self.info.iter().find_map(|word| word.strip_prefix("file="))
    }
}

/// Markdown pages, split into code blocks and prose.
#[derive(Debug, Default)]
pub struct Manual {
    /// The fenced code blocks, in order.
    pub blocks: Vec<Block>,
    /// The lines outside of code blocks.
    pub lines: Vec<String>,
}

impl Manual {
    /// Reads all hand-written pages.
    pub fn read() -> Manual {
        Manual::parse(&hand_written_pages().iter().map(|page| read(page)).collect::<String>())
    }

    /// Reads all hand-written pages, and the examples of the keys that they leave out.
    pub fn with_rare_keys() -> Manual {
        let mut manual = Manual::parse(&read(RARE_KEYS));
        manual.blocks.extend(Manual::read().blocks);
        manual
    }

    /// Splits a Markdown text.
    pub fn parse(text: &str) -> Manual {
        let mut manual = Manual::default();
        let mut in_block = false;
        for line in text.lines() {
            match (line.trim_start().strip_prefix("```"), manual.blocks.last_mut()) {
                (Some(info), _) if !in_block => {
                    let info = info.split_whitespace().map(str::to_owned).collect();
                    manual.blocks.push(Block { info, text: String::new() });
                    in_block = true;
                }
                (Some(_), _) => in_block = false,
                (None, Some(block)) if in_block => block.text += &format!("{line}\n"),
                (None, _) => manual.lines.push(line.to_owned()),
            }
        }
        manual
    }

    /// Iterates over the blocks of these kinds.
    pub fn examples<'a>(&'a self, kinds: &'a [&str]) -> impl Iterator<Item = &'a Block> {
        self.blocks.iter().filter(|block| kinds.contains(&block.kind()))
    }

    /// Returns the files of the workspace, plus those that blocks define, plus `text` as [`EXAMPLE`].
    pub fn files(&self, text: String) -> Overlay {
        let defined = self
            .blocks
            .iter()
            .filter_map(|block| Some((format!("scenarios/{}", block.file()?), block.text.clone())));
        let all = defined.chain([(EXAMPLE.to_owned(), text)]);
        Overlay(all.map(|(name, text)| (name, text.into_bytes())).collect())
    }

    /// Iterates over the complete text of each scenario and script, with the files that it can name.
    pub fn scenario_files(&self) -> impl Iterator<Item = (String, Overlay)> {
        self.examples(&["scenario", "script"]).map(|block| {
            let head = if block.kind() == "script" { HEAD } else { "" };
            let text = format!("{head}{}", with_estate_on_disk(&block.text));
            (text.clone(), self.files(text))
        })
    }

    /// Iterates over the scenarios and scripts, ready to be simulated.
    pub fn scenarios(&self) -> impl Iterator<Item = Scenario> {
        self.scenario_files().map(|(text, files)| {
            let (report, rehearsal) = check::scenario(&files, EXAMPLE);
            rehearsal.unwrap_or_else(|| panic!("{:?}\n{text}", report.findings)).scenario
        })
    }

    /// Returns those of the words that stand in no code span of the prose.
    pub fn lacks<'a>(&self, words: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
        let spans = self.lines.iter().flat_map(|line| line.split('`').skip(1).step_by(2));
        let quoted: BTreeSet<&str> =
            spans.flat_map(|span| span.split(|c: char| !c.is_alphanumeric() && c != '-')).collect();
        words.into_iter().filter(|word| !quoted.contains(word)).collect()
    }
}

/// Replaces a shipped estate by its file, because only the program resolves `shipped:`.
fn with_estate_on_disk(scenario: &str) -> String {
    let rewrite = |line: &str| match line.strip_prefix("estate = \"shipped:") {
        Some(rest) => format!("estate = \"estates/{}", rest.replacen('"', ".toml\"", 1)),
        None => line.to_owned(),
    };
    scenario.split_inclusive('\n').map(rewrite).collect()
}
