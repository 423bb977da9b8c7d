// What keys take: by prefix, by type, and the largest. The figures grow while the scan goes on.
import {t} from '../i18n.js';
import {may} from '../session.js';
import {bytes, count} from '../words.js';
import {keysHref} from './family.js';
import {badge, data, hint, panel, percent, scanStatus, share, table, timeToLive, typeBadge} from './parts.js';
import {useScan} from './requests.js';

const {h} = window.preact;

const SHOWN_MAX = 15;
/** Where every key has a prefix of its own, the smaller half is dropped at this many. */
const PREFIXES_MAX = 10000;

const largestFirst = (rows, limit) => [...rows].sort((a, b) => b.bytes - a.bytes).slice(0, limit);

function addSum(sums, id, row) {
  const {keys = 0, bytes: size = 0, expiring = 0} = sums.get(id) ?? {};
  sums.set(id, {...row, id, keys: keys + row.keys, bytes: size + row.bytes, expiring: expiring + row.expiring});
}

const start = () => ({keys: 0, bytes: 0, types: new Map(), prefixes: new Map(), topPrefixes: [], largest: []});

function add(usage, step, {db}) {
  for (const type of step.types) {
    addSum(usage.types, type.name, type);
    usage.keys += type.keys;
    usage.bytes += type.bytes;
  }
  step.prefixes.forEach(row => addSum(usage.prefixes, `${db} ${row.name}`, {...row, db}));
  if (usage.prefixes.size > PREFIXES_MAX) {
    usage.prefixes = new Map(largestFirst(usage.prefixes.values(), PREFIXES_MAX / 2).map(row => [row.id, row]));
  }
  usage.topPrefixes = largestFirst(usage.prefixes.values(), SHOWN_MAX);
  const unseen = step.largest.filter(row => !usage.largest.some(seen => seen.db === db && seen.key === row.key));
  usage.largest = largestFirst([...usage.largest, ...unseen.map(row => ({...row, db}))], SHOWN_MAX);
}

/** place: the prefix and separator, and whatever else links to the keys page should keep. */
export function Usage({id, readers, databases, place = {}, children}) {
  const {prefix, separator} = place;
  const scan = useScan('api/keys/usage', readers.flatMap(node => databases.map(({db}) => ({node, db, prefix, separator}))), start, add);
  const usage = scan.result;
  const link = (row, text, to) => [h('a', {href: keysHref(id, {...place, db: row.db, ...to})}, text),
    databases.length > 1 && [' ', badge('off', `db${row.db}`)]];
  const prefixLink = row => (row.name ? link(row, data(row.name), {view: 'usage', prefix: row.name})
    : link(row, t('ui.no-prefix'), {view: ''}));
  const keyLink = row => link(row, data(row.key), {view: '', key: row.key});
  const sumColumns = [
    [t('ui.keys'), row => count(row.keys), 'num'],
    [t('ui.expiring'), row => percent(row.expiring / row.keys), 'num'],
    [t('ui.memory'), row => bytes(row.bytes), 'num'],
    [t('ui.share'), row => share(row.bytes / usage.bytes), 'num'],
  ];
  const types = largestFirst(usage.types.values());
  const culprit = (label, row, name) => row && h('div', null, h('dt', null, label),
    h('dd', null, name(row), h('div', {class: 'hint'}, `${bytes(row.bytes)} · ${percent(row.bytes / usage.bytes)}`)));
  const totals = {keys: count(usage.keys), size: bytes(usage.bytes), node: readers.length > 1 ? t('ui.n-masters', {n: readers.length}) : readers[0],
    all: count(databases.reduce((sum, db) => sum + db.keys, 0))};
  const none = scan.complete ? t('ui.no-keys') : t('ui.scanning');
  return [
    panel('blame', t('ui.memory-usage'),
      h('dl', {class: 'factlist culprits'},
        culprit(t('ui.largest-prefix'), usage.topPrefixes[0], prefixLink),
        culprit(t('ui.largest-key'), usage.largest[0], keyLink),
        culprit(t('ui.largest-type'), types[0], row => typeBadge(row.name))),
      !may('operator') && hint(t('ui.only-operators-see-names')),
      scanStatus(scan, scan.complete ? t('ui.n-keys-size-in', totals)
        : t('ui.sampled-keys-all-keys', totals))),
    h('div', {class: 'halves'},
      h('div', {class: 'stack'},
        may('operator') && panel('prefixes', t('ui.by-prefix'), table('by-prefix', usage.topPrefixes, [[t('ui.prefix'), prefixLink, 'lead'], ...sumColumns], none)),
        panel('types', t('ui.by-type'), table('by-type', types, [[t('ui.type'), row => typeBadge(row.name), 'lead'], ...sumColumns], none)),
        children),
      may('operator') && panel('largest', t('ui.largest-keys'), table('largest-keys', usage.largest, [
        [t('ui.key'), keyLink, 'lead'],
        [t('ui.type'), row => typeBadge(row.type), 'num'],
        [t('ui.time-to-live'), row => timeToLive(row.ttl), 'num'],
        [t('ui.memory'), row => bytes(row.bytes), 'num'],
      ], none))),
  ];
}
