// One key: its facts, and its value a page at a time.
import {t} from '../i18n.js';
import {icon} from '../icons.js';
import {bytes, count} from '../words.js';
import {ConsumerGroups} from './consumer-groups.js';
import {TYPES} from './edit.js';
import {CopyButton, DOCUMENT_FORMATS, ExportButtons, readWhole} from './export.js';
import {FirstElements} from './first-elements.js';
import {asLiteral, hexDump, indentedJson, plainText} from './formats.js';
import {JsonTree} from './json-tree.js';
import {badge, data, facts, form, hint, input, JSON_TYPE, pending, problem, refresh, table, timeToLive, typeBadge} from './parts.js';
import {useAnswer} from './requests.js';
import {Sketch} from './sketch.js';
import {TimeSeries} from './time-series.js';

const {h} = window.preact;
const {useEffect, useRef, useState} = window.preactHooks;

/** The types that are searched by pattern. In the others one jumps to a position. */
const SEARCHED = ['hash', 'set', 'zset'];

const FORMATS = [['text', t('ui.text')], ['json', 'JSON'], ['hex', t('ui.hex')]];
const ICONS = {add: 'add', replace: 'edit', rename: 'edit', expire: 'clock', 'expire-field': 'clock', remove: 'remove', delete: 'remove'};
/** The JSON view needs the whole string, and loads it up to this size. */
const JSON_BYTES_MAX = 1 << 20;

function formatted(text, format, offset) {
  if (format === 'hex') return h('span', {class: 'data hex'}, hexDump(text, offset));
  // Text that only looks like an escape is shown as it was typed, and marked to tell it from binary data.
  const literal = format === 'text' && asLiteral(text);
  if (literal && literal !== text) return [data(literal), ' ', badge('off', t('ui.no-escapes'))];
  const json = format === 'json' ? indentedJson(text) : text;
  return json === undefined ? [data(text), ' ', badge('off', t('ui.not-json'))] : data(json);
}

const secondsOf = ttl => (ttl > 0 ? String(Math.ceil(ttl / 1000)) : '');

function elements({type, rows}, button, format) {
  if (type === 'string') return h('pre', {id: 'elements', class: 'tall', tabIndex: 0}, formatted(rows[0].value, format, Number(rows[0].name)));
  const labels = TYPES[type];
  const members = type === 'set' || type === 'zset';
  const cell = (text, isData) => h('div', {class: 'clamp', tabIndex: text.length > 100 || (isData && format !== 'text') || text.includes('\n') ? 0 : undefined},
    formatted(text, isData ? format : 'text'));
  return h('div', {class: 'tall'}, table('elements', rows, [
    [labels.name, row => cell(row.name, members), type === 'list' ? 'index' : 'lead address'],
    labels.value && [labels.value, row => [cell(row.value, !members), row.cut && badge('warn', t('ui.first-32-kib-only'))], 'lead'],
    rows.some(row => 'ttl' in row) && ['TTL', row => timeToLive(row.ttl ?? -1), 'num'],
    ['', row => [
      'ttl' in row && button('expire-field', t('ui.time-to-live'), {name: row.name, cut: row.cut, seconds: secondsOf(row.ttl)}, true),
      type !== 'stream' && !row.cut && button('replace', t('ui.edit'), row, true),
      button('remove', t('ui.remove'), row, true),
    ], 'num actions'],
  ], t('ui.nothing-matches')));
}

/** The rows of an export, with the usual name for each column. */
function exported(type, rows) {
  if (type === 'string' || type === JSON_TYPE) return [{value: rows.map(row => row.value).join('')}];
  return rows.map(({name, value, ttl, fields}) => ({
    hash: {field: name, value, ttlMillis: ttl ?? -1}, list: {index: Number(name), value}, set: {member: name}, zset: {member: name, score: value}, stream: {id: name, fields},
  })[type]);
}

const choice = (label, current, choose, options) => h('div', {class: 'segments', role: 'group', 'aria-label': label}, options.map(([id, text]) =>
  h('button', {type: 'button', 'data-choice': id, 'aria-pressed': id === current, onClick: () => choose(id)}, text)));

export function Value({node, master, db, name, version, change, onRead}) {
  const [paging, setPaging] = useState({node, cursors: ['']});
  const [typed, setTyped] = useState('');
  const [match, setMatch] = useState('');
  const [rows, setRows] = useState();
  const [format, setFormat] = useState('text');
  const [part, setPart] = useState('entries');
  const [zoom, setZoom] = useState();
  const known = useRef();
  const heading = useRef();
  const type = known.current?.type;
  // A SCAN cursor means nothing to another node; a position does.
  const cursors = paging.node === node || !(match || type === 'hash' || type === 'set') ? paging.cursors : [''];
  const whole = type === 'string' && format === 'json' && known.current.length <= JSON_BYTES_MAX;
  const page = useAnswer('api/keys/value', {node, db, key: name, cursor: whole ? '' : cursors.at(-1), whole, match, rows, version: version?.at, ...zoom});
  const gone = page.error?.status === 404;
  // The controls stay while the next page loads, so that the keyboard focus does.
  const value = known.current = gone ? undefined : page.answer ?? known.current;
  useEffect(() => heading.current.focus(), []);
  useEffect(() => {
    if (page.answer || gone) onRead(page.answer);
  }, [page.answer, gone]);

  const turn = to => setPaging({node, cursors: to});
  const button = (action, label, more, iconOnly) => h('button', {
    'data-edit': action, class: ICONS[action] === 'remove' ? 'danger' : '', title: label, 'aria-label': label,
    onClick: () => change({action, key: name, type: value?.type, ...more}),
  }, icon(ICONS[action]), !iconOnly && label);
  const isJson = value?.type === JSON_TYPE;
  const allRows = async signal => exported(value.type, await readWhole({node, db, key: name}, signal));
  const asText = async () => {
    const all = await allRows();
    if (isJson) return all[0].value;
    return value.type === 'string' ? plainText(all[0].value) : JSON.stringify(all, null, 2);
  };
  const groups = value?.type === 'stream' && part === 'groups';
  const searched = SEARCHED.includes(value?.type);
  const find = () => {
    if (searched) setMatch(typed);
    turn(searched || !typed ? [''] : ['', typed]);
  };
  const content = () => {
    if (value.series) return h(TimeSeries, {series: value.series, zoomed: Boolean(zoom), zoom: setZoom});
    if (value.firstElements) return h(FirstElements, {type: value.type, parameters: value.parameters, elements: value.firstElements});
    if (value.parameters) return h(Sketch, {type: value.type, parameters: value.parameters, estimates: value.estimates});
    return value.rows ? elements(value, button, format) : hint(t('ui.type-belongs-module-use'));
  };
  return [
    h('div', {class: 'panelhead'}, value && typeBadge(value.type),
      h('h2', {ref: heading, tabIndex: name.length > 200 ? 0 : -1, class: 'clamp grow'}, data(name)), h(CopyButton, {id: 'copy-key', label: t('ui.copy-name'), text: () => plainText(name)})),
    value && facts([
      value.length !== undefined && [t('ui.length'), count(value.length)],
      [t('ui.memory'), bytes(value.bytes)],
      [t('ui.time-to-live'), h('span', {id: 'ttl'}, value.ttl < 0 ? t('ui.no-expiry') : timeToLive(value.ttl))],
      [t('ui.read-from'), node],
    ]),
    h('div', {class: 'controls toolbar'},
      // An edit replaces one 32 KiB piece, which the JSON view of a longer string does not show.
      value?.rows && !isJson && (value.type === 'string' ? (!whole || value.length <= 32 << 10) && button('replace', t('ui.edit'), value.rows[0]) : button('add', t('ui.add'))),
      !gone && [
        button('expire', t('ui.time-to-live'), {seconds: secondsOf(value?.ttl)}),
        button('rename', t('ui.rename'), {name}),
        button('delete', t('ui.delete')),
      ],
      refresh(page),
      page.error?.status === 502 && !rows && h('button', {onClick: () => setRows(1)}, t('ui.try-smaller-pages'))),
    value?.rows && h('div', {class: 'controls toolbar'},
      value.type === 'stream' && choice(t('ui.show'), part, setPart, [['entries', t('ui.entries')], ['groups', t('ui.consumer-groups')]]),
      !groups && !isJson && choice(t('ui.format'), format, setFormat, FORMATS),
      h('span', {class: 'grow'}),
      h(CopyButton, {id: 'copy-value', label: t('ui.copy'), text: asText}),
      h(ExportButtons, {name, rows: allRows, formats: isJson ? DOCUMENT_FORMATS : undefined})),
    !groups && !whole && value?.rows && (value.next || cursors.length > 1 || match || value.rows.length > 20) && form(find, {},
      input(searched ? t('ui.pattern') : TYPES[value.type].name, typed, setTyped, {id: 'seek', size: 12, placeholder: searched ? 'user*' : cursors.at(-1) || '0'}),
      h('button', null, searched ? t('ui.search') : t('ui.go')),
      h('button', {type: 'button', id: 'previous-page', disabled: cursors.length === 1, onClick: () => turn(cursors.slice(0, -1))}, t('ui.previous-page')),
      h('button', {type: 'button', id: 'next-page', disabled: !value.next, onClick: () => page.answer && turn([...cursors, value.next])}, t('ui.next-page'))),
    // Replicas do not track a consumer's idle time.
    groups && h(ConsumerGroups, {stream: {node: master, db, key: name}}),
    // The tree stays during a reload, so that it remains expanded.
    isJson && [problem(page.error), h(JsonTree, {source: {node, db, key: name}, rows: value.rows, change})],
    !groups && !isJson && (pending(page) || content()),
  ];
}
