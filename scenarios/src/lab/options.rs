//! Shuffles the options of questions. The order is the same in each run, and no position is right more often than others.

use sim_core::Digest;

use super::schema::{Choosable, Lab, Question};

impl Lab {
    /// Returns the lab with the options of each question in the order of [`option_orders`](Lab::option_orders).
    #[must_use]
    pub fn with_shuffled_options(mut self) -> Lab {
        let orders = self.option_orders();
        for (step, orders) in self.steps.iter_mut().zip(orders) {
            for (question, order) in step.predict.iter_mut().zip(orders) {
                if let Question::Choice { options, .. } = question {
                    *options = order.into_iter().map(|at| options[at].clone()).collect();
                }
            }
        }
        self
    }

    /// Returns for each question of each step its options, as indexes into the options of `lab.ron`, in the order in which
    /// learners see them.
    ///
    /// The right option gets the number that is the answer to the fewest other questions of the lab. So a sheet with the same
    /// number in each line gets no more than its share.
    pub fn option_orders(&self) -> Vec<Vec<Vec<usize>>> {
        let mut orders: Vec<Vec<Vec<usize>>> = self
            .steps
            .iter()
            .map(|step| vec![Vec::new(); step.predict.len()])
            .collect();
        let questions = || {
            let steps = self.steps.iter().enumerate();
            steps.flat_map(|(step, content)| {
                (0..)
                    .zip(&content.predict)
                    .map(move |(at, question)| ((step, at), question))
            })
        };
        let mut answers: Vec<String> = questions().filter_map(|(_, question)| typed_answer(question)).collect();
        let mut choices: Vec<((usize, usize), &[Choosable])> = questions()
            .filter_map(|(place, question)| match question {
                Question::Choice { options, .. } => Some((place, options.as_slice())),
                _ => None,
            })
            .collect();
        choices.sort_by_key(|(place, _)| self.draw(&format!("question {place:?}")));
        for ((step, at), options) in choices {
            let draw = |what: &str, number: usize| self.draw(&format!("{what} {number} of question {:?}", (step, at)));
            let mut order: Vec<usize> = (0..options.len()).collect();
            order.sort_by_key(|option| draw("option", *option));
            let wins = |place: usize| {
                answers
                    .iter()
                    .filter(|answer| **answer == (place + 1).to_string())
                    .count()
            };
            let best = (0..options.len()).min_by_key(|place| (wins(*place), draw("place", *place)));
            if let (Some(best), Some(right)) = (best, order.iter().position(|option| options[*option].right)) {
                order.swap(best, right);
                answers.push((best + 1).to_string());
            }
            orders[step][at] = order;
        }
        orders
    }

    /// Returns a random number that depends only on the number of the lab and on its purpose.
    fn draw(&self, purpose: &str) -> Digest {
        Digest::of_bytes(format!("lab {}: {purpose}", self.number).as_bytes())
    }
}

/// Returns the answer that a learner types, if the question has no options.
fn typed_answer(question: &Question) -> Option<String> {
    match question {
        Question::Cell { answer, .. } => Some(answer.clone()),
        Question::Number { answer, .. } => Some(answer.to_string()),
        Question::Set { answer, .. } => Some(answer.join(",")),
        Question::Choice { .. } | Question::Order { .. } => None,
    }
}
