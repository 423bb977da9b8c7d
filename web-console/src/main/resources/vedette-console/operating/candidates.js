// The copies among which a recovery chooses, best first.
import {t} from '../i18n.js';
import {count} from '../words.js';
import {badge, table} from './parts.js';

/** @typedef {{address: string, available: boolean, promoted: boolean, inSync: string, epoch: number, rankedOffset: number, keys: number}} Copy */

/** @type {Record<string, string>} */
const IN_SYNC = {yes: t('ui.in-sync'), formerly: t('ui.formerly-in-sync'), no: t('ui.not-in-sync')};

/** @param {Copy[]} copies */
export const candidates = (copies = []) => copies.length > 0 && table('candidates', copies, [
  [t('ui.candidate'), (/** @type {Copy} */ copy) => [copy.address, ' ', copy.promoted && badge('info', t('ui.selected'))], 'lead'],
  [t('ui.state'), (/** @type {Copy} */ copy) => (copy.available ? IN_SYNC[copy.inSync] : badge('warn', t('ui.unavailable')))],
  [t('ui.epoch'), (/** @type {Copy} */ copy) => count(copy.epoch), 'num'],
  [t('ui.ranked-offset'), (/** @type {Copy} */ copy) => count(copy.rankedOffset), 'num'],
  [t('ui.keys'), (/** @type {Copy} */ copy) => count(copy.keys), 'num'],
], '');
