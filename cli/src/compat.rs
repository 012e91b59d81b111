//! Released names of methods that have been renamed. Other old names stand in `renamed!` at the foot of
//! their file.

#![cfg(not(no_old_names))]

use std::io::Write;

use callboard_sim::model::scenario::Scenario;
use callboard_sim::renamed_methods;
use callboard_sim::run::Run;
use callboard_validator::lesson::Lesson;

use crate::analysis::lessons::Answer;
use crate::analysis::sampling::worker_pool::{PoolResult, RunAccumulator, RunBatchRequest, WorkerPool};
use crate::io::Io;
use crate::json::lesson::LessonV1;
use crate::json::runs::RunV1;
use crate::reference::messages::Code;

renamed_methods! {
    Code { source(self: Self) -> Option<&'static str> = event_source; }
    Io<'a> {
        process(out: &'a mut dyn Write, err: &'a mut dyn Write) -> Self = for_current_process;
        keep_input(self: &mut Self) = cache_standard_input;
    }
    LessonV1 {
        whole(name: &str, lesson: &Lesson, answers: &[Option<Answer>], shown: bool) -> LessonV1 = from_lesson;
    }
    RunV1<'a> { with_course(self: Self, scenario: &'a Scenario, run: &Run) -> Self = with_simulation; }
}

impl<S: RunAccumulator> WorkerPool<'_, '_, S> {
    #[deprecated(note = "renamed to `run`")]
    #[doc(hidden)]
    pub fn draw(&self, request: &RunBatchRequest, on_progress: impl FnMut(u64)) -> PoolResult<S> {
        self.run(request, on_progress)
    }
}
