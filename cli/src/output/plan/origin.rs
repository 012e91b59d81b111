//! All that a plan was made from. `apply` and `gate` make it again, so nothing else in its file has to be believed.

use std::collections::BTreeMap;

use callboard_validator::change::{Description, ESTATE_FILE, Refusal};
use callboard_validator::check;
use callboard_validator::files::MemoryFiles;
use callboard_validator::source::text::{Encoding, decode, encode};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::analysis::plan::{self, Goal, Plan};

/// What the plan was made from.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct OriginV1 {
    pub(crate) current: EstateV1,
    /// Without one, the nodes are updated.
    pub(crate) desired: Option<EstateV1>,
    /// The update that each node gets.
    pub(crate) update: Option<String>,
    /// Without an update: a node is done when it has been restarted after this moment.
    pub(crate) since: Option<String>,
    #[serde(rename = "override")]
    pub(crate) overridden: Option<String>,
}

/// `estate.toml` and its artifacts, by name. The text of a file in UTF-16 begins with U+FEFF.
#[derive(Clone, Serialize, Deserialize, JsonSchema)]
pub(crate) struct EstateV1(BTreeMap<String, String>);

const UTF_16: &str = "\u{feff}";

impl EstateV1 {
    pub(crate) fn of(description: &Description) -> EstateV1 {
        EstateV1(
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
                            if file.encoding == Encoding::Utf16Le { UTF_16 } else { "" },
                            file.text
                        ),
                    ))
                })
                .collect(),
        )
    }

    pub(super) fn files(&self) -> MemoryFiles {
        let bytes = |text: &str| {
            text.strip_prefix(UTF_16).map_or_else(|| text.into(), |text| encode(text, Encoding::Utf16Le))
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
            Some(desired) => Goal::Estate(desired.description()?),
            None => Goal::Patch { can_be_removed: self.update.is_some() },
        };
        plan::plan(self.current.description()?, &goal)
    }
}
