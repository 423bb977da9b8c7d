// The worst condition with what to do, the others below it, and the title of the tab.
import {t, told, toldLabelled} from './i18n.js';
import {live, now} from './live.js';
import {href} from './route.js';
import {ago, clock} from './words.js';

const {h} = window.preact;

const ICON = {ok: '✓', info: 'i', warn: '!', alert: '!!', off: '–'};
const SIGN = {alert: '🔴 ', warn: '🟠 ', off: '⚫ '};
/** Conditions that stand open below the headline; the others are a click away. */
const OTHERS_MAX = 3;

/** What the console said last is no news once it is gone. */
function present() {
  if (live.connection !== 'lost') return live.state.headline;
  return {
    level: 'off',
    title: t('Not connected to the console'),
    detail: live.state.version < 0 ? t('The console does not answer.') : t('What is shown is from {time}.', {time: clock(live.lastHeard + live.skew)}),
    advice: t('The page connects again by itself as soon as the console is there.'),
    others: [],
    news: '',
  };
}

export function setTitle() {
  const headline = present();
  const title = headline ? `${SIGN[headline.level] || ''}${told(headline.title)} · Vedette` : 'Vedette';
  if (document.title !== title) document.title = title;
}

/** A link to the page that says more about a condition. */
function Lead({condition: {code, detail, nodes: [node]}}) {
  const refused = error => code === 'writes-refused' && detail.includes(error);
  if (!node) return null;
  if (code === 'memory-short' || refused('OOM')) return h('a', {href: href('node', node, 'memory')}, t('What takes the memory'));
  if (code === 'save-failed' || refused('MISCONF')) return h('a', {href: href('node', node, 'persistence')}, t('Persistence'));
  return h('a', {href: href('node', node)}, t('Open {node}', {node}));
}

const explanation = ({detail, advice}) => [told(detail), ' ', h('span', {class: 'advice'}, told(advice)), ' '];

function Others({id, conditions}) {
  return h('ul', {class: 'others', id}, conditions.map(condition =>
    h('li', {class: condition.level, key: condition.code + condition.nodes, 'data-code': condition.code},
      h('b', null, told(condition.title)), ' ', explanation(condition), h(Lead, {condition}))));
}

/** With brief, all but the worst condition are folded away. */
export function Headline({state, brief}) {
  const headline = present();
  if (!headline) return null;
  const running = headline.level !== 'off' && state.failovers.find(f => f.running);
  const worst = state.conditions.find(condition => condition.detail === headline.detail);
  const open = headline.others.slice(0, brief ? 0 : OTHERS_MAX);
  const more = headline.others.slice(open.length);
  return h('section', {class: `headline ${headline.level}`, id: 'headline'},
    h('span', {class: 'sign', 'aria-hidden': 'true'}, ICON[headline.level]),
    h('div', null,
      h('h1', {'aria-live': 'polite'}, told(headline.title)),
      h('p', null, explanation(headline), worst && h(Lead, {condition: worst})),
      open.length > 0 && h(Others, {id: 'conditions', conditions: open}),
      more.length > 0 && h('details', null, h('summary', null, t('{n} more', {n: more.length})), h(Others, {conditions: more})),
      headline.news && h('p', {class: 'news'}, toldLabelled(headline.news))),
    running && h('span', {class: 'since', 'aria-hidden': 'true'}, ago(now() - running.started)));
}
