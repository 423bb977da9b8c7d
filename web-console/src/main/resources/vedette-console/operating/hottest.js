// The keys that are used most, sampled at the master.
import {post} from '../api.js';
import {t} from '../i18n.js';
import {count, seconds as duration} from '../words.js';
import {keysHref} from './family.js';
import {data, form, hint, input, panel, problem, table} from './parts.js';
import {useAction} from './requests.js';

const {h} = window.preact;
const {useState} = window.preactHooks;

export function Hottest({id, master, place}) {
  const [seconds, setSeconds] = useState('3');
  const {answer, busy, error, run} = useAction();
  const sample = () => run(signal => post('api/keys/hottest', {node: master, db: place.db, prefix: place.prefix, seconds}, signal));
  return panel('hottest', '',
    hint(t('ui.counts-key-accesses-with', {node: master})),
    form(sample, {},
      input(t('ui.seconds'), seconds, setSeconds, {type: 'number', min: 1, max: 60, required: true}),
      h('button', {id: 'sample'}, t('ui.take-a-sample')),
      h('span', {class: 'hint', role: 'status'}, busy && t('ui.listening'),
        answer && t('ui.commands-commands-in-time', {commands: count(answer.commands), time: duration(answer.millis)}),
        answer?.end === 'closed' && ` ${t('ui.connection-closed')}`)),
    problem(error),
    answer && table('hot-keys', answer.keys, [
      [t('ui.key'), row => h('a', {href: keysHref(id, {...place, view: '', key: row.key})}, data(row.key)), 'lead'],
      [t('ui.reads'), row => count(row.uses - row.writes), 'num'],
      [t('ui.writes'), row => count(row.writes), 'num'],
      [t('ui.per-second'), row => count(Math.round(10000 * row.uses / answer.millis) / 10), 'num'],
    ], t('ui.no-key-used-in')));
}
