// The figures of the servers over ten minutes, an hour or a day: #charts/SPAN/FAMILY.
import {alerts} from './alerts.js';
import {get} from './api.js';
import {LineChart} from './chart.js';
import {t} from './i18n.js';
import {now} from './live.js';
import {go, href} from './route.js';
import {ago, bytes, count} from './words.js';

const {h} = window.preact;
const {useEffect, useMemo, useState} = window.preactHooks;

const SPANS = [
  {id: 'minutes', name: t('10 minutes'), seconds: 600, tickMillis: 120_000, refreshMillis: 8000},
  {id: 'hour', name: t('1 hour'), seconds: 3600, tickMillis: 600_000, refreshMillis: 10_000},
  {id: 'day', name: t('24 hours'), seconds: 86_400, tickMillis: 4 * 3600_000, refreshMillis: 30_000},
];
const CHARTS = [
  {id: 'ops', title: t('Commands per second'), format: count, fromZero: true},
  {id: 'memory', title: t('Memory'), format: bytes, fromZero: true},
  {id: 'lag', title: t('Replication lag'), format: bytes, fromZero: true},
  {id: 'clients', title: t('Clients'), format: count, fromZero: true},
  {id: 'keys', title: t('Keys'), format: count, fromZero: true},
  {id: 'offset', title: t('Replication offset'), format: count, fromZero: false},
];
// Okabe and Ito's colours, told apart by most eyes.
const COLOURS = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9'];
const GREY = '#8a8f9f';
const DARK = matchMedia('(prefers-color-scheme: dark)');

/** The rows of a span, kept current by asking for the new ones only. */
function useRows(span) {
  const [history, setHistory] = useState({rows: [], columns: [], step: 0});
  useEffect(() => {
    const ended = new AbortController();
    let rows = [];
    let timer;
    const load = async () => {
      try {
        for (let more = !document.hidden; more;) {
          const from = rows.at(-1)?.at ?? 0;
          const page = await get('api/history', {seconds: span.seconds, from}, ended.signal);
          rows = [...rows.filter(row => row.at < from && row.at > now() - span.seconds * 1000), ...page.rows];
          more = page.more;
          if (!more) setHistory({...page, rows});
        }
      } catch (error) {
        setHistory(old => ({...old, problem: error.message}));
      }
      if (!ended.signal.aborted) timer = setTimeout(load, document.hidden || rows.length < 2 ? 2000 : span.refreshMillis);
    };
    load();
    return () => {
      ended.abort();
      clearTimeout(timer);
    };
  }, []);
  return history;
}

/** The highest figure among some servers in each row, with a hole where there is none. */
function line({rows, step}, column, ids, label, colour) {
  const values = rows.map(row => ids.reduce((highest, id) => Math.max(highest, row.nodes[id]?.[column] ?? -1), -1));
  const data = [];
  rows.forEach(({at}, i) => {
    if (values[i] < 0) return;
    data.push({x: at, y: values[i]});
    if (!(values[i + 1] >= 0 && rows[i + 1].at - at <= 2 * step)) data.push({x: at + step - 2, y: values[i]}, {x: at + step - 1, y: NaN});
  });
  return {label, colour, data, latest: rows.at(-1).at > now() - 3 * step ? values.at(-1) : -1};
}

/** A line each for the servers with the highest peaks, and a grey one for all others. */
function lines(history, column, ids, label) {
  const peaks = new Map(ids.map(id => [id, history.rows.reduce((peak, row) => Math.max(peak, row.nodes[id]?.[column] ?? -1), -1)]));
  const ranked = ids.filter(id => peaks.get(id) >= 0).sort((a, b) => peaks.get(b) - peaks.get(a));
  const named = ranked.slice(0, COLOURS.length).sort();
  const rest = ranked.slice(COLOURS.length);
  // Where there are colours enough, a server has the same one in every chart.
  const palette = ids.length <= COLOURS.length ? ids : named;
  return [
    ...named.map(id => line(history, column, [id], label(id), COLOURS[palette.indexOf(id)])),
    ...rest.length ? [line(history, column, rest, rest.length === 1 ? label(rest[0]) : t('highest of {n} others', {n: rest.length}), GREY)] : [],
  ];
}

function Grid({span, family, families}) {
  const history = useRows(span);
  const colours = document.documentElement.dataset.theme + DARK.matches;
  return useMemo(() => {
    const to = now();
    const from = to - span.seconds * 1000;
    const wanted = id => !family || family.members.includes(id);
    const ids = [...new Set(history.rows.flatMap(row => Object.keys(row.nodes)))].filter(wanted).sort();
    const label = id => [id, families.find(f => f.guarded && f.members.includes(id))?.name].filter(Boolean).join(' · ');
    const marks = alerts.filter(alert => alert.kind === 'failover' && alert.since >= from && alert.nodes.some(wanted)).map(alert => alert.since);
    return h('div', null,
      history.problem && h('p', {class: 'notice'}, history.problem),
      h('div', {class: 'charts'}, CHARTS.map(chart => h(LineChart,
        {...chart, key: chart.id + colours, lines: lines(history, history.columns.indexOf(chart.id), ids, label), marks, from, to, tickMillis: span.tickMillis}))),
      history.step > 0 && h('p', {class: 'hint'}, t('Each point is the highest value within {time}.', {time: ago(history.step)})));
  }, [history, family?.members.join(), colours, alerts]);
}

export function Charts({state, path: [spanId, name]}) {
  const span = SPANS.find(({id}) => id === spanId) || SPANS[0];
  const family = state.families.find(f => f.name === name);
  return [
    h('div', {class: 'controls'},
      h('nav', {class: 'spans', 'aria-label': t('Time')}, SPANS.map(each =>
        h('a', {class: 'chip', href: href('charts', each.id, name), 'aria-current': each === span ? 'true' : undefined}, each.name))),
      h('label', null, t('Family'), h('select', {id: 'chart-family', value: name || '', onChange: e => go('charts', span.id, e.target.value || undefined)},
        h('option', {value: ''}, t('All nodes')), state.families.map(f => h('option', {value: f.name, key: f.name}, f.name))))),
    name && !family ? h('p', {class: 'notice'}, t('No family {name} is known.', {name})) : h(Grid, {key: span.id, span, family, families: state.families}),
  ];
}
