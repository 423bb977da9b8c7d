// Who is to blame for a node's memory: its buffers, or which of its keys.
import {t} from '../i18n.js';
import {href} from '../route.js';
import {bytes, count} from '../words.js';
import {databasesOf, infoOf, useReader} from './family.js';
import {data, facts, panel, percent, share, table} from './parts.js';
import {useAnswer} from './requests.js';
import {Usage} from './usage.js';

const {h} = window.preact;

/** Buffers are worth a warning from this size and this share of the memory on. */
const NOTABLE_BYTES = 4 << 20;
const NOTABLE_SHARE = 0.25;

function LargestClient({id}) {
  const client = useAnswer('api/node/clients', {node: id}).answer?.clients[0];
  return client && [' ', t('The largest client:'), ' ',
    h('a', {href: href('node', id, 'clients')}, data(`${client.addr} ${client.name}`.trim())), ` (${bytes(client['tot-mem'])})`];
}

export function Memory({id, state}) {
  const info = infoOf(state, id);
  const replica = useReader(state, id);
  const size = field => Number(info[field] ?? 0);
  const used = size('used_memory');
  const buffers = [
    {name: t('Client buffers'), bytes: size('mem_clients_normal'), clients: true},
    {name: t('Replication buffers'), bytes: size('mem_replication_backlog') + size('mem_clients_slaves') + size('mem_replication_retained')},
    {name: t('Append-only buffer'), bytes: size('mem_aof_buffer')},
    {name: t('Scripts'), bytes: size('used_memory_scripts')},
  ];
  const parts = [...buffers, {name: t('The empty server'), bytes: size('used_memory_startup')}];
  parts.push({name: t('Keys, values and the rest'), bytes: parts.reduce((rest, part) => rest - part.bytes, used)});
  const node = state.nodes.get(id);
  return [
    buffers.filter(part => part.bytes >= Math.max(NOTABLE_BYTES, NOTABLE_SHARE * used)).map(part =>
      h('p', {class: 'notice buffers', key: part.name},
        t('{what}: {size}, {share} of the memory.', {what: part.name, size: bytes(part.bytes), share: percent(part.bytes / used)}),
        part.clients && h(LargestClient, {id}))),
    h(Usage, {id, reader: node.role === 'master' && !node.replacedBy ? replica : id, databases: databasesOf(state, id)},
      panel('memory-parts', t('The whole node'),
        table('by-part', parts.filter(part => part.bytes > 0).sort((a, b) => b.bytes - a.bytes), [
          [t('Part'), part => part.name, 'lead'],
          [t('Memory'), part => bytes(part.bytes), 'num'],
          [t('Share'), part => share(part.bytes / used), 'num'],
        ]),
        facts([
          [t('Peak'), bytes(size('used_memory_peak'))],
          [t('Process (RSS)'), bytes(size('used_memory_rss'))],
          ['maxmemory', size('maxmemory') > 0 ? bytes(size('maxmemory')) : t('no limit')],
          ['maxmemory-policy', info.maxmemory_policy],
          [t('Evicted keys'), count(size('evicted_keys'))],
        ]))),
  ];
}
