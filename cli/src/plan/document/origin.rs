//! The inputs embedded in a plan. `apply` and `gate` plan again from them, so that they need not trust the
//! rest of the file.

use callboard_validator::change::{Description, ESTATE_FILE, Refusal};
use callboard_validator::check;
use callboard_validator::files::MemoryFiles;
use callboard_validator::source::text::{Encoding, decode, encode};

use crate::json::plan::{EmbeddedEstateV1, OriginV1};
use crate::plan::planner::{self, Goal, Plan};

const UTF_16_MARKER: &str = "\u{feff}";

impl EmbeddedEstateV1 {
    pub(crate) fn of(description: &Description) -> EmbeddedEstateV1 {
        EmbeddedEstateV1(
            description
                .files()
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

    pub(in crate::plan) fn files(&self) -> MemoryFiles {
        let bytes = |text: &str| {
            text.strip_prefix(UTF_16_MARKER)
                .map_or_else(|| text.into(), |text| encode(text, Encoding::Utf16Le))
        };
        MemoryFiles(self.0.iter().map(|(name, text)| (name.clone(), bytes(text))).collect())
    }

    fn description(&self) -> Result<Description, Refusal> {
        let files = self.files();
        check::estate(&files, ESTATE_FILE)
            .estate
            .and_then(|_| Description::read(&files, ESTATE_FILE))
            .ok_or_else(|| Refusal("an estate of the plan cannot be simulated".to_owned()))
    }
}

impl OriginV1 {
    pub(crate) fn plan(&self) -> Result<Plan, Refusal> {
        let goal = match &self.desired {
            Some(desired) => Goal::Estate { desired: desired.description()?, renames: self.renames.clone() },
            None => Goal::Patch { can_be_removed: self.update.is_some() },
        };
        planner::plan(self.current.description()?, &goal)
    }
}
