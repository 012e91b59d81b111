//! `CREATE`, `ALTER` and `DROP AVAILABILITY GROUP`.

use std::net::{Ipv4Addr, Ipv6Addr};

use callboard_check::words::group_options::{OptionName, Scope};

use super::{Parsed, Parser};
use crate::statement::{
    GroupAction, GroupDefinition, ListenerAddress, ListenerDefinition, ReplicaDefinition, Setting, Statement,
};

/// The actions that are only keywords.
const PLAIN_ACTIONS: [(&str, GroupAction); 5] = [
    ("GRANT CREATE ANY DATABASE", GroupAction::GrantCreateAnyDatabase),
    ("DENY CREATE ANY DATABASE", GroupAction::DenyCreateAnyDatabase),
    ("FAILOVER", GroupAction::Failover),
    ("FORCE_FAILOVER_ALLOW_DATA_LOSS", GroupAction::ForceFailover),
    ("OFFLINE", GroupAction::Offline),
];

impl Parser<'_> {
    pub(super) fn group_statement(&mut self) -> Parsed<Option<Statement>> {
        Ok(Some(if self.eat("CREATE AVAILABILITY GROUP") {
            Statement::CreateGroup(self.group_definition()?)
        } else if self.eat("ALTER AVAILABILITY GROUP") {
            Statement::AlterGroup { group: self.identifier()?, action: self.group_action()? }
        } else if self.eat("DROP AVAILABILITY GROUP") {
            Statement::DropGroup(self.identifier()?)
        } else {
            return Ok(None);
        }))
    }

    fn group_definition(&mut self) -> Parsed<GroupDefinition> {
        let name = self.identifier()?;
        let options = if self.eat("WITH") { self.options(Scope::Group)? } else { Vec::new() };
        if self.eat("AVAILABILITY GROUP ON") {
            let replicas = self.list(Self::replica)?;
            return Ok(GroupDefinition { name, options, databases: Vec::new(), replicas, listener: None });
        }
        self.expect("FOR")?;
        let databases = if self.eat("DATABASE") { self.list(Self::identifier)? } else { Vec::new() };
        self.expect("REPLICA ON")?;
        let replicas = self.list(Self::new_replica)?;
        let listener = self.eat("LISTENER").then(|| self.listener()).transpose()?;
        Ok(GroupDefinition { name, options, databases, replicas, listener })
    }

    fn group_action(&mut self) -> Parsed<GroupAction> {
        if let Some((_, action)) = PLAIN_ACTIONS.into_iter().find(|(words, _)| self.eat(words)) {
            return Ok(action);
        }
        Ok(if self.sees("JOIN AVAILABILITY") || self.sees("MODIFY AVAILABILITY") || self.sees("SET ( ROLE") {
            return Err(self.unsupported("changes of a distributed availability group"));
        } else if self.eat("JOIN") {
            if self.eat("WITH") {
                self.options(Scope::Group)?;
            }
            GroupAction::Join
        } else if self.eat("SET") {
            GroupAction::Set(self.options(Scope::Group)?)
        } else if self.eat("ADD DATABASE") {
            GroupAction::AddDatabase(self.list(Self::identifier)?)
        } else if self.eat("REMOVE DATABASE") {
            GroupAction::RemoveDatabase(self.list(Self::identifier)?)
        } else if self.eat("ADD REPLICA ON") {
            GroupAction::AddReplica(self.list(Self::new_replica)?)
        } else if self.eat("MODIFY REPLICA ON") {
            GroupAction::ModifyReplica(self.replica()?)
        } else if self.eat("REMOVE REPLICA ON") {
            GroupAction::RemoveReplica(self.list(Self::quoted_name)?)
        } else if self.eat("ADD LISTENER") {
            GroupAction::AddListener(self.listener()?)
        } else if self.eat("MODIFY LISTENER") {
            let listener = self.quoted_name()?;
            self.in_parentheses(|parser| parser.listener_change(listener))?
        } else if self.eat("RESTART LISTENER") {
            GroupAction::RestartListener(self.quoted_name()?)
        } else if self.eat("REMOVE LISTENER") {
            GroupAction::RemoveListener(self.quoted_name()?)
        } else {
            return Err(self.expected("an action such as `ADD DATABASE` or `MODIFY REPLICA ON`"));
        })
    }

    fn replica(&mut self) -> Parsed<ReplicaDefinition> {
        let server = self.quoted_name()?;
        self.expect("WITH")?;
        Ok(ReplicaDefinition { server, options: self.options(Scope::Replica)? })
    }

    fn new_replica(&mut self) -> Parsed<ReplicaDefinition> {
        let replica = self.replica()?;
        let lacks = |name: &OptionName| Setting::value_of(*name, &replica.options).is_none();
        // A replica with CONFIGURATION_ONLY has no failover mode.
        let failover = replica.availability_mode().map(|_| OptionName::FailoverMode);
        match [OptionName::EndpointUrl, OptionName::AvailabilityMode].into_iter().chain(failover).find(lacks)
        {
            Some(name) => Err(self.error(format!("the replica {} needs {}", replica.server, name.keyword()))),
            None => Ok(replica),
        }
    }

    fn listener(&mut self) -> Parsed<ListenerDefinition> {
        let name = self.quoted_name()?;
        self.in_parentheses(|parser| {
            parser.expect("WITH")?;
            let addresses = if parser.eat("DHCP") {
                parser.eat("ON").then(|| parser.address()).transpose()?;
                Vec::new()
            } else {
                parser.expect("IP")?;
                parser.in_parentheses(|parser| parser.list(Self::address))?
            };
            let port = parser.eat(", PORT").then(|| parser.port()).transpose()?;
            Ok(ListenerDefinition { name, addresses, port })
        })
    }

    fn listener_change(&mut self, listener: String) -> Parsed<GroupAction> {
        if self.eat("ADD IP") {
            Ok(GroupAction::AddListenerAddress { listener, address: self.address()? })
        } else if self.eat("REMOVE IP") {
            Ok(GroupAction::RemoveListenerAddress { listener, address: self.any_address()? })
        } else if self.eat("PORT") {
            Ok(GroupAction::SetListenerPort { listener, port: self.port()? })
        } else {
            Err(self.expected("`ADD IP`, `REMOVE IP` or `PORT`"))
        }
    }

    fn address(&mut self) -> Parsed<ListenerAddress> {
        let found = self.any_address()?;
        match found.mask.is_none() && found.address.parse::<Ipv4Addr>().is_ok() {
            true => Err(self.error(format!("the address {} needs a subnet mask", found.address))),
            false => Ok(found),
        }
    }

    /// Reads an address that may lack its mask.
    fn any_address(&mut self) -> Parsed<ListenerAddress> {
        let (address, mask) = self.in_parentheses(|parser| {
            Ok((parser.quoted_name()?, parser.eat(",").then(|| parser.quoted_name()).transpose()?))
        })?;
        let is_valid = |text: &&String| {
            text.parse::<Ipv4Addr>().is_ok() || mask.is_none() && text.parse::<Ipv6Addr>().is_ok()
        };
        match std::iter::once(&address).chain(&mask).find(|text| !is_valid(text)) {
            Some(text) => Err(self.error(format!("`{text}` is not an IP address"))),
            None => Ok(ListenerAddress { address, mask }),
        }
    }
}
