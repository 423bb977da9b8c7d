// Cluster mode: the slot map, the voters, each shard's memory and load, and the migrations in progress.
import {localized, t} from './i18n.js';
import {now} from './live.js';
import {ClusterOperations} from './operating/cluster-operations.js';
import {badge, share, table} from './operating/parts.js';
import {h} from './preact.js';
import {href} from './route.js';
import {total} from './series.js';
import {may} from './session.js';
import {Voters} from './voters.js';
import {ago, bytes, count, SERIES_COLOURS} from './words.js';

/** @import {Cluster, Migration, Shard, State} from './types.js' */
/** @typedef {Shard & {colour: string, memory: number, ops: number, keys: number}} ShardRow */

const SLOTS = 16384;

/** @type {Record<string, [string, string]>} */
const STATES = {yes: ['ok', t('ui.serving')], no: ['alert', t('ui.down')], unknown: ['off', t('ui.unknown')]};

/** @param {[number, number][]} ranges */
const rangesText = ranges => ranges.map(([first, last]) => (first === last ? first : `${first}–${last}`)).join(', ');

/**
 * @param {Migration} migration
 * @returns {[number, number][]}
 */
const movingRanges = migration => migration.slots.split(/[ ,]+/).map(range => range.split('-').map(Number)).map(([first, last = first]) => [first, last]);

/** @param {[number, number]} range */
const position = ([first, last]) => ({left: `${100 * first / SLOTS}%`, width: `${100 * (last - first + 1) / SLOTS}%`});

/** @param {string} id */
const nodeLink = id => h('a', {href: href('node', id)}, id);

/** @param {{state: State, cluster: Cluster}} props */
export function ClusterCard({state, cluster}) {
  /** @type {ShardRow[]} */
  const shards = cluster.shards.map((shard, i) => {
    const master = state.nodes.get(shard.master);
    const {memory, ops, keys} = master && !master.silent ? master : {memory: NaN, ops: NaN, keys: NaN};
    return {...shard, colour: SERIES_COLOURS[i % SERIES_COLOURS.length], memory, ops, keys};
  });
  const withShare = (/** @type {'memory' | 'ops'} */ field, /** @type {(n: number) => string} */ format) => (/** @type {ShardRow} */ row) =>
    [h('span', {class: 'amount'}, format(row[field])), share(row[field] / total(shards.map(shard => shard[field])))];
  const health = (/** @type {ShardRow} */ row) => {
    const group = state.families.find(family => family.master === row.master);
    if (!group) return badge('off', t('ui.unknown'));
    return ['ok', 'info'].includes(group.level) ? badge('ok', t('ui.healthy')) : badge(group.level, localized(group, 'title'));
  };
  const replicas = (/** @type {ShardRow} */ row) => {
    const others = row.members.filter(id => id !== row.master);
    return `${others.filter(id => state.nodes.get(id)?.silent === false).length} / ${others.length}`;
  };
  const zones = (/** @type {ShardRow} */ row) => [...new Set(row.members.map(id => state.nodes.get(id)?.zone).filter(Boolean))].sort().join(', ');
  /** @type {string[]} */
  const writes = shards.filter(shard => shard.slotCount > 0)
    .map(shard => state.families.find(group => group.members.includes(shard.master))?.writes ?? 'unknown');
  if (state.conditions.some(({code, nodes}) => code === 'slots-unassigned' && shards.some(shard => nodes.includes(shard.master)))) writes.push('no');
  const status = ['no', 'unknown', 'yes'].find(answer => writes.includes(answer)) ?? 'unknown';
  const partial = status === 'no' && writes.includes('yes');
  return h('section', {class: 'panel cluster'},
    h('div', {class: 'panelhead'}, h('h2', null, t('ui.cluster')), partial ? badge('alert', t('ui.partly-down')) : badge(...STATES[status]),
      h('span', {class: 'hint'}, t('ui.n-shards-assigned-16', {shards: shards.length, assigned: count(cluster.assignedSlots)}))),
    may('operator') && h(ClusterOperations, {state, cluster}),
    h('div', {class: 'slotmap', role: 'img', 'aria-label': t('ui.slots-by-shard')},
      shards.flatMap(shard => shard.slots.map(range => h('i', {title: `${rangesText([range])}: ${shard.master}`, style: {...position(range), background: shard.colour}}))),
      cluster.migrations.flatMap(movingRanges).map(range => h('i', {class: 'moving', style: position(range)}))),
    h(Voters, {state, cluster}),
    table('shards', shards, [
      [t('ui.shard'), (/** @type {ShardRow} */ row) =>
        [h('i', {class: 'swatch', style: {background: row.colour}}), h('a', {href: href('overview', row.master)}, row.master || '–')], 'lead'],
      [t('ui.state'), health],
      [t('ui.slots'), (/** @type {ShardRow} */ row) => [count(row.slotCount), ' ', h('span', {class: 'hint ranges', tabIndex: row.slots.length > 3 ? 0 : undefined}, rangesText(row.slots))]],
      shards.some(zones) && [t('ui.zones'), zones],
      [t('ui.replicas'), replicas, 'num'],
      [t('ui.keys'), (/** @type {ShardRow} */ row) => count(row.keys), 'num'],
      [t('ui.memory'), withShare('memory', bytes), 'num'],
      [t('ui.ops-s'), withShare('ops', count), 'num'],
    ], ''),
    cluster.migrations.length > 0 && [
      h('h3', null, t('ui.migrations-in-progress')),
      table('migrations', cluster.migrations, [
        [t('ui.slots'), (/** @type {Migration} */ row) => rangesText(movingRanges(row)), 'lead'],
        [t('ui.source'), (/** @type {Migration} */ row) => nodeLink(row.source)],
        [t('ui.target'), (/** @type {Migration} */ row) => nodeLink(row.target)],
        [t('ui.state'), (/** @type {Migration} */ row) => badge('info', row.state)],
        [t('ui.keys-copied'), (/** @type {Migration} */ row) => (row.keysTotal >= 0 ? `${count(row.keysCopied)} / ${count(row.keysTotal)}` : '–'), 'num'],
        [t('ui.duration'), (/** @type {Migration} */ row) => (row.started > 0 ? ago(now() - row.started) : '–'), 'num'],
      ], ''),
    ]);
}
