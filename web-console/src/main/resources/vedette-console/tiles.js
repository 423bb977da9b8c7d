// The overview's four large figures, each with a sparkline of the last ten minutes.
import {t} from './i18n.js';
import {infoOf} from './operating/family.js';
import {h, useMemo} from './preact.js';
import {href} from './route.js';
import {highest, hitRate, sample, total, useHistory} from './series.js';
import {ago, bytes, count, percentage} from './words.js';

/** @import {Group, Node, State} from './types.js' */

const SPAN = {seconds: 600, refreshMillis: 4000};
const [WIDTH, HEIGHT] = [300, 48];
/** The hit rate is taken over this many rows, which is one minute. */
const HIT_RATE_ROWS = 30;

/**
 * Draws values from zero up. Unknown values leave a gap.
 * @param {number[]} all
 * @param {number} [top] The upper end of the scale, if it is fixed.
 */
function sparkline(all, top = 1.15 * highest(all) || 1) {
  const values = all.slice(Math.max(0, all.findIndex(value => value >= 0)));
  /** @type {[number, number][][]} */
  const runs = [[]];
  values.forEach((value, i) => {
    if (Number.isNaN(value)) runs.push([]);
    else runs[runs.length - 1].push([WIDTH * i / Math.max(1, values.length - 1), HEIGHT - 2 - (HEIGHT - 4) * value / top]);
  });
  const drawn = runs.filter(run => run.length > 1);
  return h('svg', {class: 'sparkline', viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true'},
    h('path', {class: 'area', d: drawn.map(run => `M${run[0][0]},${HEIGHT}L${run.join('L')}V${HEIGHT}z`).join('')}),
    h('path', {class: 'line', d: drawn.map(run => `M${run.join('L')}`).join('')}));
}

/** @param {{state: State, groups: Group[]}} props */
export function Tiles({state, groups}) {
  const history = useHistory(SPAN);
  const servers = groups.flatMap(group => group.members);
  const masterIds = groups.map(group => group.master);
  const {lines, recentHitRate} = useMemo(() => {
    const indexes = [...history.rows.keys()].slice(0, -1);
    const at = (/** @type {number} */ index, /** @type {string[]} */ ids) => ids.map(id => sample(history, index, id));
    const sum = (/** @type {string} */ column) => indexes.map(i => total(at(i, masterIds).map(each => each.value(column))));
    return {
      lines: {
        ops: sparkline(sum('ops')),
        memory: sparkline(sum('memory')),
        hits: sparkline(indexes.map(i => hitRate(at(i, servers))), 115),
        lag: sparkline(indexes.map(i => highest(at(i, servers).map(each => each.value('lag'))))),
      },
      recentHitRate: hitRate(indexes.slice(-HIT_RATE_ROWS).flatMap(i => at(i, servers))),
    };
  }, [history, servers.join(), masterIds.join()]);

  const reporting = (/** @type {string[]} */ ids) => ids.flatMap(id => state.nodes.get(id) ?? []).filter(node => !node.silent && node.via !== 'mention');
  const masters = reporting(masterIds);
  const sum = (/** @type {(node: Node) => number} */ read) => total(masters.map(read));
  const limits = masters.map(node => Number(infoOf(state, node.id).maxmemory));
  const slowest = reporting(servers).filter(node => node.lagBytes >= 0).sort((a, b) => b.lagBytes - a.lagBytes)[0];
  const keys = t('ui.n-keys', {n: count(sum(node => node.keys))});
  const noMaster = masters.length === 0 && t('ui.no-master-reachable');
  const noLookups = history.step > 0 ? t('ui.no-recent-key-lookups') : t('ui.loading');
  const tiles = /** @type {const} */ ([
    ['ops', t('ui.operations-per-second'), count(sum(node => node.ops)), noMaster || t('ui.on-n-masters', {n: masters.length})],
    ['memory', t('ui.memory'), bytes(sum(node => node.memory)),
      noMaster || (limits.every(limit => limit > 0) ? `${t('ui.limit-size', {size: bytes(total(limits))})} · ${keys}` : keys)],
    ['hits', t('ui.hit-rate'), percentage(recentHitRate), Number.isNaN(recentHitRate) ? noLookups : t('ui.in-last-minute')],
    ['lag', t('ui.replication-lag'), bytes(noMaster ? NaN : slowest?.lagBytes),
      noMaster || (slowest ? t('ui.time-on-slowest-replica', {time: ago(1000 * slowest.lagSeconds)}) : t('ui.no-replicas'))],
  ]);
  const charts = href('charts', 'minutes', groups.length === 1 ? groups[0].name : undefined);
  return h('div', {class: 'tiles'}, tiles.map(([id, label, value, note]) => h('a', {class: 'panel tile', key: id, href: charts, 'data-tile': id},
    h('span', {class: 'label'}, label), h('b', null, value), h('span', {class: 'hint'}, note), lines[id])));
}
