// A node's clients.
import {post} from '../api.js';
import {confirm} from '../confirm.js';
import {t} from '../i18n.js';
import {may} from '../session.js';
import {ago, bytes, count} from '../words.js';
import {badge, data, form, hint, input, memo, panel, pending, problem, select, sent, table} from './parts.js';
import {useAction, useAnswer} from './requests.js';

const {h} = window.preact;
const {useState} = window.preactHooks;

const FLAGS = {S: t('replica'), M: t('master'), P: t('subscriber'), O: 'MONITOR', b: t('blocked'), x: 'MULTI'};

export const Clients = memo(({id}) => {
  const [typed, setTyped] = useState('');
  const [filter, setFilter] = useState('');
  const [sort, setSort] = useState('tot-mem');
  const list = useAnswer('api/node/clients', {node: id, filter, sort});
  const killing = useAction();

  async function kill(client) {
    const agreed = await confirm({
      title: t('Disconnect {client} from {node}?', {client: client.name || client.addr, node: id}),
      text: /[SM]/.test(client.flags) && t('This is a replication link. The replica will reconnect and may need a full copy.'),
      commands: [`CLIENT KILL ID ${client.id} ADDR ${client.addr}`],
      action: t('Kill'),
    });
    if (agreed) killing.run(() => post('api/node/clients/kill', {node: id, id: client.id, addr: client.addr}).finally(list.reload));
  }

  return panel('clients', '',
    form(() => (typed === filter ? list.reload() : setFilter(typed)), {},
      input(t('Search'), typed, setTyped, {type: 'search', placeholder: t('address, name, command')}),
      select(t('Sort by'), sort, setSort, [['tot-mem', t('Memory')], ['idle', t('Idle')], ['age', t('Age')]]),
      h('button', null, typed === filter ? t('Refresh') : t('Search'))),
    problem(killing.error), sent(killing.answer),
    pending(list) || [
      table('client-list', list.answer.clients, [
        [t('Client'), c => [data(c.addr), ' ', [...c.flags].map(flag => FLAGS[flag] && badge('off', FLAGS[flag])),
          h('div', null, c.name && data(c.name), ' ', c['lib-name'] && data(c['lib-name']))], 'lead'],
        [t('User'), c => c.user && data(c.user)],
        [t('Last command'), c => data(c.cmd)],
        [t('Database'), c => count(c.db), 'num'],
        [t('Age'), c => ago(1000 * c.age), 'num'],
        [t('Idle'), c => ago(1000 * c.idle), 'num'],
        [t('Memory'), c => bytes(c['tot-mem']), 'num'],
        [t('Unsent'), c => bytes(c.omem), 'num'],
        may('operator') && ['', c => h('button', {'data-kill': c.id, 'aria-label': `${t('Kill')} ${c.addr}`, onClick: () => kill(c)}, t('Kill')), 'num'],
      ], t('Nothing matches.')),
      list.answer.total > list.answer.clients.length
        && hint(t('{shown} of {all} are shown.', {shown: count(list.answer.clients.length), all: count(list.answer.total)})),
    ]);
});
