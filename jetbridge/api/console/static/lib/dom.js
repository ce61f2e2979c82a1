// Builds DOM nodes. Strings always become text nodes, so no value is ever parsed as markup.

/** @typedef {{on?: {[E in keyof HTMLElementEventMap]?: (event: HTMLElementEventMap[E]) => unknown}, css?: Record<string, string | number>, [name: string]: unknown}} Attributes */

/**
 * Creates an HTML element. A string in place of the attributes is its class.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {Attributes | string} attributes @param {Child[]} children
 */
export function h(tag, attributes = "", ...children) {
  return build(document.createElement(tag), attributes, children);
}

/** @param {string} tag @param {Attributes | string} attributes @param {Child[]} children */
export function svg(tag, attributes = "", ...children) {
  return build(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
}

/**
 * @template {HTMLElement | SVGElement} T
 * @param {T} element @param {Attributes | string} attributes @param {Child[]} children
 */
function build(element, attributes, children) {
  /** @type {Attributes} */
  const { on = {}, css = {}, ...plain } = typeof attributes === "string" ? { class: attributes || null } : attributes;
  for (const [name, value] of Object.entries(plain)) {
    if (value != null && value !== false) element.setAttribute(name, value === true ? "" : String(value));
  }
  for (const [name, value] of Object.entries(css)) element.style.setProperty(name, String(value));
  for (const [name, listener] of Object.entries(on))
    element.addEventListener(name, /** @type {EventListener} */ (listener));
  element.append(...nodes(children));
  return element;
}

/** @param {Child} child @returns {(Node | string)[]} */
function nodes(child) {
  if (Array.isArray(child)) return child.flatMap(nodes);
  if (child == null || child === false || child === "") return [];
  return [typeof child === "number" ? child.toLocaleString("en") : child];
}

/**
 * Replaces an element's content. The keyboard focus, open disclosures and an open menu carry over to their successors.
 * @param {Element} element @param {Child[]} children
 */
export function fill(element, ...children) {
  const controls = () => /** @type {HTMLElement[]} */ ([...element.querySelectorAll("a, button, summary, [tabindex]")]);
  const key = (/** @type {Element} */ each) => each.getAttribute("href") ?? each.ariaLabel ?? each.textContent;
  const focused = controls().find((each) => each === document.activeElement);
  const open = [...element.querySelectorAll("details")].map((each) => each.open);
  const menu = element.querySelector("[popover]:popover-open");
  element.replaceChildren(...nodes(children));
  if (menu) document.getElementById(menu.id)?.showPopover();
  for (const [at, each] of element.querySelectorAll("details").entries()) each.open = open[at] ?? each.open;
  // Never fall back to a neighbouring control: it could be a different action.
  if (focused)
    (controls().find((each) => key(each) === key(focused)) ?? element.closest("main"))?.focus({ preventScroll: true });
}
