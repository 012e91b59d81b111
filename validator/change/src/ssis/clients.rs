//! The server name that clients of SSIS use while a plan gives SSIS another one.

use callboard_check::words::names::folded;
use callboard_sim::decisions::served::uses_other_name;
use callboard_sim::model::client::{Client, NameTarget};
use callboard_sim::model::estate::Estate;
use serde_json::Value as Json;

use crate::object::text_or_empty;
use crate::{Key, Kind, LiveCluster, Refusal};

#[doc(hidden)]
impl LiveCluster {
    /// Lets a client follow SSIS from step to step, if it uses the name of SSIS both today and in `desired`, and these
    /// differ. No step changes a client, so it would otherwise keep asking a server that SSIS has left.
    pub fn with_clients_following_ssis(self, desired: &LiveCluster) -> Result<LiveCluster, Refusal> {
        let followers =
            Vec::from_iter(self.estate().clients.iter().filter(|one| is_sent_on(one, desired.estate())));
        if followers.is_empty() || self.estate().intended.is_empty() {
            return Ok(self);
        }

        let mut description = self.description().clone();
        let tables = description.table_mut(Kind::Estate, "")[Key::Clients].as_array_mut();
        for table in tables.into_iter().flatten() {
            if followers.iter().any(|client| client.name == text_or_empty(&table["name"])) {
                table[Key::ConnectsTo] = Json::Null;
            }
        }

        let following = LiveCluster::new(description, self.addable_objects().clone())?;
        let is_same_today = servers(following.estate()).eq(servers(self.estate()));
        Ok(if is_same_today { following } else { self })
    }
}

/// Returns whether the desired estate sends a client to SSIS by another name.
fn is_sent_on(client: &Client, desired: &Estate) -> bool {
    let name_of = |client: &Client| client.connects_to.as_ref().map(|server| folded(&server.name));
    let later = desired.clients.find(|one| one.name == client.name && !one.is_assumed);
    later.is_some_and(|id| name_of(&desired.clients[id]) != name_of(client) && !uses_other_name(desired, id))
}

fn servers(estate: &Estate) -> impl Iterator<Item = Option<NameTarget>> {
    estate.clients.iter().map(|client| client.connects_to.as_ref().map(|server| server.target))
}
