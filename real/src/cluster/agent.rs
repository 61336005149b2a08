//! Talks to the resident JVM that runs Kafka's tools and clients.

use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::Stdio;
use std::sync::mpsc::{self, Receiver, TryRecvError};

use serde_json::Value;

use super::jvm::{Jvm, Runtime};
use crate::{Error, WaitLimit};

pub(super) struct Agent {
    jvm: Jvm,
    responses: Receiver<Value>,
}

impl Agent {
    /// Starts the agent. It deletes `root` if this process ends without dropping it.
    pub(crate) fn start(runtime: &Runtime, root: &Path) -> Result<Self, Error> {
        let mut command = runtime.java(root, "WARN")?;
        command.arg("Agent").arg(root);
        command.stdout(Stdio::piped()).stderr(Stdio::null());
        let mut jvm = Jvm::spawn(command)?;
        let output = BufReader::new(jvm.0.stdout.take().expect("it is a pipe"));
        let (sender, responses) = mpsc::channel();
        std::thread::spawn(move || {
            let lines = output.lines().map_while(Result::ok);
            let mut values = lines.filter_map(|line| serde_json::from_str(&line).ok());
            values.try_for_each(|value| sender.send(value))
        });
        Ok(Self { jvm, responses })
    }

    /// Returns the response to a request. After `None`, the limit has passed, and the agent is of no further use.
    pub(crate) fn call(&mut self, request: &Value, patience: WaitLimit) -> Result<Option<Value>, Error> {
        let ended = || Error::new("the JVM of Kafka's tools has ended").help("this release may need a newer JDK");
        let input = self.jvm.0.stdin.as_mut().expect("it is a pipe");
        input
            .write_all(format!("{request}\n").as_bytes())
            .map_err(|_| ended())?;
        patience.until(|| match self.responses.try_recv() {
            Ok(response) => Error::refuse_if(response["error"].as_str()).map(|()| Some(response)),
            Err(TryRecvError::Empty) => Ok(None),
            Err(TryRecvError::Disconnected) => Err(ended()),
        })
    }
}
