// The state of a node's snapshot and append-only file.
import {t} from '../i18n.js';
import {ago, bytes, count} from '../words.js';
import {infoOf} from './family.js';
import {badge, data, facts, moment, panel, problem} from './parts.js';
import {operationButton} from './plan.js';
import {useAnswer} from './requests.js';

const {h} = window.preact;

function outcome(status, running, ever = true) {
  if (running) return badge('info', t('ui.in-progress'));
  if (status === 'err') return badge('alert', t('ui.failed'));
  return ever && status ? badge('ok', t('ui.succeeded')) : badge('off', t('ui.none-since-startup'));
}

export function Persistence({id, state}) {
  const info = infoOf(state, id);
  const config = useAnswer('api/node/config', {node: id});
  const value = name => config.answer?.settings.find(s => s.name === name)?.value;
  const settings = (...names) => facts(names.map(name => value(name) !== undefined && [name, data(value(name))]));
  const appends = info.aof_enabled === '1';
  const failed = [info.rdb_last_bgsave_status, info.aof_last_write_status, info.aof_last_bgrewrite_status].includes('err');
  return [
    problem(config.error),
    failed && h('p', {class: 'failure'}, t('ui.node-cannot-write-files')),
    info.loading === '1' && h('p', {class: 'notice'}, t('ui.node-loading-data')),
    !appends && value('save') === '' && h('p', {class: 'notice'}, t('ui.node-no-automatic-persistence')),
    h('div', {class: 'halves'},
      panel('snapshot', t('ui.snapshot'),
        facts([
          [t('ui.last-background-save'), outcome(info.rdb_last_bgsave_status, info.rdb_bgsave_in_progress === '1', info.rdb_last_bgsave_time_sec >= 0)],
          info.rdb_last_save_time && [t('ui.last-save-or-start'), moment(1000 * info.rdb_last_save_time)],
          [t('ui.changes-since'), count(Number(info.rdb_changes_since_last_save ?? -1))],
          info.rdb_last_bgsave_time_sec >= 0 && [t('ui.duration'), ago(1000 * info.rdb_last_bgsave_time_sec)],
        ]),
        settings('save', 'dbfilename', 'stop-writes-on-bgsave-error', 'dir'),
        operationButton('save', id)),
      panel('append-only', t('ui.append-only-file'),
        facts([
          [t('ui.last-write'), appends ? outcome(info.aof_last_write_status) : badge('off', t('ui.off'))],
          [t('ui.last-rewrite'), outcome(info.aof_last_bgrewrite_status,
            info.aof_rewrite_in_progress === '1' || info.aof_rewrite_scheduled === '1', info.aof_last_rewrite_time_sec >= 0)],
          appends && [t('ui.size'), bytes(Number(info.aof_current_size))],
          appends && [t('ui.size-after-last-rewrite'), bytes(Number(info.aof_base_size))],
          appends && [t('ui.delayed-fsyncs'), info.aof_delayed_fsync],
        ]),
        settings('appendonly', 'appendfsync', 'appenddirname', 'auto-aof-rewrite-percentage'),
        operationButton('rewrite', id))),
  ];
}
