// Logging in and out, and changing one's password.
import {post} from './api.js';
import {modal} from './confirm.js';
import {Field, Form} from './form.js';
import {t} from './i18n.js';
import {session} from './session.js';
import {USER_ROLE} from './words.js';

const {h} = window.preact;
const {useEffect} = window.preactHooks;

const ssoProblem = new Map([
  ['failed', t('Single sign-on failed; the log of the console says why.')],
  ['no-role', t('Your account has no role in this console. Ask an administrator.')],
]).get(new URLSearchParams(location.search).get('sso'));

// Back from the provider: go on to the address that was asked for.
history.replaceState(null, '', location.pathname + (ssoProblem && session.role ? '#login' : location.hash || sessionStorage.getItem('wanted') || ''));
sessionStorage.removeItem('wanted');

const wanted = () => (location.hash === '#login' ? '' : location.hash);

async function logIn(fields) {
  await post('api/login', fields);
  history.replaceState(null, '', location.pathname + wanted());
  location.reload();
}

export function Login() {
  useEffect(() => document.querySelector('#login input').focus(), []);
  return h('section', {class: 'panel narrow'},
    h('h2', null, t('Log in')),
    ssoProblem && h('p', {class: 'notice', role: 'alert'}, ssoProblem),
    h(Form, {id: 'login', action: t('Log in'), onSend: logIn},
      h(Field, {label: t('User'), name: 'name', autocomplete: 'username'}),
      h(Field, {label: t('Password'), name: 'password', type: 'password', autocomplete: 'current-password'})),
    session.sso && h('a', {id: 'sso', href: 'sso/login', onClick: () => sessionStorage.setItem('wanted', wanted())}, t('Log in by single sign-on')),
    h('p', {class: 'hint'}, t('At its first start the console printed a password for the user admin.')));
}

function showAccount() {
  modal('account', `${session.name} · ${USER_ROLE[session.role]}`, close => [
    h(Form, {id: 'logout', action: t('Log out'), onSend: () => post('api/logout').then(() => location.reload())}),
    session.hasPassword && h(Form, {id: 'password', action: t('Change password'), onSend: fields => post('api/password', fields).then(close)},
      h(Field, {label: t('Current password'), name: 'old', type: 'password', autocomplete: 'current-password'}),
      h(Field, {label: t('New password'), name: 'password', type: 'password', minLength: 8, autocomplete: 'new-password'})),
    h('button', {autofocus: true, onClick: close}, t('Close')),
  ]);
}

export function Account() {
  if (!session.logins || !session.role) return null;
  return session.name ? h('button', {id: 'user', class: 'chip', onClick: showAccount}, session.name) : h('a', {href: '#login'}, t('Log in'));
}
