// The building blocks that these pages share.
import {t} from '../i18n.js';
import {icon} from '../icons.js';
import {ago, clock, ROLE} from '../words.js';

const {Component, h} = window.preact;

/** A component that is redrawn when its props change, instead of with the page every second. */
export const memo = component => class extends Component {
  shouldComponentUpdate(next) {
    return Object.keys(next).some(name => next[name] !== this.props[name]);
  }

  render(props) {
    return h(component, props);
  }
};

/** Text from a node. The bdi keeps right-to-left text from reordering what stands around it. */
export const data = text => (text === '' ? h('i', {class: 'hint'}, t('ui.empty')) : h('bdi', {class: 'data'}, text));

export const badge = (level, text) => h('span', {class: `badge ${level}`}, text);

const TYPES = ['string', 'hash', 'list', 'set', 'zset', 'stream'];

export const JSON_TYPE = 'ReJSON-RL';

/** Readable names for the replies of TYPE to module types. */
export const MODULE_TYPES = new Map([
  [JSON_TYPE, 'json'], ['MBbloom--', 'bloom'], ['MBbloomCF', 'cuckoo'], ['CMSk-TYPE', 'cms'], ['TopK-TYPE', 'top-k'], ['TDIS-TYPE', 't-digest'],
  ['trietype0', 'suggestions'], ['TSDB-TYPE', 'time series'], ['vectorset', 'vector set'], ['array', 'array'],
]);

export const typeOptions = types => types.map(type => [type, MODULE_TYPES.get(type) ?? type]);

export const typeBadge = type => (MODULE_TYPES.has(type)
  ? h('span', {class: `badge key-type ${type === JSON_TYPE ? 'hash' : 'set'}`, title: type}, MODULE_TYPES.get(type))
  : h('span', {class: `badge key-type ${TYPES.includes(type) ? type : 'off'}`}, type));

export const hint = (...text) => h('p', {class: 'hint'}, ...text);

export const problem = error => error && h('p', {class: 'failure', role: 'alert'}, error.message);

/** What stands in for an answer that is not there. */
export const pending = ({answer, error}) => problem(error) || (!answer && hint(t('ui.loading')));

export const sent = answer => answer?.sent && h('p', {class: 'sent hint', role: 'status'}, t('ui.sent-label'), ' ', data(answer.sent));

export const refresh = ({reload}) => h('button', {type: 'button', class: 'refresh', onClick: reload}, icon('refresh'), t('ui.refresh'));

export const nodeName = node => `${node.id} (${ROLE[node.role].toLowerCase()})`;

/** Never rounds to none or to all. */
export const percent = fraction => (fraction > 0 && fraction < 0.01 ? '< 1%' : `${Math.floor(100 * fraction || 0)}%`);

export const share = fraction => h('span', {class: 'share'},
  h('span', {'aria-hidden': 'true'}, h('span', {style: {width: `${Math.min(100, 100 * fraction || 0)}%`}})), percent(fraction));

export const moment = millis => `${new Date(millis).toLocaleDateString('sv')} ${clock(millis)}`;

export const timeToLive = millis => (millis < 0 ? '–' : ago(millis));

export function micros(n) {
  if (!(n >= 0)) return '–';
  if (n < 1000) return `${n < 10 ? Number(n.toFixed(1)) : Math.round(n)} µs`;
  return n < 1e6 ? `${(n / 1000).toFixed(1)} ms` : `${(n / 1e6).toFixed(2)} s`;
}

export const input = (label, value, set, more = {}) => h('label', {class: more.type === 'search' ? 'grow' : ''}, label,
  h('input', {value, onInput: e => set(e.target.value), autocomplete: 'off', autocapitalize: 'off', spellcheck: false, ...more}));

/** options: [value, text]. */
export const select = (label, value, set, options, id) => h('label', null, label,
  h('select', {id, value, onChange: e => set(e.target.value)}, options.map(([option, text]) => h('option', {key: option, value: option}, text))));

export const form = (onSubmit, props, ...children) => h('form', {class: 'controls', ...props, onSubmit: e => {
  e.preventDefault();
  onSubmit();
}}, ...children);

/** tabs: [id, name, address]. */
export const tabs = (label, current, all) => h('nav', {class: 'tabstrip', 'aria-label': label}, all.map(([id, name, address]) =>
  h('a', {key: id, href: address, 'data-tab': id, 'aria-current': id === current ? 'page' : undefined}, name)));

/** pairs: [name, value]; false ones are left out. */
export const facts = pairs => h('dl', {class: 'factlist'}, pairs.filter(Boolean).map(([name, value]) =>
  h('div', {key: name}, h('dt', null, name), h('dd', null, value))));

export const panel = (id, title, ...children) => h('section', {class: 'panel', id}, title && h('h2', null, title), ...children);

/** columns: [heading, row => cell, class]; false ones are left out. On a phone each row wraps, with the headings inside it. */
export function table(id, rows, columns, empty) {
  if (rows.length === 0) return h('p', {class: 'hint', id}, empty);
  const shown = columns.filter(Boolean);
  return h('table', {class: 'rows', id},
    h('thead', null, h('tr', null, shown.map(([heading, , kind]) => h('th', {scope: 'col', class: kind}, heading || h('span', {class: 'unseen'}, t('ui.actions')))))),
    h('tbody', null, rows.map(row => h('tr', null, shown.map(([heading, cell, kind]) =>
      h('td', {class: kind, 'data-label': heading}, cell(row)))))));
}

/** The state of a useScan, and one button that pauses, resumes or repeats it. */
export function scanStatus(scan, text) {
  const [state, label, onClick] = scan.busy ? ['busy', t('ui.stop'), scan.pause]
    : scan.complete ? ['complete', t('ui.refresh'), scan.restart] : ['paused', t('ui.scan-more'), scan.resume];
  return [
    h('div', {class: 'controls scan', 'data-scan': state}, h('span', {class: 'hint grow'}, text), h('button', {onClick}, label)),
    problem(scan.error),
  ];
}
