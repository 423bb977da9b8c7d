// A filter or sketch: its parameters, and its top items or quantiles.
import {t} from '../i18n.js';
import {h} from '../preact.js';
import {data, facts, hint, table} from './parts.js';

/** @typedef {[name: string, value: string]} Pair */

/** @type {Record<string, string[]>} */
const HEADINGS = {'TopK-TYPE': [t('ui.sketch-item'), t('ui.sketch-count')], 'TDIS-TYPE': [t('ui.sketch-quantile'), t('ui.sketch-value')]};

/** Rounds a fraction to six significant digits. Integers keep all digits. */
const shown = (/** @type {string} */ number) => (number.includes('.') ? String(Number(Number(number).toPrecision(6))) : number || '–');

/** @param {{type: string, parameters: Pair[], estimates: Pair[]}} props */
export function Sketch({type, parameters, estimates}) {
  const headings = HEADINGS[type];
  return [
    h('div', {id: 'parameters'}, facts(parameters.map(([name, value]) => [name[0].toUpperCase() + name.slice(1), shown(value)]))),
    headings ? h('div', {class: 'tall', tabIndex: 0}, table('elements', estimates, [
      [headings[0], (/** @type {Pair} */ [name]) => data(name), 'lead'],
      [headings[1], (/** @type {Pair} */ [, value]) => shown(value), 'num'],
    ], t('ui.sketch-no-items'))) : hint(t('ui.sketch-no-list')),
  ];
}
