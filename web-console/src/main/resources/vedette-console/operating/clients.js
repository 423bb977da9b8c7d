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

const FLAGS = {S: t('ui.replica-lower'), M: t('ui.master-lower'), P: t('ui.subscriber'), O: 'MONITOR', b: t('ui.blocked'), x: 'MULTI'};

export const Clients = memo(({id}) => {
  const [typed, setTyped] = useState('');
  const [filter, setFilter] = useState('');
  const [sort, setSort] = useState('tot-mem');
  const list = useAnswer('api/node/clients', {node: id, filter, sort});
  const killing = useAction();

  async function kill(client) {
    const agreed = await confirm({
      title: t('ui.disconnect-client-from-node', {client: client.name || client.addr, node: id}),
      text: /[SM]/.test(client.flags) && t('ui.replication-link-replica-will'),
      commands: [`CLIENT KILL ID ${client.id} ADDR ${client.addr}`],
      action: t('ui.kill'),
    });
    if (agreed) killing.run(() => post('api/node/clients/kill', {node: id, id: client.id, addr: client.addr}).finally(list.reload));
  }

  return panel('clients', '',
    form(() => (typed === filter ? list.reload() : setFilter(typed)), {},
      input(t('ui.search'), typed, setTyped, {type: 'search', placeholder: t('ui.address-name-command')}),
      select(t('ui.sort-by'), sort, setSort, [['tot-mem', t('ui.memory')], ['idle', t('ui.idle')], ['age', t('ui.age')]]),
      h('button', null, typed === filter ? t('ui.refresh') : t('ui.search'))),
    problem(killing.error), sent(killing.answer),
    pending(list) || [
      table('client-list', list.answer.clients, [
        [t('ui.client'), c => [data(c.addr), ' ', [...c.flags].map(flag => FLAGS[flag] && badge('off', FLAGS[flag])),
          h('div', null, c.name && data(c.name), ' ', c['lib-name'] && data(c['lib-name']))], 'lead'],
        [t('ui.user'), c => c.user && data(c.user)],
        [t('ui.last-command'), c => data(c.cmd)],
        [t('ui.database'), c => count(c.db), 'num'],
        [t('ui.age'), c => ago(1000 * c.age), 'num'],
        [t('ui.idle'), c => ago(1000 * c.idle), 'num'],
        [t('ui.memory'), c => bytes(c['tot-mem']), 'num'],
        [t('ui.output-buffer'), c => bytes(c.omem), 'num'],
        may('operator') && ['', c => h('button', {class: 'danger', 'data-kill': c.id, 'aria-label': `${t('ui.kill')} ${c.addr}`, onClick: () => kill(c)}, t('ui.kill')), 'num'],
      ], t('ui.nothing-matches')),
      list.answer.total > list.answer.clients.length
        && hint(t('ui.shown-all-shown', {shown: count(list.answer.clients.length), all: count(list.answer.total)})),
    ]);
});
