// The page: headline, navigation and the chosen view.
import {live, now, onChange, start} from './live.js';
import {ago, clock} from './words.js';
import {Topology} from './topology.js';
import {FailoverCard} from './failover.js';
import {NodeTable} from './nodes.js';
import {Info} from './info.js';
import {Charts} from './charts.js';
import {Shell} from './shell.js';
import {Events} from './events.js';
import {go, route} from './route.js';
import {may} from './session.js';
import {PAGES} from './operating/pages.js';

const {h, render} = window.preact;
const {useEffect, useState} = window.preactHooks;

const VIEWS = [
  ['overview', 'Overview'],
  ['charts', 'Charts'],
  ['info', 'INFO'],
  ['events', 'Events'],
  ['shell', 'Shell'],
];
const ICON = {ok: '✓', info: 'i', warn: '!', alert: '!!', off: '–'};
const SIGN = {alert: '🔴 ', warn: '🟠 ', off: '⚫ '};
/** Conditions that stand open below the headline; the others are a click away. */
const OTHERS_MAX = 3;

function useTheme() {
  const [theme, setTheme] = useState(() => localStorage.getItem('theme') || 'auto');
  useEffect(() => {
    document.documentElement.dataset.theme = theme;
    localStorage.setItem('theme', theme);
  }, [theme]);
  return [theme, () => setTheme({auto: 'light', light: 'dark', dark: 'auto'}[theme])];
}

function Connection() {
  const text = {
    live: 'Live',
    connecting: 'Connecting…',
    lost: `Not connected to the console; last word at ${clock(live.lastHeard + live.skew)}`,
  }[live.connection];
  return h('span', {class: `connection ${live.connection}`, role: 'status', id: 'connection'},
    h('span', {class: 'dot', 'aria-hidden': 'true'}), text);
}

/** What the console said last is no news once it is gone. */
function present(headline) {
  if (live.connection !== 'lost') return headline;
  return {
    level: 'off',
    title: 'Not connected to the console',
    detail: live.state.version < 0 ? 'It does not answer.' : `What is shown is from ${clock(live.lastHeard + live.skew)}.`,
    advice: 'The page connects again by itself as soon as the console is there.',
    others: [],
    news: '',
  };
}

/** Set at once: a hidden page draws nothing. */
function setTitle() {
  const headline = present(live.state.headline);
  document.title = headline ? `${SIGN[headline.level] || ''}${headline.title} · Vedette` : 'Vedette';
}

function Others({conditions}) {
  return h('ul', {class: 'others', id: 'conditions'}, conditions.map(c =>
    h('li', {class: c.level, key: c.code + c.nodes, 'data-code': c.code},
      h('b', null, c.title), ' ', c.detail, ' ', h('span', {class: 'advice'}, c.advice))));
}

function Headline({headline: told, failovers}) {
  const headline = present(told);
  if (!headline) return null;
  const running = headline.level !== 'off' && failovers.find(f => f.running);
  const open = headline.others.slice(0, OTHERS_MAX);
  const more = headline.others.slice(OTHERS_MAX);
  return h('section', {class: `headline ${headline.level}`, id: 'headline'},
    h('span', {class: 'sign', 'aria-hidden': 'true'}, ICON[headline.level]),
    h('div', null,
      h('h1', {role: 'status'}, headline.title),
      h('p', null, headline.detail, headline.advice && ' ', headline.advice && h('span', {class: 'advice'}, headline.advice)),
      headline.news && h('p', {class: 'news'}, headline.news),
      open.length > 0 && h(Others, {conditions: open}),
      more.length > 0 && h('details', null, h('summary', null, `${more.length} more`), h(Others, {conditions: more}))),
    running && h('span', {class: 'since', 'aria-hidden': 'true'}, ago(now() - running.started)));
}

function App() {
  const [, redraw] = useState(0);
  const [{view: asked, path, query}, setRoute] = useState(route);
  const page = PAGES.find(p => p.id === asked && may(p.role || 'viewer'));
  const view = page || VIEWS.some(([id]) => id === asked) ? asked : 'overview';
  const node = path[0] || '';
  const [theme, nextTheme] = useTheme();
  useEffect(() => {
    let asked = false;
    const off = onChange(() => {
      setTitle();
      if (!asked) {
        asked = true;
        requestAnimationFrame(() => {
          asked = false;
          redraw(n => n + 1);
        });
      }
    });
    const onHash = () => setRoute(route());
    addEventListener('hashchange', onHash);
    return () => {
      off();
      removeEventListener('hashchange', onHash);
    };
  }, []);
  const state = live.state;
  const views = VIEWS.filter(([id]) => id !== 'shell' || !state.readOnly)
    .concat(PAGES.filter(p => p.name && may(p.role || 'viewer')).map(p => [p.id, p.name]));
  return h('div', {class: live.connection === 'lost' ? 'page stale' : 'page'},
    h('a', {class: 'skip', href: '#overview', onClick: e => {
      e.preventDefault();
      document.getElementById('main').focus();
    }}, 'Skip to content'),
    h('header', null,
      h('span', {class: 'brand'}, h('img', {src: 'icon.svg', alt: '', width: 26, height: 26}), 'Vedette'),
      h('nav', {'aria-label': 'Views'},
        views.map(([id, name]) =>
          h('a', {href: `#${id}`, 'aria-current': id === view ? 'page' : undefined, key: id}, name))),
      h(Connection),
      h('button', {class: 'plain', onClick: nextTheme, title: 'Change colours', 'aria-label': `Colours: ${theme}`},
        {auto: '◐', light: '☀', dark: '☾'}[theme])),
    h(Headline, state),
    h('main', {id: 'main', tabIndex: -1},
      page && h(page.component, {state, path, query}),
      view === 'overview' && h('div', {class: 'overview'},
        h(Topology, {state, onOpen: id => go('info', id)}),
        h(FailoverCard, {state}),
        h(NodeTable, {state, onOpen: id => go('info', id)})),
      view === 'charts' && h(Charts, {state, theme}),
      view === 'info' && h(Info, {state, chosen: node, onChoose: id => go('info', id)}),
      view === 'events' && h(Events, {state}),
      view === 'shell' && !state.readOnly && h(Shell, {state, chosen: node, onChoose: id => go('shell', id)})));
}

const root = document.getElementById('app');
root.textContent = '';
render(h(App), root);
start();
