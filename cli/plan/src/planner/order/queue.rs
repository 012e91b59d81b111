//! Picks the next task, without knowing anything about clusters.
//!
//! Among the tasks whose prerequisites are met, it picks the first that is accepted and interrupts nothing.
//! If there is none, it picks the one that interrupts the fewest roles. So all preparation precedes an
//! outage, and one outage ends before the next begins.

use std::collections::BTreeMap;

use callboard_validator::change::{Refusal, Setting, Value};

use crate::planner::tasks::{Milestone, Task};

/// The task at which a plan cannot go on.
#[derive(Debug)]
pub(crate) struct Blocked {
    pub(crate) title: String,
    pub(crate) why: Refusal,
    /// The setting that the task is about, with its new value.
    pub(crate) write: Option<Box<(Setting, Value)>>,
}

/// The tasks that are not done yet, in order of preference.
pub(super) struct Queue<'a> {
    pending: Vec<Pending<'a>>,
    /// How many of them provide each milestone.
    providers: BTreeMap<&'a (Milestone, String), usize>,
}

struct Pending<'a> {
    task: &'a Task,
    /// Whether the task interrupted something in an earlier attempt.
    was_postponed: bool,
}

impl<'a> Queue<'a> {
    pub(super) fn new(tasks: &'a [Task]) -> Self {
        let mut providers = BTreeMap::new();
        for milestone in tasks.iter().flat_map(|task| &task.provided) {
            *providers.entry(milestone).or_default() += 1;
        }
        Queue {
            pending: tasks.iter().map(|task| Pending { task, was_postponed: false }).collect(),
            providers,
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.pending.is_empty()
    }

    /// Removes the task to do next from a queue that is not empty. `attempt` tries a task, and returns the
    /// number of roles that it interrupts together with its result.
    pub(super) fn pop<T>(
        &mut self,
        mut attempt: impl FnMut(&Task) -> Result<(usize, T), Refusal>,
    ) -> Result<(&'a Task, T), Blocked> {
        let (mut accepted, mut refused) = (Vec::new(), None);
        // Postponed tasks come last, because an attempt is a simulation, and they would most likely be postponed again.
        let mut turns = Vec::from_iter(0..self.pending.len());
        turns.sort_by_key(|at| self.pending[*at].was_postponed);
        for at in turns {
            let Pending { task, was_postponed } = &mut self.pending[at];
            if task.required.iter().any(|one| self.providers.get(one).is_some_and(|count| *count > 0)) {
                continue;
            }
            match attempt(task) {
                Err(why) => refused = refused.or(Some((at, why))),
                Ok((roles, result)) => {
                    accepted.push((roles, at, result));
                    // After a postponed task come only postponed ones, which are taken to cost a role too.
                    if roles == 0 || std::mem::replace(was_postponed, true) && roles == 1 {
                        break;
                    }
                }
            }
        }
        if let Some((_, at, result)) = accepted.into_iter().min_by_key(|(roles, at, _)| (*roles, *at)) {
            let task = self.pending.remove(at).task;
            for milestone in &task.provided {
                self.providers.entry(milestone).and_modify(|count| *count -= 1);
            }
            return Ok((task, result));
        }
        let circle = || Refusal("it and other steps wait for each other; make two plans".to_owned());
        let (at, why) = refused.unwrap_or_else(|| (0, circle()));
        let task = &self.pending[at].task;
        let write = task.writes.last().map(|(setting, value, _)| Box::new((setting.clone(), value.clone())));
        Err(Blocked { title: task.title.clone(), why, write })
    }
}

#[cfg(test)]
mod thorough_tests {
    use super::*;
    use crate::planner::tasks::Milestone::{ResourceConfigured, ResourceStopped};

    fn task(title: &str) -> Task {
        Task::new(title.to_owned())
    }

    /// Returns the titles in the order in which they are done. `cost` gets a title and those done before it.
    fn order(
        tasks: &[Task],
        mut cost: impl FnMut(&str, &[&str]) -> Result<usize, &'static str>,
    ) -> Result<String, (String, Refusal)> {
        let (mut queue, mut done) = (Queue::new(tasks), Vec::new());
        while !queue.is_empty() {
            let attempt = |task: &Task| match cost(&task.title, &done) {
                Ok(roles) => Ok((roles, ())),
                Err(why) => Err(Refusal(why.to_owned())),
            };
            let (task, ()) = queue.pop(attempt).map_err(|blocked| (blocked.title, blocked.why))?;
            done.push(task.title.as_str());
        }
        Ok(done.join(" "))
    }

    fn blocked(title: &str, why: &str) -> Result<String, (String, Refusal)> {
        Err((title.to_owned(), Refusal(why.to_owned())))
    }

    #[test]
    fn harmless_tasks_keep_their_order() {
        assert_eq!(order(&["c", "a", "b"].map(task), |_, _| Ok(0)), Ok("c a b".into()));
    }

    #[test]
    fn a_task_waits_for_every_provider_of_its_milestone_and_for_no_other() {
        let tasks = [
            task("start").requires(ResourceConfigured, "SSIS"),
            task("free").requires(ResourceStopped, "SSIS"),
            task("one").provides(ResourceConfigured, "ssis"),
            task("two").provides(ResourceConfigured, "SSIS"),
            task("other").provides(ResourceConfigured, "SQL"),
        ];
        assert_eq!(order(&tasks, |_, _| Ok(0)), Ok("free one two start other".into()));
    }

    #[test]
    fn preparation_comes_first_and_then_the_smallest_outage() {
        let tasks = ["3", "2a", "1", "2b", "0"].map(task);
        let roles = |title: &str, _: &[&str]| title[..1].parse().map_err(|_| "no number");
        assert_eq!(order(&tasks, roles), Ok("0 1 2a 2b 3".into()));
    }

    #[test]
    fn one_outage_ends_before_the_next_begins() {
        let stop = |name| task(&format!("stop-{name}")).provides(ResourceStopped, name);
        let start = |name| task(&format!("start-{name}")).requires(ResourceStopped, name);
        let tasks = [stop("a"), stop("b"), start("a"), start("b")];
        let roles = |title: &str, _: &[&str]| Ok(usize::from(title.starts_with("stop")));
        assert_eq!(order(&tasks, roles), Ok("stop-a start-a stop-b start-b".into()));
    }

    #[test]
    fn a_refused_task_is_tried_again_later() {
        let cost = |title: &str, done: &[&str]| match title {
            "evict" if done.is_empty() => Err("it owns a role"),
            _ => Ok(1),
        };
        assert_eq!(order(&["evict", "move"].map(task), cost), Ok("move evict".into()));
    }

    #[test]
    fn the_first_refusal_is_reported_when_nothing_else_is_left() {
        let cost = |title: &str, _: &[&str]| if title == "b" { Ok(2) } else { Err("no") };
        assert_eq!(order(&["b", "c", "a"].map(task), cost), blocked("c", "no"));
    }

    #[test]
    fn tasks_that_wait_for_each_other_are_blocked() {
        let link = |own, other| task(own).provides(ResourceStopped, own).requires(ResourceStopped, other);
        assert_eq!(
            order(&[task("free"), link("a", "b"), link("b", "a")], |_, _| Ok(0)),
            blocked("a", "it and other steps wait for each other; make two plans")
        );
    }

    #[test]
    fn equal_outages_are_not_all_tried_again_for_each_step() {
        let mut attempts = 0;
        let counted = order(&vec![task("move"); 100], |_, _| {
            attempts += 1;
            Ok(1)
        });
        assert!(counted.is_ok());
        assert_eq!(attempts, 100 + 99);
    }
}
