// Creates elements. Texts become text nodes, so that the browser never parses a text of a trace as HTML.

/** Returns the children that exist. A condition before a child leaves `false`, `null` or `undefined`. */
function present(children) {
  return children.flat(2).filter((child) => child !== undefined && child !== null && child !== false);
}

function filled(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") node.addEventListener(name, value);
    else if (value === true) node.setAttribute(name, "");
    else if (value !== undefined && value !== false) node.setAttribute(name, value);
  }
  node.append(...present(children));
  return node;
}

/** Creates an HTML element. A function among the attributes listens to the event of this name. */
export function element(name, attributes = {}, ...children) {
  return filled(document.createElement(name), attributes, children);
}

/** Replaces the content of the element with this ID. */
export function show(id, ...children) {
  const node = document.getElementById(id);
  node.replaceChildren(...present(children));
  return node;
}
