//! Runs `kafka-producer-perf-test` to its end, or in the background as a job.

use sim_core::Span;
use sim_tools::command::tools::perf::ProducerPerfTest;
use sim_tools::tools::output::ToolOutput;

use super::Cluster;
use crate::agenda::Task;
use crate::clients::{ProducerTest, add_producer_job};
use crate::driver::Goal;
use crate::execution::NotModelled;
use crate::guide::{Choices, Observer};

/// The interval at which a paused test checks whether it may continue.
const PAUSE_CHECK: Span = Span::from_ms(500);

impl<'c, G: Choices<'c> + Observer<'c>> Cluster<'c, G> {
    pub(super) fn run_producer_test(
        &mut self,
        flags: &ProducerPerfTest,
        is_background: bool,
    ) -> Result<ToolOutput, NotModelled> {
        let mut test = ProducerTest::start(self, flags, is_background)?;
        if is_background {
            let (number, output) = add_producer_job(self)?;
            // A killed test had this number, and must not continue as the new one.
            self.simulation.agenda.cancel_producer(number);
            self.continue_producer_test(number, Box::new(test));
            return Ok(output);
        }
        while let Some(next) = test.advance(self).filter(|_| !self.simulation.guide.is_over()) {
            self.run(next, &Goal::Time);
        }
        Ok(test.stats.output)
    }

    /// Lets the test of a job do its next work, unless the job was killed.
    pub(super) fn continue_producer_test(&mut self, job: u32, mut test: Box<ProducerTest>) {
        let next = match self.jobs.is_test_paused(job) {
            Some(false) => test.advance(self),
            Some(true) => Some(self.now() + PAUSE_CHECK),
            None => return,
        };
        self.jobs
            .add_output(job, std::mem::take(&mut test.stats.output), next.is_none());
        if let Some(next) = next {
            self.simulation.agenda.schedule(next, Task::Produce(job, test));
        }
    }
}
