// What has kept a node's clients waiting: slow log and latency.
import {t} from '../i18n.js';
import {count} from '../words.js';
import {figures, infoOf} from './family.js';
import {data, hint, memo, micros, moment, panel, pending, refresh, select, share, table} from './parts.js';
import {useAnswer} from './requests.js';

const {h} = window.preact;
const {useState} = window.preactHooks;

export const SlowLog = memo(({id}) => {
  const [sort, setSort] = useState('id');
  const log = useAnswer('api/node/slowlog', {node: id});
  const threshold = log.answer?.thresholdMicros;
  return panel('slowlog', '',
    h('div', {class: 'controls'},
      h('span', {class: 'hint grow'}, threshold && (threshold < 0 ? t('ui.slow-log-off-slowlog')
        : t('ui.commands-took-time-or', {time: micros(Number(threshold))}))),
      select(t('ui.sort-by'), sort, setSort, [['id', t('ui.time')], ['micros', t('ui.duration')]]),
      refresh(log)),
    pending(log) || table('slow-list', log.answer.entries.toSorted((a, b) => b[sort] - a[sort]), [
      [t('ui.command'), entry => data(entry.command), 'lead'],
      [t('ui.client'), entry => data(`${entry.addr} ${entry.name}`), 'address'],
      [t('ui.duration'), entry => micros(entry.micros), 'num'],
      [t('ui.time'), entry => moment(entry.at), 'num'],
    ], t('ui.no-slow-commands')));
});

function commandTimes(info) {
  const commands = Object.keys(info).filter(field => field.startsWith('cmdstat_')).map(field => {
    const name = field.slice('cmdstat_'.length);
    return {...figures(info[field]), ...figures(info[`latency_percentiles_usec_${name}`]), name};
  }).sort((a, b) => b.usec - a.usec);
  const total = commands.reduce((sum, command) => sum + command.usec, 0);
  return table('command-times', commands, [
    [t('ui.command'), c => data(c.name), 'lead'],
    [t('ui.calls'), c => count(c.calls), 'num'],
    [t('ui.mean'), c => micros(c.usec_per_call), 'num'],
    ...['p50', 'p99', 'p99.9'].map(p => [p, c => micros(c[p]), 'num']),
    [t('ui.share'), c => share(c.usec / total), 'num'],
  ], t('ui.no-commands-yet'));
}

export function Latency({id, state}) {
  const latency = useAnswer('api/node/latency', {node: id});
  return [
    panel('latency', '',
      h('div', {class: 'controls'}, h('h2', {class: 'grow'}, t('ui.latency-spikes')), refresh(latency)),
      pending(latency) || [
        hint(t('ui.ping-from-console-took', {time: micros(latency.answer.pingMicros)})),
        table('spikes', latency.answer.events, [
          [t('ui.event'), e => data(e.event), 'lead'],
          [t('ui.latest'), e => micros(1000 * e.latestMillis), 'num'],
          [t('ui.max'), e => micros(1000 * e.maxMillis), 'num'],
          [t('ui.time'), e => moment(e.at), 'num'],
        ], latency.answer.thresholdMillis === '0'
          ? t('ui.latency-monitor-off-config') : t('ui.no-spikes')),
      ]),
    panel('commands', t('ui.time-by-command'), commandTimes(infoOf(state, id))),
  ];
}
