// The voters of a cluster and their health.
import {t} from './i18n.js';
import {badge} from './operating/parts.js';
import {h} from './preact.js';
import {href} from './route.js';

/** @import {Cluster, State, Voter} from './types.js' */

/** @param {{state: State, cluster: Cluster}} props */
export function Voters({state, cluster: {voters}}) {
  if (voters.length === 0) return null;
  const isDown = (/** @type {Voter} */ voter) => voter.unresponsive || state.nodes.get(voter.id)?.silent;
  const led = voters.some(voter => voter.leader && !isDown(voter));
  const status = (/** @type {Voter} */ voter) => {
    if (isDown(voter)) return badge('alert', t('ui.unreachable'));
    if (!led) return badge('warn', t('ui.no-leader'));
    return voter.leader ? badge('info', t('ui.raft-leader')) : badge('ok', t('ui.voting'));
  };
  return h('div', {class: 'voters'},
    h('h3', null, t('ui.voters'), ' ',
      h('span', {class: 'hint'}, t('ui.voters-needed', {n: voters.filter(voter => !isDown(voter)).length, all: voters.length, needed: Math.floor(voters.length / 2) + 1}))),
    h('ul', null, voters.map(voter => h('li', {key: voter.id}, h('a', {href: href('node', voter.id)}, voter.id),
      state.nodes.get(voter.id)?.zone && h('span', {class: 'hint'}, state.nodes.get(voter.id)?.zone), status(voter)))));
}
