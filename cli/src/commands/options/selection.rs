//! Filters findings by rule: `--only`, `--ignore` and `--per-file-ignore`.

use std::str::FromStr;

use callboard_validator::finding::{Finding, Report, Severity};
use callboard_validator::rule::{Check, Implication, Rule};
use callboard_validator::rules::RULES;
use callboard_validator::syntax::nearest::nearest;
use globset::{GlobBuilder, GlobSet};

use crate::disk::wildcards;
use crate::error::Error;

/// The options that select which findings are reported.
#[derive(Debug, Clone, Default, clap::Args)]
pub(crate) struct Selection {
    /// Report only these rules: codes or prefixes, such as SSIS or CLU01. Unreadable files are always
    /// reported
    #[arg(long, value_name = "CODE", value_delimiter = ',')]
    only: Vec<RuleCodePrefix>,
    /// Do not report these rules: codes or prefixes
    #[arg(long, value_name = "CODE", value_delimiter = ',')]
    ignore: Vec<RuleCodePrefix>,
    /// Do not report these rules in matching files; a pattern without `/` matches the file name
    #[arg(long, value_name = "GLOB:CODE[,CODE]")]
    per_file_ignore: Vec<PerFileIgnore>,
    /// Leave out the warnings and notes that `[[acknowledge]]` or callboard-accepted.toml accepts; GitHub would make an
    /// alert of each
    #[arg(long)]
    pub(crate) hide_acknowledged: bool,
}

impl Selection {
    /// Returns the rules that `--only` and `--ignore` leave enabled, or an error if there are none.
    pub(crate) fn rules(&self) -> Result<Vec<&'static Rule>, Error> {
        let enabled: Vec<&Rule> = RULES
            .iter()
            .copied()
            .filter(|rule| self.is_selected(rule.code) && !self.is_ignored(rule.code))
            .collect();
        if enabled.is_empty() { Err(Error::NothingSelected) } else { Ok(enabled) }
    }

    /// Returns whether no option leaves a rule out.
    pub(crate) fn has_every_rule(&self) -> bool {
        self.only.is_empty()
            && self.ignore.is_empty()
            && self.per_file_ignore.is_empty()
            && !self.hide_acknowledged
    }

    /// Removes the deselected findings from the report on the file `name`.
    pub(crate) fn apply(&self, name: &str, report: &mut Report) {
        let Report { findings, not_checked, sources, .. } = report;
        findings.retain(|finding| {
            let path = finding.place.map_or(name, |place| &sources.get(place.source).name);
            let wanted = self.is_selected(finding.code) || self.prevents_selected_checks(finding);
            let ignored = self.is_ignored(finding.code)
                || self.is_ignored_in_file(path, finding.code)
                || self.hide_acknowledged
                    && (finding.acknowledged.is_some() || finding.accepted.is_some())
                    && finding.severity < Severity::Error;
            wanted && !ignored || is_unreadable_file(finding)
        });
        not_checked.retain(|skipped| {
            self.is_selected(skipped.code)
                && !self.is_ignored(skipped.code)
                && !self.is_ignored_in_file(name, skipped.code)
        });
    }

    fn is_selected(&self, code: &str) -> bool {
        self.only.is_empty() || self.only.iter().any(|codes| codes.matches(code))
    }

    fn is_ignored(&self, code: &str) -> bool {
        self.ignore.iter().any(|codes| codes.matches(code))
    }

    fn is_ignored_in_file(&self, path: &str, code: &str) -> bool {
        self.per_file_ignore
            .iter()
            .any(|one| one.matches_path(path) && one.rule_code_prefixes.iter().any(|it| it.matches(code)))
    }

    /// Returns true if a finding is a read error that prevented the selected rules from being checked.
    fn prevents_selected_checks(&self, finding: &Finding) -> bool {
        let needs_configuration = |rule: &&Rule| {
            self.is_selected(rule.code)
                && rule.checks.iter().any(|check| matches!(check, Check::NeedsEstateForConfiguration))
        };
        finding.severity == Severity::Error
            && (finding.code.starts_with("SYN")
                || finding.implies(Implication::UnreadableConfiguration)
                    && RULES.iter().any(needs_configuration))
    }
}

/// Returns true if a finding says that a file could not be read at all. Such a finding cannot be ignored,
/// because nothing was checked.
fn is_unreadable_file(finding: &Finding) -> bool {
    finding.severity == Severity::Error && finding.implies(Implication::UnreadableFile)
}

/// A rule code, or a prefix of rule codes.
#[derive(Debug, Clone)]
struct RuleCodePrefix(String);

impl RuleCodePrefix {
    fn matches(&self, code: &str) -> bool {
        code.starts_with(&self.0)
    }
}

impl FromStr for RuleCodePrefix {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        let codes = RuleCodePrefix(word.trim().to_uppercase());
        if !codes.0.is_empty() && RULES.iter().any(|rule| codes.matches(rule.code)) {
            return Ok(codes);
        }
        let families = ["SSIS", "DEL", "CLU", "SYN", "EXP"];
        Err(match nearest(&codes.0, families.into_iter().chain(RULES.iter().map(|rule| rule.code))) {
            Some(near) => format!("no code is or begins with it; did you mean {near}?"),
            None => "no code is or begins with it; `callboard rules` lists them".to_owned(),
        })
    }
}

/// Maximum number of braces in a glob pattern, because the glob compiler is recursive.
const MAX_GLOB_BRACES: usize = 64;

/// One `--per-file-ignore` value: a glob and the rule codes to ignore in matching files.
#[derive(Debug, Clone)]
struct PerFileIgnore {
    glob: GlobSet,
    /// Whether the glob has no `/`, and so matches only the file name.
    matches_name_only: bool,
    rule_code_prefixes: Vec<RuleCodePrefix>,
}

impl PerFileIgnore {
    fn matches_path(&self, path: &str) -> bool {
        let path = path.strip_prefix("./").unwrap_or(path);
        let file_name = path.rsplit_once('/').map_or(path, |(_, name)| name);
        self.glob.is_match(if self.matches_name_only { file_name } else { path })
    }
}

impl FromStr for PerFileIgnore {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let (glob, codes) = text
            .rsplit_once(':')
            .filter(|(glob, _)| !glob.trim().is_empty())
            .ok_or("write a pattern, a colon and codes, such as `old/*.toml:SSIS022`")?;
        let glob = glob.replace('\\', "/");
        let glob = glob.strip_prefix("./").unwrap_or(&glob);
        if glob.matches('{').count() > MAX_GLOB_BRACES {
            return Err(format!("a pattern has at most {MAX_GLOB_BRACES} pairs of braces"));
        }
        let files = GlobBuilder::new(glob)
            .literal_separator(true)
            .case_insensitive(true)
            .build()
            .and_then(wildcards::compile_glob)
            .map_err(|error| error.to_string())?;
        let codes = codes
            .split(',')
            .map(|code| code.parse::<RuleCodePrefix>().map_err(|why| format!("`{}`: {why}", code.trim())));
        Ok(PerFileIgnore {
            glob: files,
            matches_name_only: !glob.contains('/'),
            rule_code_prefixes: codes.collect::<Result<_, _>>()?,
        })
    }
}
