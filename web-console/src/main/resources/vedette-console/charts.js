// The figures of the servers over ten minutes, an hour or a day: #charts/SPAN/FAMILY, and the same for one node.
import {alerts} from './alerts.js';
import {LineChart} from './chart.js';
import {t} from './i18n.js';
import {icon} from './icons.js';
import {now} from './live.js';
import {familyNamed} from './operating/family.js';
import {micros} from './operating/parts.js';
import {go, href} from './route.js';
import {highest, hitRate, sample, useHistory} from './series.js';
import {ago, bytes, count, percentage, SERIES_COLOURS as COLOURS} from './words.js';

const {h} = window.preact;
const {useMemo, useState} = window.preactHooks;

const SPANS = [
  {id: 'minutes', name: t('ui.10-minutes'), seconds: 600, refreshMillis: 8000},
  {id: 'hour', name: t('ui.1-hour'), seconds: 3600, refreshMillis: 10_000},
  {id: 'day', name: t('ui.24-hours'), seconds: 86_400, refreshMillis: 30_000},
];
const perSecond = n => (n >= 0 ? `${bytes(n)}/s` : '–');
/** Without `read`, a chart shows the column that has its id. */
const CHARTS = [
  {id: 'ops', title: t('ui.operations-per-second'), format: count},
  {id: 'latency', title: t('ui.mean-command-latency'), format: micros, read: s => s.rate('commandMicros') / s.rate('calls')},
  {id: 'cpu', title: t('ui.cpu-100-one-core'), format: percentage, read: s => s.rate('cpuMillis') / 10},
  {id: 'memory', title: t('ui.memory'), format: bytes, binary: true},
  {id: 'hits', title: t('ui.hit-rate'), format: percentage, max: 100, read: s => hitRate([s])},
  {id: 'evictions', title: t('ui.evictions-per-second'), format: count, read: s => s.rate('evictions')},
  {id: 'input', title: t('ui.network-in'), format: perSecond, binary: true, read: s => s.rate('inputBytes')},
  {id: 'output', title: t('ui.network-out'), format: perSecond, binary: true, read: s => s.rate('outputBytes')},
  {id: 'clients', title: t('ui.clients'), format: count},
  {id: 'keys', title: t('ui.keys'), format: count},
  {id: 'lag', title: t('ui.replication-lag'), format: bytes, binary: true},
  {id: 'offset', title: t('ui.replication-offset'), format: count, fromZero: false},
];
const GREY = '#8a8f9f';
const DARK = matchMedia('(prefers-color-scheme: dark)');
const ZOOM_STEPS_MIN = 5;

/** A line through one value for each row, with a hole where there is none. */
function line({rows, step}, values, label, colour) {
  const data = [];
  rows.forEach(({at}, i) => {
    if (!(values[i] >= 0)) return;
    data.push({x: at, y: values[i]});
    if (!(values[i + 1] >= 0 && rows[i + 1].at - at <= 2 * step)) data.push({x: at + step - 2, y: values[i]}, {x: at + step - 1, y: NaN});
  });
  return {label, colour, data, latest: rows.at(-1).at > now() - 3 * step - 10_000 ? values.slice(-2).findLast(value => value >= 0) : -1};
}

/** A line each for the servers with the highest peaks, and a grey one for all others. */
function lines(history, chart, ids, label) {
  const read = chart.read ?? (s => s.value(chart.id));
  const values = new Map(ids.map(id => [id, history.rows.map((_, i) => read(sample(history, i, id)))]));
  const peaks = new Map(ids.map(id => [id, highest(values.get(id))]));
  const ranked = ids.filter(id => peaks.get(id) >= 0).sort((a, b) => peaks.get(b) - peaks.get(a));
  const named = ranked.slice(0, COLOURS.length).sort();
  const rest = ranked.slice(COLOURS.length);
  // Where there are colours enough, a server has the same one in every chart.
  const palette = ids.length <= COLOURS.length ? ids : named;
  return [
    ...named.map(id => line(history, values.get(id), label(id), COLOURS[palette.indexOf(id)])),
    ...rest.length ? [line(history, history.rows.map((_, i) => highest(rest.map(id => values.get(id)[i]))),
      rest.length === 1 ? label(rest[0]) : t('ui.highest-n-others', {n: rest.length}), GREY)] : [],
  ];
}

function ZoomButtons({from, to, zoomed, onZoom, onReset}) {
  const width = to - from;
  const button = (id, label, sign, start, end, enabled) =>
    h('button', {id, title: label, 'aria-label': label, 'aria-disabled': !enabled, onClick: () => enabled && onZoom(start, end)}, icon(sign));
  return h('div', {class: 'segments', role: 'group', 'aria-label': t('ui.zoom')},
    button('pan-left', t('ui.earlier'), 'left', from - width / 2, to - width / 2, zoomed),
    button('zoom-in', t('ui.zoom-in'), 'zoomIn', zoomed ? from + width / 4 : from + width / 2, zoomed ? to - width / 4 : to, true),
    button('zoom-out', t('ui.zoom-out'), 'zoomOut', from - width / 2, to + width / 2, zoomed),
    button('pan-right', t('ui.later'), 'right', from + width / 2, to + width / 2, zoomed),
    h('button', {id: 'zoom-reset', 'aria-disabled': !zoomed, onClick: onReset}, t('ui.reset-zoom')));
}

/** members: the servers to draw; all if undefined. All charts share one zoom. */
function Grid({span, members, families, children}) {
  const history = useHistory(span);
  const [zoom, setZoom] = useState(null);
  const colours = document.documentElement.dataset.theme + DARK.matches;
  const wanted = id => !members || members.includes(id);
  const {drawn, latest} = useMemo(() => {
    const ids = [...new Set(history.rows.flatMap(row => Object.keys(row.nodes)))].filter(wanted).sort();
    const label = id => [id, families.length > 1 && families.find(f => f.guarded && f.members.includes(id))?.name].filter(Boolean).join(' · ');
    return {drawn: CHARTS.map(chart => lines(history, chart, ids, label)), latest: now()};
  }, [history, members?.join()]);
  // A young console's data is spread over the chart's width instead of being squeezed to its right edge.
  const earliest = Math.max(latest - span.seconds * 1000, Math.min(history.rows[0]?.at ?? 0, latest - span.seconds * 100));
  const [from, to] = zoom ?? [earliest, latest];
  const onZoom = (start, end) => {
    const width = Math.max(end - start, ZOOM_STEPS_MIN * history.step);
    const left = Math.max(earliest, Math.min(start, latest - width));
    setZoom(width >= latest - earliest - history.step ? null : [left, left + width]);
  };
  const grid = useMemo(() => {
    const marks = alerts.filter(alert => alert.kind === 'failover' && alert.since >= earliest && alert.nodes.some(wanted)).map(alert => alert.since);
    const empty = history.step > 0 ? t('ui.no-data-in-period') : t('ui.loading');
    return h('div', {class: 'charts'}, CHARTS.map((chart, i) => h(LineChart, {...chart, key: chart.id + colours, lines: drawn[i], marks, from, to, onZoom, empty})));
  }, [drawn, colours, alerts, zoom]);
  return h('div', {class: 'stack'},
    h('div', {class: 'pagehead'}, children, h(ZoomButtons, {from, to, zoomed: Boolean(zoom), onZoom, onReset: () => setZoom(null)})),
    history.problem && h('p', {class: 'notice'}, history.problem),
    grid,
    history.step > 0 && h('p', {class: 'hint'}, t('ui.drag-across-chart-zoom', {time: ago(history.step)})));
}

const spanLinks = (span, address) => h('nav', {class: 'segments spans', 'aria-label': t('ui.time')}, SPANS.map(each =>
  h('a', {href: address(each.id), 'aria-current': each === span ? 'true' : undefined}, each.name)));

export function Charts({state, path: [spanId, name]}) {
  const span = SPANS.find(({id}) => id === spanId) || SPANS[0];
  const family = familyNamed(state, name);
  if (name && !family) return h('p', {class: 'notice'}, t('ui.unknown-replication-group-name', {name}));
  return h(Grid, {key: span.id, span, members: family?.members, families: state.families},
    h('h1', {class: 'grow'}, t('ui.charts')),
    h('select', {id: 'chart-family', 'aria-label': t('ui.replication-group'), value: family?.name ?? '', onChange: e => go('charts', span.id, e.target.value || undefined)},
      h('option', {value: ''}, t('ui.all-nodes')), state.families.map(f => h('option', {value: f.name, key: f.name}, f.name))),
    spanLinks(span, id => href('charts', id, name)));
}

export function NodeCharts({id, spanId}) {
  const span = SPANS.find(each => each.id === spanId) || SPANS[0];
  return h(Grid, {key: span.id, span, members: [id], families: []}, spanLinks(span, each => href('node', id, 'charts', each)));
}
