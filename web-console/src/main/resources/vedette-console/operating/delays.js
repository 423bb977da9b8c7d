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
      h('span', {class: 'hint grow'}, threshold && (threshold < 0 ? t('The slow log is off (slowlog-log-slower-than).')
        : t('Commands that took {time} or longer.', {time: micros(Number(threshold))}))),
      select(t('Sort by'), sort, setSort, [['id', t('Time')], ['micros', t('Duration')]]),
      refresh(log)),
    pending(log) || table('slow-list', log.answer.entries.toSorted((a, b) => b[sort] - a[sort]), [
      [t('Command'), entry => data(entry.command), 'lead'],
      [t('Client'), entry => data(`${entry.addr} ${entry.name}`), 'address'],
      [t('Duration'), entry => micros(entry.micros), 'num'],
      [t('Time'), entry => moment(entry.at), 'num'],
    ], t('No slow commands.')));
});

function commandTimes(info) {
  const commands = Object.keys(info).filter(field => field.startsWith('cmdstat_')).map(field => {
    const name = field.slice('cmdstat_'.length);
    return {...figures(info[field]), ...figures(info[`latency_percentiles_usec_${name}`]), name};
  }).sort((a, b) => b.usec - a.usec);
  const total = commands.reduce((sum, command) => sum + command.usec, 0);
  return table('command-times', commands, [
    [t('Command'), c => data(c.name), 'lead'],
    [t('Calls'), c => count(c.calls), 'num'],
    [t('Mean'), c => micros(c.usec_per_call), 'num'],
    ...['p50', 'p99', 'p99.9'].map(p => [p, c => micros(c[p]), 'num']),
    [t('Share'), c => share(c.usec / total), 'num'],
  ], t('No commands yet.'));
}

export function Latency({id, state}) {
  const latency = useAnswer('api/node/latency', {node: id});
  return [
    panel('latency', '',
      h('div', {class: 'controls'}, h('h2', {class: 'grow'}, t('Latency spikes')), refresh(latency)),
      pending(latency) || [
        hint(t('A PING from the console took {time}.', {time: micros(latency.answer.pingMicros)})),
        table('spikes', latency.answer.events, [
          [t('Event'), e => data(e.event), 'lead'],
          [t('Latest'), e => micros(1000 * e.latestMillis), 'num'],
          [t('Worst'), e => micros(1000 * e.maxMillis), 'num'],
          [t('Time'), e => moment(e.at), 'num'],
        ], latency.answer.thresholdMillis === '0'
          ? t('The latency monitor is off. CONFIG SET latency-monitor-threshold 100 records spikes of 100 ms and more.') : t('No spikes.')),
      ]),
    panel('commands', t('Time by command'), commandTimes(infoOf(state, id))),
  ];
}
