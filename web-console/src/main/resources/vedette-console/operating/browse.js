// The keys and longer prefixes under a prefix, beside the value of the chosen key.
import {post} from '../api.js';
import {t} from '../i18n.js';
import {icon} from '../icons.js';
import {bytes, count} from '../words.js';
import {bulkDelete} from './bulk-delete.js';
import {edit, TYPES} from './edit.js';
import {ExportButtons} from './export.js';
import {keysHref} from './family.js';
import {badge, data, hint, memo, panel, pending, problem, scanStatus, sent, table, timeToLive, typeBadge} from './parts.js';
import {useAnswer, useScan} from './requests.js';
import {Value} from './value.js';

const {h} = window.preact;
const {useRef, useState} = window.preactHooks;

const ROWS_PER_SCAN = 200;
const EXPORTED_KEYS_MAX = 100_000;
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

/** A key's value, from the shard that serves its slot now. `replica` is read only if it belongs to that shard. */
function ShardValue({cluster, seed, replica, change, ...props}) {
  const owner = useAnswer('api/keys/owner', {node: seed, key: props.name});
  const known = useRef();
  const slot = known.current ??= owner.answer?.slot;
  if (slot === undefined) return pending(owner);
  const shard = cluster.shards.find(({slots}) => slots.some(([first, last]) => first <= slot && slot <= last));
  if (!shard?.master) return problem({message: t('shards.no-owner', {slot})});
  const {master, members} = shard;
  return h(Value, {...props, node: members.includes(replica) ? replica : master, master, change: request => change({node: master, ...request})});
}

export const Browse = memo(({id, reader, master, cluster, seed, shards, name, ...place}) => {
  const {db, prefix, separator, match, type} = place;
  // A replica may not have applied a bulk delete yet.
  const [purged, setPurged] = useState(false);
  const masters = shards ? shards.split(' ') : [master];
  const readers = shards || purged ? masters : [reader];
  const scan = useScan('api/keys/browse', readers.map(node => ({node, db, prefix, separator, match, type})), start, add);
  const [lastEdit, setLastEdit] = useState();
  const [, redraw] = useState();
  const {keys, prefixes} = scan.result;

  async function change(request) {
    const done = await edit({node: seed ?? master, anyShard: Boolean(cluster) && request.action === 'create', db, ...request}, setLastEdit);
    if (!done) return;
    if (done.key !== request.key && request.action !== 'create') keys.delete(request.key);
    setLastEdit(done);
    location.hash = keysHref(id, {...place, key: done.key});
  }

  /** Keeps the list in step with the open key, without another scan. */
  function onRead(facts) {
    if (!facts) keys.delete(name);
    else if (keys.has(name) || (!match && !type && name.startsWith(prefix) && !name.includes(separator || ':', prefix.length))) keys.set(name, {...facts, rows: undefined});
    redraw({});
  }

  async function purge() {
    const opened = location.hash;
    if (!await bulkDelete({nodes: masters, db, prefix, match, type})) return;
    setPurged(true);
    scan.restart();
    if (location.hash === opened) location.hash = keysHref(id, place);
  }

  /** Every key that passes the filters, including those under longer prefixes. */
  async function allKeys(signal) {
    const all = new Map();
    for (const node of readers) {
      let cursor = '';
      do {
        const step = await post('api/keys/browse', {node, db, prefix, match: match || '*', type, cursor}, signal);
        step.keys.forEach(row => all.set(row.key, {key: row.key, type: row.type, ttlMillis: row.ttl, bytes: row.bytes}));
        if (all.size > EXPORTED_KEYS_MAX) throw new Error(t('ui.more-than-n-keys', {n: count(EXPORTED_KEYS_MAX)}));
        cursor = step.next;
      } while (cursor);
    }
    return sorted(all).map(([, row]) => row);
  }

  const rows = [...sorted(prefixes).map(([longer, size]) => ({longer, size})), ...sorted(keys).map(([, row]) => row)];
  const found = count([...prefixes.values()].reduce((sum, n) => sum + n, keys.size));
  const edited = lastEdit?.key === name;
  return h('div', {class: 'halves browse'},
    panel('key-list', '',
      h('div', {class: 'controls toolbar'},
        h('button', {id: 'new-key', onClick: () => change({action: 'create', key: prefix, type: Object.hasOwn(TYPES, type) ? type : 'string'})}, icon('add'), t('ui.new-key')),
        h(ExportButtons, {name: 'keys', rows: allKeys}),
        h('button', {id: 'delete-matching', class: 'danger last', onClick: purge}, icon('remove'), `${t('ui.delete-matching')}…`)),
      scanStatus(scan, scan.complete ? t('ui.n-keys', {n: found}) : t('ui.keys-so-far-keys', {keys: found})),
      h('div', {class: 'tall'}, table('key-rows', rows, [
        [t('ui.key'), row => (row.longer
          ? [h('a', {class: 'prefix', href: keysHref(id, {...place, prefix: row.longer})}, icon('folder'), data(row.longer)),
            ' ', badge('off', `${count(row.size)}${scan.complete ? '' : '+'}`)]
          : h('a', {href: keysHref(id, {...place, key: row.key}), 'aria-current': row.key === name || undefined}, data(row.key))), 'lead'],
        [t('ui.type'), row => row.type && typeBadge(row.type), 'num'],
        ['TTL', row => row.ttl >= 0 && timeToLive(row.ttl), 'num'],
        [t('ui.memory'), row => (row.longer ? h('a', {href: keysHref(id, {...place, view: 'usage', prefix: row.longer})}, t('ui.analyze')) : bytes(row.bytes)), 'num'],
      ], scan.complete ? t('ui.no-keys') : t('ui.scanning')))),
    h('section', {class: name === null ? 'panel' : 'panel open', id: 'value'},
      name === null ? h('div', {class: 'placeholder'}, icon('keys'), hint(t('ui.select-key-see-value')))
        // A replica may not have an edit yet, so its result is read from the master.
        : h(cluster ? ShardValue : Value, {
          key: name, cluster, seed, replica: !edited && !shards && reader !== master && reader, name, db, master, node: edited ? master : reader, version: lastEdit, change, onRead,
        }),
      edited && sent(lastEdit)));
});
