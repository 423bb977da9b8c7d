// The keys of a family: #keys/NODE?db=&prefix=&separator=&view=&key=&from=.
import {t} from '../i18n.js';
import {go} from '../route.js';
import {count} from '../words.js';
import {Browse} from './browse.js';
import {TYPES} from './edit.js';
import {clusterOf, databasesOf, familyOf, infoOf, keysHref, serversOf, useReader} from './family.js';
import {Hottest} from './hottest.js';
import {NoNode} from './node.js';
import {data, form, input, MODULE_TYPES, nodeName, panel, select, tabs, typeOptions} from './parts.js';
import {Traffic} from './traffic.js';
import {Usage} from './usage.js';

const {h} = window.preact;
const {useLayoutEffect, useState} = window.preactHooks;

const VIEWS = [['', t('ui.browse')], ['usage', t('ui.largest')], ['hottest', t('ui.hottest')], ['traffic', t('ui.monitor-pub-sub')]];
const DEFAULT_DATABASES = 16;

function PrefixForm({place, move, filters}) {
  const [match, setMatch] = useState();
  const [prefix, setPrefix] = useState();
  const [separator, setSeparator] = useState();
  useLayoutEffect(() => {
    setPrefix(place.prefix);
    setSeparator(place.separator);
    setMatch(place.match);
  }, [place.prefix, place.separator, place.match]);
  return form(() => move({prefix, separator, match}), {},
    input(t('ui.prefix'), prefix, setPrefix, {id: 'prefix', type: 'search', placeholder: t('ui.such-as-user')}),
    filters && [
      input(t('ui.pattern'), match, setMatch, {id: 'match', type: 'search', placeholder: t('ui.glob-such-as-cart')}),
      select(t('ui.type'), place.type, type => move({prefix, separator, match, type}), [['', t('ui.all-types')], ...typeOptions([...new Set([...Object.keys(TYPES), ...MODULE_TYPES.keys()])])], 'type'),
    ],
    input(t('ui.separator'), separator, setSeparator, {size: 2, placeholder: ':'}),
    h('button', {class: 'primary'}, t('ui.search')),
    h('button', {type: 'button', id: 'open-key', onClick: () => move({view: '', key: prefix})}, t('ui.open-as-key')));
}

function breadcrumbs(id, place) {
  const separator = place.separator || ':';
  const parts = place.prefix.split(separator).map((part, i, all) => (i < all.length - 1 ? part + separator : part)).filter(Boolean);
  return h('nav', {class: 'breadcrumbs', 'aria-label': t('ui.prefix')},
    h('a', {href: keysHref(id, {...place, prefix: ''})}, t('ui.all-keys')),
    parts.map((part, i) => [' › ', h('a', {href: keysHref(id, {...place, prefix: parts.slice(0, i + 1).join('')})}, data(part))]));
}

function Keys({state, id, family, query}) {
  const place = Object.fromEntries(['db', 'prefix', 'separator', 'view', 'from', 'match', 'type', 'scope'].map(name => [name, query.get(name) ?? '']));
  const view = VIEWS.some(([known]) => known === place.view) ? place.view : '';
  const cluster = clusterOf(state, id);
  const shards = cluster?.shards.filter(shard => shard.slotCount > 0) ?? [];
  const sharded = Boolean(cluster) || infoOf(state, id).cluster_enabled === '1';
  const master = shards.find(shard => shard.members.includes(id))?.master ?? family.master;
  const isDown = node => Number(!state.nodes.has(node) || state.nodes.get(node).silent || state.nodes.get(node).problem !== '');
  const automatic = useReader(state, id);
  const reader = family.members.includes(place.from) && !isDown(place.from) ? place.from : sharded ? master : automatic;
  const searchable = ['', 'usage'].includes(view) && shards.length > 1;
  const all = searchable && place.scope !== 'shard';
  // Unreachable masters come last, because a scan stops at the first failure.
  const masters = shards.map(shard => shard.master).sort((a, b) => isDown(a) - isDown(b));
  const readers = all ? masters : [reader];
  const choose = other => {
    if (shards.length === 0) go('keys', other);
    else location.hash = keysHref(other || id, {...place, from: '', scope: other && 'shard'});
  };
  // A cluster has only database 0, except that Valkey can be configured with more. Those are listed if they have keys or are open.
  if (sharded && !infoOf(state, master).valkey_version) place.db = '';
  const db = place.db || '0';
  const sizes = new Map([...Array(sharded ? 1 : DEFAULT_DATABASES).keys(), db].map(n => [String(n), 0]));
  readers.flatMap(node => databasesOf(state, node))
    .forEach(filled => sizes.set(String(filled.db), filled.keys + (sizes.get(String(filled.db)) ?? 0)));
  const move = to => {
    location.hash = keysHref(id, {...place, ...to});
  };
  return [
    h('div', {class: 'pagehead controls', id: 'keys-head'},
      h('h1', {class: 'grow'}, t('ui.keys')),
      select(shards.length > 0 ? t('ui.shard') : t('ui.replication-group'), all ? '' : master, choose,
        [...(searchable ? [['', t('ui.all-shards')]] : []), ...state.families.map(f => [f.master, f.name])], 'key-scope'),
      view !== 'traffic' && select(t('ui.database'), db, other => move({db: other}), [...sizes].map(([n, keys]) => [n, keys ? `db${n} (${count(keys)})` : `db${n}`]), 'database'),
      !all && ['', 'usage'].includes(view)
        && select(t('ui.read-from'), reader, from => move({from, key: query.get('key')}), serversOf(state, family).map(n => [n.id, nodeName(n)]), 'reader')),
    tabs(t('ui.keys'), view, VIEWS.map(([each, name]) => [each, name, keysHref(id, {...place, view: each, match: '', type: ''})])),
    view !== 'traffic' && panel('key-filters', '', h(PrefixForm, {place, move, filters: view === ''}), place.prefix && breadcrumbs(id, place)),
    all && cluster.migrations.length > 0 && h('p', {class: 'notice', id: 'keys-moving'}, t('ui.keys-moving')),
    view === '' && h(Browse, {key: db, id, reader, master, cluster, seed: masters[0], shards: all ? masters.join(' ') : '', name: query.get('key'), ...place}),
    view === 'usage' && h(Usage, {id, readers, place, databases: [{db, keys: sizes.get(db)}]}),
    view === 'hottest' && h(Hottest, {key: `${master} ${db} ${place.prefix}`, id, master, place}),
    view === 'traffic' && h(Traffic, {key: master, id: master}),
  ];
}

export function KeysPage({state, path: [id], query}) {
  const family = familyOf(state, id);
  return h('div', {class: 'operating'}, family ? h(Keys, {key: id, state, id, family, query}) : h(NoNode, {state, view: 'keys', id}));
}
