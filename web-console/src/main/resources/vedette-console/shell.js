// A small redis-cli: a command, a node, the answer.
import {post} from './api.js';
import {t, toldLabelled} from './i18n.js';
import {ROLE} from './words.js';

const {h} = window.preact;
const {useEffect, useRef, useState} = window.preactHooks;

const ENTRIES_MAX = 100;
// Kept while the page lives, so that looking at another view loses nothing. The node stays until the user takes another:
// a prompt that moves by itself would send what is half typed to the wrong place.
const kept = {entries: [], lines: [], node: '', role: ''};

const roleOf = node => !node ? t('gone') : node.replacedBy ? t('replaced master') : ROLE[node.role].toLowerCase();

function choose(nodes, id) {
  const first = nodes.find(n => n.role === 'master' && !n.silent && !n.replacedBy) || nodes[0];
  const next = id || kept.node || (first ? first.id : '');
  if (next !== kept.node) {
    kept.node = next;
    kept.role = '';
  }
  const node = nodes.find(n => n.id === next);
  if (node && !kept.role) kept.role = roleOf(node);
  return node;
}

function Question({text, onYes, onNo}) {
  const no = useRef(null);
  useEffect(() => no.current.focus(), [text]);
  return h('div', {class: 'question', role: 'alertdialog', 'aria-labelledby': 'shell-question', id: 'shell-ask', onKeyDown: e => { if (e.key === 'Escape') onNo(); }},
    h('p', {id: 'shell-question'}, toldLabelled(text)),
    h('button', {type: 'button', ref: no, onClick: onNo}, t('Do not run it')),
    h('button', {type: 'button', class: 'harm', id: 'shell-yes', onClick: onYes}, t('Run it')));
}

export function Shell({state, chosen, onChoose}) {
  const nodes = [...state.nodes.values()].filter(n => n.via !== 'mention');
  const [entries, setEntries] = useState(kept.entries);
  const [line, setLine] = useState('');
  const [back, setBack] = useState(0);
  const [user, setUser] = useState('');
  const [password, setPassword] = useState('');
  const [busy, setBusy] = useState(false);
  const [asked, setAsked] = useState(null);
  const output = useRef(null);
  const input = useRef(null);
  useEffect(() => { output.current.scrollTop = output.current.scrollHeight; }, [entries.length]);
  const node = choose(nodes, chosen);
  const target = kept.node;
  const role = roleOf(node);
  useEffect(() => setAsked(null), [target]);
  const add = entry => {
    kept.entries = [...kept.entries, entry].slice(-ENTRIES_MAX);
    setEntries(kept.entries);
  };
  const send = async request => {
    setBusy(true);
    setAsked(null);
    const entry = {at: Date.now(), node: request.node, line: request.line};
    try {
      const answer = await post('api/command', request);
      if (answer.question !== undefined) setAsked({text: answer.question, request});
      else add({...entry, text: answer.text, isError: answer.isError, millis: answer.millis});
    } catch (e) {
      add({...entry, text: e.message, failed: true});
    }
    setBusy(false);
  };
  const run = event => {
    event.preventDefault();
    const typed = line.trim();
    if (!typed || !node || busy || asked) return;
    setBack(0);
    setLine('');
    if (typed.toLowerCase() === 'clear') {
      kept.entries = [];
      setEntries([]);
      return;
    }
    kept.lines = [typed, ...kept.lines.filter(l => l !== typed)].slice(0, ENTRIES_MAX);
    send({node: target, line: typed, user, password, ask: true});
  };
  const dismiss = () => {
    setLine(asked.request.line);
    setAsked(null);
    input.current.focus();
  };
  const recall = event => {
    const step = {ArrowUp: 1, ArrowDown: -1}[event.key];
    if (!step) return;
    event.preventDefault();
    const to = Math.min(kept.lines.length, Math.max(0, back + step));
    setBack(to);
    setLine(to === 0 ? '' : kept.lines[to - 1]);
  };
  return h('section', {class: 'panel shell', 'aria-labelledby': 'shell-title'},
    h('div', {class: 'controls'},
      h('h2', {id: 'shell-title'}, t('Shell')),
      h('label', null, t('Node'), h('select', {id: 'shell-node', value: target, onChange: e => {
        setAsked(null);
        onChoose(e.target.value);
      }}, !node && h('option', {value: target}, `${target} (${t('unknown')})`), nodes.map(n => h('option', {value: n.id, key: n.id}, `${n.id} (${ROLE[n.role].toLowerCase()}${n.silent ? `, ${t('silent')}` : ''})`)))),
      h('details', null,
        h('summary', null, t('Log in at the node')),
        h('div', {class: 'login'},
          h('label', null, t('User'), h('input', {value: user, autocomplete: 'off', placeholder: 'default', onInput: e => setUser(e.target.value)})),
          h('label', null, t('Password'), h('input', {type: 'password', value: password, autocomplete: 'off', onInput: e => setPassword(e.target.value)}))))),
    h('div', {class: 'output', ref: output, role: 'log', tabIndex: 0, 'aria-label': t('Answers'), id: 'shell-output'},
      entries.length === 0 && h('p', {class: 'hint'},
        t('Type a command such as PING or INFO replication. Each runs by itself, as a new client would run it. Arrow up brings back earlier ones; clear empties this window.')),
      entries.map(e => h('div', {class: 'entry', key: e.at},
        h('div', {class: 'prompt'}, h('span', {class: 'where'}, `${e.node}> `), e.line, e.millis !== undefined && h('span', {class: 'took'}, `${e.millis} ms`)),
        h('pre', {class: e.failed || e.isError ? 'bad' : ''}, e.text)))),
    role !== kept.role && kept.role && h('p', {class: 'notice', id: 'shell-role', role: 'status'},
      node ? t('{target} was a {before} when you chose it and is a {role} now. Commands still go there.', {target, before: kept.role, role})
        : t('{target} is no longer known.', {target}), ' ',
      node && h('button', {onClick: () => { kept.role = role; setBack(0); input.current.focus(); setEntries([...kept.entries]); }}, t('Understood'))),
    !node && !kept.role && target && h('p', {class: 'notice'}, t('No node {target} is known. Choose one above.', {target})),
    asked && h(Question, {text: asked.text, onNo: dismiss, onYes: () => {
      send({...asked.request, agreed: asked.text});
      input.current.focus();
    }}),
    h('form', {onSubmit: run},
      h('label', {class: 'prompt', for: 'shell-line'}, `${target} (${role})>`),
      h('input', {id: 'shell-line', ref: input, value: line, autocomplete: 'off', autocapitalize: 'off', spellcheck: false, disabled: !node,
        onInput: e => setLine(e.target.value), onKeyDown: recall}),
      h('button', {type: 'submit', disabled: busy || !node || asked !== null}, busy ? t('Running…') : t('Run'))));
}
