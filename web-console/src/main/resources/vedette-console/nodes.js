// Every node in a row, troubles first.
import {t, told} from './i18n.js';
import {now} from './live.js';
import {href} from './route.js';
import {Table, useSearch} from './table.js';
import {ago, bytes, count, lag, LEVELS, LINK, ROLE} from './words.js';

const {h} = window.preact;

const ROLE_ORDER = ['master', 'replica', 'unknown', 'sentinel'];

function stateOf(node) {
  const badge = (level, text) => h('span', {class: `badge ${level}`}, text);
  if (node.silent) {
    return [badge('off', node.seen ? t('silent for {time}', {time: ago(now() - node.seen)}) : t('no answer yet')), ' ', h('span', {class: 'problem'}, node.problem)];
  }
  if (node.via === 'mention') return badge('off', t('does not report itself'));
  return node.trouble ? badge(node.trouble.level, told(node.trouble.title)) : badge('ok', t('reporting'));
}

function follows(node) {
  if (node.role === 'replica') return node.master;
  return node.beliefs.length > 1 ? t('{n} masters', {n: node.beliefs.length}) : node.beliefs[0]?.address ?? '';
}

function link(node) {
  if (node.role !== 'replica' || node.silent) return null;
  return node.link === 'up' ? lag(node) : h('span', {class: `badge ${node.link === 'sync' ? 'info' : 'alert'}`},
    LINK[node.link], node.downSeconds >= 0 && ` ${ago(node.downSeconds * 1000)}`);
}

const hasFigures = node => node.role !== 'sentinel' && node.seen > 0;
const figure = (id, name, show = node => count(node[id])) =>
  ({id, name, kind: 'num', value: node => (hasFigures(node) ? node[id] : -1), cell: node => hasFigures(node) && show(node)});

const COLUMNS = [
  {id: 'id', name: t('Node'), kind: 'id', value: node => node.id, cell: node => h('a', {href: href('node', node.id)}, node.id)},
  {id: 'state', name: t('State'), kind: 'state', value: node => node.rank, cell: stateOf},
  {id: 'family', name: t('Family'), value: node => node.family},
  {id: 'role', name: t('Role'), value: node => (node.replacedBy ? t('Was master') : ROLE[node.role])},
  {id: 'follows', name: t('Follows'), value: follows},
  {id: 'lag', name: t('Lag'), kind: 'num', value: node => node.lagBytes, cell: link},
  {...figure('offset', t('Offset')), kind: 'num spare'},
  figure('ops', t('Ops/s')),
  figure('memory', t('Memory'), node => h('a', {href: href('node', node.id, 'memory')}, bytes(node.memory))),
  figure('keys', t('Keys')),
  {...figure('clients', t('Clients')), kind: 'num spare'},
  {id: 'software', name: t('Software'), kind: 'spare', value: node => node.software},
];

/** The nodes of a family, or all of them. */
export function NodeTable({state, family}) {
  const [searchBox, matches] = useSearch('node-search');
  const rows = [...state.nodes.values()]
    .filter(({id}) => !family || family.members.includes(id) || family.sentinels.includes(id))
    .map(node => {
      const trouble = state.conditions.find(condition => condition.nodes.includes(node.id));
      return {...node, trouble, rank: LEVELS.indexOf(trouble?.level ?? 'ok'), family: state.families.find(f => f.members.includes(node.id))?.name ?? ''};
    })
    .filter(node => matches(node.id, node.family, ROLE[node.role], node.software, told(node.trouble?.title)))
    .sort((a, b) => a.rank - b.rank || !a.family - !b.family || a.family.localeCompare(b.family) || ROLE_ORDER.indexOf(a.role) - ROLE_ORDER.indexOf(b.role));
  return h('section', {class: 'panel nodes'},
    h('div', {class: 'controls'},
      h('h2', null, family ? t('Nodes of {name}', family) : t('Nodes')), family && h('a', {href: '#overview'}, t('All nodes')), searchBox),
    h(Table, {id: 'nodes', label: t('Nodes'), rows, empty: state.nodes.size ? undefined : t('No node has reported yet.'),
      columns: COLUMNS.filter(column => column.id !== 'family' || !family && state.families.length > 1),
      attributes: node => ({key: node.id, 'data-node': node.id, 'data-role': node.role, class: node.silent ? 'dim' : ''})}));
}
