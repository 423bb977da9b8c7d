// Who follows whom in a family, with the lag on each edge, and what each sentinel believes.
// The tree is nested lists that CSS lays out: top-down where that fits, indented where it does not.
import {t} from './i18n.js';
import {now} from './live.js';
import {href} from './route.js';
import {ago, bytes, count, lag, ROLE} from './words.js';

const {h} = window.preact;
const {useLayoutEffect, useRef, useState} = window.preactHooks;

/** A card and its margins, in pixels. */
const COLUMN_WIDTH = 188;
/** For so long after a failover the sentinels' votes are shown. */
const VOTE_NEWS_MILLIS = 60_000;
const OPINION = {ok: t('is fine'), sdown: t('seems down'), odown: t('is down')};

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
  if (node.silent) return node.seen ? t('silent for {time}', {time: ago(now() - node.seen)}) : t('no answer yet');
  return node.via === 'mention' ? t('does not report itself') : '';
}

function status(node) {
  if (node.replacedBy) return t('thinks it is master');
  if (node.role === 'master') return `${t('{n} ops/s', {n: count(node.ops)})} · ${bytes(node.memory)}`;
  if (node.link === 'up') return t('offset {n}', {n: count(node.offset)});
  if (node.link === 'sync') return t('copying data');
  return node.downSeconds >= 0 ? t('no link for {time}', {time: ago(node.downSeconds * 1000)}) : t('link down');
}

function mark(node, running) {
  if (node.id === running?.newMaster) return h('span', {class: 'badge ok'}, node.role === 'master' ? t('new') : t('chosen'));
  if (node.id === running?.oldMaster) return h('span', {class: 'badge alert'}, running.phase === 'suspected' ? t('suspected') : t('down'));
  return null;
}

function Card({node, running}) {
  const kind = node.silent ? 'silent' : node.via === 'mention' ? 'mention' : node.replacedBy ? 'replaced' : node.role;
  const badge = mark(node, running);
  const past = !badge && (node.replacedBy || node.silent && node.seen);
  return h('a', {class: `card ${kind}`, href: href('node', node.id), title: node.problem, 'data-node': node.id, 'data-role': node.role},
    h('span', {class: 'role'}, past ? t('Was {role}', {role: ROLE[node.role]}) : `${node.role === 'master' ? '★ ' : ''}${ROLE[node.role]}`, badge),
    h('span', {class: 'name'}, node.id),
    h('span', {class: 'status'}, absence(node) || status(node)));
}

function edge(node, conditions) {
  if (node.silent) return {kind: 'gone', label: t('silent')};
  if (node.link === 'sync') return {kind: 'sync', label: t('copying data')};
  if (node.link !== 'up') return {kind: 'down', label: t('link down')};
  const behind = conditions.some(condition => condition.code === 'replica-behind' && condition.nodes.includes(node.id));
  return {kind: behind ? 'behind' : 'up', label: t('{lag} behind', {lag: lag(node)})};
}

function Branches({trees, roots, conditions, running}) {
  return h('ul', {class: roots ? 'roots' : 'branches'}, trees.map(({node, children}) => {
    const link = !roots && edge(node, conditions);
    return h('li', {key: node.id, class: link.kind},
      link && h('span', {class: 'edge', 'data-to': node.id}, link.label),
      h(Card, {node, running}),
      children.length > 0 && h(Branches, {trees: children, conditions, running}));
  }));
}

function Guard({node, family, voting}) {
  const belief = node.beliefs.find(b => b.master === family.name);
  const opinion = node.silent ? 'silent' : !belief ? 'none' : belief.address === family.master ? belief.status : 'other';
  return h('a', {class: 'guard', href: href('node', node.id), title: node.problem, 'data-node': node.id, 'data-role': 'sentinel', 'data-opinion': opinion},
    h('span', {class: 'role'}, ROLE.sentinel),
    h('span', {class: 'name'}, node.id),
    h('span', {class: 'status'}, absence(node) || (belief ? `${belief.address} ${OPINION[belief.status] || belief.status}` : t('watches no master'))),
    voting && node.vote && h('span', {class: 'status'}, t('vote: {vote}', node)));
}

export function Topology({state, family, failovers}) {
  const box = useRef(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    setWidth(box.current.clientWidth);
    const observer = new ResizeObserver(([entry]) => requestAnimationFrame(() => setWidth(entry.contentRect.width)));
    observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  const nodes = ids => ids.map(id => state.nodes.get(id)).filter(Boolean);
  const trees = forest(nodes(family.members));
  const running = failovers.find(f => f.running);
  const voting = running || now() - failovers[0]?.last < VOTE_NEWS_MILLIS;
  return h('section', {class: 'panel topology', 'aria-labelledby': 'topology-title'},
    h('h2', {id: 'topology-title'}, t('Topology of {name}', family)),
    h('div', {ref: box, class: `drawing ${leaves(trees) * COLUMN_WIDTH <= width ? 'top-down' : 'indented'}`},
      h(Branches, {trees, roots: true, conditions: state.conditions, running})),
    h('div', {class: 'guards'}, family.guarded
      ? nodes(family.sentinels).map(node => h(Guard, {key: node.id, node, family, voting}))
      : h('p', {class: 'hint'}, t('No sentinel that the console knows guards this master.'))));
}
