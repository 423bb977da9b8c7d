// Who ran what, latest first.
import {get} from './api.js';
import {localized, t} from './i18n.js';
import {Table, useSearch} from './table.js';
import {moment} from './words.js';

const {h} = window.preact;
const {useEffect, useMemo, useState} = window.preactHooks;

/** The first word of an outcome is a code; a reason may follow. */
const OUTCOMES = {sent: ['ok', t('ui.sent')], done: ['ok', t('ui.done')], refused: ['warn', t('ui.refused')], failed: ['alert', t('ui.failed')], 'no answer': ['alert', t('ui.no-reply')]};

const REASONS = new Map([['changed', t('ui.reason-changed')], ['missing', t('ui.reason-missing')], ['exists', t('ui.reason-exists')]]);

function outcome(entry) {
  const [code, reason] = entry.outcome.split(': ');
  const [level, text] = OUTCOMES[code] ?? ['off', code];
  return h('span', {class: `badge ${level}`}, reason ? `${text}: ${REASONS.get(reason) ?? reason}` : text);
}

const COLUMNS = [
  {id: 'at', name: t('ui.time'), kind: 'time', value: entry => entry.at, cell: entry => moment(Date.parse(entry.at) || 0)},
  {id: 'user', name: t('ui.user'), value: entry => (entry.subject ? `${entry.user} (${entry.subject})` : entry.user || t('ui.not-logged-in'))},
  {id: 'from', name: t('ui.from'), value: entry => entry.from},
  {id: 'node', name: t('ui.node'), value: entry => entry.node},
  {id: 'action', name: t('ui.action'), kind: 'prose', value: entry => entry.action, cell: entry => (entry.node ? h('code', {class: 'long', tabIndex: entry.action.length > 100 ? 0 : undefined}, entry.action) : localized(entry, 'action'))},
  {id: 'outcome', name: t('ui.outcome'), value: entry => entry.outcome, cell: outcome},
];

function Entries() {
  const [{entries, message}, setResult] = useState({});
  const [searchBox, matches] = useSearch('audit-search');
  const load = () => void get('api/audit').then(setResult, setResult);
  useEffect(load, []);
  return h('section', {class: 'panel'},
    h('div', {class: 'controls'},  searchBox, h('button', {onClick: load}, t('ui.refresh'))),
    message && h('p', {class: 'notice', role: 'alert'}, message),
    !entries ? !message && h('p', {class: 'hint', id: 'audit'}, t('ui.loading'))
      : h(Table, {id: 'audit', label: t('ui.audit-log'), columns: COLUMNS, rows: entries.filter(entry => matches(...Object.values(entry))),
        empty: entries.length ? undefined : t('ui.no-entries-yet')}),
    h('p', {class: 'hint'}, t('ui.latest-1-000-entries')));
}

/** Not redrawn with the cluster's state. */
export const Audit = () => useMemo(() => h(Entries), []);
