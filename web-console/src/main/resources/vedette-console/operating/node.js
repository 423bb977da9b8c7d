// The page of one node: #node/ID/TAB.
import {NodeCharts} from '../charts.js';
import {t} from '../i18n.js';
import {icon} from '../icons.js';
import {Info} from '../info.js';
import {NodeTable} from '../nodes.js';
import {go, href} from '../route.js';
import {may} from '../session.js';
import {ago, bytes, count, LINK, ROLE} from '../words.js';
import {Clients} from './clients.js';
import {Configuration} from './configuration.js';
import {Latency, SlowLog} from './delays.js';
import {familyOf, infoOf, isTakenOut} from './family.js';
import {Memory} from './memory.js';
import {Operate} from './operate.js';
import {badge, facts, hint, nodeName, panel, select, tabs} from './parts.js';
import {Persistence} from './persistence.js';
import {Traffic} from './traffic.js';

const {h} = window.preact;
const {useEffect} = window.preactHooks;

const TABS = [
  {id: 'charts', name: t('ui.charts'), draw: (id, state, spanId) => h(NodeCharts, {id, spanId})},
  {id: 'info', name: 'INFO', sentinels: true, draw: (id, state) => h(Info, {state, chosen: id})},
  {id: 'memory', name: t('ui.memory'), draw: (id, state) => h(Memory, {id, state})},
  {id: 'clients', name: t('ui.clients'), sentinels: true, draw: id => h(Clients, {id})},
  {id: 'slowlog', name: t('ui.slow-log'), draw: id => h(SlowLog, {id})},
  {id: 'latency', name: t('ui.latency'), draw: (id, state) => h(Latency, {id, state})},
  {id: 'config', name: t('ui.configuration'), sentinels: true, draw: id => h(Configuration, {id})},
  {id: 'persistence', name: t('ui.persistence'), draw: (id, state) => h(Persistence, {id, state})},
  {id: 'traffic', name: t('ui.traffic'), role: 'operator', draw: id => h(Traffic, {id})},
  {id: 'operate', name: t('ui.operate'), role: 'operator', draw: (id, state) => h(Operate, {id, state})},
];

const tabsOf = node => TABS.filter(tab => may(tab.role ?? 'viewer') && (tab.sentinels || node.role !== 'sentinel'));

/** For an address that names no known node. One that names none at all is replaced by that of the first master. */
export function NoNode({state, view, id}) {
  const first = state.families[0]?.master ?? [...state.nodes.keys()][0];
  useEffect(() => {
    if (!id && first) location.replace(href(view, first));
  }, [id, first]);
  if (state.version < 0 || (!id && first)) return null;
  return panel('no-node', id ? t('ui.unknown-node-node', {node: id}) : t('ui.no-node-reported-yet'),
    hint(h('a', {href: href('overview')}, t('ui.back-overview'))));
}

function summary(node, info, family) {
  const server = node.role !== 'sentinel';
  const limit = Number(info.maxmemory);
  return facts([
    server && family?.guarded && [t('ui.replication-group'), h('a', {href: href('overview', family.name)}, family.name)],
    node.master && [t('ui.master'), [h('a', {href: href('node', node.master)}, node.master), ` · ${LINK[node.link] ?? ''}`]],
    node.master && [t('ui.lag'), bytes(node.lagBytes)],
    server && [t('ui.memory'), limit > 0 ? `${bytes(node.memory)} / ${bytes(limit)}` : bytes(node.memory)],
    server && [t('ui.keys'), may('operator') ? h('a', {href: href('keys', node.id)}, count(node.keys)) : count(node.keys)],
    [t('ui.clients'), count(node.silent ? -1 : node.clients)],
    [t('ui.operations-per-second'), count(node.silent ? -1 : node.ops)],
    info.uptime_in_seconds && [t('ui.uptime'), ago(1000 * info.uptime_in_seconds)],
    node.zone && [t('ui.zone'), node.zone],
    node.software && [t('ui.version'), node.software],
  ]);
}

export function NodePage({state, path: [id, asked, detail]}) {
  if (!id) return h(NodeTable, {state});
  const node = state.nodes.get(id);
  if (!node) return h('div', {class: 'operating'}, h(NoNode, {state, view: 'node', id}));
  const info = infoOf(state, id);
  const tab = tabsOf(node).find(candidate => !asked || candidate.id === asked);
  const open = other => go('node', other, tabsOf(state.nodes.get(other)).includes(tab) ? tab.id : undefined);
  return h('div', {class: 'operating'},
    panel('node-head', '',
      h('div', {class: 'controls'},
        h('h1', null, id),
        h('span', {class: 'grow'}, h('span', {class: `role ${node.role}`}, icon(node.role), ROLE[node.role]), ' ', isTakenOut(info) && badge('warn', t('ui.excluded-from-failover'))),
        select(t('ui.node'), id, open, [...state.nodes.values()].map(n => [n.id, nodeName(n)]), 'node-choice')),
      node.silent && h('p', {class: 'failure'}, t('ui.node-unreachable-these-last'), ' ', node.problem),
      node.replacedBy && h('p', {class: 'notice'}, t('ui.node-replaced-as-master', {node: node.replacedBy})),
      summary(node, info, familyOf(state, id))),
    tabs(t('ui.node'), tab?.id, tabsOf(node).map(each => [each.id, each.name, href('node', id, each.id)])),
    h('div', {class: 'stack', key: id}, tab ? tab.draw(id, state, detail)
      : panel('no-tab', '', hint(t('ui.node-no-such-tab')))));
}
