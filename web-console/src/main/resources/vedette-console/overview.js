// The first page: all families, and the details of the one in the address, or else of the one that is worst off.
import {FailoverCard} from './failover.js';
import {Families} from './families.js';
import {RecentHistory} from './history.js';
import {t} from './i18n.js';
import {NodeTable} from './nodes.js';
import {Topology} from './topology.js';
import {LEVELS} from './words.js';

const {h} = window.preact;
const {useEffect} = window.preactHooks;

export function Overview({state, path: [name]}) {
  const families = [...state.families].sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level));
  // Among equals, the family that failed over last: it should not vanish the moment that it is well again.
  const family = name ? families.find(f => f.name === name)
    : families.find(f => f.level === families[0].level && f.name === state.failovers[0]?.master) || families[0];
  const failovers = state.failovers.filter(f => f.master === family?.name || family?.members.includes(f.newMaster));
  useEffect(() => {
    if (name) document.querySelector('.topology')?.scrollIntoView({block: 'nearest'});
  }, [name]);
  return h('div', {class: 'overview'},
    name && !family && h('p', {class: 'notice', id: 'no-family'}, t('No family {name} is known.', {name})),
    h(Families, {state, families, shown: family}),
    family && h(Topology, {state, family, failovers}),
    family && h(FailoverCard, {failovers}),
    h(RecentHistory),
    h(NodeTable, {state, family: name && family}));
}
