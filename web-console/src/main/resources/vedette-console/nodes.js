// Every node in a row, troubles first.
import {localized, t} from './i18n.js';
import {icon} from './icons.js';
import {now} from './live.js';
import {href} from './route.js';
import {Table, useSearch} from './table.js';
import {ago, bytes, count, lag, LEVELS, LINK, ROLE} from './words.js';

const {h} = window.preact;

const ROLE_ORDER = ['master', 'replica', 'unknown', 'sentinel'];
/** These conditions name a node, but say nothing about its own state. */
const OF_THE_GROUP = ['no-spare', 'no-quorum', 'no-candidate', 'failover-risk', 'failover-unknown', 'zone-risk'];

function stateOf(node) {
  const badge = (level, text) => h('span', {class: `badge ${level}`}, text);
  if (node.silent) {
    return [badge(node.seen || node.problem ? 'alert' : 'off',
      node.seen ? t('ui.unreachable-for-time', {time: ago(now() - node.seen)}) : t('ui.not-reached-yet-label')), ' ', h('span', {class: 'problem'}, node.problem)];
  }
  if (node.via === 'mention') return badge('off', t('ui.not-polled'));
  return node.trouble && node.trouble.level !== 'info' ? badge(node.trouble.level, localized(node.trouble, 'title')) : badge('ok', t('ui.online'));
}

function follows(node) {
  if (node.role === 'replica') return node.master;
  return node.beliefs.length > 1 ? t('ui.n-masters', {n: node.beliefs.length}) : node.beliefs[0]?.address ?? '';
}

function link(node) {
  if (node.role !== 'replica' || node.silent) return null;
  return node.link === 'up' ? lag(node) : h('span', {class: `badge ${node.link === 'sync' ? 'info' : 'warn'}`},
    LINK[node.link], node.downSeconds >= 0 && ` ${ago(node.downSeconds * 1000)}`);
}

const hasFigures = node => node.role !== 'sentinel' && node.seen > 0;
const figure = (id, name, show = node => count(node[id])) =>
  ({id, name, kind: 'num', value: node => (hasFigures(node) ? node[id] : -1), cell: node => hasFigures(node) && show(node)});

const COLUMNS = [
  {id: 'id', name: t('ui.node'), kind: 'id', value: node => node.id, cell: node => h('a', {href: href('node', node.id)}, node.id)},
  {id: 'state', name: t('ui.state'), kind: 'state', value: node => node.rank, cell: stateOf},
  {id: 'family', name: t('ui.replication-group'), value: node => node.family},
  {id: 'role', name: t('ui.role'), value: node => ROLE[node.role],
    cell: node => h('span', {class: `role ${node.role}`}, icon(node.role), node.replacedBy ? t('ui.former-master') : ROLE[node.role])},
  {id: 'zone', name: t('ui.zone'), value: node => node.zone},
  {id: 'follows', name: t('ui.master'), value: follows},
  {id: 'lag', name: t('ui.lag'), kind: 'num', value: node => node.lagBytes, cell: link},
  {...figure('offset', t('ui.offset')), kind: 'num spare'},
  figure('ops', t('ui.ops-s')),
  figure('memory', t('ui.memory'), node => h('a', {href: href('node', node.id, 'memory')}, bytes(node.memory))),
  figure('keys', t('ui.keys')),
  {...figure('clients', t('ui.clients')), kind: 'num spare'},
  {id: 'software', name: t('ui.version'), kind: 'spare', value: node => node.software},
];

/** The nodes of a family, or all of them. */
export function NodeTable({state, family}) {
  const [searchBox, matches] = useSearch('node-search');
  const rows = [...state.nodes.values()]
    .filter(({id}) => !family || family.members.includes(id) || family.sentinels.includes(id))
    .map(node => (node.silent ? {...node, ops: -1, clients: -1} : node))
    .map(node => {
      const trouble = state.conditions.find(condition => condition.nodes.includes(node.id) && !OF_THE_GROUP.includes(condition.code));
      return {...node, trouble, rank: LEVELS.indexOf(trouble?.level ?? 'ok'), family: state.families.find(f => f.members.includes(node.id))?.name ?? ''};
    })
    .filter(node => matches(node.id, node.family, node.zone, ROLE[node.role], node.software, localized(node.trouble, 'title')))
    .sort((a, b) => a.rank - b.rank || !a.family - !b.family || a.family.localeCompare(b.family) || ROLE_ORDER.indexOf(a.role) - ROLE_ORDER.indexOf(b.role));
  return h('section', {class: 'panel nodes'},
    h('div', {class: 'controls'},
      h('h2', {class: 'grow'}, family ? t('ui.nodes-of-name', family) : t('ui.nodes')), family && h('a', {href: '#overview'}, t('ui.all-nodes')), searchBox),
    h(Table, {id: 'nodes', label: t('ui.nodes'), rows, empty: state.nodes.size ? undefined : t('ui.no-node-reported-yet'),
      columns: COLUMNS.filter(column => column.id !== 'family' || !family && state.families.length > 1)
        .filter(column => column.id !== 'zone' || rows.some(node => node.zone)),
      attributes: node => ({key: node.id, 'data-node': node.id, 'data-role': node.role, class: node.silent ? 'dim' : ''})}));
}
