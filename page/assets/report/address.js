// The view as the fragment of the address, such as `#step=12&tab=logs`. The address alone restores the view.

const DEFAULTS = { trace: 1, beside: 0, branch: 0, tab: "describe", only: "", lang: "" };

/** Reads a fragment. Values that do not fit the data are replaced by defaults. */
export function readAddress(fragment, traces) {
  const given = new URLSearchParams(fragment.replace(/^#/, ""));
  const number = (name, most, otherwise) => {
    const value = Number.parseInt(given.get(name) ?? "", 10);
    return value >= 0 && value <= most ? value : otherwise;
  };
  const trace = Math.max(1, number("trace", traces.length, 1));
  const { steps, branches } = traces[trace - 1];
  const chosen = number("branch", branches.length, 0);
  const branch = branches[chosen - 1]?.course ? chosen : 0;
  const { fork, steps: own } = branches[branch - 1]?.course ?? { fork: steps.length, steps: [] };
  return {
    trace,
    beside: number("beside", traces.length, 0),
    branch,
    step: number("step", fork + own.length, branch ? fork : Math.min(1, steps.length)),
    tab: given.get("tab") ?? DEFAULTS.tab,
    only: given.get("only") ?? DEFAULTS.only,
    lang: given.get("lang") ?? DEFAULTS.lang,
  };
}

/** Writes the fragment of a view, without defaults. */
export function writeAddress(view) {
  const parts = Object.keys(DEFAULTS).filter((name) => view[name] !== DEFAULTS[name]);
  return `#${["step", ...parts].map((name) => `${name}=${encodeURIComponent(view[name])}`).join("&")}`;
}
