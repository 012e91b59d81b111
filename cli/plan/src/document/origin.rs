//! The estates and options that are embedded in a plan file. The commands `apply` and `gate` rebuild the plan
//! from them, so that they need not trust the rest of the file.

use callboard_validator::change::{ClusterDescription, ESTATE_FILE, Refusal};
use callboard_validator::check;
use callboard_validator::document::secrets;
use callboard_validator::files::MemoryFiles;
use callboard_validator::finding::Severity;
use callboard_validator::import::is_from_answers;
use callboard_validator::source::text::{Encoding, decode, encode};

use crate::file::decisions::DecisionsV1;
use crate::file::{EmbeddedEstateV1, PlanInputsV1, PlanTraitsV1};
use crate::planner::series::GroupOrder;
use crate::planner::{self, Plan, PlanGoal};

const UTF_16_MARKER: &str = "\u{feff}";

impl EmbeddedEstateV1 {
    pub fn from_cluster_description(description: &ClusterDescription) -> EmbeddedEstateV1 {
        EmbeddedEstateV1::from_files(description.files())
    }

    pub fn from_files(files: MemoryFiles) -> EmbeddedEstateV1 {
        EmbeddedEstateV1(
            files
                .0
                .into_iter()
                .filter_map(|(name, bytes)| {
                    let file = decode(bytes).ok()?;
                    Some((
                        name,
                        format!(
                            "{}{}",
                            if file.encoding == Encoding::Utf16Le { UTF_16_MARKER } else { "" },
                            file.text
                        ),
                    ))
                })
                .collect(),
        )
    }

    pub fn to_memory_files(&self) -> MemoryFiles {
        let bytes = |text: &str| match text.strip_prefix(UTF_16_MARKER) {
            Some(text) => encode(text, Encoding::Utf16Le),
            // Without a mark, this format is Windows-1252.
            None if text.starts_with("REGEDIT4") && !text.is_ascii() => encode(text, Encoding::Utf8Bom),
            None => text.into(),
        };
        MemoryFiles(self.0.iter().map(|(name, text)| (name.clone(), bytes(text))).collect())
    }

    pub fn to_cluster_description(&self) -> Result<ClusterDescription, Refusal> {
        let files = self.to_memory_files();
        let report = check::estate(&files, ESTATE_FILE);
        let description = report.estate.as_ref().and_then(|_| ClusterDescription::read(&files, ESTATE_FILE));

        description.ok_or_else(|| {
            let errors = report.findings.iter().filter(|finding| finding.severity == Severity::Error);
            let cause = errors.min_by_key(|error| !error.code.starts_with("SYN"));
            let cause = cause.map(|error| format!(": {} ({})", error.message, error.code));
            Refusal(format!("an estate of the plan cannot be simulated{}", cause.unwrap_or_default()))
        })
    }
}

impl PlanInputsV1 {
    /// Returns the caution for the files of a plan whose cluster was described, and not imported.
    pub fn placeholder_notice(&self) -> Option<String> {
        let notice = "This plan rests on answers to 'callboard new', and the names that were not given there are \
                      placeholders, so apply.ps1 refuses to run. Import the real cluster and plan again, or follow \
                      checklist.md by hand with the real names.";
        is_from_answers(&self.current.to_memory_files(), ESTATE_FILE).then(|| notice.to_owned())
    }

    /// Returns the inputs of a patch night that is only rehearsed, and so needs no update and no time.
    pub fn for_patch_night(current: &ClusterDescription) -> PlanInputsV1 {
        PlanInputsV1 {
            current: EmbeddedEstateV1::from_cluster_description(current),
            desired: None,
            renames: Vec::new(),
            update: None,
            since: None,
            overridden: None,
            unchecked: false,
            fail_back: false,
            problems: None,
            dr_test: None,
            scenarios: Vec::new(),
            traits: PlanTraitsV1::default(),
            ssis: None,
            decisions: DecisionsV1::default(),
        }
    }

    /// Returns the inputs of a change to a desired estate that callboard has derived.
    pub fn for_change(current: &ClusterDescription, desired: &ClusterDescription) -> PlanInputsV1 {
        PlanInputsV1 {
            desired: Some(EmbeddedEstateV1::from_cluster_description(
                &desired.without_unneeded_secrets(current),
            )),
            ..PlanInputsV1::for_patch_night(&current.without_unneeded_secrets(desired))
        }
    }

    /// Returns whether a user wrote the desired estate.
    pub(crate) fn is_edited(&self) -> bool {
        self.desired.is_some() && self.problems.is_none() && self.ssis.is_none()
    }

    /// Builds and simulates the change plan again from the estates that are embedded in the plan file.
    pub fn rebuild_plan(&self) -> Result<Plan, Refusal> {
        let goal = match (&self.desired, &self.dr_test) {
            (None, Some(test)) => PlanGoal::TestDr { to: test.to.clone(), roles: test.roles.clone() },
            (Some(desired), _) => PlanGoal::ReachDesiredEstate {
                desired: desired.to_cluster_description()?,
                renames: self.renames.clone(),
                is_edited: self.is_edited(),
                is_fix: self.problems.is_some(),
            },
            (None, None) => PlanGoal::PatchNodes {
                can_be_removed: self.update.is_some(),
                needs_replicas: !self.unchecked,
                fails_back: self.fail_back,
            },
        };
        planner::build_plan(self.current.to_cluster_description()?, &goal)
    }

    /// Whether one of the embedded files has a value that may hold a password.
    pub fn quotes_secret(&self) -> bool {
        let scenarios = self.scenarios.iter().map(|one| &one.files);
        let all = [&self.current].into_iter().chain(&self.desired).chain(scenarios);
        let mut files = all.flat_map(|one| one.to_memory_files().0.into_values());
        files.any(|bytes| decode(bytes).is_ok_and(|file| secrets::mask(&file.text) != file.text))
    }
}

impl PlanTraitsV1 {
    pub(super) fn of(plan: &Plan, inputs: &PlanInputsV1) -> PlanTraitsV1 {
        PlanTraitsV1 {
            sets_modes_by_node: plan.is_patch_night(),
            orders_groups_by_work: GroupOrder::choose(plan.initial_cluster.description())
                == GroupOrder::ByWork,
            has_defaults_of_2022: plan.changes_settings(),
            keeps_unread: plan.changes_settings(),
            makes_repairs: plan.is_fix,
            copies_packages: plan.desires_ssis,
            copies_from_all_nodes: plan.desires_ssis,
            renews_checkpoints: plan.desires_ssis,
            accounts_for_edits: inputs.is_edited(),
            accounts_for_stores: true,
            checks_each_step: true,
            fails_stopped_primaries: true,
        }
    }
}
