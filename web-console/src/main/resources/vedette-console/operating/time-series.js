// A time series: a chart of its samples, and its labels and rules.
import {LineChart} from '../chart.js';
import {t} from '../i18n.js';
import {h} from '../preact.js';
import {count, fineMoment, SERIES_COLOURS} from '../words.js';
import {data, facts, hint, table, timeToLive} from './parts.js';

/**
 * @typedef {object} Series
 * @property {number} samples
 * @property {number} retentionMillis
 * @property {string} source
 * @property {string[][]} labels
 * @property {string[][]} rules destination, duration, aggregator and alignment
 * @property {number} from
 * @property {number} to
 * @property {number} bucketMillis
 * @property {string[][]} points
 */

/** @typedef {{from: number, to: number}} Range */

/** The largest timestamp of a Date. */
const DATE_MAX = 8.64e15;

/** The shortest digits that identify the double, as the server prints them. */
const shown = (/** @type {number} */ value) => String(value);

const column = (/** @type {string} */ heading, /** @type {number} */ index) => [heading, (/** @type {string[]} */ row) => data(row[index])];

/** @param {Series} series @param {(range?: Range) => void} zoom */
function chart({points, from, to, bucketMillis}, zoom) {
  if (to > DATE_MAX) return hint(t('ui.series-no-dates'));
  const line = points.map(([time, value]) => ({x: Number(time), y: Number(value.replace('inf', 'Infinity'))}));
  const label = bucketMillis > 1 ? t('ui.series-mean', {n: count(bucketMillis)}) : t('ui.series-value');
  return [hint(`${fineMoment(from)} – ${fineMoment(to)}`), h(LineChart, {
    id: 'series', key: document.documentElement.dataset.theme, title: t('ui.series-samples'), format: shown, fromZero: false, fractions: true, samples: bucketMillis === 1, marks: [],
    lines: line.length ? [{label, colour: SERIES_COLOURS[0], latest: line[line.length - 1].y, data: line}] : [],
    from, to: Math.max(to, from + 1), empty: t('ui.no-data-in-period'),
    onZoom: (/** @type {number} */ start, /** @type {number} */ end) => zoom({from: Math.max(0, Math.floor(start)), to: Math.max(0, Math.ceil(end))}),
  })];
}

/** @param {{series: Series, zoomed: boolean, zoom: (range?: Range) => void}} props */
export function TimeSeries({series, zoomed, zoom}) {
  return [
    h('div', {id: 'parameters'}, facts([
      [t('ui.series-samples'), count(series.samples)],
      [t('ui.series-retention'), series.retentionMillis ? timeToLive(series.retentionMillis) : t('ui.no-expiry')],
      series.source && [t('ui.series-source'), data(series.source)],
    ])),
    chart(series, zoom),
    zoomed && h('button', {id: 'reset-zoom', onClick: () => zoom()}, t('ui.reset-zoom')),
    series.labels.length > 0 && table('series-labels', series.labels, [column(t('ui.series-label'), 0), column(t('ui.series-value'), 1)], ''),
    series.rules.length > 0 && table('series-rules', series.rules, [
      column(t('ui.series-destination'), 0), column(t('ui.series-aggregator'), 2), column(t('ui.series-bucket'), 1),
    ], ''),
  ];
}
