//! Replays the fault sequence that leads to a node of a sweep's search tree, keeping the simulation state
//! after each fault. Consecutive nodes share most of their sequence, so only the rest is simulated.

use super::exhaustive::Exhaustive;
use super::path::{FaultSequenceStep, RecoveryStage, SearchNode, SweepInitialState, continue_to_stage};
use super::sweep_run::{FaultTiming, SweepRun};
use crate::model::scenario::Scenario;
use crate::world::World;

/// A cache of the most recently replayed fault sequence, with the simulation run after each of its faults.
pub(super) struct PathReplayer<'a> {
    scenario: &'a Scenario,
    uses_default_choices_only: bool,
    root_node_index: Option<u32>,
    /// The simulation run after each fault of the last replayed sequence. Entries left over from longer
    /// sequences are kept to reuse their memory.
    replayed_nodes: Vec<ReplayedSearchNode<'a>>,
}

struct ReplayedSearchNode<'a> {
    /// The index of the search tree node that this cached run has reached, and the fault that led to it;
    /// `None` if the entry is stale.
    node_index_and_step: Option<(u32, FaultSequenceStep)>,
    run: SweepRun<'a>,
}

impl<'a> PathReplayer<'a> {
    /// Creates an empty replay cache.
    pub(super) fn new(scenario: &'a Scenario, typical_only: bool) -> PathReplayer<'a> {
        PathReplayer {
            scenario,
            uses_default_choices_only: typical_only,
            root_node_index: None,
            replayed_nodes: Vec::new(),
        }
    }

    /// Replays the fault sequence to a node of the search tree, and returns its state and the timing of the
    /// next fault there.
    pub(super) fn replay_to<'t>(
        &'t mut self,
        points: &[SearchNode],
        starts: &'t [SweepInitialState],
        point: u32,
    ) -> (&'t World, FaultTiming) {
        let (start, path) = path_from_root(points, point);
        if self.root_node_index.replace(start) != Some(start) {
            self.replayed_nodes.iter_mut().for_each(|replayed| replayed.node_index_and_step = None);
        }
        let base = &starts[usize::from(points[start as usize].link.fault)].world;
        for (depth, next) in path.iter().enumerate() {
            if !self.is_replayed(depth, *next) {
                self.replay_path_step(depth, base, *next, &points[*next as usize].link);
            }
        }
        self.replayed_nodes[path.len()..].iter_mut().for_each(|replayed| replayed.node_index_and_step = None);
        match path.last() {
            None => (base, FaultTiming::AtRest),
            Some(last) => {
                let stage = points[*last as usize].link.stage;
                (&self.replayed_nodes[path.len() - 1].run.world, stage.fault_timing())
            }
        }
    }

    fn is_replayed(&self, depth: usize, point: u32) -> bool {
        let at = self.replayed_nodes.get(depth).and_then(|replayed| replayed.node_index_and_step.as_ref());
        at.is_some_and(|(replayed, _)| *replayed == point)
    }

    /// Simulates one fault of a sequence and its recovery. If the cached run holds an earlier part of the
    /// same recovery, it is continued instead of restarted.
    fn replay_path_step(&mut self, depth: usize, base: &World, point: u32, link: &FaultSequenceStep) {
        if self.replayed_nodes.len() == depth {
            let run = SweepRun::new(self.scenario, base.clone(), Exhaustive::default());
            self.replayed_nodes.push(ReplayedSearchNode { node_index_and_step: None, run });
        }
        let (before, from_here) = self.replayed_nodes.split_at_mut(depth);
        let [here, later @ ..] = from_here else { unreachable!("it was pushed") };
        later.iter_mut().for_each(|replayed| replayed.node_index_and_step = None);
        let run = &mut here.run;
        let result = match here.node_index_and_step.take() {
            Some((_, between)) if between.is_prefix_of(link) => {
                run.choices.extend_prefix(&link.options);
                continue_to_stage(run, between.stage, link.stage)
            }
            _ => {
                let (world, timing) = match before.last() {
                    None => (base, FaultTiming::AtRest),
                    Some(ReplayedSearchNode { node_index_and_step: at, run }) => {
                        let (_, link) = at.as_ref().expect("the way is passed in order");
                        (&run.world, link.stage.fault_timing())
                    }
                };
                run.begin_again(
                    world,
                    Exhaustive::with_prefix(self.uses_default_choices_only, &link.options),
                );
                run.inject(link.fault, timing)
                    .and_then(|_| continue_to_stage(run, RecoveryStage::Struck, link.stage))
            }
        };
        result.expect("it was simulated before");
        here.node_index_and_step = Some((point, link.clone()));
    }
}

/// Returns the root of the search tree above `point`, and the nodes from there down to `point`.
fn path_from_root(points: &[SearchNode], point: u32) -> (u32, Vec<u32>) {
    let (mut here, mut path) = (point, Vec::new());
    while let Some(before) = points[here as usize].before {
        path.push(here);
        here = before;
    }
    path.reverse();
    (here, path)
}
