// The health indicator in the header, the list of problems, and the title of the tab.
import {localized, t} from './i18n.js';
import {icon} from './icons.js';
import {live, now} from './live.js';
import {href} from './route.js';
import {may} from './session.js';
import {ago, clock} from './words.js';

const {h} = window.preact;

const SIGN = {alert: '🔴 ', warn: '🟠 ', unknown: '⚪ ', off: '⚫ '};
/** Rows that are open on the overview; the others are a click away. */
const ROWS_MAX = 3;
const PROBLEMS = ['alert', 'warn'];
const TABS = {memory: t('ui.memory-usage'), persistence: t('ui.persistence'), clients: t('ui.clients'), operate: t('ui.operate'), config: t('ui.configuration')};
/** The node's tab on which a problem is investigated or fixed, by the code of its title. */
const TAB_OF = {
  'memory-short.title': 'memory', 'memory-short.replica.title': 'memory', 'memory-short.host.title': 'memory', 'writes-refused.oom.title': 'memory',
  'save-failed.title': 'persistence', 'writes-refused.misconf.title': 'persistence', 'writes-refused.noreplicas.title': 'config',
  'clients-full.title': 'clients', 'writes-paused.title': 'operate', 'quorum-degraded.title': 'operate', 'replica-promoted.title': 'operate',
};

/** The console's last headline is outdated once the connection is lost. */
function present() {
  if (live.connection !== 'lost') return live.state.headline;
  return {
    level: 'off',
    code: 'disconnected',
    title: t('ui.not-connected-console'),
    detail: live.state.version < 0 ? t('ui.console-unreachable') : t('ui.data-below-from-time', {time: clock(live.lastHeard + live.skew)}),
    advice: t('ui.page-reconnects-automatically'),
    nodes: [],
  };
}

export function setTitle() {
  const headline = present();
  const title = headline ? `${SIGN[headline.level] || ''}${localized(headline, 'title')} · Vedette` : 'Vedette';
  if (document.title !== title) document.title = title;
}

export function Health({state}) {
  const headline = present();
  const level = !headline ? 'unknown' : headline.level === 'info' ? 'ok' : headline.level;
  const problems = state.conditions.filter(condition => PROBLEMS.includes(condition.level)).length;
  const text = !headline ? t('ui.connecting') : {ok: t('ui.healthy'), unknown: t('ui.unknown'), off: t('ui.not-connected')}[level] ?? t('ui.n-problems', {n: problems});
  return h('a', {id: 'health', class: `health ${level}`, href: '#overview', title: localized(headline, 'detail'), 'data-level': level},
    icon(level), h('span', {role: 'status'}, text));
}

function Action({condition: {code, level, messages, nodes: [node]}}) {
  if (!node || level === 'info' || ['starting', 'roles-changing'].includes(code)) return null;
  const wanted = code === 'no-candidate' ? 'operate' : TAB_OF[messages?.title?.code];
  const tab = wanted === 'operate' && !may('operator') ? undefined : wanted;
  return h('a', {class: 'button', href: href('node', node, tab)}, TABS[tab] ?? t('ui.open-node'), icon('right'));
}

const rows = (conditions, running) => h('ul', null, conditions.map(condition =>
  h('li', {class: condition.level, key: `${condition.code} ${condition.messages?.title?.code} ${condition.nodes} ${condition.code === 'zone-risk' && condition.detail}`,
    'data-code': condition.code},
    icon(condition.level),
    h('div', null,
      h('h2', {'data-since': running && condition.level === 'alert' && running.oldMaster === condition.nodes[0] ? ago(now() - running.started) : undefined},
        localized(condition, 'title')),
      h('p', {class: 'cause'}, localized(condition, 'detail')),
      condition.advice && h('p', {class: 'advice'}, localized(condition, 'advice'))),
    h(Action, {condition}))));

/** One row for each condition. With brief, notices are left out and only the worst problem is open. */
export function Headline({state, brief, notices}) {
  const headline = present();
  if (!headline) return null;
  // A routine check is only shown in the header, so that the page does not jump.
  const all = headline.level === 'off' ? [headline] : [...state.conditions, headline.recent].filter(condition =>
    condition && !['checking', 'commit-unconfirmed'].includes(condition.code) && (notices || condition.level !== 'info'));
  if (all.length === 0) return null;
  const shown = brief ? 1 : ROWS_MAX;
  const running = state.failovers.find(f => f.running);
  return h('section', {class: notices ? 'headline' : 'headline compact', id: 'headline', 'aria-label': t('ui.problems')},
    rows(all.slice(0, shown), running),
    all.length > shown && h('details', null, h('summary', null, t('ui.n-more', {n: all.length - shown})), rows(all.slice(shown), running)));
}
