//! `explain FOLDER` lists every change of the primary with its servers and its cause, whatever else is in the
//! logs. The logs are written here, in the forms that real ones have.

use std::collections::BTreeSet;
use std::fs;

use callboard_tests::callboard;
use callboard_tests::fuzzing::Target;
use callboard_validator::logs::{Host, LogSet};
use callboard_validator::source::text::{Encoding, encode};
use proptest::prelude::*;
use proptest::sample::select;
use serde_json::Value;

const SERVERS: [&str; 2] = ["ORCA\\A", "PIKE"];
const OFFLINE: &str = "the availability group is going offline";
const LEASE: &str = "the lease between the local availability replica and Windows Server Failover Clustering (WSFC) has expired";
const BY_CLUSTER: &str =
    "the availability group state has changed in Windows Server Failover Clustering (WSFC)";
const NO_QUORUM: &str = "Always On: The availability replica manager is going offline because the local Windows Server Failover Clustering (WSFC) node has lost quorum.";
const SHUTDOWN: &str = "SQL Server is terminating because of a system shutdown.";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Event {
    Move,
    UserFailover,
    Reboot,
    Stop,
    Crash,
    Stall,
    FrozenNode,
    CutOff,
    CutOffWithLease,
    ShortStall,
    SecondaryReboot,
    SecondaryCrash,
    Cycle,
}

use Event::*;

/// Each event, with the cause of the change that it makes.
const EVENTS: [(Event, Option<&str>); 13] = [
    (Move, Some("admin-move")),
    (UserFailover, Some("admin-move")),
    (Reboot, Some("node-stopped")),
    (Stop, Some("sql-stopped")),
    (Crash, Some("crashed")),
    (Stall, Some("lease-expired")),
    (FrozenNode, Some("lease-expired")),
    (CutOff, Some("quorum-lost")),
    (CutOffWithLease, Some("quorum-lost")),
    (ShortStall, Some("lease-expired")),
    (SecondaryReboot, None),
    (SecondaryCrash, None),
    (Cycle, None),
];

/// The error logs of two replicas, and the changes that were written into them.
struct Pair {
    groups: &'static [&'static str],
    /// The hours by which the second server is ahead of UTC, and the seconds by which its clock is wrong.
    clock: (i64, i64),
    /// The files of each server, oldest first.
    files: [Vec<String>; 2],
    now: i64,
    primary: usize,
    /// From, to and cause.
    changes: Vec<(&'static str, &'static str, &'static str)>,
}

impl Pair {
    fn new(groups: &'static [&'static str], clock: (i64, i64)) -> Pair {
        let mut pair =
            Pair { groups, clock, files: Default::default(), now: 86_400, primary: 0, changes: Vec::new() };
        pair.start(0, 0, -60);
        pair.start(1, 0, -60);
        pair.state(
            0,
            9,
            "PRIMARY_PENDING",
            "PRIMARY_NORMAL",
            "the local replica has completed processing Online command",
        );
        pair.rejoin(1, 12);
        pair.now += 3_600;
        pair
    }

    /// Returns the local day of January and time of day, some seconds from now.
    fn local(&self, server: usize, after: i64) -> (i64, String) {
        let time = self.now + after + if server == 1 { self.clock.0 * 3_600 + self.clock.1 } else { 0 };
        (1 + time / 86_400, format!("{:02}:{:02}:{:02}", time / 3_600 % 24, time / 60 % 60, time % 60))
    }

    fn log(&mut self, server: usize, after: i64, text: &str) {
        let (day, time) = self.local(server, after);
        *self.files[server].last_mut().unwrap() +=
            &format!("2026-01-{day:02} {time}.25 spid9s      {text}\n");
    }

    fn state(&mut self, server: usize, after: i64, from: &str, to: &str, why: &str) {
        for group in self.groups {
            let change = format!("in availability group '{group}' has changed from '{from}' to '{to}'");
            self.log(
                server,
                after,
                &format!(
                    "The state of the local availability replica {change}.  The state changed because {why}."
                ),
            );
        }
    }

    fn head(&mut self, server: usize, after: i64) {
        self.files[server].push(String::new());
        self.log(
            server,
            after,
            "Microsoft SQL Server 2017 (RTM) - 14.0.1000.169 (X64) \n\tAug 22 2017 17:04:49 \n",
        );
        self.log(
            server,
            after,
            &format!("UTC adjustment: {}:00", if server == 1 { self.clock.0 } else { 0 }),
        );
    }

    fn start(&mut self, server: usize, after: i64, last_alive: i64) {
        let (day, time) = self.local(server, last_alive);
        self.head(server, after);
        self.log(server, after, &format!("This instance of SQL Server last reported using a process ID of 9016 at 1/{day}/2026 {time} (local)."));
        self.log(server, after + 1, &format!("Server name is '{}'.", SERVERS[server]));
        self.state(
            server,
            after + 2,
            "NOT_AVAILABLE",
            "RESOLVING_NORMAL",
            "the local instance of SQL Server is starting up",
        );
    }

    fn rejoin(&mut self, server: usize, after: i64) {
        self.state(server, after, "RESOLVING_NORMAL", "SECONDARY_NORMAL", BY_CLUSTER);
    }

    fn leave(&mut self, after: i64, why: &str) {
        self.state(self.primary, after, "PRIMARY_NORMAL", "RESOLVING_NORMAL", why);
    }

    fn restart(&mut self, server: usize, last_alive: i64) -> i64 {
        self.start(server, 70, last_alive);
        75
    }

    fn shut_down(&mut self, server: usize) -> i64 {
        self.log(server, 1, NO_QUORUM);
        self.log(server, 9, SHUTDOWN);
        self.restart(server, 9)
    }

    /// Writes what an event leaves in the log of the server that it befalls, and returns when that is over.
    fn befall(&mut self, event: Event, server: usize) -> i64 {
        match event {
            Move | UserFailover | Reboot => self.leave(0, OFFLINE),
            Stall | FrozenNode => self.leave(360, LEASE),
            ShortStall | CutOffWithLease => self.leave(0, LEASE),
            _ => {}
        }
        match event {
            Reboot | SecondaryReboot => return self.shut_down(server),
            Crash | SecondaryCrash => return self.restart(server, -40),
            Stop => {
                self.log(
                    server,
                    0,
                    "SQL Server is terminating in response to a 'stop' request from Service Control Manager.",
                );
                return self.restart(server, 0);
            }
            CutOff => {
                self.log(server, 17, NO_QUORUM);
                self.leave(23, "the local instance of SQL Server is shutting down");
            }
            CutOffWithLease => self.log(server, 3, NO_QUORUM),
            FrozenNode => self.log(server, 362, NO_QUORUM),
            _ => {}
        }
        match event {
            Stall | FrozenNode => 380,
            CutOff | CutOffWithLease => 50,
            _ => 5,
        }
    }

    fn play(&mut self, (event, cause): (Event, Option<&'static str>), pause: i64) {
        let (old, other) = (self.primary, 1 - self.primary);
        let mut end = 5;
        if event == Cycle {
            self.log(old, 0, "Attempting to cycle error log.");
            self.head(old, 0);
            self.log(old, 0, "The error log has been reinitialized. See the previous log for older entries.");
        } else if let Some(cause) = cause {
            end = self.befall(event, old);
            let why = if event == UserFailover { "of a user initiated failover" } else { BY_CLUSTER };
            self.state(other, 0, "SECONDARY_NORMAL", "RESOLVING_NORMAL", why);
            self.primary = if event == ShortStall { old } else { other };
            self.state(
                self.primary,
                3,
                "PRIMARY_PENDING",
                "PRIMARY_NORMAL",
                "the local replica has completed processing Online command",
            );
            self.rejoin(1 - self.primary, end);
            self.changes.push((SERVERS[old], SERVERS[self.primary], cause));
        } else {
            end = self.befall(event, other);
            self.rejoin(other, end);
        }
        self.now += end + pause;
    }

    /// Returns the path and the text of each file of some servers.
    fn named_files(&self, servers: &[usize]) -> Vec<(String, &String)> {
        let of_server = |server: &usize| {
            let server = *server;
            let name = move |age| {
                if age == 0 { format!("{server}/ERRORLOG") } else { format!("{server}/ERRORLOG.{age}") }
            };
            self.files[server].iter().rev().enumerate().map(move |(age, text)| (name(age), text))
        };
        servers.iter().flat_map(of_server).collect()
    }

    /// Returns the changes that the logs of some servers show for the last group. `?` is an unnamed server.
    fn history(&self, servers: &[usize]) -> Vec<(String, String, &'static str)> {
        let mut logs = LogSet::default();
        for (name, text) in self.named_files(servers) {
            logs.read_named(&name, &mut text.as_bytes()).unwrap();
        }
        let name = |host: &Option<Host>| {
            if let Some(Host::Named(name)) = host { name.clone() } else { "?".to_owned() }
        };
        let mut history = Vec::new();
        for incident in logs.diagnose().incidents {
            let changes =
                incident.changes.iter().filter(|change| Some(&change.role.as_str()) == self.groups.last());
            history
                .extend(changes.map(|change| (name(&change.from), name(&change.to), incident.cause.name())));
        }
        history
    }
}

fn pairs() -> impl Strategy<Value = Pair> {
    let groups = select(vec![&["Sales"][..], &["Sales", "HR"][..]]);
    let events =
        prop::collection::vec((select(EVENTS.to_vec()), select(vec![70, 200, 3_600, 150_000])), 1..12);
    (groups, select(vec![0, 0, 1, -7]), -3..=3_i64, events).prop_map(|(groups, zone, skew, events)| {
        let mut pair = Pair::new(groups, (zone, skew));
        events.into_iter().for_each(|(event, pause)| pair.play(event, pause));
        pair
    })
}

impl std::fmt::Debug for Pair {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.named_files(&[0, 1]).iter().try_for_each(|(name, text)| writeln!(f, "\n{name}\n{text}"))
    }
}

proptest! {
    #![proptest_config(callboard_tests::cases::cases(48))]

    #[test(thorough)]
    fn the_logs_of_both_servers_give_every_change(pair in pairs()) {
        let written = Vec::from_iter(pair.changes.iter().map(|&(from, to, cause)| (from.to_owned(), to.to_owned(), cause)));
        prop_assert_eq!(&pair.history(&[0, 1]), &written);
        prop_assert_eq!(&pair.history(&[1, 0]), &written);
    }

    #[test]
    fn any_lines_may_be_missing_or_swapped(pair in pairs(), picks in prop::collection::vec(any::<prop::sample::Index>(), 0..40)) {
        let lines = Vec::from_iter(pair.files.iter().flatten().flat_map(|text| text.split_inclusive('\n')));
        Target::ExportLog.hold(String::from_iter(picks.iter().map(|pick| *pick.get(&lines))).as_bytes());
    }

    /// A frozen node and one that is cut off write the same lines. Only the other log shows which was late.
    #[test]
    fn the_logs_of_one_server_give_its_changes_and_invent_no_cause(pair in pairs(), server in 0..2_usize) {
        let own = SERVERS[server];
        let seen = Vec::from_iter(pair.changes.iter().filter(|(from, to, _)| [*from, *to].contains(&own)));
        let history = pair.history(&[server]);
        prop_assert_eq!(history.len(), seen.len(), "{:?}", history);
        for ((from, to, cause), written) in history.iter().zip(seen) {
            let name = |name| if name == own { own } else { "?" };
            prop_assert_eq!((from.as_str(), to.as_str()), (name(written.0), name(written.1)));
            let is_open = if from == own { (*cause, written.2) == ("quorum-lost", "lease-expired") } else { *cause == "unknown" };
            prop_assert!(*cause == written.2 || is_open, "{} for {:?}", cause, written);
        }
    }
}

#[test]
fn each_rehearsal_ends_as_its_incident_did() {
    let mut pair = Pair::new(&["Sales"], (0, 0));
    EVENTS.into_iter().for_each(|event| pair.play(event, 7_200));
    let folder = callboard_tests::scratch::folder();
    for (name, text) in pair.named_files(&[0, 1]) {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, encode(&text.replace('\n', "\r\n"), Encoding::Utf16Le)).unwrap();
    }
    let said = callboard(&["explain", folder.path().to_str().unwrap(), "--format", "json"]);
    let answer: Value = serde_json::from_str(&said.out).unwrap();
    let incidents = answer["incidents"].as_array().unwrap();
    assert_eq!((incidents.len(), answer["history"].as_array().unwrap().len()), (12, 10));
    let rehearsals = incidents
        .iter()
        .map(|one| (one["rehearse"].as_str().unwrap(), one["changes"][0]["outcome"].as_str()));
    for (command, outcome) in BTreeSet::from_iter(rehearsals) {
        let expected = match outcome {
            Some("moved") => Some("N2"),
            Some(_) => Some("N1"),
            None => None,
        };
        let said = callboard(&[&super::arguments(command)[1..], &["--format", "json"]].concat());
        let rehearsed: Value = serde_json::from_str(&said.out).unwrap();
        let interrupted = rehearsed["answer"]["roles"].get(0);
        assert_eq!(interrupted.map(|role| role["node"].as_str().unwrap()), expected, "{command}");
    }
}
