// An array or a vector set: its parameters and its first elements.
import {t} from '../i18n.js';
import {h} from '../preact.js';
import {data, facts, hint, table} from './parts.js';

/** @typedef {[name: string, value: string]} Pair */

/** @param {{type: string, parameters: Pair[], elements: Pair[]}} props */
export function FirstElements({type, parameters, elements}) {
  const headings = type === 'array' ? [t('ui.index'), t('ui.value')] : [t('ui.member'), t('ui.vector-attributes')];
  return [
    h('div', {id: 'parameters'}, facts(parameters)),
    h('div', {class: 'tall', tabIndex: 0}, table('elements', elements, [
      [headings[0], (/** @type {Pair} */ [name]) => data(name), 'lead'],
      [headings[1], (/** @type {Pair} */ [, value]) => data(value), 'lead'],
    ], t('ui.sketch-no-items'))),
    hint(t('ui.first-elements')),
  ];
}
