// What happened: troubles with how long they lasted, and failovers.
import {alerts, alertsLoaded, canNotify, notifying, setNotifying} from './alerts.js';
import {localized, t} from './i18n.js';
import {Table, useSearch} from './table.js';
import {ago, moment} from './words.js';

const {h} = window.preact;
const {useMemo, useState} = window.preactHooks;

const RECENT_MAX = 3;

const COLUMNS = [
  {id: 'since', name: t('ui.started'), kind: 'time', value: row => row.since, cell: row => moment(row.since)},
  {id: 'what', name: t('ui.alert'), kind: 'state', value: row => row.title, cell: row => h('span', {class: `badge ${row.level}`}, localized(row, 'title'))},
  {id: 'lasted', name: t('ui.duration'), kind: 'num', value: row => (row.kind === 'raised' ? Number.MAX_VALUE : row.at - row.since),
    cell: row => ({raised: h('b', null, t('ui.ongoing')), resolved: ago(row.at - row.since)})[row.kind]},
  {id: 'detail', name: t('ui.details'), kind: 'prose', value: row => localized(row, 'detail')},
];

/** One row for each trouble, latest first: its end replaces its beginning. */
const incidents = () => [...new Map(alerts.map(alert => [`${alert.since} ${alert.code} ${alert.detail}`, alert])).values()].sort((a, b) => b.since - a.since);

const table = rows => h(Table, {id: 'history', label: t('ui.history'), columns: COLUMNS, rows,
  empty: !alertsLoaded ? t('ui.loading') : alerts.length ? undefined : t('ui.no-alerts-or-failovers'),
  attributes: row => ({key: row.id, 'data-code': row.code, 'data-kind': row.kind})});

function NotifySwitch() {
  const [, redraw] = useState();
  if (!canNotify) return h('span', {class: 'hint'}, t('ui.notifications-need-https-or'));
  if (Notification.permission === 'denied') return h('span', {class: 'hint'}, t('ui.browser-blocks-notifications'));
  return h('label', null,
    h('input', {id: 'notify', type: 'checkbox', checked: notifying(), onChange: e => setNotifying(e.target.checked).then(() => redraw({}))}),
    t('ui.notify-me-in-browser'));
}

function AllIncidents() {
  const [searchBox, matches] = useSearch('history-search');
  return h('section', {class: 'panel'},
    h('div', {class: 'controls'}, searchBox, h(NotifySwitch)),
    table(incidents().filter(row => matches(localized(row, 'title'), localized(row, 'detail'), moment(row.since), ...row.nodes))));
}

export const History = () => useMemo(() => h(AllIncidents), [alerts]);

export const RecentHistory = () => useMemo(() => h('section', {class: 'panel recent'},
  h('div', {class: 'controls'}, h('h2', {class: 'grow'}, t('ui.recent-activity')),
    h('a', {href: '#activity'}, t('ui.last-7-days')), h('a', {href: '#charts/day'}, t('ui.last-24-hours'))),
  table(incidents().slice(0, RECENT_MAX))), [alerts]);
