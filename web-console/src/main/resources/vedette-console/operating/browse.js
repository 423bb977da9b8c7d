// The keys and longer prefixes under a prefix, beside the value of the chosen key.
import {t} from '../i18n.js';
import {bytes, count} from '../words.js';
import {edit} from './edit.js';
import {keysHref} from './family.js';
import {badge, data, hint, memo, panel, scanStatus, sent, table, timeToLive} from './parts.js';
import {useScan} from './requests.js';
import {Value} from './value.js';

const {h} = window.preact;
const {useState} = window.preactHooks;

const ROWS_PER_SCAN = 200;
const ORDER = new Intl.Collator('en', {numeric: true});

const start = () => ({keys: new Map(), prefixes: new Map(), pauseAt: ROWS_PER_SCAN});

function add(found, step) {
  step.keys.forEach(row => found.keys.set(row.key, row));
  step.prefixes.forEach(({name, keys}) => found.prefixes.set(name, keys + (found.prefixes.get(name) ?? 0)));
  const rows = found.keys.size + found.prefixes.size;
  if (rows < found.pauseAt) return false;
  found.pauseAt = rows + ROWS_PER_SCAN;
  return true;
}

const sorted = map => [...map].sort(([a], [b]) => ORDER.compare(a, b));

export const Browse = memo(({id, reader, master, name, ...place}) => {
  const {db, prefix, separator} = place;
  const scan = useScan('api/keys/browse', [{node: reader, db, prefix, separator}], start, add);
  const [lastEdit, setLastEdit] = useState();
  const [, redraw] = useState();
  const {keys, prefixes} = scan.result;

  async function change(request) {
    const done = await edit({node: master, db, ...request});
    if (!done) return;
    if (done.key !== request.key && request.action !== 'create') keys.delete(request.key);
    setLastEdit(done);
    location.hash = keysHref(id, {...place, key: done.key});
  }

  /** Keeps the list in step with the open key, without another scan. */
  function onRead(facts) {
    if (!facts) keys.delete(name);
    else if (name.startsWith(prefix) && !name.includes(separator || ':', prefix.length)) keys.set(name, {...facts, rows: undefined});
    redraw({});
  }

  const rows = [...sorted(prefixes).map(([longer, size]) => ({longer, size})), ...sorted(keys).map(([, row]) => row)];
  const found = count([...prefixes.values()].reduce((sum, n) => sum + n, keys.size));
  const edited = lastEdit?.key === name;
  return h('div', {class: 'halves browse'},
    panel('key-list', '',
      h('div', {class: 'controls'},
        scanStatus(scan, scan.complete ? t('Keys: {keys}', {keys: found}) : t('Keys so far: {keys}', {keys: found})),
        h('button', {id: 'new-key', onClick: () => change({action: 'create', key: prefix, type: 'string'})}, `${t('New key')}…`)),
      h('div', {class: 'tall'}, table('key-rows', rows, [
        [t('Key'), row => (row.longer
          ? [h('a', {class: 'prefix', href: keysHref(id, {...place, prefix: row.longer})}, data(row.longer)),
            ' ', badge('off', `${count(row.size)}${scan.complete ? '' : '+'}`)]
          : h('a', {href: keysHref(id, {...place, key: row.key}), 'aria-current': row.key === name || undefined}, data(row.key))), 'lead'],
        [t('Type'), row => row.type, 'num'],
        ['TTL', row => row.ttl >= 0 && timeToLive(row.ttl), 'num'],
        [t('Memory'), row => (row.longer ? h('a', {href: keysHref(id, {...place, view: 'usage', prefix: row.longer})}, t('measure')) : bytes(row.bytes)), 'num'],
      ], scan.complete ? t('No keys.') : '…'))),
    h('section', {class: name === null ? 'panel' : 'panel open', id: 'value'},
      name === null ? hint(t('Choose a key to see its value.'))
        // A replica may not have an edit yet, so its result is read from the master.
        : h(Value, {key: name, name, db, node: edited ? master : reader, version: lastEdit, change, onRead}),
      edited && sent(lastEdit)));
});
