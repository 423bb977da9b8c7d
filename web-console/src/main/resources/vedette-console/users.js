// The users file, for administrators.
import {get, post} from './api.js';
import {confirm, modal} from './confirm.js';
import {Field, Form} from './form.js';
import {t} from './i18n.js';
import {Table} from './table.js';
import {USER_ROLE} from './words.js';

const {h} = window.preact;
const {useEffect, useState} = window.preactHooks;

/** Resolves to the new list, or to nothing if it was cancelled. */
function edit(user, users) {
  const save = fields => {
    if (!user && users.some(other => other.name === fields.name)) throw new Error(t('ui.name-taken'));
    return post('api/users', {...user, ...fields});
  };
  return modal('edit-user', user ? user.name : t('ui.add-a-user'), close => [
    h(Form, {action: t('ui.save'), onSend: fields => save(fields).then(close)},
      !user && h(Field, {label: t('ui.user'), name: 'name', autocomplete: 'off'}),
      h('label', null, t('ui.role'), h('select', {name: 'role'},
        Object.entries(USER_ROLE).map(([role, name]) => h('option', {value: role, selected: role === user?.role}, name)))),
      h(Field, {label: user ? t('ui.new-password-empty-keeps') : t('ui.password'), name: 'password', type: 'password', required: !user, minLength: 8, autocomplete: 'new-password'})),
    h('button', {onClick: () => close()}, t('ui.cancel')),
  ]);
}

const remove = async ({name}) =>
  await confirm({title: t('ui.remove-name', {name}), text: t('ui.user-s-sessions-end'), action: t('ui.remove')}) && post('api/users/remove', {name});

export function Users() {
  const [{users, problem}, setResult] = useState({});
  const show = change => change.then(answer => answer && setResult(answer), error => setResult({users, problem: error.message}));
  useEffect(() => void show(get('api/users')), []);
  const columns = [
    {id: 'name', name: t('ui.user'), value: user => user.name},
    {id: 'role', name: t('ui.role'), value: user => USER_ROLE[user.role]},
    {id: 'actions', kind: 'links', cell: user => [
      h('button', {onClick: () => show(edit(user, users))}, t('ui.edit')),
      h('button', {class: 'danger', 'data-remove': user.name, onClick: () => show(remove(user))}, t('ui.remove')),
    ]},
  ];
  return h('section', {class: 'panel'},
    h('div', {class: 'controls'}, h('h1', {class: 'grow'}, t('ui.users')), h('button', {id: 'add-user', class: 'primary', disabled: !users, onClick: () => show(edit(null, users))}, t('ui.add-a-user'))),
    h('p', {class: 'hint'}, t('ui.viewers-see-status-metrics')),
    problem && h('p', {class: 'notice', role: 'alert'}, problem),
    !users ? !problem && h('p', {class: 'hint'}, t('ui.loading')) : h(Table, {id: 'users', label: t('ui.users'), columns, rows: users, empty: '', attributes: user => ({key: user.name})}));
}
