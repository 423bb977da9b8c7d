// A JSON document as a tree. Each level is loaded when it is expanded.
import {post} from '../api.js';
import {t} from '../i18n.js';
import {icon} from '../icons.js';
import {h, useMemo, useRef, useState} from '../preact.js';
import {bytes} from '../words.js';
import {indented} from './formats.js';
import {badge, data, JSON_TYPE, pending, problem} from './parts.js';
import {useAction, useAnswer} from './requests.js';

/**
 * One value. `name` is its JSONPath; `value` and `digest` are present for small scalars, and `guard` within an array.
 * @typedef {{name: string, label: string, kind: string, length: number, value?: string, digest?: string, guard?: string}} Row
 */

/**
 * @typedef {object} Tree
 * @property {{node: string, db: string, key: string, version: number}} source
 * @property {(action: string, row: Row) => void} edit
 */

const PAGE_ROWS = 50;
/** Leaves space for indentation and escapes in an edit request, which may have 1 MiB. */
const EDITED_CHARS_MAX = 256 << 10;
const PREVIEW_CHARS = 1000;

/**
 * A level that was loaded after its array had changed may belong to another element than the one above it. It gets a guard that never matches.
 * @param {Row} parent
 * @param {Row} row
 */
const below = (parent, row) => (parent.guard && parent.guard !== row.guard ? {...row, guard: 'stale'} : row);

/** @param {{tree: Tree, parent: Row}} props */
function Children({tree, parent}) {
  const [wanted, setWanted] = useState(0);
  // Removing the only row of the last page returns to the page before.
  const first = Math.min(wanted, Math.max(0, Math.ceil(parent.length / PAGE_ROWS) - 1) * PAGE_ROWS);
  const page = /** @type {{answer?: {rows: Row[], next: string}, error?: Error}} */ (
    useAnswer('api/keys/value', {...tree.source, path: parent.name, cursor: String(first)}));
  // The rows stay during a reload, so that their expansion and the keyboard focus do.
  const known = useRef(page.answer);
  known.current = page.answer ?? known.current;
  const turn = (/** @type {'left' | 'right'} */ side, /** @type {string} */ label, /** @type {number} */ to) => h('button', {
    type: 'button', 'data-page': side, title: label, 'aria-label': label, disabled: to < 0 || to >= parent.length, onClick: () => setWanted(to),
  }, icon(side));
  return h('ul', null,
    (page.error || !known.current) && h('li', null, pending({answer: undefined, error: page.error})),
    known.current?.rows.map(row => h(Branch, {key: row.name, tree, row: below(parent, row)})),
    parent.length > PAGE_ROWS && h('li', {class: 'json-pages'},
      turn('left', t('ui.previous-page'), first - PAGE_ROWS),
      t('ui.json-range', {first: first + 1, last: Math.min(first + PAGE_ROWS, parent.length), total: parent.length}),
      turn('right', t('ui.next-page'), first + PAGE_ROWS)));
}

/** @param {Row} row */
function content({kind, length, value}) {
  if (kind === 'object' || kind === 'array') return h('span', {class: 'json-size'}, kind === 'object' ? `{${length}}` : `[${length}]`);
  if (value === undefined) return badge('off', t('ui.json-long-string', {size: bytes(length)}));
  return h('span', {class: `clamp json-${kind}`, tabIndex: value.length > 100 ? 0 : undefined}, data(value));
}

/** @param {{tree: Tree, row: Row}} props */
function Branch({tree, row}) {
  const root = row.name === '$';
  const container = row.kind === 'object' || row.kind === 'array';
  const [open, setOpen] = useState(root);
  const button = (/** @type {string} */ action, /** @type {'add' | 'edit' | 'remove'} */ symbol, /** @type {string} */ label) => h('button', {
    type: 'button', 'data-edit': action, class: action === 'remove' ? 'danger' : '', title: label, 'aria-label': `${label} ${row.label}`,
    onClick: () => {
      if (action === 'add') setOpen(true);
      tree.edit(action, row);
    },
  }, icon(symbol));
  return h('li', null,
    h('div', {class: 'json-row', 'data-path': row.name},
      h('div', {class: 'json-text'},
        container
          ? h('button', {type: 'button', class: 'json-label', 'aria-expanded': open, onClick: () => setOpen(!open)}, icon('right'), data(row.label))
          : h('span', {class: 'json-label'}, data(row.label)),
        content(row)),
      h('div', {class: 'json-actions'},
        container && button('add', 'add', t('ui.add')),
        button('replace', 'edit', t('ui.edit')),
        !root && button('remove', 'remove', t('ui.remove')))),
    container && open && h(Children, {tree, parent: row}));
}

/**
 * @param {object} props
 * @param {{node: string, db: string, key: string}} props.source
 * @param {Row[]} props.rows The root's row. A new array reloads the expanded levels.
 * @param {(request: object) => Promise<void>} props.change Opens the edit dialog.
 */
export function JsonTree({source, rows, change}) {
  const version = useMemo(() => Date.now(), [rows]);
  const preparing = /** @type {{error?: Error, run: Function}} */ (useAction());
  /** @type {Tree['edit']} */
  const edit = (action, row) => preparing.run(async (/** @type {AbortSignal} */ signal) => {
    const request = {action, key: source.key, type: JSON_TYPE, guard: row.guard};
    if (action === 'add') {
      change({...request, path: row.name, container: row.kind});
      return;
    }
    const {value, digest} = row.digest ? row : (await post('api/keys/value', {...source, path: row.name, whole: true}, signal)).rows[0];
    if (action === 'remove') change({...request, name: row.name, digest, preview: value.length > PREVIEW_CHARS ? `${value.slice(0, PREVIEW_CHARS)}…` : value});
    else if (value.length <= EDITED_CHARS_MAX) change({...request, name: row.name, digest, value: indented(value)});
    else throw new Error(t('ui.json-too-large'));
  });
  const tree = {source: {...source, version}, edit};
  return [problem(preparing.error), h('ul', {id: 'json-tree', class: 'tall'}, rows.map(row => h(Branch, {key: row.name, tree, row})))];
}
