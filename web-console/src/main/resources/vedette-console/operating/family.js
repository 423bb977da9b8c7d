// What these pages look up in the live state, and their addresses.
import {href} from '../route.js';

export const familyOf = (state, id) => state.families.find(f => f.members.includes(id) || f.sentinels.includes(id));

/** A group without sentinels is named after its master, so after a failover the old name is that of a member. */
export const familyNamed = (state, name) => state.families.find(f => f.name === name) ?? state.families.find(f => f.members.includes(name));

export const clusterOf = (state, id) => state.clusters.find(cluster => cluster.shards.some(shard => shard.members.includes(id)));

export const serversOf = (state, family) => (family?.members ?? []).map(id => state.nodes.get(id)).filter(Boolean);

/** The fields of all sections of a node's INFO. */
export const infoOf = (state, id) => Object.assign({}, ...Object.values(state.info.get(id) ?? {}));

/** "a=1,b=2" -> {a: 1, b: 2}. */
export const figures = (text = '') => Object.fromEntries(text.split(',').map(part => part.split('=')).map(([name, n]) => [name, Number(n)]));

/** The databases that hold keys. */
export const databasesOf = (state, id) =>
  Object.entries(state.info.get(id)?.Keyspace ?? {}).map(([name, text]) => ({db: Number(name.slice(2)), keys: figures(text).keys}));

export const isTakenOut = info => info.slave_priority === '0' || info.replica_announced === '0';

const LAG_SECONDS_MAX = 10;

/** The server to read a node's keys from: a replica that is in step, or else the master. It stays the same while it is fit. */
export function useReader(state, id) {
  const chosen = window.preactHooks.useRef(id);
  const family = familyOf(state, id);
  const fit = serversOf(state, family)
    .filter(n => n.role === 'replica' && n.link === 'up' && !n.silent && !n.problem && n.via !== 'mention' && n.lagSeconds <= LAG_SECONDS_MAX)
    .map(n => n.id)
    // In cluster mode, reads go to the masters unless the user selects a replica.
    .filter(replica => infoOf(state, replica).cluster_enabled !== '1')
    .filter(replica => replica === id || infoOf(state, replica).replica_announced !== '0');
  if (!fit.includes(chosen.current)) chosen.current = fit[0] ?? family?.master ?? id;
  return chosen.current;
}

/** The keys page of a node. Defaults are left out, but the empty string is a valid key. */
export function keysHref(id, place) {
  const query = new URLSearchParams(Object.entries(place).filter(([name, value]) => value || (name === 'key' && value === ''))).toString();
  return href('keys', id) + (query && `?${query}`);
}
