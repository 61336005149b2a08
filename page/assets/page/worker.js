// Runs the simulator beside the page. The first message is its module, and all further ones are requests.

let simulator;

function buffer() {
  const [address, length] = [simulator.address() >>> 0, simulator.length()];
  return new Uint8Array(simulator.memory.buffer, address, length);
}

/** Returns the imports of the module. A library declares them for a clock and for random numbers, and no run may call one. */
function imports(module) {
  const all = {};
  for (const { module: from, name } of WebAssembly.Module.imports(module)) {
    (all[from] ??= {})[name] = () => {
      throw new Error(`the simulator has called ${name}`);
    };
  }
  return all;
}

onmessage = ({ data }) => {
  if (typeof data !== "string") {
    simulator = new WebAssembly.Instance(data, imports(data)).exports;
    return;
  }
  const request = new TextEncoder().encode(data);
  simulator.reserve(request.length);
  buffer().set(request);
  try {
    simulator.answer();
    postMessage(JSON.parse(new TextDecoder().decode(buffer())));
  } catch (error) {
    postMessage({ defect: new TextDecoder().decode(buffer()) || String(error) });
  }
};
