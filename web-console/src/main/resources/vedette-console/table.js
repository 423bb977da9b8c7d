// A table that sorts by any column, and the search box that goes with it. On a phone each row becomes a card.
import {t} from './i18n.js';

const {h} = window.preact;
const {useState} = window.preactHooks;

const COLLATOR = new Intl.Collator(undefined, {numeric: true});
const compare = (a, b) => (typeof a === 'number' ? a - b : COLLATOR.compare(a, b));

/** Returns the box, and a test of whether some texts hold all the words typed into it. */
export function useSearch(id) {
  const [search, setSearch] = useState('');
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  return [
    h('label', {class: 'search'}, h('input', {id, type: 'search', placeholder: t('ui.search'), 'aria-label': t('ui.search'), value: search, onInput: e => setSearch(e.target.value)})),
    (...texts) => words.every(word => texts.join(' ').toLowerCase().includes(word)),
  ];
}

/**
 * A column is {id, name, value, cell, kind}: value(row) is what it sorts by, cell(row) what it shows if that differs, and
 * kind its CSS class. Numbers sort largest first; a third click restores the given order.
 */
export function Table({id, label, columns, rows, attributes = () => null, empty = t('ui.nothing-matches')}) {
  const [{by, clicks}, setOrder] = useState({by: '', clicks: 0});
  const sorting = clicks > 0 && columns.find(column => column.id === by);
  const sign = Boolean(sorting?.kind?.startsWith('num')) === (clicks === 1) ? -1 : 1;
  const sorted = sorting ? [...rows].sort((a, b) => sign * compare(sorting.value(a), sorting.value(b))) : rows;
  const head = column => h('th', {scope: 'col', class: column.kind, 'aria-sort': column !== sorting ? undefined : sign > 0 ? 'ascending' : 'descending'},
    !column.value ? h('span', {class: 'unseen'}, t('ui.actions')) : h('button', {'data-sort': column.id, onClick: () => setOrder({by: column.id, clicks: by === column.id ? (clicks + 1) % 3 : 1})}, column.name));
  if (rows.length === 0) return h('p', {class: 'hint', id}, empty);
  return h('div', {class: 'scroll'},
    h('table', {id, class: 'listing', 'aria-label': label},
      h('thead', null, h('tr', null, columns.map(head))),
      h('tbody', null, sorted.map(row => h('tr', attributes(row), columns.map(column =>
        h('td', {class: column.kind, 'data-label': column.name}, (column.cell || column.value)(row) || null)))))));
}
