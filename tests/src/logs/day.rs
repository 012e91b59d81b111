//! Writes a made-up day of failovers in each kind and form of log.

use proptest::prelude::*;
use proptest::sample::select;

pub const SERVERS: [&str; 2] = ["ORCA", "PIKE"];
pub const GROUP: &str = "St Mary's";
/// The seconds after which a stalled primary logs the loss of its role.
pub const STALL: i64 = 360;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Event {
    Move,
    Reboot,
    CutOff,
    Stall,
}

#[derive(Debug, Clone, Copy)]
pub struct Failover {
    /// The seconds since March 2026 began, in UTC.
    pub at: i64,
    pub event: Event,
    pub from: usize,
    pub to: usize,
}

#[derive(Debug, Clone)]
pub struct Day {
    start: i64,
    /// The minutes by which each server is ahead of UTC.
    zones: [i64; 2],
    pub failovers: Vec<Failover>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    ErrorLog,
    ErrorLogList,
    ErrorLogCsv,
    ApplicationLog,
    HealthXml,
    HealthGrid,
    HealthList,
    ClusterLog,
    LocalClusterLog,
    EventViewer,
    EventsXml,
}

pub const ERROR_LOGS: &[Form] = &[Form::ErrorLog, Form::ErrorLogList, Form::ErrorLogCsv];
pub const OTHER_LOGS: &[Form] = &[
    Form::ApplicationLog,
    Form::HealthXml,
    Form::HealthGrid,
    Form::HealthList,
    Form::ClusterLog,
    Form::LocalClusterLog,
    Form::EventViewer,
    Form::EventsXml,
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Region {
    Iso,
    American,
    British,
    German,
}

#[derive(Debug, Clone, Copy)]
pub struct Log {
    pub server: usize,
    pub form: Form,
    pub region: Region,
    pub is_translated: bool,
    states_offset: bool,
    /// The failover around which a log of the cluster was cut out.
    piece: Option<usize>,
}

pub fn days() -> impl Strategy<Value = Day> {
    let zone = || select(vec![0, 60, 60, -300, -420, 330, 540]);
    // Whole hours between failovers let logs meet at a wrong offset.
    let pause = prop_oneof![3 => 600..14_000_i64, 1 => Just(3_600)];
    let events = prop::collection::vec(
        (select(vec![Event::Move, Event::Reboot, Event::CutOff, Event::Stall]), pause),
        1..7,
    );
    (2..20_i64, zone(), prop::option::of(zone()), events).prop_map(|(day, zone, other, events)| {
        let start = day * 86_400;
        let mut at = start + 777;
        let failovers = events.into_iter().enumerate().map(|(number, (event, pause))| {
            at += pause;
            Failover { at, event, from: number % 2, to: 1 - number % 2 }
        });
        Day { start, zones: [zone, other.unwrap_or(zone)], failovers: failovers.collect() }
    })
}

pub fn logs(server: impl Strategy<Value = usize>, forms: &'static [Form]) -> impl Strategy<Value = Log> {
    let region = select(vec![Region::Iso, Region::American, Region::British, Region::German]);
    (server, select(forms), region, any::<bool>(), any::<bool>(), prop::option::of(0..6_usize)).prop_map(
        |(server, form, region, is_translated, states_offset, piece)| Log {
            server,
            form,
            region,
            is_translated,
            states_offset,
            piece,
        },
    )
}

/// A message of SQL Server, with its event id.
enum Message {
    State(&'static str, &'static str, &'static str),
    Text(u32, String),
    Untranslated(String),
}

fn stamp(time: i64, region: Region) -> String {
    let day = 1 + time / 86_400;
    let hour = time / 3_600 % 24;
    let rest = format!("{:02}:{:02}", time / 60 % 60, time % 60);
    match region {
        Region::Iso => format!("2026-03-{day:02} {hour:02}:{rest}"),
        Region::American => {
            format!("3/{day}/2026 {}:{rest} {}", (hour + 11) % 12 + 1, if hour < 12 { "AM" } else { "PM" })
        }
        Region::British => format!("{day:02}/03/2026 {hour:02}:{rest}"),
        Region::German => format!("{day:02}.03.2026 {hour:02}:{rest}"),
    }
}

impl Log {
    pub fn path(&self, number: usize) -> String {
        let file = if self.form == Form::ErrorLog { "ERRORLOG".to_owned() } else { format!("{number}.txt") };
        format!("{}/{file}", SERVERS[self.server])
    }

    /// Returns the minutes by which its times are ahead of UTC.
    pub fn offset(&self, day: &Day) -> i64 {
        let is_utc = matches!(
            self.form,
            Form::HealthXml | Form::HealthGrid | Form::HealthList | Form::ClusterLog | Form::EventsXml
        );
        if is_utc { 0 } else { day.zones[self.server] }
    }

    /// Replaces each word by one that no language has. Names, numbers and abbreviations stay.
    fn words(&self, text: &str) -> String {
        let word = |word: &str| {
            if self.is_translated && !word.contains('\'') && word.contains(char::is_lowercase) {
                word.replace(['a', 'e', 'i', 'o', 'u', 'y'], "ø")
            } else {
                word.to_owned()
            }
        };
        Vec::from_iter(text.split(' ').map(word)).join(" ")
    }

    pub fn write(&self, day: &Day) -> String {
        let offset = self.offset(day) * 60;
        let mut text = self.heading(day);
        if matches!(self.form, Form::ClusterLog | Form::LocalClusterLog | Form::EventViewer | Form::EventsXml)
        {
            let shown = match self.piece {
                Some(piece) => std::slice::from_ref(&day.failovers[piece % day.failovers.len()]),
                None => &day.failovers,
            };
            text.extend(shown.iter().map(|one| self.cluster_records(one, one.at + offset)));
        } else {
            text.extend(self.messages(day).iter().map(|(at, message)| self.sql_record(at + offset, message)));
        }
        text
    }

    fn heading(&self, day: &Day) -> String {
        match self.form {
            Form::ErrorLogCsv => "\"SqlInstance\",\"LogDate\",\"Source\",\"Text\"\n".to_owned(),
            Form::HealthGrid => {
                "timestamp\tavailability_group_name\tprevious_state\tcurrent_state\n".to_owned()
            }
            Form::ApplicationLog | Form::EventViewer => {
                self.words("Level,Date and Time,Source,Event ID,Task Category\n")
            }
            Form::ClusterLog | Form::LocalClusterLog if self.states_offset => format!(
                "[=== Cluster ===]\n\nthe time zone offset of this machine is {} minutes\nThe logs were generated using {}.\n",
                -day.zones[self.server],
                if self.form == Form::ClusterLog { "Coordinated Universal Time (UTC)" } else { "local time" }
            ),
            _ => String::new(),
        }
    }

    fn start(&self, day: &Day, at: i64) -> Vec<(i64, Message)> {
        let zone = day.zones[self.server];
        let mut messages = vec![(
            at,
            Message::Untranslated("Microsoft SQL Server 2019 (RTM) - 15.0.2000.5 (X64)".to_owned()),
        )];
        if self.states_offset {
            messages.push((
                at,
                Message::Text(49_916, format!("UTC adjustment: {}:{:02}", zone / 60, zone.abs() % 60)),
            ));
        }
        messages.push((at + 1, Message::Text(17_663, format!("Server name is '{}'.", SERVERS[self.server]))));
        messages.push((at + 2, Message::State("NOT_AVAILABLE", "RESOLVING_NORMAL", "it is starting up")));
        messages
    }

    fn messages(&self, day: &Day) -> Vec<(i64, Message)> {
        const PRIMARY: Message = Message::State("PRIMARY_PENDING", "PRIMARY_NORMAL", "it is online");
        const SECONDARY: Message =
            Message::State("RESOLVING_NORMAL", "SECONDARY_NORMAL", "the state has changed");
        const OFFLINE: &str = "the availability group is going offline";
        let leaves = |why| Message::State("PRIMARY_NORMAL", "RESOLVING_NORMAL", why);
        let no_quorum = || Message::Text(41_092, "The local (WSFC) node has lost quorum.".to_owned());
        let mut all = self.start(day, day.start + 200 * self.server as i64);
        all.push(if self.server == 0 { (day.start + 9, PRIMARY) } else { (day.start + 209, SECONDARY) });
        for &Failover { at, event, to, .. } in &day.failovers {
            match event {
                _ if to == self.server => {
                    let state =
                        if event == Event::Move { "RESOLVING_PENDING_FAILOVER" } else { "RESOLVING_NORMAL" };
                    all.extend([
                        (at, Message::State("SECONDARY_NORMAL", state, "the state has changed")),
                        (at + 4, PRIMARY),
                    ]);
                }
                Event::Move => all.extend([(at, leaves(OFFLINE)), (at + 6, SECONDARY)]),
                Event::CutOff => all.extend([
                    (at + 1, no_quorum()),
                    (at + 2, leaves("it has no quorum")),
                    (at + 50, SECONDARY),
                ]),
                Event::Stall => all.extend([
                    (at + STALL, Message::Text(19_407, "Error: 19407, Severity: 16, State: 1.".to_owned())),
                    (at + STALL, leaves("the lease has expired")),
                    (at + STALL + 5, SECONDARY),
                ]),
                Event::Reboot => {
                    let shutdown = Message::Text(
                        17_147,
                        "SQL Server is terminating because of a system shutdown.".to_owned(),
                    );
                    all.extend([
                        (at, leaves(OFFLINE)),
                        (at + 1, no_quorum()),
                        (at + 9, shutdown),
                        (at + 12, no_quorum()),
                    ]);
                    all.extend(self.start(day, at + 90));
                    all.push((at + 99, SECONDARY));
                }
            }
        }
        all
    }

    fn sql_record(&self, at: i64, message: &Message) -> String {
        let server = SERVERS[self.server];
        let iso = stamp(at, Region::Iso);
        let time = stamp(at, self.region);
        let (id, text) = match message {
            Message::State(from, to, why) => (19_406, self.words(&format!("The state of the local availability replica in availability group '{GROUP}' has changed from '{from}' to '{to}'. The state changed because {why}."))),
            Message::Text(id, text) => (*id, self.words(text)),
            Message::Untranslated(text) => (17_069, text.clone()),
        };
        match (self.form, message) {
            (Form::ErrorLog, _) => format!("{iso}.25 {:12}{text}\n", self.words("Server")),
            (Form::ErrorLogCsv, _) => format!("\"{server}\",\"{time}\",\"spid9s\",\"{text}\"\n"),
            (Form::ErrorLogList, _) => {
                let wrapped = text.replace(" '", "\n               '");
                format!(
                    "InstanceName : MSSQLSERVER\nSqlInstance  : {server}\nLogDate      : {time}\nSource       : spid9s\nText         : {wrapped}\n\n"
                )
            }
            (Form::ApplicationLog, _) => {
                format!("{},{time},MSSQLSERVER,{id},Server,\"{text}\"\n", self.words("Information"))
            }
            (Form::HealthGrid, Message::State(from, to, _)) => format!("{iso}.250\t{GROUP}\t{from}\t{to}\n"),
            (Form::HealthList, Message::State(from, to, _)) => format!(
                "Name      : availability_replica_state_change\nTimestamp : {time} +00:00\nFields    : {{[previous_state, {from}], [current_state, {to}],\n            [availability_group_name, {GROUP}]...}}\n\n"
            ),
            (Form::HealthXml, Message::State(from, to, _)) => {
                let values = [
                    ("previous_state", *from),
                    ("current_state", to),
                    ("availability_group_name", GROUP),
                    ("availability_replica_name", server),
                ];
                let data = values.map(|(name, value)| {
                    format!("<data name=\"{name}\"><value><![CDATA[{value}]]></value></data>")
                });
                format!(
                    "<event name=\"availability_replica_state_change\" timestamp=\"{}.250Z\">{}</event>\n",
                    iso.replace(' ', "T"),
                    data.concat()
                )
            }
            _ => String::new(),
        }
    }

    fn cluster_records(&self, failover: &Failover, at: i64) -> String {
        let [from, to] = [failover.from, failover.to].map(|server| SERVERS[server]);
        let kind = if matches!(failover.event, Event::Move | Event::Reboot) { "Manual" } else { "Failover" };
        let loss = (
            at - 1,
            1_135,
            format!("Cluster node '{from}' was removed from the active failover cluster membership."),
        );
        let moved = if matches!(self.form, Form::EventViewer | Form::EventsXml) {
            format!("Clustered role '{GROUP}' is moving from cluster node '{from}' to cluster node '{to}'.")
        } else {
            format!(
                "[RCM] move of group {GROUP} from {from}(1) to {to}(2) of type MoveType::{kind} is about to succeed"
            )
        };
        let records =
            [loss, (at + 2, 1_641, moved)].into_iter().skip(usize::from(failover.event != Event::CutOff));
        String::from_iter(records.map(|(at, id, text)| {
            let iso = stamp(at, Region::Iso);
            let source = "Microsoft-Windows-FailoverClustering";
            match self.form {
                Form::EventViewer => format!("{},{},{source},{id},None,{}\n", self.words("Critical"), stamp(at, self.region), self.words(&text)),
                Form::EventsXml => format!("<Event><Provider Name='{source}'/><EventID>{id}</EventID><TimeCreated SystemTime='{}Z'/><Message>{}</Message></Event>\n", iso.replace(' ', "T"), self.words(&text)),
                _ => format!("00000a10.00000b20::{}.100 INFO  {text}\n", iso.replace('-', "/").replace(' ', "-")),
            }
        }))
    }
}
