//! Writes typed values as the keywords that the JSON outputs have for them.

use callboard_sim::call_chain::{ChainVerdict, HopProtocol};
use callboard_sim::clients::RequestVerdict;
use callboard_sim::model::client::Access;
use serde::Serializer;

pub(crate) trait Keyword: Copy {
    fn keyword(self) -> &'static str;
}

pub(super) fn serialize<S: Serializer>(value: &impl Keyword, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(value.keyword())
}

impl Keyword for ChainVerdict {
    fn keyword(self) -> &'static str {
        self.name()
    }
}

impl Keyword for HopProtocol {
    fn keyword(self) -> &'static str {
        self.name()
    }
}

impl Keyword for RequestVerdict {
    fn keyword(self) -> &'static str {
        self.name()
    }
}

impl Keyword for Access {
    fn keyword(self) -> &'static str {
        match self {
            Access::Granted => "granted",
            Access::Denied => "denied",
            Access::NotStated => "not-stated",
        }
    }
}
