// The query form of the Search page, and its results.
import {t} from '../i18n.js';
import {h, useLayoutEffect, useState} from '../preact.js';
import {count} from '../words.js';
import {data, form, hint, input, panel, pending, select, table} from './parts.js';
import {useAnswer} from './requests.js';

/** @typedef {{index: string, query: string, offset: string, only: string, similar: string, attribute: string, from: string}} Place The parameters in the page's URL. */
/** @typedef {{key: string, fields: [name: string, value: string][], omitted: number, matches: string[][], distance: string | null}} Row */
/** @typedef {{name: string, source: string}} Vector */
/** @typedef {{node: string, index: string, vectors: Vector[], place: Place, move: (to: Partial<Place>) => void, keyLink: (key: string) => unknown}} Props */

/** Enough for the fields that follow a long vector in a JSON document. */
const DOCUMENT_BYTES = 256 * 1024;

/** Matches a JSON string, or the start of an array of more than eight numbers. The group has the first three. */
const STRING_OR_NUMBERS = /"(?:[^"\\]|\\.)*"|(\[(?:[-+.\deE]+,){3})(?:[-+.\deE]+,){5}[-+.\deE,]+/g;

/**
 * Shortens a value for display: a hash's binary vector, a JSON document's long arrays of numbers, and then the document.
 * @type {(name: string, value: string, vectors: Vector[]) => string}
 */
function shortened(name, value, vectors) {
  if (name !== '$') return vectors.some(({source}) => source === name) ? '[…]' : value;
  return value.replace(STRING_OR_NUMBERS, (match, first) => (first ? `${first}…` : match)).replace(/^(.{500}).+/su, '$1…');
}

/** @type {(row: Row, vectors: Vector[]) => unknown} */
const content = ({fields, omitted}, vectors) => [
  fields.map(([name, value]) => h('div', null, h('b', null, data(name)), ' ', data(shortened(name, value, vectors)))),
  omitted > 0 && hint(t('search.more-fields', {count: omitted})),
];

/** @param {Row} row */
const excerpts = ({matches}) => matches.map(([name, ...parts]) => h('div', null, h('b', null, data(name)), ' ',
  h('bdi', {class: 'data'}, parts.map((part, i) => (i % 2 === 1 ? h('mark', null, part) : part)))));

/** @param {Props} props */
function Results({node, index, vectors, place, move, keyLink}) {
  const offset = Number(place.offset) || 0;
  const keysOnly = place.only === 'keys';
  const page = useAnswer('api/search/query', {node, index, query: place.query, similar: place.similar, attribute: place.attribute, offset, keysOnly,
    documentBytes: DOCUMENT_BYTES});
  if (!page.answer) return pending(page);
  const {total, rows, pageRows} = page.answer;
  /** @type {(id: string, label: string, to: number, disabled: boolean) => unknown} */
  const turn = (id, label, to, disabled) => h('button', {type: 'button', id, disabled, onClick: () => move({offset: to > 0 ? String(to) : ''})}, label);
  const findSimilar = (/** @type {Row} */ {key}) => vectors.map(({name: attribute}) =>
    h('button', {type: 'button', onClick: () => move({similar: key, attribute, offset: ''})},
      vectors.length > 1 ? t('search.find-similar-by', {attribute}) : t('search.find-similar')));
  return [
    total > 0 && h('div', {class: 'controls'},
      h('span', {class: 'hint grow', id: 'result-range', role: 'status'},
        rows.length > 0 && t('search.range', {first: count(offset + 1), last: count(offset + rows.length), total: count(total)})),
      turn('previous-page', t('ui.previous-page'), offset - pageRows, offset === 0),
      turn('next-page', t('ui.next-page'), offset + pageRows, offset + pageRows >= total)),
    table('results', rows, [
      [t('ui.key'), (/** @type {Row} */ {key}) => keyLink(key), 'lead address'],
      place.similar && !keysOnly && [t('search.distance'), (/** @type {Row} */ {distance}) => String(Number(Number(distance).toPrecision(4)))],
      rows.some((/** @type {Row} */ {matches}) => matches.length > 0) && [t('search.matching-text'), excerpts],
      !keysOnly && [t('ui.fields'), (/** @type {Row} */ row) => content(row, vectors)],
      vectors.length > 0 && [t('search.vector'), findSimilar, 'num'],
    ], t('ui.nothing-matches')),
  ];
}

/** Sends no query until the URL has one. Submitting the same query runs it again. */
export function Query(/** @type {Props} */ props) {
  const {place, move} = props;
  const [text, setText] = useState(place.query);
  const [round, setRound] = useState(0);
  useLayoutEffect(() => setText(place.query), [place.query]);
  const run = (/** @type {string} */ only) => {
    const query = text.trim() || '*';
    if (query === place.query && only === place.only && !place.offset && !place.similar) setRound(round + 1);
    else move({query, only, offset: '', similar: '', attribute: ''});
  };
  return panel('search-query', '',
    form(() => run(place.only), {},
      input(t('search.query'), text, setText, {id: 'query', type: 'search', placeholder: t('search.query-example')}),
      select(t('search.show'), place.only, place.similar ? (/** @type {string} */ only) => move({only}) : run, [['', t('search.keys-and-fields')], ['keys', t('search.keys-only')]], 'only'),
      h('button', {class: 'primary', id: 'run-query'}, t('ui.search'))),
    place.similar && hint(t('search.similar-to', {key: place.similar, attribute: place.attribute})),
    (place.query || place.similar) && h(Results, {key: round, ...props}));
}
