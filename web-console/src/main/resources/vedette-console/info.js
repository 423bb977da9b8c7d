// INFO of a node by section; what changed lately is highlighted. A second node can be put beside it.
import {t} from './i18n.js';
import {live, now} from './live.js';
import {ago, ROLE} from './words.js';

const {h} = window.preact;
const {useState} = window.preactHooks;

const FRESH_MILLIS = 2500;

function NodeChoice({label, nodes, value, none, onChange}) {
  return h('label', null, label,
    h('select', {value, onChange: e => onChange(e.target.value)},
      none && h('option', {value: ''}, none),
      nodes.map(n => h('option', {value: n.id, key: n.id}, `${n.id} (${ROLE[n.role].toLowerCase()}${n.silent ? `, ${t('ui.unreachable')}` : ''})`))));
}

function Value({id, section, field, value}) {
  const at = live.changedAt.get(`${id} ${section} ${field}`);
  const fresh = at !== undefined && Date.now() - at < FRESH_MILLIS;
  return h('td', {class: fresh ? 'value changed' : 'value'}, value === undefined ? '–' : value);
}

/** Without onChoose the node is fixed. */
export function Info({state, chosen, onChoose}) {
  const [search, setSearch] = useState('');
  const [other, setOther] = useState('');
  const [onlyDifferent, setOnlyDifferent] = useState(false);
  const nodes = [...state.nodes.values()].filter(n => n.via !== 'mention');
  const node = chosen ? state.nodes.get(chosen) : nodes[0];
  if (!node || node.via === 'mention') {
    return h('section', {class: 'panel info'},
      h('div', {class: 'controls'}, h('h2', null, 'INFO'),
        onChoose && nodes.length > 0 && h(NodeChoice, {label: t('ui.node'), nodes, value: '', none: t('ui.select-one'), onChange: onChoose})),
      h('p', {class: 'hint', id: 'info-none'}, node ? t('ui.console-knows-node-only', {node: node.id})
        : chosen ? t('ui.unknown-node-node', {node: chosen}) : t('ui.no-node-reported-yet')));
  }
  const left = state.info.get(node.id) || {};
  const right = other && state.info.get(other);
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const sections = [...new Set([...Object.keys(left), ...Object.keys(right || {})])].map(section => {
    const a = left[section] || {};
    const b = (right && right[section]) || {};
    const fields = [...new Set([...Object.keys(a), ...Object.keys(b)])].filter(field => {
      const hay = `${section} ${field} ${a[field] || ''} ${b[field] || ''}`.toLowerCase();
      return words.every(word => hay.includes(word)) && !(right && onlyDifferent && a[field] === b[field]);
    });
    return {section, fields, a, b};
  }).filter(s => s.fields.length);
  const found = sections.reduce((sum, s) => sum + s.fields.length, 0);
  return h('section', {class: 'panel info', 'aria-labelledby': 'info-title'},
    h('div', {class: 'controls'},
      h('h2', {id: 'info-title'}, 'INFO'),
      onChoose && h(NodeChoice, {label: t('ui.node'), nodes, value: node.id, onChange: onChoose}),
      h(NodeChoice, {label: t('ui.compare-with'), nodes: nodes.filter(n => n.id !== node.id), value: other, none: t('ui.none'), onChange: setOther}),
      right && h('label', {class: 'check'}, h('input', {type: 'checkbox', checked: onlyDifferent, onChange: e => setOnlyDifferent(e.target.checked)}), t('ui.only-differences')),
      h('label', {class: 'grow'}, t('ui.search'),
        h('input', {id: 'info-search', type: 'search', value: search, placeholder: t('ui.field-value-or-section'), onInput: e => setSearch(e.target.value)})),
      h('span', {class: 'hint', role: 'status'}, t('ui.n-fields', {n: found}))),
    node.silent && h('p', {class: 'notice'}, node.seen
      ? t('ui.unreachable-for-time-these', {time: ago(now() - node.seen)}) : `${t('ui.not-reached-yet')} ${node.problem}`),
    h('nav', {class: 'chips', 'aria-label': t('ui.sections')}, sections.map(({section}) =>
      h('button', {key: section, class: 'chip', onClick: () => document.getElementById(`section-${section}`).scrollIntoView({block: 'start'})}, section || t('ui.other')))),
    h('div', {class: 'sections'}, sections.map(({section, fields, a, b}) =>
      h('table', {class: 'fields', id: `section-${section}`, key: section},
        h('caption', null, section || t('ui.other')),
        h('thead', {class: right ? '' : 'hidden'}, h('tr', null, h('th', {scope: 'col'}, t('ui.field')), h('th', {scope: 'col'}, node.id), right && h('th', {scope: 'col'}, other))),
        h('tbody', null, fields.map(field => h('tr', {key: field, class: right && a[field] !== b[field] ? 'differs' : '', 'data-field': field},
          h('th', {scope: 'row'}, field),
          h(Value, {id: node.id, section, field, value: a[field]}),
          right && h(Value, {id: other, section, field, value: b[field]}))))))));
}
