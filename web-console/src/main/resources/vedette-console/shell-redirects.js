// Follows MOVED and ASK replies in cluster mode, as redis-cli -c does.
import {t} from './i18n.js';
import {ShellConnection} from './shell-connection.js';

/** @typedef {{text?: string, isError?: boolean, question?: string, millis?: number}} Answer */

const HOPS_MAX = 5;

/**
 * @param {Answer} answer
 * @param {string} from The node that replied. An empty host in a redirection means its host.
 */
function redirectionOf(answer, from) {
  const match = answer.isError && /^\(error\) (MOVED|ASK) (\d+) (\S*):(\d+)\s*$/.exec(answer.text ?? '');
  if (!match) return undefined;
  const [, kind, slot, host, port] = match;
  return {asking: kind === 'ASK', slot, node: `${(host || from.replace(/:\d+$/, '')).replace(/^(localhost|::1)$/, '127.0.0.1')}:${port}`};
}

/**
 * Sends a line and follows its redirections to known nodes. A transaction belongs to its connection, so it is never redirected.
 * @param {ShellConnection} first
 * @param {string} line
 * @param {string | undefined} agreed The confirmation prompt that the user has accepted.
 * @param {(node: string) => boolean} isKnown
 * @returns {Promise<Answer & {moved?: ShellConnection}>} After MOVED, the caller owns the connection to the slot's master.
 */
export async function sendFollowing(first, line, agreed, isKnown) {
  const inTransaction = first.session?.transaction;
  let answer = await first.send(line, agreed);
  /** @type {ShellConnection[]} */
  const opened = [];
  /** @type {ShellConnection | undefined} */
  let moved;
  let trail = '';
  try {
    while (!inTransaction && opened.length < HOPS_MAX) {
      const redirection = redirectionOf(answer, (opened[opened.length - 1] ?? first).node);
      if (!redirection || !isKnown(redirection.node)) break;
      const next = new ShellConnection(redirection.node, first.login, first.db);
      opened.push(next);
      moved = undefined;
      if (redirection.asking) await next.send('ASKING');
      answer = await next.send(line);
      if (agreed && answer.question) answer = await next.send(line, answer.question);
      trail += `${t('ui.redirected', {slot: redirection.slot, node: next.node})}\n`;
      if (!redirection.asking && next.node !== first.node) moved = next;
    }
    return {...answer, text: trail + answer.text, moved};
  } finally {
    opened.filter(connection => connection !== moved).forEach(connection => connection.close());
  }
}
