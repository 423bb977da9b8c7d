// The page of one node: #node/ID/TAB.
import {t, told} from '../i18n.js';
import {Info} from '../info.js';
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
  {id: 'info', name: 'INFO', sentinels: true, draw: (id, state) => h(Info, {state, chosen: id})},
  {id: 'memory', name: t('Memory'), draw: (id, state) => h(Memory, {id, state})},
  {id: 'clients', name: t('Clients'), sentinels: true, draw: id => h(Clients, {id})},
  {id: 'slowlog', name: t('Slow log'), draw: id => h(SlowLog, {id})},
  {id: 'latency', name: t('Latency'), draw: (id, state) => h(Latency, {id, state})},
  {id: 'config', name: t('Configuration'), sentinels: true, draw: id => h(Configuration, {id})},
  {id: 'persistence', name: t('Persistence'), draw: (id, state) => h(Persistence, {id, state})},
  {id: 'traffic', name: t('Traffic'), role: 'operator', draw: id => h(Traffic, {id})},
  {id: 'operate', name: t('Operate'), role: 'operator', draw: (id, state) => h(Operate, {id, state})},
];

const tabsOf = node => TABS.filter(tab => may(tab.role ?? 'viewer') && (tab.sentinels || node.role !== 'sentinel'));

/** For an address that names no known node. One that names none at all is replaced by that of the first master. */
export function NoNode({state, view, id}) {
  const first = state.families[0]?.master ?? [...state.nodes.keys()][0];
  useEffect(() => {
    if (!id && first) location.replace(href(view, first));
  }, [id, first]);
  if (state.version < 0 || (!id && first)) return null;
  return panel('no-node', id ? t('No node {node} is known.', {node: id}) : t('No node has reported yet.'),
    hint(h('a', {href: href('overview')}, t('Back to the overview'))));
}

function summary(node, info, family) {
  const server = node.role !== 'sentinel';
  const limit = Number(info.maxmemory);
  return facts([
    server && family?.guarded && [t('Family'), h('a', {href: href('overview', family.name)}, family.name)],
    node.master && [t('Follows'), [h('a', {href: href('node', node.master)}, node.master), ` · ${LINK[node.link] ?? ''}`]],
    node.master && [t('Lag'), bytes(node.lagBytes)],
    server && [t('Memory'), limit > 0 ? `${bytes(node.memory)} / ${bytes(limit)}` : bytes(node.memory)],
    server && [t('Keys'), may('operator') ? h('a', {href: href('keys', node.id)}, count(node.keys)) : count(node.keys)],
    [t('Clients'), count(node.clients)],
    [t('Commands per second'), count(node.ops)],
    info.uptime_in_seconds && [t('Uptime'), ago(1000 * info.uptime_in_seconds)],
    node.software && [t('Software'), node.software],
  ]);
}

export function NodePage({state, path: [id, asked]}) {
  const node = state.nodes.get(id);
  if (!node) return h('div', {class: 'operating'}, h(NoNode, {state, view: 'node', id}));
  const info = infoOf(state, id);
  const tab = tabsOf(node).find(candidate => candidate.id === (asked || 'info'));
  const open = other => go('node', other, tabsOf(state.nodes.get(other)).includes(tab) ? tab.id : undefined);
  return h('div', {class: 'operating'},
    panel('node-head', '',
      h('div', {class: 'controls'},
        h('h2', {class: 'data'}, id),
        h('span', {class: 'grow'}, badge('info', ROLE[node.role]), ' ', isTakenOut(info) && badge('warn', t('taken out'))),
        select(t('Node'), id, open, [...state.nodes.values()].map(n => [n.id, nodeName(n)]), 'node-choice')),
      node.silent && h('p', {class: 'failure'}, t('This node does not answer. Its figures are the last that it reported.'), ' ', told(node.problem)),
      node.replacedBy && h('p', {class: 'notice'}, t('{node} has replaced it as the master.', {node: node.replacedBy})),
      summary(node, info, familyOf(state, id)),
      tabs(t('Node'), tab?.id, tabsOf(node).map(each => [each.id, each.name, href('node', id, each.id)]))),
    h('div', {class: 'stack', key: id}, tab ? tab.draw(id, state)
      : panel('no-tab', '', hint(t('This node has no such tab, or your role may not open it.')))));
}
