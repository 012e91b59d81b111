//! Writes the LOG folders of some servers, two hours ahead of UTC, around one failure.

use std::collections::BTreeMap;
use std::fs;

use crate::callboard;
use serde_json::Value;

use super::xel_writer::{self, Event};

/// The second of the day in UTC from which all times count: 09:30:00 in local time.
pub const FAILURE: i32 = 27_000;
const UTC_OFFSET: i32 = 7_200;
pub const LEASE: &str = "the lease between the local availability replica and WSFC has expired";
pub const OFFLINE: &str = "the availability group is going offline";

pub const STOP: Entry<'_> = Entry::ErrorLog("SQL Server is terminating in response to a 'stop' request.");
pub const SHUTDOWN: Entry<'_> = Entry::ErrorLog("SQL Server is terminating because of a system shutdown.");
pub const N1_REMOVED: Entry<'_> =
    Entry::SystemLog("FailoverClustering", 1135, "Cluster node 'N1' was removed from the active membership.");

/// One entry of a log.
#[derive(Debug, Clone, Copy)]
pub enum Entry<'a> {
    ErrorLog(&'a str),
    ClusterLog(&'a str),
    /// The source, the id and the message.
    SystemLog(&'a str, u32, &'a str),
    /// The values of a row of counters, which is logged after the failure.
    Counters(&'a str),
    /// The session, the event, and its fields as `name:value|name:value`.
    Xel(&'a str, &'a str, &'a str),
}

#[derive(Default)]
pub struct Folder {
    texts: BTreeMap<String, Vec<(i32, String)>>,
    sessions: BTreeMap<String, Vec<Event>>,
}

fn local_time(second: i32) -> String {
    let second = FAILURE + UTC_OFFSET + second;
    format!("{:02}:{:02}:{:02}", second / 3_600, second / 60 % 60, second % 60)
}

impl Folder {
    /// Starts two replicas of Sales, hours before the failure.
    pub fn of_pair(primary: &str, secondary: &str) -> Folder {
        let mut folder = Folder::default();
        for node in [primary, secondary] {
            let name = format!("Server name is '{node}'.");
            for line in ["Microsoft SQL Server 2019 (RTM)", "UTC adjustment: 2:00", &name] {
                folder.add(node, -20_000, Entry::ErrorLog(line));
            }
        }
        folder.takes_over(primary, -19_990);
        folder.state(secondary, -19_990, ["RESOLVING_NORMAL", "SECONDARY_NORMAL"], "it has joined");
        folder
    }

    /// Moves Sales from N1, which gives this reason, to N2.
    pub fn of_failover(because: &str) -> Folder {
        let mut folder = Folder::of_pair("N1", "N2");
        folder.leaves("N1", 0, because).waits("N2", 1).takes_over("N2", 9);
        folder
    }

    pub fn add(&mut self, node: &str, second: i32, entry: Entry<'_>) -> &mut Folder {
        let time = local_time(second);
        let (file, line) = match entry {
            Entry::ErrorLog(text) => ("ERRORLOG", format!("2026-05-12 {time}.00 spid9s      {text}\n")),
            Entry::ClusterLog(text) => {
                ("cluster.log", format!("00000a10.00001b20::2026/05/12-{time}.000 ERR   {text}\n"))
            }
            Entry::SystemLog(source, id, text) => {
                ("system.txt", format!("Error\t2026-05-12 {time}\t{source}\t{id}\tNone\t{text}\n"))
            }
            Entry::Counters(values) => {
                let utc = FAILURE + second;
                let row = format!(
                    "[RES] SQL Server Availability Group: [hadrag] 5/12/2026 {}:{}:{}.0, {values}",
                    utc / 3_600,
                    utc / 60 % 60,
                    utc % 60
                );
                return self.add(node, second.max(0), Entry::ClusterLog(&row));
            }
            Entry::Xel(session, name, fields) => {
                let fields = fields.split('|').filter_map(|field| field.split_once(':'));
                self.sessions.entry(format!("{node}/{session}_0_1.xel")).or_default().push(Event {
                    second: (FAILURE + second).unsigned_abs(),
                    name: name.to_owned(),
                    fields: fields.map(|(label, value)| (label.to_owned(), value.to_owned())).collect(),
                });
                return self;
            }
        };
        self.texts.entry(format!("{node}/{file}")).or_default().push((second, line));
        self
    }

    pub fn state(&mut self, node: &str, second: i32, [from, to]: [&str; 2], because: &str) -> &mut Folder {
        let text = format!(
            "The state of the local availability replica in availability group 'Sales' has changed from '{from}' to '{to}'.  The state changed because {because}."
        );
        self.add(node, second, Entry::ErrorLog(&text))
    }

    pub fn leaves(&mut self, node: &str, second: i32, because: &str) -> &mut Folder {
        self.state(node, second, ["PRIMARY_NORMAL", "RESOLVING_NORMAL"], because)
    }

    pub fn waits(&mut self, node: &str, second: i32) -> &mut Folder {
        self.state(node, second, ["SECONDARY_NORMAL", "RESOLVING_NORMAL"], "the group has changed")
    }

    pub fn takes_over(&mut self, node: &str, second: i32) -> &mut Folder {
        self.state(node, second, ["PRIMARY_PENDING", "PRIMARY_NORMAL"], "the group has changed")
    }

    pub fn follows(&mut self, node: &str, second: i32) -> &mut Folder {
        self.state(node, second, ["RESOLVING_NORMAL", "SECONDARY_NORMAL"], "the group has changed")
    }

    /// Lets a user fail Sales over to a replica that waits. That takes 2 s.
    pub fn is_recovered(&mut self, node: &str, second: i32) -> &mut Folder {
        self.state(
            node,
            second,
            ["RESOLVING_NORMAL", "RESOLVING_PENDING_FAILOVER"],
            "of a user initiated failover",
        )
        .takes_over(node, second + 2)
    }

    pub fn starts(&mut self, node: &str, second: i32) -> &mut Folder {
        self.add(node, second, Entry::ErrorLog("Microsoft SQL Server 2019 (RTM)")).add(
            node,
            second,
            Entry::ErrorLog("Starting up database 'master'."),
        )
    }

    /// Returns the answer of `explain` in JSON.
    pub fn explain(&self, more: &[&str]) -> Value {
        serde_json::from_str(&self.told(&[more, &["--format", "json"]].concat())).unwrap()
    }

    pub fn told(&self, more: &[&str]) -> String {
        let root = crate::scratch::folder();
        let texts = self.texts.iter().map(|(name, lines)| {
            let mut lines = lines.clone();
            lines.sort_by_key(|(second, _)| *second);
            let heading =
                if name.ends_with(".log") { "The logs were generated using local time.\n" } else { "" };
            (name, lines.iter().fold(heading.to_owned(), |text, (_, line)| text + line).into_bytes())
        });
        for (name, bytes) in
            texts.chain(self.sessions.iter().map(|(name, events)| (name, xel_writer::write(events))))
        {
            let path = root.path().join(name);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, bytes).unwrap();
        }
        let said = callboard(&[&["explain", root.path().to_str().unwrap()], more].concat());
        assert_eq!(said.code, 0, "{}", said.err);
        said.out
    }
}

/// Lists one field of each object in a list.
pub fn column<'a>(list: &'a Value, field: &str) -> Vec<&'a str> {
    list.as_array().unwrap().iter().map(|one| one[field].as_str().unwrap()).collect()
}
