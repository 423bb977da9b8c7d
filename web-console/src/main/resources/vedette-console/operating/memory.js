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
  return client && [' ', t('ui.the-largest-client'), ' ',
    h('a', {href: href('node', id, 'clients')}, data(`${client.addr} ${client.name}`.trim())), ` (${bytes(client['tot-mem'])})`];
}

export function Memory({id, state}) {
  const info = infoOf(state, id);
  const replica = useReader(state, id);
  const size = field => Number(info[field] ?? 0);
  const used = size('used_memory');
  const buffers = [
    {name: t('ui.client-buffers'), bytes: size('mem_clients_normal'), clients: true},
    {name: t('ui.replication-buffers'), bytes: size('mem_replication_backlog') + size('mem_clients_slaves') + size('mem_replication_retained')},
    {name: t('ui.append-only-buffer'), bytes: size('mem_aof_buffer')},
    {name: t('ui.scripts'), bytes: size('used_memory_scripts')},
  ];
  const parts = [...buffers, {name: t('ui.server-overhead'), bytes: size('used_memory_startup')}];
  parts.push({name: t('ui.keys-values-rest'), bytes: parts.reduce((rest, part) => rest - part.bytes, used)});
  const node = state.nodes.get(id);
  return [
    buffers.filter(part => part.bytes >= Math.max(NOTABLE_BYTES, NOTABLE_SHARE * used)).map(part =>
      h('p', {class: 'notice buffers', key: part.name},
        t('ui.what-size-share-memory', {what: part.name, size: bytes(part.bytes), share: percent(part.bytes / used)}),
        part.clients && h(LargestClient, {id}))),
    h(Usage, {id, readers: [node.role === 'master' && !node.replacedBy ? replica : id], databases: databasesOf(state, id)},
      panel('memory-parts', t('ui.breakdown'),
        table('by-part', parts.filter(part => part.bytes > 0).sort((a, b) => b.bytes - a.bytes), [
          [t('ui.part'), part => part.name, 'lead'],
          [t('ui.memory'), part => bytes(part.bytes), 'num'],
          [t('ui.share'), part => share(part.bytes / used), 'num'],
        ]),
        facts([
          [t('ui.peak'), bytes(size('used_memory_peak'))],
          [t('ui.process-rss'), bytes(size('used_memory_rss'))],
          ['maxmemory', size('maxmemory') > 0 ? bytes(size('maxmemory')) : t('ui.no-limit')],
          ['maxmemory-policy', info.maxmemory_policy],
          [t('ui.evicted-keys'), count(size('evicted_keys'))],
        ]))),
  ];
}
