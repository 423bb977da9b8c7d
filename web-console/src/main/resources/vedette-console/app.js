// The frame of the page: navigation, headline and the chosen view.
import {activityTab} from './activity.js';
import {alerts, watchAlerts} from './alerts.js';
import {Audit} from './audit.js';
import {Charts} from './charts.js';
import {Events} from './events.js';
import {Headline, Health, setTitle} from './headline.js';
import {History} from './history.js';
import {language, switchLanguage, t} from './i18n.js';
import {icon} from './icons.js';
import {Info} from './info.js';
import {onShortcut, showShortcuts} from './keyboard.js';
import {live, onChange, start} from './live.js';
import {Account, Login} from './login.js';
import {PAGES} from './operating/pages.js';
import {Overview} from './overview.js';
import {refuseSeveralLines} from './paste.js';
import {go, route} from './route.js';
import {hasRole, may, session} from './session.js';
import {Shell} from './shell.js';
import {Users} from './users.js';
import {USER_ROLE} from './words.js';

const {h, render} = window.preact;
const {useErrorBoundary} = window.preactHooks;

/** Figures are redrawn this often at most; a change of the headline or of a failover is drawn at once. */
const REDRAW_MILLIS = 950;
/** With more nodes than this they are redrawn half as often, to keep a tab cheap. */
const FEW_NODES = 15;
const THEMES = {
  auto: {name: t('ui.theme-system'), next: 'light'},
  light: {name: t('ui.theme-light'), next: 'dark'},
  dark: {name: t('ui.theme-dark'), next: 'auto'},
};

const ofNode = (view, component) => ({state, path}) => h(component, {state, chosen: path[0] || '', onChoose: id => go(view, id)});

/** Views with a name are in the navigation. One that is about the console itself stays when it is read-only. */
const VIEWS = [
  {id: 'overview', name: t('ui.overview'), component: Overview},
  ...PAGES,
  {id: 'charts', name: t('ui.charts'), component: Charts},
  {id: 'activity', name: t('ui.activity'), component: activityTab('activity', History)},
  {id: 'history', section: 'activity', component: activityTab('activity', History)},
  {id: 'events', section: 'activity', component: activityTab('events', Events)},
  {id: 'audit', section: 'activity', role: 'administrator', ofConsole: true, component: activityTab('audit', Audit)},
  {id: 'info', section: 'node', component: ofNode('info', Info)},
  {id: 'shell', name: t('ui.shell'), role: 'operator', component: ofNode('shell', Shell)},
  ...session.logins ? [{id: 'users', name: t('ui.users'), role: 'administrator', ofConsole: true, component: Users}] : [],
  ...session.logins || session.nodePassword ? [{id: 'login', component: Login}] : [],
];

const allowed = ({role = 'viewer', ofConsole}) => (ofConsole ? hasRole(role) : may(role));

let theme = localStorage.getItem('theme') in THEMES ? localStorage.getItem('theme') : 'auto';
let address = route();

function nextTheme() {
  theme = THEMES[theme].next;
  localStorage.setItem('theme', theme);
  document.documentElement.dataset.theme = theme;
  draw();
}

function Header() {
  const section = VIEWS.find(({id}) => id === address.view)?.section ?? address.view;
  const tool = (id, label, onClick, sign) => h('button', {id, class: 'plain', title: label, 'aria-label': label, onClick}, sign);
  return h('header', null,
    h('span', {class: 'brand'}, h('img', {src: 'icon.svg', alt: '', width: 26, height: 26}), 'Vedette'),
    h('nav', {'aria-label': t('ui.views')}, VIEWS.filter(view => view.name && allowed(view)).map(({id, name}) =>
      h('a', {href: `#${id}`, 'aria-current': id === section ? 'page' : undefined, key: id}, icon(id), name))),
    h('div', {class: 'tools'},
      session.role && h(Health, {state: live.state}),
      tool('language', language === 'zh' ? 'English' : '中文', switchLanguage, icon('language')),
      tool('theme', THEMES[theme].name, nextTheme, icon(theme)),
      tool('help', t('ui.keyboard-shortcuts'), showShortcuts, icon('keyboard')),
      h(Account)));
}

const deadEnd = text => h('section', {class: 'panel', id: 'dead-end'}, h('p', null, text, ' ', h('a', {href: '#overview'}, t('ui.overview'))));

/** A view that fails must not freeze the headline above it. */
function View() {
  const [failure] = useErrorBoundary(error => console.error(error));
  const view = VIEWS.find(({id}) => id === address.view);
  if (!session.role) return h(Login);
  if (failure) return deadEnd(t('ui.view-failed-reason', {reason: failure.message}));
  if (!view) return deadEnd(t('ui.there-no-such-page'));
  if (live.state.version < 0) return h('p', {class: 'loading'}, t('ui.connecting-console'));
  if (allowed(view)) return h(view.component, {state: live.state, path: address.path, query: address.query});
  return deadEnd(hasRole(view.role) ? t('ui.console-read-only') : t('ui.page-needs-role-role', {role: USER_ROLE[view.role]}));
}

function skipToContent(event) {
  event.preventDefault();
  document.getElementById('main').focus();
}

function draw() {
  render(h('div', {class: live.connection === 'lost' ? 'page stale' : 'page'},
    h('a', {class: 'skip', href: '#overview', onClick: skipToContent}, t('ui.skip-to-content')),
    h(Header),
    h('main', {id: 'main', tabIndex: -1},
      h(Headline, {state: live.state, notices: address.view === 'overview', brief: address.view !== 'overview' || innerWidth < 700}),
      h('div', {id: 'view'}, h(View, {key: address.view})))), root);
}

function followState() {
  let drawnAt = 0;
  let drawn = [];
  onChange(() => {
    setTitle();
    const urgent = [live.connection, live.state.headline?.title, live.state.families, live.state.events, alerts];
    const pause = live.state.nodes.size > FEW_NODES ? 2 * REDRAW_MILLIS : REDRAW_MILLIS;
    if (!document.hidden && (performance.now() - drawnAt >= pause || urgent.some((part, i) => part !== drawn[i]))) {
      drawnAt = performance.now();
      drawn = urgent;
      draw();
    }
  });
}

const root = document.getElementById('app');
root.textContent = '';
document.documentElement.dataset.theme = theme;
addEventListener('keydown', onShortcut);
addEventListener('hashchange', () => {
  const before = address.view;
  address = route();
  draw();
  if (address.view !== before) scrollTo(0, 0);
});
draw();
if (session.role) {
  followState();
  watchAlerts();
  start();
} else {
  document.title = `⚫ ${t('ui.log-in')} · Vedette`;
}
refuseSeveralLines();
