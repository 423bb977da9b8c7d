// The dialog that changes a key. It writes to the master that it names, or not at all.
import {post, write} from '../api.js';
import {modal} from '../confirm.js';
import {t} from '../i18n.js';
import {asLiteral, escapeLiteral} from './formats.js';
import {reportLateWrite} from './late-write.js';
import {data, form, hint, input, JSON_TYPE, problem, select, typeOptions} from './parts.js';
import {useAction} from './requests.js';

const {h} = window.preact;
const {useState} = window.preactHooks;

/** What the name and the value of a row are called; `named` if the user chooses the name. */
export const TYPES = {
  string: {name: t('ui.byte-offset'), value: t('ui.value')},
  hash: {name: t('ui.field'), value: t('ui.value'), named: true},
  list: {name: t('ui.index'), value: t('ui.value')},
  set: {name: t('ui.member'), named: true},
  zset: {name: t('ui.member'), value: t('ui.score'), named: true},
  stream: {name: 'ID', value: t('ui.fields')},
  [JSON_TYPE]: {name: t('ui.json-path'), value: t('ui.json-value')},
};

const TITLES = {
  create: t('ui.new-key'), add: t('ui.add'), replace: t('ui.edit'), remove: t('ui.remove'), expire: t('ui.time-to-live'),
  'expire-field': t('ui.time-live-field'), rename: t('ui.rename'), delete: t('ui.delete'),
};

/** The typed fields that the console's API reads with \xHH escapes. JSON text has its own escapes. */
function escapedFields({action, type, container}) {
  const typed = {create: ['key', 'name', 'value'], add: container === 'array' ? [] : ['name', 'value'], replace: ['value'], rename: ['name']};
  return (typed[action] ?? []).filter(field => field !== 'value' || type !== JSON_TYPE);
}

const converted = (draft, convert) => Object.fromEntries(escapedFields(draft).map(field => [field, convert(draft[field])]));

/** Text is saved as typed. Escapes apply only if the user turns them on, or the value cannot be shown without them. */
function firstDraft(request) {
  const draft = {name: '', value: '', ...request, ...(request.type === 'set' && {value: request.name ?? ''})};
  const literal = converted(draft, asLiteral);
  return Object.values(literal).includes(undefined) ? {...draft, binary: true, escapes: true} : {...draft, ...literal, escapes: false};
}

function fields(draft, set) {
  const labels = TYPES[draft.type];
  const line = (label, name, more) => input(label, draft[name], set(name), {id: `edit-${name}`, ...more});
  const value = label => (draft.type === 'zset' ? line(label, 'value', {required: true}) : h('label', null, label, h('textarea', {
    id: 'edit-value', rows: 8, spellcheck: false, value: draft.value, placeholder: draft.type === 'stream' ? t('ui.name-value') : '',
    onInput: e => set('value')(e.target.value),
  })));
  const element = () => [labels.named && line(labels.name, 'name'), labels.value && value(labels.value)];
  const which = () => (draft.type !== 'string' || draft.name !== '0') && h('p', {class: 'clamp'}, `${labels.name}: `, data(draft.name));
  const seconds = () => line(t('ui.seconds-empty-for-no'), 'seconds', {type: 'number', min: 1});
  switch (draft.action) {
    case 'create': return [line(t('ui.key'), 'key', {required: true}),
      select(t('ui.type'), draft.type, set('type'), typeOptions(Object.keys(TYPES)), 'edit-type'), element()];
    case 'add': return [draft.path && h('p', {class: 'clamp'}, `${labels.name}: `, data(draft.path)),
      draft.container === 'object' && line(t('ui.json-member'), 'name'), element()];
    case 'replace': return [which(), value(labels.value ?? labels.name)];
    case 'remove': return [which(), draft.preview && h('pre', {class: 'clamp', tabIndex: 0}, data(draft.preview))];
    case 'expire': return seconds();
    case 'expire-field': return [which(), seconds()];
    case 'rename': return line(t('ui.new-name'), 'name', {required: true});
    default: return h('p', null, t('ui.key-whole-value-deleted'));
  }
}

function Edit({request, close, writing}) {
  const [draft, setDraft] = useState(() => firstDraft(request));
  const set = name => value => setDraft(before => ({...before, [name]: value}));
  const saving = useAction();
  const destroys = ['remove', 'delete'].includes(draft.action);
  const save = () => saving.run(async signal => {
    const change = draft.escapes ? draft : {...draft, ...converted(draft, escapeLiteral)};
    const {node} = draft.anyShard ? await post('api/keys/owner', {node: draft.node, key: change.key}, signal) : draft;
    writing.key = change.key;
    writing.reply = write('api/keys/edit', {...change, node});
    const {sent} = await writing.reply.finally(() => delete writing.reply);
    const key = draft.action === 'rename' ? change.name : change.key;
    close({sent, at: Date.now(), key: draft.action === 'delete' ? null : key});
  });
  return form(save, {class: 'operating'},
    draft.action !== 'create' && h('p', {class: 'clamp'}, `${t('ui.key')}: `, data(draft.key)),
    fields(draft, set),
    escapedFields(draft).length > 0 && h('label', {class: 'check'},
      h('input', {type: 'checkbox', id: 'edit-escapes', checked: draft.escapes, disabled: draft.binary, onChange: e => set('escapes')(e.target.checked)}),
      t('ui.read-escapes-as-bytes', {escape: '\\xHH'})),
    hint(draft.anyShard ? t('ui.applies-to-owner') : t('ui.applies-database-db-on', {node: draft.node, db: draft.db || 0})),
    saving.busy ? h('p', {class: 'notice delayed', role: 'status'}, t('ui.write-still-pending')) : problem(saving.error),
    h('div', {class: 'buttons'},
      h('button', {type: 'button', id: 'edit-cancel', autofocus: destroys, onClick: () => close()}, saving.busy ? t('ui.close') : t('ui.cancel')),
      h('button', {id: 'edit-save', class: destroys ? 'harm' : 'primary'}, destroys ? TITLES[draft.action] : t('ui.save'))));
}

/**
 * Resolves to the command sent and the key's name afterwards (null if deleted); to undefined if closed.
 * onLateWrite receives the command of a write that succeeds after the dialog was closed.
 */
export async function edit(request, onLateWrite) {
  const writing = {};
  const done = await modal('edit', TITLES[request.action], close => h(Edit, {request, close, writing}));
  if (writing.reply) reportLateWrite(writing.key, writing.reply.then(answer => {
    onLateWrite({...answer, at: Date.now()});
    return t('ui.write-applied');
  }));
  return done;
}
