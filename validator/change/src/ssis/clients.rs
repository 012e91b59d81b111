//! The server name that clients of SSIS use while a plan gives SSIS another one.

use callboard_check::words::names::same_name;
use callboard_sim::decisions::served::uses_other_name;
use callboard_sim::model::client::{Client, NameTarget};
use callboard_sim::model::estate::Estate;
use serde_json::Value as Json;

use crate::object::text_or_empty;
use crate::{Key, Kind, LiveCluster, Refusal};

/// A stated client that reaches SSIS by another server name after a plan.
#[doc(hidden)]
pub struct Redirection {
    pub client: String,
    pub from: String,
    pub to: String,
}

#[doc(hidden)]
impl LiveCluster {
    pub fn redirections(&self, desired: &LiveCluster) -> Vec<Redirection> {
        self.estate().clients.iter().filter_map(|client| redirection(client, desired.estate())).collect()
    }

    /// Lets the redirected clients follow SSIS from step to step, if they use its name today. No step changes a client,
    /// so they would otherwise keep asking a server that SSIS has left.
    pub fn with_clients_following_ssis(self, redirections: &[Redirection]) -> Result<LiveCluster, Refusal> {
        if redirections.is_empty() || self.estate().intended.is_empty() {
            return Ok(self);
        }

        let mut description = self.description().clone();
        let tables = description.table_mut(Kind::Estate, "")[Key::Clients].as_array_mut();
        for table in tables.into_iter().flatten() {
            if redirections.iter().any(|one| one.client == text_or_empty(&table["name"])) {
                table[Key::ConnectsTo] = Json::Null;
            }
        }

        let following = LiveCluster::new(description, self.addable_objects().clone())?;
        let is_same_today = servers(following.estate()).eq(servers(self.estate()));
        Ok(if is_same_today { following } else { self })
    }
}

fn redirection(client: &Client, desired: &Estate) -> Option<Redirection> {
    let later = desired.clients.find(|one| one.name == client.name && !one.is_assumed)?;
    let (from, to) = (&client.connects_to.as_ref()?.name, &desired.clients[later].connects_to.as_ref()?.name);
    let is_redirected = !same_name(from, to) && !uses_other_name(desired, later);
    is_redirected.then(|| Redirection { client: client.name.clone(), from: from.clone(), to: to.clone() })
}

fn servers(estate: &Estate) -> impl Iterator<Item = Option<NameTarget>> {
    estate.clients.iter().map(|client| client.connects_to.as_ref().map(|server| server.target))
}
