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
      [t('Replica'), r => [h('a', {href: href('node', r.id)}, data(r.id)), ' ', isTakenOut(r.info) && badge('warn', t('taken out'))], 'lead'],
      [t('Link'), r => (r.silent ? badge('alert', t('silent')) : LINK[r.link] ?? '–')],
      [t('Software'), r => r.software],
      [t('Lag'), r => bytes(r.lagBytes), 'num'],
      [t('Priority'), r => r.info.slave_priority ?? '–', 'num'],
      ['', r => [operationButton('failover', r.id), ' ',
        isTakenOut(r.info) ? operationButton('put-back', r.id, {priority}) : operationButton('take-out', r.id)], 'num'],
    ], t('This master has no replicas.')),
    replicas.some(r => isTakenOut(r.info)) && h('div', {class: 'controls'},
      input(t('Priority when put back'), priority, setPriority, {type: 'number', min: 1})),
  ];
}

export function Operate({id, state}) {
  const [seconds, setSeconds] = useState('10');
  const [address, setAddress] = useState('');
  const family = familyOf(state, id);
  const master = family?.master ?? id;
  return [
    panel('replicas', t('Replicas of {node}', {node: master}),
      hint(t('Each button first opens a rehearsal: the checks, what would happen, and the commands.')),
      h(Replicas, {state, family}),
      may('administrator') ? form(() => rehearse('add', master, {address}), {},
        input(t('A running server'), address, setAddress, {id: 'new-replica', placeholder: 'host:port', required: true}),
        h('button', null, `${OPERATIONS.add}…`)) : hint(t('An administrator can add a replica here.'))),
    h('div', {class: 'halves'},
      panel('writes', t('Writes at {node}', {node: master}),
        form(() => rehearse('pause', master, {seconds}), {},
          input(t('Seconds'), seconds, setSeconds, {id: 'pause-seconds', type: 'number', min: 1, max: 300, required: true}),
          h('button', {'data-operation': 'pause'}, `${OPERATIONS.pause}…`),
          operationButton('resume', master))),
      panel('files', t('Files of {node}', {node: id}),
        h('div', {class: 'controls'}, ['save', 'rewrite', 'rewrite-config'].map(operation => operationButton(operation, id))))),
  ];
}
