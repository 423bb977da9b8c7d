// Everything that the sentinels said and the console saw lately, latest first.
import {localized, t} from './i18n.js';
import {Table, useSearch} from './table.js';
import {fineMoment, moment} from './words.js';

const {h} = window.preact;
const {useMemo, useState} = window.preactHooks;

const COLUMNS = [
  {id: 'at', name: t('ui.time'), kind: 'time', value: e => e.seq,
    cell: e => h('time', {title: t('ui.sender-s-clock-time', {time: moment(e.sent)})}, fineMoment(e.at))},
  {id: 'source', name: t('ui.from'), value: e => (e.source === 'console' ? t('ui.console') : e.source)},
  {id: 'type', name: t('ui.event'), value: e => e.type, cell: e => h('code', {class: 'type'}, e.type)},
  {id: 'meaning', name: t('ui.meaning'), kind: 'prose', value: e => localized(e, 'meaning')},
  {id: 'text', name: t('ui.log-line'), kind: 'prose raw', value: e => e.text},
];

function EventList({events}) {
  const [searchBox, matches] = useSearch('event-search');
  const [from, setFrom] = useState('all');
  const rows = events.filter(e =>
    (from === 'all' || (from === 'console') === (e.source === 'console')) && matches(e.source, e.type, e.text, localized(e, 'meaning'))).reverse();
  return h('section', {class: 'panel'},
    h('div', {class: 'controls'},
      h('label', null, t('ui.from'), h('select', {value: from, onChange: e => setFrom(e.target.value)},
        h('option', {value: 'all'}, t('ui.sentinels-and-console')),
        h('option', {value: 'sentinels'}, t('ui.sentinels-lower')),
        h('option', {value: 'console'}, t('ui.console')))),
      searchBox,
      h('span', {class: 'hint', role: 'status'}, t('ui.n-events', {n: rows.length}))),
    h(Table, {id: 'events', label: t('ui.events'), columns: COLUMNS, rows, empty: events.length ? undefined : t('ui.no-events-yet'), attributes: e => ({key: e.seq})}));
}

export const Events = ({state: {events}}) => useMemo(() => h(EventList, {events}), [events]);
