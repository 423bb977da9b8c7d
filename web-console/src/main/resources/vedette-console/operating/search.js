// The search indexes of a replication group or a cluster: #search/NODE?index=&query=&offset=&only=&similar=&attribute=&from=.
import {t} from '../i18n.js';
import {h, useEffect} from '../preact.js';
import {go, href} from '../route.js';
import {bytes, count} from '../words.js';
import {clusterOf, familyOf, keysHref, serversOf, useReader} from './family.js';
import {NoNode} from './node.js';
import {badge, data, facts, hint, nodeName, panel, pending, refresh, select, share, table} from './parts.js';
import {useAnswer} from './requests.js';
import {Query} from './search-query.js';

/** @typedef {import('../types.js').State} State */
/** @typedef {import('../types.js').Group} Group */
/** @typedef {import('./search-query.js').Place} Place */
/** @typedef {{name: string, source: string, type: string, options: string}} Attribute */
/** @typedef {{key: string, reason: string}} Failure */

/**
 * With `error`, only `name` is present. Unknown numbers are -1.
 * @typedef {object} Index
 * @property {string} name
 * @property {string} [error]
 * @property {string} keyType
 * @property {string[]} prefixes
 * @property {string} filter
 * @property {string[]} aliases
 * @property {number} documents
 * @property {number} memory
 * @property {boolean} indexing
 * @property {number} progress
 * @property {number} failures
 * @property {Failure[]} failedKeys
 * @property {Attribute[]} attributes
 */

const PROGRESS_MILLIS = 2000;

/** @type {(id: string, place: Partial<Place>) => string} */
function searchHref(id, place) {
  const query = new URLSearchParams(Object.entries(place).filter(([, value]) => value)).toString();
  return href('search', id) + (query && `?${query}`);
}

/** @param {Index} index */
function status(index) {
  if (index.error) return data(index.error);
  return index.indexing ? [badge('info', t('search.indexing')), ' ', index.progress >= 0 && share(index.progress)] : badge('ok', t('search.ready'));
}

/** @type {(indexes: Index[], open: Index | undefined, link: (name: string) => string) => unknown} */
const indexTable = (indexes, open, link) => table('indexes', indexes, [
  [t('ui.index'), (/** @type {Index} */ index) => h('a', {href: link(index.name), 'aria-current': index === open ? 'true' : undefined}, data(index.name)), 'lead'],
  [t('ui.type'), (/** @type {Index} */ index) => index.keyType],
  [t('search.documents'), (/** @type {Index} */ index) => count(index.documents), 'num'],
  [t('ui.memory'), (/** @type {Index} */ index) => bytes(index.memory), 'num'],
  [t('search.failures'), (/** @type {Index} */ index) => (index.failures > 0 ? badge('warn', count(index.failures)) : count(index.failures)), 'num'],
  [t('ui.state'), status],
], t('search.no-indexes'));

/** @param {Index} index */
const schema = index => panel('schema', t('search.schema'),
  facts([
    [t('search.prefixes'), index.prefixes.every(Boolean) && index.prefixes.length > 0 ? data(index.prefixes.join(', ')) : t('ui.all-keys')],
    index.filter && [t('search.filter'), data(index.filter)],
    index.aliases.length > 0 && [t('search.aliases'), data(index.aliases.join(', '))],
  ]),
  table('attributes', index.attributes, [
    [t('search.attribute'), (/** @type {Attribute} */ {name}) => data(name), 'lead'],
    [t('search.source'), (/** @type {Attribute} */ {source}) => data(source)],
    [t('ui.type'), (/** @type {Attribute} */ {type}) => type],
    [t('search.options'), (/** @type {Attribute} */ {options}) => options && data(options)],
  ], ''));

/** @type {(index: Index, keyLink: (key: string) => unknown) => unknown} */
const failures = (index, keyLink) => panel('index-failures', t('search.recent-failures'),
  index.failedKeys.length > 0 && hint(t('search.failures-hint')),
  table('failed-keys', index.failedKeys, [
    [t('ui.key'), (/** @type {Failure} */ {key}) => keyLink(key), 'lead'],
    [t('search.reason'), (/** @type {Failure} */ {reason}) => data(reason)],
  ], t('search.no-failures')));

/** @param {{id: string, reader: string, place: Place}} props */
function Indexes({id, reader, place}) {
  const list = useAnswer('api/search/indexes', {node: reader});
  /** @type {Index[]} */
  const indexes = list.answer?.indexes ?? [];
  useEffect(() => {
    const timer = indexes.some(index => index.indexing) ? setTimeout(list.reload, PROGRESS_MILLIS) : undefined;
    return () => clearTimeout(timer);
  }, [list.answer]);
  if (list.answer?.supported === false) return panel('no-search', '', hint(t('search.unsupported', {node: reader})));
  const open = place.index ? indexes.find(({name}) => name === place.index) : indexes[0];
  const keyLink = (/** @type {string} */ key) => h('a', {href: keysHref(id, {key})}, data(key));
  const move = (/** @type {Partial<Place>} */ to) => {
    location.hash = searchHref(id, {...place, index: open?.name, ...to});
  };
  return [
    panel('index-list', '',
      h('div', {class: 'controls'}, h('h2', {class: 'grow'}, t('search.indexes')), refresh(list)),
      pending(list) || [
        indexTable(indexes, open, index => searchHref(id, {index, from: place.from})),
        list.answer.total > indexes.length && hint(t('search.more-indexes', {shown: indexes.length, total: count(list.answer.total)})),
        place.index && !open && hint(t('search.not-listed', {index: place.index})),
      ]),
    open && !open.error && [
      h('div', {class: 'halves'}, schema(open), failures(open, keyLink)),
      h(Query, {key: open.name, node: reader, index: open.name, vectors: open.attributes.filter(({type}) => type === 'VECTOR'), place, move, keyLink}),
    ],
  ];
}

/** @param {{state: State, id: string, family: Group, query: URLSearchParams}} props */
function Search({state, id, family, query}) {
  const place = /** @type {Place} */ (Object.fromEntries(['index', 'query', 'offset', 'only', 'similar', 'attribute', 'from'].map(name => [name, query.get(name) ?? ''])));
  const automatic = useReader(state, id);
  const chosen = family.members.includes(place.from) && state.nodes.get(place.from)?.silent === false;
  const reader = chosen ? place.from : automatic;
  const readFrom = (/** @type {string} */ from) => {
    location.hash = searchHref(id, {...place, from});
  };
  return [
    h('div', {class: 'pagehead controls'},
      h('h1', {class: 'grow'}, t('ui.search')),
      select(clusterOf(state, id) ? t('ui.shard') : t('ui.replication-group'), family.master, (/** @type {string} */ other) => go('search', other),
        state.families.map(({master, name}) => [master, name]), 'search-scope'),
      select(t('ui.read-from'), reader, readFrom,
        serversOf(state, family).map((/** @type {import('../types.js').Node} */ node) => [node.id, nodeName(node)]), 'reader')),
    h(Indexes, {id, reader, place}),
  ];
}

/** @param {{state: State, path: string[], query: URLSearchParams}} props */
export function SearchPage({state, path: [id], query}) {
  const family = familyOf(state, id);
  return h('div', {class: 'operating'}, family ? h(Search, {key: id, state, id, family, query}) : h(NoNode, {state, view: 'search', id}));
}
