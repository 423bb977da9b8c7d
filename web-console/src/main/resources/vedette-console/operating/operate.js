// What an operator can do to a node and its family.
import {t} from '../i18n.js';
import {href} from '../route.js';
import {may} from '../session.js';
import {bytes, LINK} from '../words.js';
import {familyOf, infoOf, isTakenOut, serversOf} from './family.js';
import {badge, data, form, hint, input, panel, table} from './parts.js';
import {operationButton, OPERATIONS, rehearse} from './plan.js';

const {h} = window.preact;
const {useState} = window.preactHooks;

function Replicas({state, family}) {
  const [priority, setPriority] = useState('100');
  const replicas = serversOf(state, family).filter(n => n.id !== family.master).map(n => ({...n, info: infoOf(state, n.id)}));
  return [
    table('replica-list', replicas, [
      [t('ui.replica'), r => [h('a', {href: href('node', r.id)}, data(r.id)), ' ', isTakenOut(r.info) && badge('warn', t('ui.excluded-from-failover'))], 'lead'],
      [t('ui.link'), r => (r.silent ? badge('alert', t('ui.unreachable')) : LINK[r.link] ?? '–')],
      [t('ui.version'), r => r.software],
      [t('ui.lag'), r => bytes(r.lagBytes), 'num'],
      [t('ui.priority'), r => r.info.slave_priority ?? '–', 'num'],
      ['', r => [operationButton('failover', r.id), ' ',
        isTakenOut(r.info) ? operationButton('put-back', r.id, {priority}) : operationButton('take-out', r.id)], 'num'],
    ], t('ui.master-no-replicas')),
    replicas.some(r => isTakenOut(r.info)) && h('div', {class: 'controls'},
      input(t('ui.priority-when-included'), priority, setPriority, {type: 'number', min: 1})),
  ];
}

export function Operate({id, state}) {
  const [seconds, setSeconds] = useState('10');
  const [address, setAddress] = useState('');
  const family = familyOf(state, id);
  const master = family?.master ?? id;
  return [
    panel('replicas', t('ui.replicas-of-node', {node: master}),
      hint(t('ui.each-button-first-opens')),
      h(Replicas, {state, family}),
      infoOf(state, id).cluster_enabled === '1' ? hint(t('ui.add-cluster-replica')) : may('administrator') ? form(() => rehearse('add', master, {address}), {},
        input(t('ui.standalone-server'), address, setAddress, {id: 'new-replica', placeholder: 'host:port', required: true}),
        h('button', null, `${OPERATIONS.add}…`)) : hint(t('ui.administrator-can-add-replica'))),
    h('div', {class: 'halves'},
      panel('writes', t('ui.writes-on-node', {node: master}),
        form(() => rehearse('pause', master, {seconds}), {},
          input(t('ui.seconds'), seconds, setSeconds, {id: 'pause-seconds', type: 'number', min: 1, max: 300, required: true}),
          h('button', {class: 'danger', 'data-operation': 'pause'}, `${OPERATIONS.pause}…`),
          operationButton('resume', master))),
      panel('files', t('ui.files-of-node', {node: id}),
        h('div', {class: 'controls'}, ['save', 'rewrite', 'rewrite-config'].map(operation => operationButton(operation, id))))),
    infoOf(state, id).quorum_status && may('administrator') && panel('recovery', t('ui.recovery'),
      hint(t('ui.recovery-hint')), h('div', {class: 'controls'}, operationButton('recover', id))),
  ];
}
