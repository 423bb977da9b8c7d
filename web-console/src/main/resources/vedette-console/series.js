// The servers' metrics over time: loads the rows of a time span and derives rates from their counters.
import {get} from './api.js';
import {now} from './live.js';
import {useEffect, useState} from './preact.js';

/** @typedef {{at: number, nodes: Record<string, number[]>}} Row */
/** @typedef {{rows: Row[], columns: string[], step: number, problem?: string}} History `step` is 0 until the rows have loaded. */

/**
 * One server's values in one row. Both functions return NaN if the value is unknown.
 * @typedef {object} Sample
 * @property {(column: string) => number} value
 * @property {(column: string) => number} rate A counter's increase per second since the previous row.
 */

/**
 * Returns the rows of a span, and keeps them current by requesting only the new ones.
 * @param {{seconds: number, refreshMillis: number}} span
 */
export function useHistory(span) {
  const [history, setHistory] = useState(/** @type {History} */ ({rows: [], columns: [], step: 0}));
  useEffect(() => {
    const ended = new AbortController();
    /** @type {Row[]} */
    let rows = [];
    let timer = 0;
    const load = async () => {
      try {
        for (let more = !document.hidden; more;) {
          const from = rows.at(-1)?.at ?? 0;
          const page = await get('api/history', {seconds: span.seconds, from}, ended.signal);
          rows = [...rows.filter(row => row.at < from && row.at > now() - span.seconds * 1000), ...page.rows];
          more = page.more;
          if (!more) setHistory({...page, rows});
        }
      } catch (error) {
        setHistory(old => ({...old, problem: /** @type {Error} */ (error).message}));
      }
      if (!ended.signal.aborted) timer = window.setTimeout(load, document.hidden || rows.length < 4 ? 2000 : span.refreshMillis);
    };
    load();
    return () => {
      ended.abort();
      clearTimeout(timer);
    };
  }, []);
  return history;
}

/**
 * Returns a server's sample in the row with this index. The last row is still filling, so it has no rates.
 * @param {History} history
 * @param {number} index
 * @param {string} id
 * @returns {Sample}
 */
export function sample({rows, columns, step}, index, id) {
  const read = (/** @type {number} */ row, /** @type {string} */ column) => {
    const value = rows[row]?.nodes[id]?.[columns.indexOf(column)];
    return value >= 0 ? value : NaN;
  };
  // An idle server reports rarely, so several rows can repeat one report.
  let before = index - 1;
  while (read(before, 'reportedAt') === read(index, 'reportedAt')) before--;
  const adjacent = before >= 0 && index < rows.length - 1 && rows[index].at - rows[before].at === (index - before) * step;
  const elapsedMillis = read(index, 'reportedAt') - read(before, 'reportedAt');
  return {
    value: column => read(index, column),
    rate: column => {
      // A restart or CONFIG RESETSTAT sets a counter back.
      const increase = read(index, column) - read(before, column);
      return adjacent && increase >= 0 ? 1000 * increase / elapsedMillis : NaN;
    },
  };
}

/**
 * Adds up the known values; NaN if there is none.
 * @param {number[]} values
 */
export const total = values => values.reduce((sum, value) => (Number.isNaN(value) ? sum : (sum || 0) + value), NaN);

/**
 * Returns the highest known value; NaN if there is none.
 * @param {number[]} values
 */
export const highest = values => values.reduce((peak, value) => (Number.isNaN(peak) || value > peak ? value : peak), NaN);

/**
 * Returns the percentage of key lookups that found a key; NaN if there were none.
 * @param {Sample[]} samples
 */
export function hitRate(samples) {
  const [hits, misses] = ['hits', 'misses'].map(column => total(samples.map(each => each.rate(column))));
  return 100 * hits / (hits + misses);
}
