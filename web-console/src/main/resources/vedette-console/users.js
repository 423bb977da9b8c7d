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
    if (!user && users.some(other => other.name === fields.name)) throw new Error(t('That name is taken.'));
    return post('api/users', {...user, ...fields});
  };
  return modal('edit-user', user ? user.name : t('Add a user'), close => [
    h(Form, {action: t('Save'), onSend: fields => save(fields).then(close)},
      !user && h(Field, {label: t('User'), name: 'name', autocomplete: 'off'}),
      h('label', null, t('Role'), h('select', {name: 'role'},
        Object.entries(USER_ROLE).map(([role, name]) => h('option', {value: role, selected: role === user?.role}, name)))),
      h(Field, {label: user ? t('New password (empty keeps the old one)') : t('Password'), name: 'password', type: 'password', required: !user, minLength: 8, autocomplete: 'new-password'})),
    h('button', {onClick: () => close()}, t('Cancel')),
  ]);
}

const remove = async ({name}) =>
  await confirm({title: t('Remove {name}?', {name}), text: t('Their sessions end at once.'), action: t('Remove')}) && post('api/users/remove', {name});

export function Users() {
  const [{users, problem}, setResult] = useState({users: []});
  const show = change => change.then(answer => answer && setResult(answer), error => setResult({users, problem: error.message}));
  useEffect(() => void show(get('api/users')), []);
  const columns = [
    {id: 'name', name: t('User'), value: user => user.name},
    {id: 'role', name: t('Role'), value: user => USER_ROLE[user.role]},
    {id: 'actions', kind: 'links', cell: user => [
      h('button', {class: 'chip', onClick: () => show(edit(user, users))}, t('Edit')),
      h('button', {class: 'chip', 'data-remove': user.name, onClick: () => show(remove(user))}, t('Remove')),
    ]},
  ];
  return h('section', {class: 'panel'},
    h('div', {class: 'controls'}, h('h2', null, t('Users')), h('button', {id: 'add-user', onClick: () => show(edit(null, users))}, t('Add a user'))),
    h('p', {class: 'hint'}, t('Viewers see state and figures. Operators also work with keys and run operations. Administrators may do everything.')),
    problem && h('p', {class: 'notice', role: 'alert'}, problem),
    h(Table, {id: 'users', label: t('Users'), columns, rows: users, empty: '', attributes: user => ({key: user.name})}));
}
