// The shell's connection to one node. It stays open while the user visits other pages.
import {post, write} from './api.js';

/** @typedef {{user: string, password: string}} Login */
/** @typedef {{id: string, db: number, transaction: boolean, queued: number, open: boolean}} Session */

const CHECK_MILLIS = 2000;
const GONE = 410;

export class ShellConnection {
  /**
   * `bus` means that the node is reachable only over the event bus, where each command runs on its own.
   * @type {'connecting' | 'open' | 'bus' | 'lost'}
   */
  status = 'connecting';

  /** @type {Session | undefined} */
  session;

  /** Why the connection could not be opened. */
  problem = '';

  onChange = () => {};

  /**
   * @param {string} node
   * @param {Login} login
   * @param {number} db
   */
  constructor(node, login, db) {
    this.node = node;
    this.login = login;
    this.db = db;
    this.timer = window.setInterval(() => this.#check(), CHECK_MILLIS);
    this.opened = post('api/shell/open', {node, db, ...login}).then(({session}) => this.#update(session), error => {
      this.problem = error.message;
      this.#lose();
    });
  }

  /**
   * Sends a line; resolves to the console's response.
   * @param {string} line
   * @param {string} [agreed] The confirmation prompt that the user has accepted.
   */
  async send(line, agreed) {
    await this.opened;
    // Without its session the command would run in database 0 and outside the transaction.
    if (!this.session && this.status !== 'bus') throw new Error(this.problem);
    try {
      const answer = await write('api/command', {node: this.node, session: this.session?.id, line, agreed, ask: true, ...this.login});
      if (answer.session) this.#update(answer.session);
      return answer;
    } catch (error) {
      // After a failed request, the page no longer knows the connection's state.
      if (this.session && [GONE, 0].includes(/** @type {{status: number}} */ (error).status)) this.#lose();
      throw error;
    }
  }

  close() {
    clearInterval(this.timer);
    this.opened.then(() => this.session && fetch('api/shell/close', {
      method: 'POST', keepalive: true, headers: {'Content-Type': 'application/json'}, body: JSON.stringify({node: this.node, session: this.session.id}),
    })).catch(() => {}); // The console closes abandoned sessions itself.
  }

  /** @param {Session | undefined} session */
  #update(session) {
    this.session = session;
    this.db = session?.db ?? 0;
    this.status = !session ? 'bus' : session.open ? 'open' : 'lost';
    this.onChange();
  }

  #lose() {
    this.status = 'lost';
    this.onChange();
  }

  #check() {
    if (this.status !== 'open') return;
    post('api/shell/status', {node: this.node, session: this.session?.id}).catch(error => error.status === GONE && this.#lose());
  }
}
