// The story of a failover: its steps with their times, and all that was said.
import {localized, t} from './i18n.js';
import {now} from './live.js';
import {count, fineMoment, moment, seconds} from './words.js';

const {h} = window.preact;
const {useEffect, useRef, useState} = window.preactHooks;

const STEPS = [
  ['sdown', t('ui.master-unreachable'), '+sdown', t('ui.sentinel-cannot-reach-master')],
  ['odown', t('ui.quorum-reached'), '+odown', t('ui.quorum-agrees-down')],
  ['elected', t('ui.leader-elected'), '+elected-leader', t('ui.sentinels-elect-leader')],
  ['selected', t('ui.replica-selected'), '+selected-slave', t('ui.leader-selects-best-replica')],
  ['promoted', t('ui.promoted'), '+promoted-slave', t('ui.replica-becomes-master')],
  ['switched', t('ui.announced'), '+switch-master', t('ui.clients-sent-new-master')],
];
/** A cluster publishes no events, so only these steps are visible from outside. */
const SHARD_STEPS = [
  ['sdown', t('ui.master-unreachable'), 'INFO', t('ui.master-stops-replying')],
  ['promoted', t('ui.promoted'), 'INFO', t('ui.replica-becomes-master')],
  ['switched', t('ui.announced'), 'CLUSTER SHARDS', t('ui.clients-sent-new-master')],
];

const PHASE = {
  suspected: t('ui.sdown'), agreed: t('ui.odown'), electing: t('ui.electing-a-leader'), promoting: t('ui.promoting-a-replica'),
  reconfiguring: t('ui.reconfiguring-replicas'), done: t('ui.complete'), aborted: t('ui.aborted'), cleared: t('ui.master-recovered'),
};

function Steps({failover}) {
  const steps = failover.shard ? SHARD_STEPS.filter(([id]) => id in failover.milestones) : STEPS;
  const reached = steps.filter(([id]) => failover.milestones[id] !== undefined);
  const latest = reached.length ? reached[reached.length - 1][0] : '';
  let before = failover.started;
  return h('ol', {class: 'steps'}, steps.map(([id, name, event, meaning]) => {
    const at = failover.milestones[id];
    const took = at === undefined ? null : Math.max(0, at - before);
    if (at !== undefined) before = at;
    const kind = at === undefined ? (failover.running ? 'ahead' : 'skipped') : id === latest && failover.running ? 'present' : 'past';
    return h('li', {class: kind, key: id, 'data-step': id, 'data-reached': at !== undefined, title: `${event}: ${meaning}`},
      h('span', {class: 'bullet', 'aria-hidden': 'true'}),
      h('span', {class: 'stepname'}, name),
      h('span', {class: 'steptime'}, at === undefined ? (failover.running ? '…' : '–') : `+${seconds(at - failover.started)}`),
      h('span', {class: 'steptook'}, took ? t('ui.took-time', {time: seconds(took)}) : ''));
  }));
}

function Timeline({failover}) {
  const list = useRef(null);
  const follow = useRef(failover.running);
  useEffect(() => {
    if (follow.current && list.current) list.current.scrollTop = list.current.scrollHeight;
  }, [failover.events.length, failover.number]);
  return h('ol', {
    class: 'timeline', ref: list, tabIndex: 0, 'aria-label': t('ui.events-failover-oldest-first'),
    onScroll: e => { follow.current = e.target.scrollTop + e.target.clientHeight > e.target.scrollHeight - 30; },
  }, failover.events.map(event => h('li', {key: event.seq, class: event.source === 'console' ? 'seen' : 'said', 'data-type': event.type},
    h('time', {title: fineMoment(event.at)}, `+${seconds(event.at - failover.started)}`),
    h('div', null,
      h('p', null, h('code', {class: 'type'}, event.type), ' ', localized(event, 'meaning')),
      h('p', {class: 'raw'}, event.source === 'console' ? t('ui.detected-by-console') : `${event.source}: ${event.text}`)))));
}

/** Qualifies the latest failover: the console may have missed later ones, and writes may still fail. */
function Since({state, group, latest}) {
  const gap = state.events.findLast(event => event.type === 'gap');
  const outdated = group && latest?.phase === 'done' && latest.newMaster !== group.master;
  return [
    gap?.at > (latest?.last ?? 0) && h('p', {class: 'hint', id: 'failover-gap'}, localized(gap, 'meaning')),
    outdated && h('p', {class: 'notice', id: 'failover-master'}, t('ui.master-is-now', {master: group.master})),
    group?.writes === 'no' && latest && h('p', {class: 'failure', id: 'failover-ongoing'}, t('ui.outage-ongoing')),
  ];
}

export function FailoverCard({state, group, failovers, sharded}) {
  const [chosen, setChosen] = useState(0);
  const failover = failovers.find(f => f.number === chosen) || failovers[0];
  useEffect(() => setChosen(0), [failovers.length && failovers[0].number]);
  if (!failover) {
    return h('section', {class: 'panel failover', id: 'failover'},
      h('h2', null, t('ui.failover')),
      h(Since, {state, group}),
      h('p', {class: 'hint'}, h('b', null, t('ui.no-failovers-yet')), ' ', sharded ? t('ui.after-failover-these') : t('ui.if-master-fails-these')),
      h('ol', {class: 'steps'}, (sharded ? SHARD_STEPS : STEPS).map(([id, name, event, meaning]) => h('li', {class: 'ahead', key: id, title: meaning},
        h('span', {class: 'bullet', 'aria-hidden': 'true'}), h('span', {class: 'stepname'}, name, h('small', null, meaning)),
        h('code', null, event)))));
  }
  const total = (failover.milestones.switched || (failover.running ? now() : failover.last)) - failover.started;
  return h('section', {class: 'panel failover', id: 'failover', 'data-phase': failover.phase},
    h('div', {class: 'panelhead'},
      h('h2', null, t('ui.failover-number', failover)),
      failover.shard && h('span', {class: 'hint'}, failover.master),
      h('span', {class: `badge ${failover.running ? 'alert' : failover.phase === 'aborted' ? 'alert' : 'ok'}`, id: 'failover-phase'}, PHASE[failover.phase]),
      failovers.length > 1 && h('select', {'aria-label': t('ui.select-a-failover'), value: failover.number, onChange: e => setChosen(Number(e.target.value))},
        failovers.map(f => h('option', {value: f.number, key: f.number}, `${f.number}: ${moment(f.started)}`)))),
    h('p', {class: 'story'},
      h('span', {class: 'old'}, failover.oldMaster), ' → ', h('span', {class: 'new'}, failover.newMaster || '?')),
    h('p', {class: 'hint', id: 'failover-cause'}, t('ui.started-time-cause', {time: moment(failover.started), cause: localized(failover, 'cause')}), ' ',
      failover.leader && t('ui.led-by-sentinel-leader', failover)),
    h('p', {class: 'outcome'},
      h('span', {id: 'failover-time'}, failover.milestones.switched ? t('ui.new-master-after-time', {time: seconds(total)}) : t('ui.so-far-time', {time: seconds(total)})), ' ',
      failover.lostWrites > 0 && h('span', {id: 'failover-lost'}, t('failover.lost', {writes: count(failover.lostWrites)}))),
    h(Since, {state, group, latest: failovers[0]}),
    h(Steps, {failover}),
    h(Timeline, {key: failover.number, failover}));
}
