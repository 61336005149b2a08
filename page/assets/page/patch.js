// Changes elements in place. The page is drawn many times a second, and a button must survive between press and release.

/** Describes an element. A function among the attributes listens to the event of this name. Texts never become HTML. */
export function tag(name, attributes = {}, ...children) {
  return { name, attributes, children };
}

function setAttributes(node, attributes) {
  const before = node.described ?? {};
  for (const name of Object.keys({ ...before, ...attributes })) {
    const value = attributes[name];
    if (typeof (value ?? before[name]) === "function") node[`on${name}`] = value ?? null;
    else if (value === before[name] || name === "chosen") continue;
    else if (value === undefined || value === false) node.removeAttribute(name);
    else node.setAttribute(name, value === true ? "" : value);
  }
  node.described = attributes;
}

/** Gives an element these children. A missing child keeps its place, so that its siblings stay the same elements. */
export function patch(parent, ...children) {
  const wanted = children.flat(3);
  wanted.forEach((child, at) => {
    const old = parent.childNodes[at];
    const kind = child?.name ?? "#text";
    const node = old?.nodeName.toLowerCase() === kind ? old : child?.name ? document.createElement(kind) : new Text();
    if (child?.name) {
      setAttributes(node, child.attributes);
      patch(node, child.children);
      // `chosen` is the value of a control, which needs the options and the bounds.
      const { chosen } = child.attributes;
      if (chosen !== undefined && node.value !== String(chosen)) node.value = chosen;
    } else {
      const text = child === false ? "" : String(child ?? "");
      if (node.data !== text) node.data = text;
    }
    if (!old) parent.append(node);
    else if (node !== old) old.replaceWith(node);
  });
  while (parent.childNodes.length > wanted.length) parent.lastChild.remove();
}

/** Gives the element with this ID these children. */
export function fill(id, ...children) {
  patch(document.getElementById(id), children);
}
