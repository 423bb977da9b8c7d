// Copies text and downloads rows. Exported text stays text: it can become neither a spreadsheet formula nor markup.
import {post} from '../api.js';
import {t} from '../i18n.js';
import {icon} from '../icons.js';
import {h, useState} from '../preact.js';
import {problem} from './parts.js';
import {useAction} from './requests.js';

/** @typedef {Record<string, unknown>} Row */
/** @typedef {{name: string, value: string, ttl?: number, fields?: string[]}} Element */

/** A larger value would exhaust the browser's memory. */
const EXPORTED_CHARS_MAX = 64 << 20;
const COPIED_MILLIS = 1500;

/** @param {unknown} value */
function csvCell(value) {
  // Spreadsheets in some locales also start a cell after a semicolon, a tab or a line break, whatever the quotes.
  const text = (Array.isArray(value) ? JSON.stringify(value) : String(value ?? ''))
    .replace(/[;\t\n](?=[\s"]*[=+\-@＝＋－＠])/g, separator => `\\x${separator.charCodeAt(0).toString(16).padStart(2, '0')}`);
  const formula = /^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(text) && !/^-\d+(\.\d+)?$/.test(text);
  return `"${formula ? '\'' : ''}${text.replaceAll('"', '""')}"`;
}

/** @param {string} json */
const withoutMarkup = json => json.replace(/[<>&]/g, sign => `\\u00${sign.charCodeAt(0).toString(16)}`);

/** @typedef {Record<string, {type: string, encode: (rows: Row[]) => string}>} Formats */

/**
 * Exports a JSON document as itself.
 * @type {Formats}
 */
export const DOCUMENT_FORMATS = {json: {type: 'application/json', encode: rows => withoutMarkup(String(rows[0].value))}};

/** @type {Formats} */
const FORMATS = {
  json: {type: 'application/json', encode: rows => withoutMarkup(JSON.stringify(rows, null, 2))},
  csv: {
    type: 'text/csv',
    // The byte-order mark makes Excel read UTF-8.
    encode: rows => `\ufeff${[Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].map(cells => `${cells.map(csvCell).join(',')}\r\n`).join('')}`,
  },
};

/**
 * Reads every page of a value, without truncating elements.
 * @param {object} request Names the node, the database and the key.
 * @param {AbortSignal} [signal]
 * @returns {Promise<Element[]>}
 */
export async function readWhole(request, signal) {
  /** @type {Map<string, Element>} */
  const elements = new Map(); // A scan may return an element twice.
  let size = 0;
  let cursor = '';
  do {
    const page = await post('api/keys/value', {...request, cursor, whole: true}, signal);
    for (const element of page.rows) {
      elements.set(element.name, element);
      size += element.name.length + element.value.length;
    }
    if (size > EXPORTED_CHARS_MAX) throw new Error(t('ui.value-too-large-for'));
    cursor = page.next;
  } while (cursor);
  return [...elements.values()];
}

/** @param {{name: string, rows: (signal: AbortSignal) => Promise<Row[]> | Row[], formats?: Formats}} props */
export function ExportButtons({name, rows, formats = FORMATS}) {
  const action = /** @type {{busy?: boolean, error?: Error, run: Function}} */ (useAction());
  const download = (/** @type {string} */ format) => action.run(async (/** @type {AbortSignal} */ signal) => {
    const url = URL.createObjectURL(new Blob([formats[format].encode(await rows(signal))], {type: formats[format].type}));
    Object.assign(document.createElement('a'), {href: url, download: `${name.replace(/[^\p{L}\p{N}]+/gu, '_').slice(0, 80) || 'key'}.${format}`}).click();
    setTimeout(() => URL.revokeObjectURL(url), 60_000);
  });
  return [
    Object.keys(formats).map(format => h('button', {
      type: 'button', 'data-export': format, 'aria-busy': action.busy, 'aria-label': t('ui.export-as-format', {format: format.toUpperCase()}), onClick: () => download(format),
    }, icon('download'), format.toUpperCase())),
    problem(action.error),
  ];
}

/** @param {string} text */
async function copy(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  // The Clipboard API needs HTTPS or localhost.
  document.addEventListener('copy', event => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  }, {once: true});
  if (!document.execCommand('copy')) throw new Error(t('ui.browser-refused-access-clipboard'));
}

/** @param {{id: string, label: string, text: () => Promise<string> | string}} props */
export function CopyButton({id, label, text}) {
  const action = /** @type {{error?: Error, run: Function}} */ (useAction());
  const [copied, setCopied] = useState(false);
  const onClick = () => action.run(async () => {
    await copy(await text());
    setCopied(true);
    setTimeout(() => setCopied(false), COPIED_MILLIS);
  });
  return [h('button', {type: 'button', id, onClick}, icon(copied ? 'ok' : 'copy'), h('span', {'aria-live': 'polite'}, copied ? t('ui.copied') : label)), problem(action.error)];
}
