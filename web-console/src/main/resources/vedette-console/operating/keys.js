// The keys of a family: #keys/NODE?db=&prefix=&separator=&view=&key=&from=.
import {t} from '../i18n.js';
import {go} from '../route.js';
import {count} from '../words.js';
import {Browse} from './browse.js';
import {databasesOf, familyOf, keysHref, serversOf, useReader} from './family.js';
import {Hottest} from './hottest.js';
import {NoNode} from './node.js';
import {data, form, input, nodeName, panel, select, tabs} from './parts.js';
import {Traffic} from './traffic.js';
import {Usage} from './usage.js';

const {h} = window.preact;
const {useLayoutEffect, useState} = window.preactHooks;

const VIEWS = [['', t('Browse')], ['usage', t('Largest')], ['hottest', t('Hottest')], ['traffic', t('MONITOR and pub/sub')]];
const DEFAULT_DATABASES = 16;

function PrefixForm({place, move}) {
  const [prefix, setPrefix] = useState();
  const [separator, setSeparator] = useState();
  useLayoutEffect(() => {
    setPrefix(place.prefix);
    setSeparator(place.separator);
  }, [place.prefix, place.separator]);
  return form(() => move({prefix, separator}), {},
    input(t('Prefix'), prefix, setPrefix, {id: 'prefix', type: 'search', placeholder: t('the start of a key')}),
    input(t('Separator'), separator, setSeparator, {size: 2, placeholder: ':'}),
    h('button', null, t('Search')),
    h('button', {type: 'button', id: 'open-key', onClick: () => move({view: '', key: prefix})}, t('Open as a key')));
}

function breadcrumbs(id, place) {
  const separator = place.separator || ':';
  const parts = place.prefix.split(separator).map((part, i, all) => (i < all.length - 1 ? part + separator : part)).filter(Boolean);
  return h('nav', {'aria-label': t('Prefix')},
    h('a', {href: keysHref(id, {...place, prefix: ''})}, t('All keys')),
    parts.map((part, i) => [' › ', h('a', {href: keysHref(id, {...place, prefix: parts.slice(0, i + 1).join('')})}, data(part))]));
}

function Keys({state, id, family, query}) {
  const place = Object.fromEntries(['db', 'prefix', 'separator', 'view', 'from'].map(name => [name, query.get(name) ?? '']));
  const view = VIEWS.some(([known]) => known === place.view) ? place.view : '';
  const db = place.db || '0';
  const automatic = useReader(state, id);
  const reader = family.members.includes(place.from) ? place.from : automatic;
  const {master} = family;
  const sizes = new Map([...Array(DEFAULT_DATABASES).keys(), db].map(n => [String(n), 0]));
  databasesOf(state, reader).forEach(filled => sizes.set(String(filled.db), filled.keys));
  const move = to => {
    location.hash = keysHref(id, {...place, ...to});
  };
  return [
    panel('keys-head', '',
      h('div', {class: 'controls'},
        h('h2', null, t('Keys')),
        select(t('Family'), master, other => go('keys', other), state.families.map(f => [f.master, f.name])),
        view !== 'traffic' && select(t('Database'), db, other => move({db: other}), [...sizes].map(([n, keys]) => [n, keys ? `db${n} (${count(keys)})` : `db${n}`]), 'database'),
        ['', 'usage'].includes(view)
          && select(t('Read from'), reader, from => move({from, key: query.get('key')}), serversOf(state, family).map(n => [n.id, nodeName(n)]), 'reader')),
      view !== 'traffic' && [h(PrefixForm, {place, move}), place.prefix && breadcrumbs(id, place)],
      tabs(t('Keys'), view, VIEWS.map(([each, name]) => [each, name, keysHref(id, {...place, view: each})]))),
    view === '' && h(Browse, {key: db, id, reader, master, name: query.get('key'), ...place}),
    view === 'usage' && h(Usage, {id, reader, place, databases: [{db, keys: sizes.get(db)}]}),
    view === 'hottest' && h(Hottest, {key: `${master} ${db} ${place.prefix}`, id, master, place}),
    view === 'traffic' && h(Traffic, {key: master, id: master}),
  ];
}

export function KeysPage({state, path: [id], query}) {
  const family = familyOf(state, id);
  return h('div', {class: 'operating'}, family ? h(Keys, {key: id, state, id, family, query}) : h(NoNode, {state, view: 'keys', id}));
}
