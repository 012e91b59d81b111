//! Replays the path to a point of the search, keeping the world at each point on it. Consecutive points share
//! most of their path, so only the rest is simulated.

use super::exhaustive::Exhaustive;
use super::path::{Link, Point, Stage, SweepInitialState, continue_run};
use super::sweep_run::{FaultTiming, SweepRun};
use crate::model::scenario::Scenario;
use crate::world::World;

/// The most recently replayed path, with the run at each of its points.
pub(super) struct PathReplayer<'a> {
    scenario: &'a Scenario,
    typical_only: bool,
    root_point: Option<u32>,
    /// The runs at each step of the last replayed fault sequence. Entries left over from longer ones are
    /// reused.
    replayed_points: Vec<ReplayedPoint<'a>>,
}

struct ReplayedPoint<'a> {
    /// The index of the search tree node, and the step that leads to it; `None` if the entry is stale.
    point_and_link: Option<(u32, Link)>,
    run: SweepRun<'a>,
}

impl<'a> PathReplayer<'a> {
    /// Creates an empty replay cache.
    pub(super) fn new(scenario: &'a Scenario, typical_only: bool) -> PathReplayer<'a> {
        PathReplayer { scenario, typical_only: typical_only, root_point: None, replayed_points: Vec::new() }
    }

    /// Replays the fault sequence to a node of the search tree, and returns its state and the timing of the
    /// next fault there.
    pub(super) fn replay_to<'t>(
        &'t mut self,
        points: &[Point],
        starts: &'t [SweepInitialState],
        point: u32,
    ) -> (&'t World, FaultTiming) {
        let (start, path) = path_from_root(points, point);
        if self.root_point.replace(start) != Some(start) {
            self.replayed_points.iter_mut().for_each(|replayed| replayed.point_and_link = None);
        }
        let base = &starts[usize::from(points[start as usize].link.fault)].world;
        for (depth, next) in path.iter().enumerate() {
            if !self.is_replayed(depth, *next) {
                self.replay_link(depth, base, *next, &points[*next as usize].link);
            }
        }
        self.replayed_points[path.len()..].iter_mut().for_each(|replayed| replayed.point_and_link = None);
        match path.last() {
            None => (base, FaultTiming::AtRest),
            Some(last) => {
                let stage = points[*last as usize].link.stage;
                (&self.replayed_points[path.len() - 1].run.world, stage.fault_timing())
            }
        }
    }

    fn is_replayed(&self, depth: usize, point: u32) -> bool {
        let at = self.replayed_points.get(depth).and_then(|replayed| replayed.point_and_link.as_ref());
        at.is_some_and(|(replayed, _)| *replayed == point)
    }

    /// Simulates one step of a fault sequence, from the parent state or from an earlier stage of the same
    /// step.
    fn replay_link(&mut self, depth: usize, base: &World, point: u32, link: &Link) {
        if self.replayed_points.len() == depth {
            let run = SweepRun::new(self.scenario, base.clone(), Exhaustive::default());
            self.replayed_points.push(ReplayedPoint { point_and_link: None, run });
        }
        let (before, from_here) = self.replayed_points.split_at_mut(depth);
        let [here, later @ ..] = from_here else { unreachable!("it was pushed") };
        later.iter_mut().for_each(|replayed| replayed.point_and_link = None);
        let run = &mut here.run;
        let result = match here.point_and_link.take() {
            Some((_, between)) if between.is_prefix_of(link) => {
                run.choices.extend_prefix(&link.options);
                continue_run(run, between.stage, link.stage)
            }
            _ => {
                let (world, timing) = match before.last() {
                    None => (base, FaultTiming::AtRest),
                    Some(ReplayedPoint { point_and_link: at, run }) => {
                        let (_, link) = at.as_ref().expect("the way is passed in order");
                        (&run.world, link.stage.fault_timing())
                    }
                };
                run.begin_again(world, Exhaustive::given(self.typical_only, &link.options));
                run.inject(link.fault, timing).and_then(|_| continue_run(run, Stage::Struck, link.stage))
            }
        };
        result.expect("it was simulated before");
        here.point_and_link = Some((point, link.clone()));
    }
}

/// Returns the root of the search tree above `point`, and the nodes from there down to `point`.
fn path_from_root(points: &[Point], point: u32) -> (u32, Vec<u32>) {
    let (mut here, mut path) = (point, Vec::new());
    while let Some(before) = points[here as usize].before {
        path.push(here);
        here = before;
    }
    path.reverse();
    (here, path)
}
