// Quorum mode of one replication group: epoch, in-sync set, committed offset and voters.
import {localized, t} from './i18n.js';
import {icon} from './icons.js';
import {infoOf} from './operating/family.js';
import {badge, facts} from './operating/parts.js';
import {operationButton} from './operating/plan.js';
import {h} from './preact.js';
import {href} from './route.js';
import {may} from './session.js';
import {count} from './words.js';

/** @import {Group, State} from './types.js' */

/** @type {Record<string, [string, string]>} */
const STATUS = {
  degraded: ['warn', t('ui.degraded')], activating: ['warn', t('ui.activating')], waiting: ['alert', t('ui.waiting-for-voters')],
  replica: ['alert', t('ui.no-master-reachable')],
};

/**
 * Returns the badge for the server's assessment of the group. INFO only chooses the wording.
 * @param {Group} group
 * @param {string} quorumStatus
 * @returns {[string, string]}
 */
function statusOf({writes, codes}, quorumStatus) {
  if (writes === 'unknown') return ['off', t('ui.unknown')];
  if (writes === 'no') return ['waiting', 'replica'].includes(quorumStatus) ? STATUS[quorumStatus] : ['alert', t('ui.writes-blocked')];
  if (['degraded', 'activating'].includes(quorumStatus)) return STATUS[quorumStatus];
  if (codes.includes('no-spare')) return ['warn', t('no-spare.title')];
  return codes.includes('no-quorum') || codes.includes('no-candidate') ? ['warn', t('no-failover.title')] : ['ok', t('ui.committing')];
}

/**
 * Returns the INFO of the group's master, or that of a replica while the master is unreachable; undefined if the mode is off.
 * @param {State} state
 * @param {Group} group
 * @returns {Record<string, string> | undefined}
 */
export const quorumOf = (state, group) => [group.master, ...group.members]
  .filter(id => !state.nodes.get(id)?.silent).map(id => infoOf(state, id)).find(info => info.quorum_status);

/** @param {string} list */
const ids = (list = '') => list.split(' ').filter(Boolean).map(address => address.replace(/^(localhost|::1):/, '127.0.0.1:'));

/**
 * Returns a badge that shows whether a server counts towards the write quorum, and if not, why.
 * @param {Record<string, string>} info The master's INFO.
 * @param {string} id
 */
export function membership(info, id) {
  if (info.quorum_status === 'waiting') return null; // Its set predates its restart.
  if (ids(info.quorum_slow_replicas).includes(id)) return badge('warn', t('ui.slow'));
  if (ids(info.quorum_in_sync).includes(id)) return badge('ok', t('ui.in-sync'));
  return ids(info.quorum_non_members).includes(id) ? badge('off', t('ui.never-counts')) : badge('warn', t('ui.not-in-sync'));
}

/**
 * Returns the voter status of the reachable sentinel that is best connected.
 * @param {State} state
 * @param {Group} group
 */
function votersOf(state, group) {
  return group.sentinels.filter(id => !state.nodes.get(id)?.silent)
    .flatMap(id => Object.entries(state.info.get(id)?.Sentinel ?? {}))
    .filter(([field]) => /^quorum\d+$/.test(field))
    .map(([, text]) => Object.fromEntries(text.split(',').map(part => part.split('='))))
    .filter(voter => voter.name === group.name)
    .sort((a, b) => b.majority - a.majority || b.voters_reachable - a.voters_reachable)[0];
}

/** @param {{state: State, group: Group}} props */
export function Quorum({state, group}) {
  const info = quorumOf(state, group);
  if (!info) return null;
  const voters = votersOf(state, group);
  const blocked = state.conditions.find(condition => condition.code === 'quorum-blocked' && group.members.includes(condition.nodes[0]));
  const members = ids(info.quorum_in_sync);
  const outsiders = group.members.filter(id => members.length > 0 && !members.includes(id));
  const number = (/** @type {string} */ field) => count(Number(info[field] ?? -1));
  return h('section', {class: 'panel', id: 'quorum'},
    h('div', {class: 'panelhead'}, h('h2', null, t('ui.quorum-mode')), badge(...statusOf(group, info.quorum_status))),
    facts([
      [t('ui.epoch'), h('span', {id: 'quorum-epoch'}, number('quorum_epoch'))],
      [t('ui.committed-offset'), h('span', {id: 'quorum-offset'}, number('quorum_committed_offset'))],
      [t('ui.held-replies'), number('quorum_held_replies')],
      info.cluster_enabled !== '1'
        && [t('ui.voters'), h('span', {id: 'quorum-voters'}, voters ? t('ui.n-all-reachable', {n: voters.voters_reachable, all: voters.voters}) : t('ui.unknown'))],
      voters?.leader && [t('ui.raft-leader'), voters.leader],
      [t('ui.in-sync-set-at', {n: number('quorum_min_in_sync')}), h('span', {class: 'members', id: 'in-sync'}, members.length === 0 ? '–' : members.map(id =>
        h('a', {key: id, class: `badge ${state.nodes.get(id)?.silent ? 'alert' : info.quorum_status === 'waiting' ? 'off' : 'ok'}`, href: href('node', id)}, icon(id === group.master ? 'master' : 'replica'), id)))],
      outsiders.length > 0 && [t('ui.not-counting'), h('span', {class: 'members', id: 'not-counting'}, outsiders.map(id => h('span', {key: id},
        h('a', {href: href('node', id)}, id), ' ', state.nodes.get(id)?.silent ? badge('alert', t('ui.unreachable')) : membership(info, id))))],
    ]),
    blocked && h('p', {class: 'failure', id: 'quorum-blocked'}, localized(blocked, 'detail'), ' ', h('b', null, localized(blocked, 'advice'))),
    blocked && may('administrator') && h('div', {class: 'controls'}, operationButton('recover', group.master)));
}
