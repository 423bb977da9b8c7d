// The first page: all families, and the details of the one in the address, or else of the one that is worst off.
import {ClusterCard} from './cluster.js';
import {FailoverCard} from './failover.js';
import {Families} from './families.js';
import {RecentHistory} from './history.js';
import {t} from './i18n.js';
import {icon} from './icons.js';
import {NodeTable} from './nodes.js';
import {familyNamed} from './operating/family.js';
import {Quorum} from './quorum.js';
import {href} from './route.js';
import {may} from './session.js';
import {Tiles} from './tiles.js';
import {Topology} from './topology.js';
import {LEVELS} from './words.js';

const {h} = window.preact;
const {useEffect} = window.preactHooks;

function Title({scope, all}) {
  const only = scope.length === 1 && scope[0];
  const size = list => new Set(scope.flatMap(list)).size;
  return h('div', {class: 'pagehead'},
    h('h1', null, only ? only.name : t('ui.overview')),
    h('span', {class: 'hint grow', id: 'counts'}, size(f => f.hosts) > 0 && `${t('ui.n-hosts', {n: size(f => f.hosts)})} · `, t(size(f => f.sentinels) > 0 ? 'healthy.detail' : 'ui.masters-and-replicas',
      {masters: scope.length, replicas: size(f => f.members.filter(id => id !== f.master)), sentinels: size(f => f.sentinels)})),
    scope.length < all.length && h('a', {class: 'button', href: '#overview'}, icon('left'), t('ui.all-groups')),
    only && may('operator') && h('a', {class: 'button', href: href('node', only.master, 'operate')}, t('ui.operate'), icon('right')));
}

export function Overview({state, path: [name]}) {
  const families = [...state.families].sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level));
  const sharded = new Set(state.clusters.flatMap(cluster => cluster.shards).flatMap(shard => shard.members));
  const unsharded = families.filter(f => !sharded.has(f.master));
  // Among equals, the family that failed over last: it should not vanish the moment that it is well again.
  const family = name ? familyNamed(state, name)
    : unsharded.find(f => f.level === unsharded[0].level && f.name === state.failovers[0]?.master) || unsharded[0];
  const scope = name && family ? [family] : families;
  const failovers = state.failovers.filter(f => f.master === family?.name || family?.members.includes(f.newMaster));
  const isShard = sharded.has(family?.master);
  const withFailover = family && (family.guarded || isShard || failovers.length > 0);
  const ofShards = name ? [] : state.failovers.filter(f => f.shard);
  useEffect(() => {
    if (name) document.querySelector('.topology')?.scrollIntoView({block: 'nearest'});
  }, [name]);
  return h('div', {class: 'stack'},
    h(Title, {scope, all: families}),
    name && !family && h('p', {class: 'notice', id: 'no-family'}, t('ui.unknown-replication-group-name', {name})),
    scope.length > 0 && h(Tiles, {state, groups: scope}),
    state.clusters.map(cluster => h(ClusterCard, {state, cluster})),
    ofShards.length > 0 && h(FailoverCard, {state, failovers: ofShards}),
    unsharded.length > 1 && h(Families, {state, families: unsharded, shown: family}),
    family && h(Quorum, {state, group: family}),
    family && h('div', {class: withFailover ? 'split' : ''},
      h(Topology, {state, family, failovers, sharded: isShard}), withFailover && h(FailoverCard, {state, group: family, failovers, sharded: isShard})),
    h(NodeTable, {state, family: name && family}),
    h(RecentHistory));
}
