// Deletes the keys that match a filter. It deletes exactly the previewed keys, never those that were created afterwards.
import {write} from '../api.js';
import {modal} from '../confirm.js';
import {t} from '../i18n.js';
import {icon} from '../icons.js';
import {h, useRef, useState} from '../preact.js';
import {bytes, count} from '../words.js';
import {reportLateWrite} from './late-write.js';
import {data, facts, hint, problem, scanStatus, table, typeBadge} from './parts.js';
import {useAction, useScan} from './requests.js';

/** @typedef {{nodes: string[], db: string, prefix: string, match: string, type: string}} Filter */
/** @typedef {{node: string, key: string, type: string, bytes: number}} Key */

const SHOWN_MAX = 100;
const PREVIEWED_MAX = 100_000;
const BATCH_KEYS = 500;
/** Keeps a request below the console's size limit, even if JSON escapes every character. */
const BATCH_CHARS = 100_000;

/** @param {string[]} keys */
function* batches(keys) {
  let [batch, size] = [/** @type {string[]} */ ([]), 0];
  for (const key of keys) {
    if (batch.length === BATCH_KEYS || (batch.length > 0 && size + key.length > BATCH_CHARS)) {
      yield batch;
      [batch, size] = [[], 0];
    }
    batch.push(key);
    size += key.length;
  }
  if (batch.length > 0) yield batch;
}

/** @param {{filter: Filter, close: () => void, onDeleted: (running?: Promise<number>) => void}} props */
function BulkDelete({filter, close, onDeleted}) {
  const {nodes, db, prefix, type} = filter;
  const match = filter.match || '*';
  /** @type {(found: Map<string, Key>, step: {keys: Key[]}, request: {node: string}) => boolean} */
  const add = (found, step, {node}) => {
    step.keys.forEach(row => found.set(row.key, {...row, node}));
    return found.size >= PREVIEWED_MAX;
  };
  const scan = useScan('api/keys/browse', nodes.map(node => ({node, db, prefix, match, type})), () => new Map(), add);
  const deleting = /** @type {{busy?: boolean, error?: Error, run: Function}} */ (useAction());
  const [deleted, setDeleted] = useState(/** @type {number | undefined} */ (undefined));
  const closer = useRef(/** @type {HTMLElement | null} */ (null));
  /** @type {Key[]} */
  const keys = [...scan.result.values()];
  /** Closing the dialog stops it after the current batch. */
  const deleteAll = async (/** @type {AbortSignal} */ signal) => {
    let total = 0;
    for (const node of nodes) {
      for (const batch of batches(keys.filter(row => row.node === node).map(row => row.key))) {
        if (signal.aborted) return total;
        total += (await write('api/keys/delete', {node, db, keys: batch, pattern: prefix + match, type})).deleted;
        setDeleted(total);
      }
    }
    return total;
  };
  const start = () => deleting.run((/** @type {AbortSignal} */ signal) => {
    closer.current?.focus();
    setDeleted(0);
    const running = deleteAll(signal);
    onDeleted(running);
    return running.finally(() => onDeleted());
  });
  const totals = {n: count(keys.length), size: bytes(keys.reduce((sum, row) => sum + Math.max(0, row.bytes), 0))};
  const previewing = deleted === undefined;
  return h('div', {class: 'operating'},
    facts([[t('ui.pattern'), data(prefix + match)], [t('ui.type'), type ? typeBadge(type) : t('ui.all-types')], [t('ui.master'), nodes.length > 1 ? t('ui.all-shards') : nodes[0]],
      [t('ui.database'), db || '0']]),
    previewing && [
      scanStatus(scan, scan.complete ? t('ui.n-keys-match-size', totals) : t('ui.n-keys-so-far', totals)),
      keys.length > 0 && h('div', {class: 'preview', tabIndex: 0}, table('delete-preview', keys.slice(0, SHOWN_MAX), [
        [t('ui.key'), (/** @type {Key} */ row) => data(row.key), 'lead'],
        [t('ui.type'), (/** @type {Key} */ row) => typeBadge(row.type), 'num'],
      ], '')),
      keys.length > SHOWN_MAX && hint(t('ui.shown-all-shown', {shown: SHOWN_MAX, all: totals.n})),
      keys.length > 0 && h('p', {class: 'notice'}, t('ui.nothing-been-deleted-yet')),
    ],
    !previewing && h('p', {id: 'delete-status', class: deleting.busy || deleting.error ? 'notice' : 'success', role: 'status'},
      deleting.busy ? t('ui.deleted-n-so-far', {n: count(deleted)}) : t('ui.deleted-n-keys', {n: count(deleted)})),
    problem(deleting.error),
    h('div', {class: 'buttons'},
      h('button', {id: 'delete-close', ref: closer, autofocus: true, onClick: () => close()}, previewing ? t('ui.cancel') : t('ui.close')),
      previewing && h('button', {id: 'delete-run', class: 'harm', disabled: scan.busy || keys.length === 0, onClick: start},
        icon('remove'), t('ui.delete-n-keys', totals))));
}

/**
 * Opens the dialog; resolves to whether any deletion was started.
 * @param {Filter} filter
 */
export async function bulkDelete(filter) {
  let started = false;
  const state = /** @type {{running?: Promise<number>}} */ ({});
  const onDeleted = (/** @type {Promise<number> | undefined} */ running) => {
    started = true;
    state.running = running;
  };
  await modal('bulk-delete', t('ui.delete-matching-keys'), (/** @type {() => void} */ close) => h(BulkDelete, {filter, close, onDeleted}));
  if (state.running) reportLateWrite(filter.prefix + (filter.match || '*'), state.running.then(n => t('ui.deleted-n-keys', {n: count(n)})));
  return started;
}
