// Draws the lines of the topology. CSS lays out the cards; the lines follow their measured positions.
import {h, useLayoutEffect, useRef} from './preact.js';

/** @typedef {{from: string, to: string, kind: string}} Link `from` and `to` are node IDs, and `kind` is a CSS class. */

/** The distance of a vertical line from its card's left edge, in the indented layout. */
const INDENT = 12;

/**
 * @param {DOMRect} from
 * @param {DOMRect} to
 * @param {number} labelTop The curve ends here and continues straight down, behind the link's label.
 * @param {boolean} indented
 */
function shape(from, to, labelTop, indented) {
  if (indented) return `M${from.left + INDENT} ${from.bottom}V${to.top + to.height / 2 - 8}q0 8 8 8H${to.left}`;
  const [x1, x2] = [from.left + from.width / 2, to.left + to.width / 2];
  const middle = (from.bottom + labelTop) / 2;
  return `M${x1} ${from.bottom}C${x1} ${middle} ${x2} ${middle} ${x2} ${labelTop}V${to.top}`;
}

/**
 * Must be a child of the element that contains the cards.
 * @param {{links: Link[], indented: boolean}} props
 */
export function Connectors({links, indented}) {
  const svg = useRef(/** @type {SVGSVGElement | null} */ (null));
  useLayoutEffect(() => {
    const canvas = /** @type {SVGSVGElement} */ (svg.current);
    const drawing = /** @type {HTMLElement} */ (canvas.parentElement);
    const origin = canvas.getBoundingClientRect();
    const measure = (/** @type {string} */ attribute, /** @type {string} */ id) => {
      const box = drawing.querySelector(`:not(path)[${attribute}="${CSS.escape(id)}"]`)?.getBoundingClientRect();
      return box && new DOMRect(box.x - origin.x, box.y - origin.y, box.width, box.height);
    };
    links.forEach((link, i) => {
      const [from, to] = [measure('data-node', link.from), measure('data-node', link.to)];
      const monitors = link.kind.startsWith('monitors');
      const label = monitors ? undefined : measure('data-to', link.to);
      canvas.children[i].setAttribute('d', from && to ? shape(from, to, (label ?? to).top, indented && !monitors) : '');
    });
  });
  return h('svg', {class: 'connectors', ref: svg, 'aria-hidden': 'true'},
    links.map(link => h('path', {class: link.kind, 'data-link': `${link.from} ${link.to}`})));
}
