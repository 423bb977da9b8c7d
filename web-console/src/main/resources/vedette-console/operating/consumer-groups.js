// A stream's consumer groups, and one group's consumers and pending entries.
import {t} from '../i18n.js';
import {h, useState} from '../preact.js';
import {ago, count} from '../words.js';
import {data, pending, refresh, table} from './parts.js';
import {useAnswer} from './requests.js';

/** @typedef {{name: string, consumers: number, pending: number, lastDelivered: string, lag: number}} Group */
/** @typedef {{name: string, pending: number, idleMillis: number}} Consumer */
/** @typedef {{id: string, consumer: string, idleMillis: number, deliveries: number}} Entry */
/** @typedef {{node: string, db: string, key: string}} Stream */

/** @param {{stream: Stream, group: string}} props */
function GroupDetails({stream, group}) {
  const [cursors, setCursors] = useState(['']);
  const page = useAnswer('api/keys/groups', {...stream, group, cursor: cursors.at(-1)});
  return [
    pending(page) || [
      h('h3', null, t('ui.consumers')),
      table('consumers', page.answer.consumers, [
        [t('ui.consumer'), (/** @type {Consumer} */ row) => data(row.name), 'lead'],
        [t('ui.pending'), (/** @type {Consumer} */ row) => count(row.pending), 'num'],
        [t('ui.idle'), (/** @type {Consumer} */ row) => ago(row.idleMillis), 'num'],
      ], t('ui.no-consumers')),
      h('h3', null, t('ui.pending-entries')),
      table('pending-entries', page.answer.pending, [
        ['ID', (/** @type {Entry} */ row) => data(row.id), 'lead'],
        [t('ui.consumer'), (/** @type {Entry} */ row) => data(row.consumer)],
        [t('ui.deliveries'), (/** @type {Entry} */ row) => count(row.deliveries), 'num'],
        [t('ui.idle'), (/** @type {Entry} */ row) => ago(row.idleMillis), 'num'],
      ], t('ui.no-pending-entries')),
    ],
    h('div', {class: 'controls'},
      (cursors.length > 1 || page.answer?.next) && [
        h('button', {disabled: cursors.length === 1, onClick: () => setCursors(cursors.slice(0, -1))}, t('ui.previous-page')),
        h('button', {id: 'next-pending', disabled: !page.answer?.next, onClick: () => setCursors([...cursors, page.answer.next])}, t('ui.next-page')),
      ],
      refresh(page)),
  ];
}

/** @param {{stream: Stream}} props */
export function ConsumerGroups({stream}) {
  const list = useAnswer('api/keys/groups', stream);
  const [chosen, choose] = useState(/** @type {string | undefined} */ (undefined));
  const group = chosen ?? list.answer?.groups[0]?.name;
  return pending(list) || [
    table('consumer-groups', list.answer.groups, [
      [t('ui.group'), (/** @type {Group} */ row) => h('button', {class: 'chip', 'aria-pressed': row.name === group, onClick: () => choose(row.name)}, data(row.name)), 'lead'],
      [t('ui.consumers'), (/** @type {Group} */ row) => count(row.consumers), 'num'],
      [t('ui.pending'), (/** @type {Group} */ row) => count(row.pending), 'num'],
      [t('ui.lag'), (/** @type {Group} */ row) => count(row.lag), 'num'],
      [t('ui.last-delivered'), (/** @type {Group} */ row) => data(row.lastDelivered), 'num'],
    ], t('ui.stream-no-consumer-groups')),
    group !== undefined && h(GroupDetails, {key: group, stream, group}),
  ];
}
