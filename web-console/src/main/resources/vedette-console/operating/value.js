// One key: its facts, and its value a page at a time.
import {t} from '../i18n.js';
import {bytes, count} from '../words.js';
import {TYPES} from './edit.js';
import {badge, data, facts, form, hint, input, pending, refresh, table, timeToLive} from './parts.js';
import {useAnswer} from './requests.js';

const {h} = window.preact;
const {useEffect, useRef, useState} = window.preactHooks;

/** The types that are searched by pattern. In the others one jumps to a position. */
const SEARCHED = ['hash', 'set', 'zset'];

function elements({type, rows}, button) {
  if (type === 'string') return h('pre', {id: 'elements', class: 'tall', tabIndex: 0}, data(rows[0].value));
  const labels = TYPES[type];
  return h('div', {class: 'tall'}, table('elements', rows, [
    [labels.name, row => h('div', {class: 'clamp'}, data(row.name)), type === 'list' ? 'num' : 'lead address'],
    labels.value && [labels.value, row => [h('div', {class: 'clamp'}, data(row.value)), row.cut && badge('warn', t('first 32 KiB only'))], 'lead'],
    ['', row => [type !== 'stream' && !row.cut && button('replace', t('Edit'), row), ' ', button('remove', t('Remove'), row)], 'num'],
  ], t('Nothing matches.')));
}

export function Value({node, db, name, version, change, onRead}) {
  const [paging, setPaging] = useState({node, cursors: ['']});
  const [typed, setTyped] = useState('');
  const [match, setMatch] = useState('');
  const [rows, setRows] = useState();
  const known = useRef();
  const heading = useRef();
  const type = known.current?.type;
  // A SCAN cursor means nothing to another node; a position does.
  const cursors = paging.node === node || !(match || type === 'hash' || type === 'set') ? paging.cursors : [''];
  const page = useAnswer('api/keys/value', {node, db, key: name, cursor: cursors.at(-1), match, rows, version: version?.at});
  const gone = page.error?.status === 404;
  // The controls stay while the next page loads, so that the keyboard focus does.
  const value = known.current = gone ? undefined : page.answer ?? known.current;
  useEffect(() => heading.current.focus(), []);
  useEffect(() => {
    if (page.answer || gone) onRead(page.answer);
  }, [page.answer, gone]);

  const turn = to => setPaging({node, cursors: to});
  const button = (action, label, more) =>
    h('button', {'data-edit': action, onClick: () => change({action, key: name, type: value?.type, ...more})}, label);
  const searched = SEARCHED.includes(value?.type);
  const find = () => {
    if (searched) setMatch(typed);
    turn(searched || !typed ? [''] : ['', typed]);
  };
  return [
    h('h2', {ref: heading, tabIndex: -1, class: 'clamp'}, data(name)),
    value && facts([
      [t('Type'), value.type],
      [t('Length'), count(value.length)],
      [t('Memory'), bytes(value.bytes)],
      [t('Time to live'), h('span', {id: 'ttl'}, value.ttl < 0 ? t('no expiry') : timeToLive(value.ttl))],
      [t('Read from'), node],
    ]),
    h('div', {class: 'controls'},
      value?.rows && (value.type === 'string' ? button('replace', t('Edit'), value.rows[0]) : button('add', t('Add'))),
      !gone && [
        button('expire', t('Time to live'), {seconds: value?.ttl > 0 ? String(Math.ceil(value.ttl / 1000)) : ''}),
        button('rename', t('Rename'), {name}),
        button('delete', t('Delete')),
      ],
      refresh(page),
      page.error?.status === 502 && !rows && h('button', {onClick: () => setRows(1)}, t('Try smaller pages'))),
    value?.rows && (value.next || cursors.length > 1 || match || value.rows.length > 20) && form(find, {},
      input(searched ? t('Pattern') : TYPES[value.type].name, typed, setTyped, {id: 'seek', size: 12, placeholder: searched ? 'user*' : cursors.at(-1) || '0'}),
      h('button', null, searched ? t('Search') : t('Go there')),
      h('button', {type: 'button', id: 'previous-page', disabled: cursors.length === 1, onClick: () => turn(cursors.slice(0, -1))}, t('Previous page')),
      h('button', {type: 'button', id: 'next-page', disabled: !value.next, onClick: () => page.answer && turn([...cursors, value.next])}, t('Next page'))),
    pending(page) || (value.rows ? elements(value, button) : hint(t('This type belongs to a module. Use the shell to read it.'))),
  ];
}
