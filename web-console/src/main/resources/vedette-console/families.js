// One line for each family, troubles first.
import {t, told} from './i18n.js';
import {href} from './route.js';
import {may} from './session.js';
import {Table, useSearch} from './table.js';
import {bytes, count, lag, LEVELS} from './words.js';

const {h} = window.preact;

const share = (good, all) => h('span', {class: good < all ? 'short' : ''}, `${good} / ${all}`);

const COLUMNS = [
  {id: 'name', name: t('Family'), kind: 'id', value: f => f.name, cell: f => h('a', {href: href('overview', f.name)}, f.name)},
  {id: 'state', name: t('State'), kind: 'state', value: f => LEVELS.indexOf(f.level),
    cell: f => (f.title ? h('span', {class: `badge ${f.level}`}, told(f.title))
      : h('span', {class: `badge ${f.heard ? 'ok' : 'off'}`}, f.heard ? t('well') : t('unknown')))},
  {id: 'master', name: t('Master'), value: f => f.master, cell: f => h('a', {href: href('node', f.master)}, f.master)},
  {id: 'replicas', name: t('Replicas'), kind: 'num', value: f => f.linked, cell: f => share(f.linked, f.replicas)},
  {id: 'sentinels', name: t('Sentinels'), kind: 'num', value: f => f.watching, cell: f => f.guarded && share(f.watching, f.sentinels.length)},
  {id: 'lag', name: t('Worst lag'), kind: 'num', value: f => f.slowest?.lagBytes ?? -1,
    cell: f => f.slowest && h('a', {href: href('node', f.slowest.id), title: f.slowest.id}, lag(f.slowest))},
  {id: 'ops', name: t('Ops/s'), kind: 'num', value: f => f.ops, cell: f => count(f.ops)},
  {id: 'memory', name: t('Memory'), kind: 'num', value: f => f.memory, cell: f => h('a', {href: href('node', f.master, 'memory')}, bytes(f.memory))},
  {id: 'links', kind: 'links', cell: f => may('operator') && [
    h('a', {href: href('node', f.master, 'operate')}, t('Operate')), h('a', {href: href('keys', f.master)}, t('Keys')),
  ]},
];

function summary(family, nodes) {
  const answering = ids => ids.map(id => nodes.get(id)).filter(node => node && !node.silent);
  const master = answering([family.master]).find(node => node.via !== 'mention');
  const replicas = family.members.filter(id => id !== family.master);
  return {
    ...family,
    heard: Boolean(master),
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
  const several = families.length > 1;
  const rows = families.filter(f => !several || matches(f.name, told(f.title), ...f.members)).map(f => summary(f, state.nodes));
  return families.length > 0 && h('section', {class: 'panel families'},
    several && h('div', {class: 'controls'}, h('h2', null, t('Families')), searchBox),
    h(Table, {id: 'families', label: t('Families'), columns: COLUMNS, rows,
      attributes: f => ({key: f.name, 'data-family': f.name, 'data-level': f.level, 'aria-current': several && f.name === shown?.name})}));
}
