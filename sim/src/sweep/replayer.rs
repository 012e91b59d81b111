//! Replays the path to a point of the search, keeping the world at each point on it. Consecutive points share
//! most of their path, so only the rest is simulated.

use super::exhaustive::Exhaustive;
use super::path::{InitialState, Link, Point, Stage, continue_run};
use super::sweep_run::{FaultTiming, SweepRun};
use crate::model::scenario::Scenario;
use crate::world::World;

/// The most recently replayed path, with the run at each of its points.
pub(super) struct PathReplayer<'a> {
    scenario: &'a Scenario,
    textbook: bool,
    start: Option<u32>,
    /// The points after the initial state. Entries left over from longer paths are reused.
    replayed: Vec<ReplayedPoint<'a>>,
}

struct ReplayedPoint<'a> {
    /// The point and its link; `None` if the entry is stale.
    at: Option<(u32, Link)>,
    run: SweepRun<'a>,
}

impl<'a> PathReplayer<'a> {
    /// Creates an empty replay cache.
    pub(super) fn new(scenario: &'a Scenario, textbook: bool) -> PathReplayer<'a> {
        PathReplayer { scenario, textbook, start: None, replayed: Vec::new() }
    }

    /// Replays the path to a point, and returns its state and the timing of the next fault there.
    pub(super) fn go_to<'t>(
        &'t mut self,
        points: &[Point],
        starts: &'t [InitialState],
        point: u32,
    ) -> (&'t World, FaultTiming) {
        let (start, path) = path_to(points, point);
        if self.start.replace(start) != Some(start) {
            self.replayed.iter_mut().for_each(|replayed| replayed.at = None);
        }
        let base = &starts[usize::from(points[start as usize].link.fault)].world;
        for (depth, next) in path.iter().enumerate() {
            if !self.is_at(depth, *next) {
                self.replay_link(depth, base, *next, &points[*next as usize].link);
            }
        }
        self.replayed[path.len()..].iter_mut().for_each(|replayed| replayed.at = None);
        match path.last() {
            None => (base, FaultTiming::AtRest),
            Some(last) => {
                let stage = points[*last as usize].link.stage;
                (&self.replayed[path.len() - 1].run.world, stage.strikes())
            }
        }
    }

    fn is_at(&self, depth: usize, point: u32) -> bool {
        let at = self.replayed.get(depth).and_then(|replayed| replayed.at.as_ref());
        at.is_some_and(|(replayed, _)| *replayed == point)
    }

    /// Simulates the link to one point, from its parent or from an earlier stage of the same link.
    fn replay_link(&mut self, depth: usize, base: &World, point: u32, link: &Link) {
        if self.replayed.len() == depth {
            let run = SweepRun::new(self.scenario, base.clone(), Exhaustive::default());
            self.replayed.push(ReplayedPoint { at: None, run });
        }
        let (before, from_here) = self.replayed.split_at_mut(depth);
        let [here, later @ ..] = from_here else { unreachable!("it was pushed") };
        later.iter_mut().for_each(|replayed| replayed.at = None);
        let run = &mut here.run;
        let result = match here.at.take() {
            Some((_, between)) if between.leads_to(link) => {
                run.choices.go_on_with(&link.options);
                continue_run(run, between.stage, link.stage)
            }
            _ => {
                let (world, strikes) = match before.last() {
                    None => (base, FaultTiming::AtRest),
                    Some(ReplayedPoint { at, run }) => {
                        let (_, link) = at.as_ref().expect("the way is passed in order");
                        (&run.world, link.stage.strikes())
                    }
                };
                run.begin_again(world, Exhaustive::given(self.textbook, &link.options));
                run.inject(link.fault, strikes).and_then(|_| continue_run(run, Stage::Struck, link.stage))
            }
        };
        result.expect("it was simulated before");
        here.at = Some((point, link.clone()));
    }
}

/// The initial point of the path to `point`, and the points after it.
fn path_to(points: &[Point], point: u32) -> (u32, Vec<u32>) {
    let (mut here, mut path) = (point, Vec::new());
    while let Some(before) = points[here as usize].before {
        path.push(here);
        here = before;
    }
    path.reverse();
    (here, path)
}
