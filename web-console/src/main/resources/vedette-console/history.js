// What happened: troubles with how long they lasted, and failovers.
import {alerts, canNotify, notifying, setNotifying} from './alerts.js';
import {t, told} from './i18n.js';
import {Table, useSearch} from './table.js';
import {ago, moment} from './words.js';

const {h} = window.preact;
const {useMemo, useState} = window.preactHooks;

const RECENT_MAX = 3;

const COLUMNS = [
  {id: 'since', name: t('Began'), kind: 'time', value: row => row.since, cell: row => moment(row.since)},
  {id: 'what', name: t('What'), kind: 'state', value: row => row.title, cell: row => h('span', {class: `badge ${row.level}`}, told(row.title))},
  {id: 'lasted', name: t('Lasted'), kind: 'num', value: row => (row.kind === 'raised' ? Number.MAX_VALUE : row.at - row.since),
    cell: row => ({raised: h('b', null, t('ongoing')), resolved: ago(row.at - row.since)})[row.kind]},
  {id: 'detail', name: t('Details'), kind: 'prose', value: row => told(row.detail)},
];

/** One row for each trouble, latest first: its end replaces its beginning. */
const incidents = () => [...new Map(alerts.map(alert => [`${alert.since} ${alert.code} ${alert.detail}`, alert])).values()].sort((a, b) => b.since - a.since);

const table = rows => h(Table, {id: 'history', label: t('History'), columns: COLUMNS, rows,
  empty: alerts.length ? undefined : t('No trouble and no failover on record.'),
  attributes: row => ({key: row.id, 'data-code': row.code, 'data-kind': row.kind})});

function NotifySwitch() {
  const [, redraw] = useState();
  if (!canNotify) return h('span', {class: 'hint'}, t('Notifications need https or localhost.'));
  if (Notification.permission === 'denied') return h('span', {class: 'hint'}, t('This browser blocks notifications.'));
  return h('label', null,
    h('input', {id: 'notify', type: 'checkbox', checked: notifying(), onChange: e => setNotifying(e.target.checked).then(() => redraw({}))}),
    t('Notify me in this browser'));
}

function AllIncidents() {
  const [searchBox, matches] = useSearch('history-search');
  return h('section', {class: 'panel'},
    h('div', {class: 'controls'}, h('h2', null, t('The last seven days')), searchBox, h(NotifySwitch)),
    table(incidents().filter(row => matches(told(row.title), told(row.detail), moment(row.since), ...row.nodes))));
}

export const History = () => useMemo(() => h(AllIncidents), [alerts]);

export const RecentHistory = () => useMemo(() => h('section', {class: 'panel recent'},
  h('div', {class: 'controls'}, h('h2', null, t('What happened lately')),
    h('a', {href: '#history'}, t('The last seven days')), h('a', {href: '#charts/day'}, t('A day of charts'))),
  table(incidents().slice(0, RECENT_MAX))), [alerts]);
