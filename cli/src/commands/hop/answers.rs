//! `hop --answer`: adds the output of questions and checks to the estate, in memory.

use std::collections::BTreeMap;
use std::path::PathBuf;

use callboard_diagnosis::chains::questions::Reply;
use callboard_sim::call_chain::ChainAnswer;
use callboard_sim::model::call::short_host_name;
use callboard_validator::document::keys::Key;
use callboard_validator::files::{FileNameOrigin, Files, OpenFile, resolve};
use callboard_validator::import::{self, ChainQuestion, ESTATE_FILE_NAME, ImportError, Options};
use callboard_validator::source::today::Today;

use crate::disk::{DiskFiles, portable_file_name};
use crate::error::Error;
use crate::inputs;
use crate::io::Io;
use crate::json::chains::ChainV1;
use crate::json::chains::edits::EstateEditV1;

#[derive(Default)]
pub(super) struct Answers {
    pub(super) files: Vec<String>,
    pub(super) replies: Vec<Reply>,
    /// What the import has to say about the newest answer. The user has seen the remarks on the others.
    pub(super) remarks: Vec<String>,
    /// The hosts that the answers about the directory have searched for.
    searched_hosts: Vec<String>,
    /// For each logon check, its number in the user's file, unless only an answer has it.
    check_numbers: Vec<Option<usize>>,
}

impl Answers {
    /// Makes the edits of logon checks fit the user's file, which lacks the checks of the answers.
    pub(super) fn renumber_edits(&self, chain: &mut ChainV1) {
        let is_check = |edit: &EstateEditV1| edit.table == Key::LogonChecks.name();
        for fix in chain.fixes.iter_mut().chain(&mut chain.kerberos_fix).filter(|_| !self.files.is_empty()) {
            for edit in fix.edits.iter_mut().filter(|edit| is_check(edit)) {
                edit.number = edit.number.and_then(|number| *self.check_numbers.get(number - 1)?);
            }
            fix.edits.retain(|edit| !is_check(edit) || edit.number.is_some());
        }
    }

    /// Leaves the question about the directory open if it was answered only for servers of other chains.
    pub(super) fn set_aside_other_servers(&mut self, chains: &[ChainAnswer]) {
        let Some(other) = self.searched_hosts.first() else { return };
        if chains.is_empty()
            || self.searched_hosts.iter().any(|host| chains.iter().any(|chain| calls(chain, host)))
        {
            return;
        }
        self.replies.retain(|reply| *reply != Reply::To(ChainQuestion::Directory));
        self.remarks.insert(0, format!("the answer from the directory is about other servers, such as {other}, so its question stays open"));
    }
}

fn calls(chain: &ChainAnswer, host: &str) -> bool {
    let mut names =
        (0..chain.route.legs.len()).map(|hop| chain.route.endpoint(hop, &chain.role_placement).full_name());
    names.any(|name| short_host_name(&name).eq_ignore_ascii_case(short_host_name(host)))
}

/// Reads the answers in order. From then on, `io` reads the estate with their facts.
pub(super) fn apply(paths: &[PathBuf], estate: &str, io: &mut Io<'_>) -> Result<Answers, Error> {
    let mut answers = Answers::default();
    if paths.is_empty() {
        return Ok(answers);
    }
    io.cache_standard_input();
    let mut folder = BTreeMap::from([(ESTATE_FILE_NAME.to_owned(), inputs::read_file_bytes(estate, io)?)]);
    let own_checks = check_subjects(&inputs::read_text(estate, FileNameOrigin::Typed, io)?);
    let mut merged = Vec::new();
    for name in paths.iter().map(|path| portable_file_name(path)) {
        let text = inputs::read_text(&name, FileNameOrigin::Typed, io)?;
        if text.trim().is_empty() {
            answers.replies.push(Reply::Empty);
            answers.remarks.clear();
        } else {
            match merge(&name, estate, &mut folder, io.files.as_ref()) {
                Ok(remarks) => {
                    answers.remarks = remarks;
                    merged.push(name.clone());
                }
                // A check that could not run decides nothing, but the earlier answers still count.
                Err(error) => answers.remarks = import::why_checks_prove_nothing(&text).ok_or(error)?,
            }
            let hosts = ChainQuestion::searched_hosts(&text);
            for question in ChainQuestion::all_answered_by(&text) {
                let is_collected = question == ChainQuestion::Directory && hosts.is_empty();
                answers.replies.push(if is_collected { Reply::Collected } else { Reply::To(question) });
            }
            answers.searched_hosts.extend(hosts);
        }
        answers.files.push(name);
    }
    // The search of the directory also covers the SPN with a port that only a later answer gives.
    let has_search = !answers.searched_hosts.is_empty() || answers.replies.contains(&Reply::Collected);
    if has_search && answers.replies.len() > 1 {
        for name in &merged {
            merge(name, estate, &mut folder, io.files.as_ref())?;
        }
    }
    let others = std::mem::replace(&mut io.files, Box::new(DiskFiles));
    let bytes = folder.remove(ESTATE_FILE_NAME).unwrap_or_default();
    let number_in_file = |subject| own_checks.iter().position(|own| *own == subject).map(|at| at + 1);
    answers.check_numbers =
        check_subjects(&String::from_utf8_lossy(&bytes)).into_iter().map(number_in_file).collect();
    io.files = Box::new(WithAnswers { estate: estate.to_owned(), bytes, others });
    Ok(answers)
}

/// Lists what each logon check of an estate is about.
fn check_subjects(estate: &str) -> Vec<[Option<String>; 4]> {
    let document: toml::Table = estate.parse().unwrap_or_default();
    let checks = document.get(Key::LogonChecks.name()).and_then(toml::Value::as_array);
    let keys = [Key::CheckKind, Key::CheckComputer, Key::CheckTarget, Key::CheckAccount];
    let subject = |check: &toml::Value| keys.map(|key| Some(check.get(key.name())?.as_str()?.to_lowercase()));
    checks.into_iter().flatten().map(subject).collect()
}

/// Imports one answer into `folder`, and returns the remarks on it.
fn merge(
    name: &str,
    estate: &str,
    folder: &mut BTreeMap<String, Vec<u8>>,
    files: &dyn Files,
) -> Result<Vec<String>, Error> {
    let refused = |why: String| Error::Unreadable { name: name.to_owned(), why };
    let read = |wanted: &str| {
        Ok(folder.get(wanted).cloned().or_else(|| files.read_named(&resolve(estate, wanted)).ok()))
    };
    let imported =
        import::import(files, &[(name.to_owned(), FileNameOrigin::Typed)], &Options::default(), &read)
            .map_err(|(ImportError::Unreadable(_, why) | ImportError::Refused(why))| refused(why))?;
    if imported.chain.is_none() && !imported.has_only_accounts {
        return Err(refused("it is not the output of a question or a check; copy all of it, for a check with its command line".to_owned()));
    }
    folder.extend(imported.files.0);
    Ok(imported.notes.findings.into_iter().map(|note| format!("{}: {}", note.place, note.text)).collect())
}

struct WithAnswers<'a> {
    estate: String,
    bytes: Vec<u8>,
    others: Box<dyn Files + 'a>,
}

impl Files for WithAnswers<'_> {
    fn read(&self, name: &str) -> Result<Vec<u8>, String> {
        if name == self.estate { Ok(self.bytes.clone()) } else { self.others.read(name) }
    }

    fn read_named(&self, name: &str) -> Result<Vec<u8>, String> {
        if name == self.estate { self.read(name) } else { self.others.read_named(name) }
    }

    fn open(&self, name: &str, origin: FileNameOrigin) -> Result<OpenFile<'_>, String> {
        if name == self.estate { self.read(name).map(OpenFile::from) } else { self.others.open(name, origin) }
    }

    fn today(&self) -> Option<Today> {
        self.others.today()
    }
}
