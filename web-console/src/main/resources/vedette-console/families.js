// One line for each family, troubles first.
import {localized, t} from './i18n.js';
import {href} from './route.js';
import {may} from './session.js';
import {Table, useSearch} from './table.js';
import {bytes, count, lag, LEVELS} from './words.js';

const {h} = window.preact;

const share = (good, all) => h('span', {class: good < all ? 'short' : ''}, `${good} / ${all}`);

const COLUMNS = [
  {id: 'name', name: t('ui.replication-group'), kind: 'id', value: f => f.name, cell: f => h('a', {href: href('overview', f.name)}, f.name)},
  {id: 'state', name: t('ui.state'), kind: 'state', value: f => LEVELS.indexOf(f.level),
    cell: f => h('span', {class: `badge ${f.level}`}, localized(f, 'title') || t('ui.healthy'))},
  {id: 'master', name: t('ui.master'), value: f => f.master, cell: f => h('a', {href: href('node', f.master)}, f.master)},
  {id: 'replicas', name: t('ui.replicas'), kind: 'num', value: f => f.linked, cell: f => share(f.linked, f.replicas)},
  {id: 'sentinels', name: t('ui.sentinels'), kind: 'num', value: f => f.watching, cell: f => f.guarded && share(f.watching, f.sentinels.length)},
  {id: 'lag', name: t('ui.max-lag'), kind: 'num', value: f => f.slowest?.lagBytes ?? -1,
    cell: f => f.slowest && h('a', {href: href('node', f.slowest.id), title: f.slowest.id}, lag(f.slowest))},
  {id: 'ops', name: t('ui.ops-s'), kind: 'num', value: f => f.ops, cell: f => count(f.ops)},
  {id: 'memory', name: t('ui.memory'), kind: 'num', value: f => f.memory, cell: f => h('a', {href: href('node', f.master, 'memory')}, bytes(f.memory))},
  {id: 'links', kind: 'links', cell: f => may('operator') && [
    h('a', {href: href('node', f.master, 'operate')}, t('ui.operate')), h('a', {href: href('keys', f.master)}, t('ui.keys')),
  ]},
];

function summary(family, nodes) {
  const answering = ids => ids.map(id => nodes.get(id)).filter(node => node && !node.silent);
  const master = answering([family.master]).find(node => node.via !== 'mention');
  const replicas = family.members.filter(id => id !== family.master);
  return {
    ...family,
    replicas: replicas.length,
    linked: answering(replicas).filter(node => node.link === 'up').length,
    watching: answering(family.sentinels).filter(node => node.link !== 'down').length,
    slowest: answering(replicas).sort((a, b) => b.lagBytes - a.lagBytes)[0],
    ops: master?.ops ?? -1,
    memory: master?.memory ?? -1,
  };
}

export function Families({state, families, shown}) {
  const [searchBox, matches] = useSearch('family-search');
  const rows = families.filter(f =>  matches(f.name, localized(f, 'title'), ...f.members)).map(f => summary(f, state.nodes));
  return h('section', {class: 'panel families'},
    h('div', {class: 'controls'}, h('h2', null, t('ui.replication-groups')), searchBox),
    h(Table, {id: 'families', label: t('ui.replication-groups'), columns: COLUMNS, rows,
      attributes: f => ({key: f.name, 'data-family': f.name, 'data-level': f.level, 'aria-current': f.name === shown?.name})}));
}
