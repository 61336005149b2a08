//! Serves the Prometheus metrics of `sim autopsy --watch` over HTTP.

use std::io;
use std::net::{SocketAddr, TcpListener};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

use autopsy::{History, metrics};

use crate::http::{self, Options, PendingRequest, Request, Response};

/// The content type of Prometheus' text format.
const CONTENT_TYPE: &str = "text/plain; version=0.0.4; charset=utf-8";

/// An HTTP server for `/metrics`. A request waits until the owner of the history calls [`MetricsServer::serve`].
pub struct MetricsServer {
    address: SocketAddr,
    requests: Receiver<PendingRequest>,
}

impl MetricsServer {
    /// Starts to listen.
    ///
    /// # Errors
    /// If the address cannot be bound.
    pub fn bind(address: SocketAddr) -> io::Result<Self> {
        let listener = TcpListener::bind(address)?;
        let address = listener.local_addr()?;
        let options = Options {
            headers: "",
            refuse: |_, _| (CONTENT_TYPE, not_found()),
        };
        let all_requests = http::listen(listener, options);
        let (sender, requests) = channel();
        // Other paths need no history, so they do not wait for its owner.
        std::thread::spawn(move || {
            for pending in all_requests {
                if is_for_metrics(&pending.request) {
                    // Without a receiver the request is dropped, which closes its connection.
                    let _ = sender.send(pending);
                } else {
                    pending.respond_as(CONTENT_TYPE, not_found());
                }
            }
        });
        Ok(Self { address, requests })
    }

    /// Returns the address, with the port that the system has chosen for port 0.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Waits up to `time` for a request, and answers it.
    pub fn serve(&self, history: &History, time: Duration) {
        if let Ok(pending) = self.requests.recv_timeout(time) {
            pending.respond_as(
                CONTENT_TYPE,
                Response {
                    status: 200,
                    body: metrics::text(history),
                },
            );
        }
    }
}

fn is_for_metrics(request: &Request) -> bool {
    request.method == "GET" && request.path.split('?').next() == Some("/metrics")
}

fn not_found() -> Response {
    Response {
        status: 404,
        body: "The metrics are at /metrics.\n".to_owned(),
    }
}
