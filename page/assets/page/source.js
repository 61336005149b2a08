// Sends requests to the simulator: to the one in this file, or to that of `sim serve`.
import { bytesOf, piped } from "./address.js";
import { data } from "./state.js";
import { bothLabels } from "./texts.js";

/** The failure of a request that was cancelled. Other failures are sentences in both languages. */
export const CANCELLED = Symbol("cancelled");

let compiled;

function compile() {
  const bytes = piped(bytesOf(document.getElementById("module").textContent), new DecompressionStream("gzip"));
  return bytes.then((module) => WebAssembly.compile(module));
}

/** Returns a simulator in a worker. A worker that has failed or was cancelled is replaced. */
function inWorker() {
  let worker;
  let waiting = [];
  const end = (failure) => {
    worker?.then((started) => started.terminate(), () => {});
    waiting.forEach(({ reject }) => reject(failure));
    [worker, waiting] = [undefined, []];
  };
  const start = async () => {
    const own = waiting;
    const started = new Worker(URL.createObjectURL(new Blob([data.worker], { type: "text/javascript" })));
    started.onerror = ({ message }) => own === waiting && end(bothLabels("defect", message));
    started.onmessage = ({ data: response }) => {
      if (own !== waiting) return;
      if (response.defect) end(bothLabels("defect", response.defect));
      else waiting.shift().resolve(response);
    };
    started.postMessage(await (compiled ??= compile()));
    return started;
  };
  const send = (text) => new Promise((resolve, reject) => {
    waiting.push({ resolve, reject });
    (worker ??= start()).then((started) => started.postMessage(text), (error) => end(bothLabels("defect", error)));
  });
  return { send, cancel: () => waiting.length > 0 && end(CANCELLED) };
}

/** Sends a text to `sim serve`, and returns its response. */
export function post(path, body, signal) {
  return fetch(path, { method: "POST", body, signal }).catch(() => Promise.reject(signal?.aborted ? CANCELLED : bothLabels("no-server")));
}

function onServer() {
  let requests = new AbortController();
  const send = async (text) => {
    const response = await post("/api", text, requests.signal);
    return response.json().catch(() => Promise.reject(bothLabels("defect", response.statusText)));
  };
  const cancel = () => {
    requests.abort();
    requests = new AbortController();
  };
  return { send, cancel };
}

function connect() {
  const { send, cancel } = data.worker ? inWorker() : onServer();
  const ask = async (request) => {
    const response = await send(JSON.stringify(request));
    return response.error ? Promise.reject(response.error) : response.ok;
  };
  return { ask, cancel };
}

/** The simulator for the cluster, one for work that must not delay it, and one for the pictures of the viewer. */
export const simulator = connect();
export const helper = connect();
export const viewer = connect();
