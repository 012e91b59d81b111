//! The estates and options that are embedded in a plan file. The commands `apply` and `gate` rebuild the plan
//! from them, so that they need not trust the rest of the file.

use callboard_validator::change::{ClusterDescription, ESTATE_FILE, PlanRules, Refusal};
use callboard_validator::check;
use callboard_validator::document::secrets;
use callboard_validator::files::MemoryFiles;
use callboard_validator::import::is_from_answers;
use callboard_validator::source::text::{Encoding, decode, encode};

use crate::json::plan::decisions::DecisionsV1;
use crate::json::plan::{EmbeddedEstateV1, PlanInputsV1};
use crate::plan::planner::series::GroupOrder;
use crate::plan::planner::{self, Plan, PlanGoal};

const UTF_16_MARKER: &str = "\u{feff}";

impl EmbeddedEstateV1 {
    pub(crate) fn from_cluster_description(description: &ClusterDescription) -> EmbeddedEstateV1 {
        EmbeddedEstateV1::from_files(description.files())
    }

    pub(crate) fn from_files(files: MemoryFiles) -> EmbeddedEstateV1 {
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

    pub(crate) fn to_memory_files(&self) -> MemoryFiles {
        let bytes = |text: &str| match text.strip_prefix(UTF_16_MARKER) {
            Some(text) => encode(text, Encoding::Utf16Le),
            // Without a mark, this format is Windows-1252.
            None if text.starts_with("REGEDIT4") && !text.is_ascii() => encode(text, Encoding::Utf8Bom),
            None => text.into(),
        };
        MemoryFiles(self.0.iter().map(|(name, text)| (name.clone(), bytes(text))).collect())
    }

    fn to_cluster_description(&self) -> Result<ClusterDescription, Refusal> {
        let files = self.to_memory_files();
        check::estate(&files, ESTATE_FILE)
            .estate
            .and_then(|_| ClusterDescription::read(&files, ESTATE_FILE))
            .ok_or_else(|| Refusal("an estate of the plan cannot be simulated".to_owned()))
    }
}

impl PlanInputsV1 {
    /// Returns the caution for the files of a plan whose cluster was described, and not imported.
    pub(crate) fn placeholder_notice(&self) -> Option<String> {
        let notice = "This plan rests on answers to 'callboard new', and the names that were not given there are \
                      placeholders, so apply.ps1 refuses to run. Import the real cluster and plan again, or follow \
                      checklist.md by hand with the real names.";
        is_from_answers(&self.current.to_memory_files(), ESTATE_FILE).then(|| notice.to_owned())
    }

    /// Returns the inputs of a patch night that is only rehearsed, and so needs no update and no time.
    pub(crate) fn for_patch_night(current: &ClusterDescription) -> PlanInputsV1 {
        PlanInputsV1 {
            current: EmbeddedEstateV1::from_cluster_description(current),
            desired: None,
            renames: Vec::new(),
            update: None,
            since: None,
            overridden: None,
            unchecked: false,
            problems: None,
            sets_modes_by_node: true,
            orders_groups_by_work: GroupOrder::for_new_plan(current) == GroupOrder::ByWork,
            has_defaults_of_2022: false,
            dr_test: None,
            scenarios: Vec::new(),
            keeps_unread: false,
            copies_packages: false,
            copies_from_all_nodes: false,
            renews_checkpoints: false,
            accounts_for_edits: false,
            accounts_for_stores: true,
            checks_each_step: true,
            fails_stopped_primaries: true,
            makes_repairs: false,
            ssis: None,
            decisions: DecisionsV1::default(),
        }
    }

    /// Returns the inputs of a change to a desired estate that callboard has derived.
    pub(crate) fn for_change(current: &ClusterDescription, desired: &ClusterDescription) -> PlanInputsV1 {
        PlanInputsV1 {
            desired: Some(EmbeddedEstateV1::from_cluster_description(
                &desired.without_unneeded_secrets(current),
            )),
            sets_modes_by_node: false,
            has_defaults_of_2022: true,
            keeps_unread: true,
            copies_packages: desired.has_ssis(),
            copies_from_all_nodes: desired.has_ssis(),
            renews_checkpoints: desired.has_ssis(),
            ..PlanInputsV1::for_patch_night(&current.without_unneeded_secrets(desired))
        }
    }

    /// Returns whether a user wrote the desired estate.
    pub(crate) fn is_edited(&self) -> bool {
        self.desired.is_some() && self.problems.is_none() && self.ssis.is_none()
    }

    /// Says how to derive the desired estate again; `None` unless callboard has derived it.
    pub(crate) fn advise_fresh_plan(&self) -> Option<String> {
        let change = self.problems.as_ref().map(|_| "fix").or(self.ssis.as_ref().map(|_| "ssis"))?;
        Some(format!("make a new plan with `--change {change}`, from a fresh export"))
    }

    pub(crate) fn desires_ssis(&self) -> bool {
        self.desired
            .as_ref()
            .is_some_and(|estate| estate.to_cluster_description().is_ok_and(|one| one.has_ssis()))
    }

    /// Builds and simulates the change plan again from the estates that are embedded in the plan file.
    pub(crate) fn rebuild_plan(&self) -> Result<Plan, Refusal> {
        let goal = match (&self.desired, &self.dr_test) {
            (None, Some(test)) => PlanGoal::TestDr { to: test.to.clone(), roles: test.roles.clone() },
            (Some(desired), _) => PlanGoal::ReachDesiredEstate {
                desired: self.describe(desired)?,
                renames: self.renames.clone(),
                is_edited: self.is_edited(),
                is_fix: self.problems.is_some(),
                makes_repairs: self.makes_repairs,
                copies_packages: self.copies_packages,
            },
            (None, None) => PlanGoal::PatchNodes {
                can_be_removed: self.update.is_some(),
                sets_modes_by_node: self.sets_modes_by_node,
                needs_replicas: !self.unchecked,
            },
        };
        let order = if self.orders_groups_by_work { GroupOrder::ByWork } else { GroupOrder::OneByOne };
        planner::build_plan(self.describe(&self.current)?, &goal, order)
    }

    /// Whether one of the embedded files has a value that may hold a password.
    pub(crate) fn quotes_secret(&self) -> bool {
        let scenarios = self.scenarios.iter().map(|one| &one.files);
        let all = [&self.current].into_iter().chain(&self.desired).chain(scenarios);
        let mut files = all.flat_map(|one| one.to_memory_files().0.into_values());
        files.any(|bytes| decode(bytes).is_ok_and(|file| secrets::mask(&file.text) != file.text))
    }

    fn describe(&self, estate: &EmbeddedEstateV1) -> Result<ClusterDescription, Refusal> {
        Ok(estate.to_cluster_description()?.with_rules(self.rules()))
    }

    fn rules(&self) -> PlanRules {
        // A patch and a DR test compare no settings, so they have never stored the first two flags.
        PlanRules {
            has_defaults_of_2022: self.has_defaults_of_2022 || self.desired.is_none(),
            keeps_unread: self.keeps_unread || self.desired.is_none(),
            copies_from_all_nodes: self.copies_from_all_nodes,
            renews_checkpoints: self.renews_checkpoints,
            accounts_for_edits: self.accounts_for_edits,
            accounts_for_stores: self.accounts_for_stores,
            checks_each_step: self.checks_each_step,
            fails_stopped_primaries: self.fails_stopped_primaries,
        }
    }
}
