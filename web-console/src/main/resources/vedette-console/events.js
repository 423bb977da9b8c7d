// Everything that the sentinels said and the console saw since its start, latest first.
import {t, told} from './i18n.js';
import {Table, useSearch} from './table.js';
import {fineClock, moment} from './words.js';

const {h} = window.preact;
const {useMemo, useState} = window.preactHooks;

const COLUMNS = [
  {id: 'at', name: t('Time'), kind: 'time', value: e => e.seq,
    cell: e => h('time', {title: t('By the clock of the sender: {time}', {time: moment(e.sent)})}, fineClock(e.at))},
  {id: 'source', name: t('From'), value: e => (e.source === 'console' ? t('console') : e.source)},
  {id: 'type', name: t('Event'), value: e => e.type, cell: e => h('code', {class: 'type'}, e.type)},
  {id: 'meaning', name: t('What it means'), kind: 'prose', value: e => told(e.meaning)},
  {id: 'text', name: t('As logged'), kind: 'prose raw', value: e => e.text},
];

function EventList({events}) {
  const [searchBox, matches] = useSearch('event-search');
  const [from, setFrom] = useState('all');
  const rows = events.filter(e =>
    (from === 'all' || (from === 'console') === (e.source === 'console')) && matches(e.source, e.type, e.text, told(e.meaning))).reverse();
  return h('section', {class: 'panel'},
    h('div', {class: 'controls'},
      h('h2', null, t('Events')),
      h('label', null, t('From'), h('select', {value: from, onChange: e => setFrom(e.target.value)},
        h('option', {value: 'all'}, t('sentinels and console')),
        h('option', {value: 'sentinels'}, t('sentinels')),
        h('option', {value: 'console'}, t('console')))),
      searchBox,
      h('span', {class: 'hint', role: 'status'}, t('{n} events', {n: rows.length}))),
    h(Table, {id: 'events', label: t('Events'), columns: COLUMNS, rows, empty: events.length ? undefined : t('Nothing yet.'), attributes: e => ({key: e.seq})}));
}

export const Events = ({state: {events}}) => useMemo(() => h(EventList, {events}), [events]);
