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
  ['failed', t('ui.single-sign-on-failed')],
  ['no-role', t('ui.your-account-no-role')],
]).get(new URLSearchParams(location.search).get('sso'));

// Back from the provider: go on to the address that was asked for.
history.replaceState(null, '', location.pathname + (ssoProblem && session.role ? '#login' : location.hash || sessionStorage.getItem('wanted') || ''));
sessionStorage.removeItem('wanted');

const wanted = () => (location.hash === '#login' ? '' : location.hash);

async function logIn(fields) {
  await post('api/login', {name: '', ...fields});
  history.replaceState(null, '', location.pathname + wanted());
  location.reload();
}

export function Login() {
  useEffect(() => document.querySelector('#login input').focus(), []);
  return h('section', {class: 'panel narrow'},
    h('h1', null, t('ui.log-in')),
    ssoProblem && h('p', {class: 'notice', role: 'alert'}, ssoProblem),
    h(Form, {id: 'login', action: t('ui.log-in'), onSend: logIn},
      !session.nodePassword && h(Field, {label: t('ui.user'), name: 'name', autocomplete: 'username'}),
      h(Field, {label: t('ui.password'), name: 'password', type: 'password', autocomplete: 'current-password'})),
    session.sso && h('a', {id: 'sso', class: 'button', href: 'sso/login', onClick: () => sessionStorage.setItem('wanted', wanted())}, t('ui.log-in-with-single')),
    h('p', {class: 'hint'}, session.nodePassword ? t('ui.enter-node-password') : t('ui.console-logs-password-user')));
}

function showAccount() {
  modal('account', `${session.name} · ${USER_ROLE[session.role]}`, close => [
    h(Form, {id: 'logout', action: t('ui.log-out'), onSend: () => post('api/logout').then(() => location.reload())}),
    session.hasPassword && h(Form, {id: 'password', action: t('ui.change-password'), onSend: fields => post('api/password', fields).then(close)},
      h(Field, {label: t('ui.current-password'), name: 'old', type: 'password', autocomplete: 'current-password'}),
      h(Field, {label: t('ui.new-password'), name: 'password', type: 'password', minLength: 8, autocomplete: 'new-password'})),
    h('button', {autofocus: true, onClick: close}, t('ui.close')),
  ]);
}

export function Account() {
  const canLogIn = session.logins || (session.nodePassword && (session.name || session.role === 'viewer'));
  if (!canLogIn || !session.role) return null;
  return session.name ? h('button', {id: 'user', class: 'chip', onClick: showAccount}, session.name) : h('a', {href: '#login'}, t('ui.log-in'));
}
