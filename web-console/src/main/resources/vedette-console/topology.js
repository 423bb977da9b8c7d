// Who follows whom in a family, with the lag on each edge, and what each sentinel believes.
// The tree is nested lists that CSS lays out: top-down where that fits, indented where it does not.
import {Connectors} from './connectors.js';
import {t} from './i18n.js';
import {icon} from './icons.js';
import {now} from './live.js';
import {membership, quorumOf} from './quorum.js';
import {href} from './route.js';
import {ago, bytes, count, lag, ROLE} from './words.js';

const {h} = window.preact;
const {useLayoutEffect, useRef, useState} = window.preactHooks;

/** A card and its margins, in pixels. */
const COLUMN_WIDTH = 160;
/** For so long after a failover the sentinels' votes are shown. */
const VOTE_NEWS_MILLIS = 60_000;
const OPINION = {ok: t('ui.master-is-up'), sdown: t('ui.master-down-sdown'), odown: t('ui.master-down-odown')};

/** Trees of {node, children}. A loop of replicas, which can exist for a moment, is cut where it closes. */
function forest(servers) {
  const placed = new Set();
  const grow = node => {
    if (placed.has(node)) return [];
    placed.add(node);
    return [{node, children: servers.filter(other => other.master === node.id).flatMap(grow)}];
  };
  const roots = servers.filter(node => !servers.some(other => other.id === node.master));
  return [...roots, ...servers].flatMap(grow);
}

const leaves = trees => trees.reduce((sum, tree) => sum + Math.max(1, leaves(tree.children)), 0);

function absence(node) {
  if (node.silent) return node.seen ? t('ui.unreachable-for-time', {time: ago(now() - node.seen)}) : t('ui.not-reached-yet-label');
  return node.via === 'mention' ? t('ui.not-polled') : '';
}

function status(node, fenced) {
  if (node.replacedBy) return fenced || node.problem ? t('ui.not-rejoined') : t('ui.still-accepts-writes');
  if (node.role === 'master' || node.link === 'up') return '';
  if (node.link === 'sync') return t('ui.full-sync');
  return node.downSeconds >= 0 ? t('ui.disconnected-for-time', {time: ago(node.downSeconds * 1000)}) : t('ui.disconnected');
}

function mark(node, running, quorum) {
  if (node.id === running?.newMaster) return h('span', {class: 'badge ok'}, node.role === 'master' ? t('ui.new') : t('ui.selected'));
  if (node.id === running?.oldMaster) return h('span', {class: 'badge alert'}, running.phase === 'suspected' ? t('ui.sdown') : t('ui.down-lower'));
  return quorum && !node.silent ? membership(quorum, node.id) : null;
}

const metrics = node => h('span', {class: 'metrics'}, [[t('ui.ops-s'), count(node.ops)], [t('ui.memory'), bytes(node.memory)], [t('ui.keys'), count(node.keys)]]
  .map(([label, value]) => h('span', null, h('b', null, value), label)));

const zone = node => node.zone && h('span', {class: 'hint zone'}, t('ui.zone-name', node));

function Card({node, running, quorum, sharded}) {
  const note = absence(node) || status(node, quorum || sharded);
  const kind = node.silent && (node.seen || node.problem) ? 'silent' : !node.seen ? 'mention' : node.replacedBy ? 'replaced' : node.role;
  const badge = mark(node, running, quorum);
  return h('a', {class: `card ${kind}`, href: href('node', node.id), title: node.problem, 'data-node': node.id, 'data-role': node.role},
    h('span', {class: 'role'}, icon(node.role), node.replacedBy ? t('ui.former-master') : ROLE[node.role], badge),
    h('span', {class: 'name'}, node.id),
    zone(node),
    note ? h('span', {class: 'status'}, note) : metrics(node));
}

function edge(node, conditions) {
  if (node.silent) return {kind: 'gone', label: t('ui.unreachable')};
  if (node.link === 'sync') return {kind: 'sync', label: t('ui.full-sync')};
  if (node.link !== 'up') return {kind: 'down', label: t('ui.disconnected')};
  const behind = conditions.some(condition => condition.code === 'replica-behind' && condition.nodes.includes(node.id));
  return {kind: behind ? 'behind' : 'up', label: t('ui.lag-lag', {lag: behind ? lag(node) : bytes(node.lagBytes)})};
}

function Branches({trees, roots, conditions, ...marks}) {
  return h('ul', {class: roots ? 'roots' : 'branches'}, trees.map(({node, children}) => {
    const link = !roots && edge(node, conditions);
    return h('li', {key: node.id, class: link.kind},
      link && h('span', {class: 'edge', 'data-to': node.id}, link.label),
      h(Card, {node, ...marks}),
      children.length > 0 && h(Branches, {trees: children, conditions, ...marks}));
  }));
}

function opinionOf(node, family) {
  const belief = node.beliefs.find(b => b.master === family.name);
  return {belief, opinion: node.silent ? 'silent' : !belief ? 'none' : belief.address === family.master ? belief.status : 'other'};
}

const replicationLinks = (trees, conditions) => trees.flatMap(({node, children}) => [
  ...children.map(child => ({from: node.id, to: child.node.id, kind: edge(child.node, conditions).kind})), ...replicationLinks(children, conditions),
]);

function Guard({node, family, voting}) {
  const {belief, opinion} = opinionOf(node, family);
  return h('a', {class: 'guard', href: href('node', node.id), title: node.problem, 'data-node': node.id, 'data-role': 'sentinel', 'data-opinion': opinion},
    h('span', {class: 'role'}, icon('sentinel'), ROLE.sentinel),
    h('span', {class: 'name'}, node.id),
    zone(node),
    h('span', {class: 'status'}, absence(node) || (!belief ? t('ui.monitors-no-master') : OPINION[opinion] ?? t('ui.master-is-node', {node: belief.address}))),
    voting && !node.silent && node.vote && h('span', {class: 'status vote', title: node.vote}, t('ui.voted-for-vote', {vote: node.vote.split(' (')[0]})));
}

export function Topology({state, family, failovers, sharded}) {
  const box = useRef(null);
  const [{width}, setSize] = useState({width: 0});
  useLayoutEffect(() => {
    setSize({width: box.current.clientWidth});
    const observer = new ResizeObserver(([entry]) => requestAnimationFrame(() => setSize({width: entry.contentRect.width})));
    observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  const nodes = ids => ids.map(id => state.nodes.get(id)).filter(Boolean);
  // An unreachable former master is drawn where it will return: as a replica.
  const isFormer = node => node.role === 'master' && node.id !== family.master && (node.silent || node.replacedBy);
  const trees = forest(nodes(family.members).map(node => (!isFormer(node) ? node
    : {...node, replacedBy: family.master, master: node.silent ? family.master : node.master})));
  const running = failovers.find(f => f.running);
  const voting = running || now() - failovers[0]?.last < VOTE_NEWS_MILLIS;
  const sentinels = nodes(family.sentinels);
  const quorum = quorumOf(state, family);
  const indented = leaves(trees) * COLUMN_WIDTH > width;
  const links = [...replicationLinks(trees, state.conditions), ...sentinels.map(node => {
    const {belief, opinion} = opinionOf(node, family);
    return {from: node.id, to: (!node.silent && belief?.address) || family.master, kind: `monitors ${opinion}`};
  })];
  return h('section', {class: 'panel topology', 'aria-labelledby': 'topology-title'},
    h('div', {class: 'panelhead'}, h('h2', {id: 'topology-title', class: 'grow'}, t('ui.topology-of-name', family)),
      h('span', {class: 'key replicates'}, t('ui.replication')),
      !sharded && h('span', {class: family.guarded ? 'key monitors' : 'hint'}, family.guarded ? t('ui.monitoring') : t('ui.no-sentinels'))),
    h('div', {ref: box, class: `drawing ${indented ? 'indented' : 'top-down'}`},
      sentinels.length > 0 && h('div', {class: 'guards'}, sentinels.map(node => h(Guard, {key: node.id, node, family, voting}))),
      h(Branches, {trees, roots: true, conditions: state.conditions, running, quorum, sharded}),
      h(Connectors, {links, indented})));
}
