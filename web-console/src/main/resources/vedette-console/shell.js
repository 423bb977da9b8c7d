// A small redis-cli: a command, a node, the answer.
import {confirm} from './confirm.js';
import {localized, t} from './i18n.js';
import {candidates} from './operating/candidates.js';
import {commandLines, severalLines} from './paste.js';
import {ShellConnection} from './shell-connection.js';
import {commandOf, suggestions, Suggestions, Syntax, useCommands} from './shell-help.js';
import {sendFollowing} from './shell-redirects.js';
import {ROLE} from './words.js';

const {h} = window.preact;
const {useEffect, useRef, useState} = window.preactHooks;

const ENTRIES_MAX = 100;
// Kept while the page lives, so that looking at another view loses nothing. The node stays until the user takes another:
// a prompt that moves by itself would send what is half typed to the wrong place.
const kept = {entries: [], count: 0, lines: [], node: '', role: '', connection: null, moved: null};

addEventListener('pagehide', () => kept.connection?.close());

function connect(login, db = 0) {
  kept.connection?.close();
  const {moved} = kept;
  kept.moved = null;
  kept.connection = moved?.node === kept.node ? moved : new ShellConnection(kept.node, login, db);
  if (moved !== kept.connection) moved?.close();
}

/** As in redis-cli: the address, the database, and (TX) inside a transaction. */
function promptOf(connection) {
  if (!connection || connection.status === 'lost') return `${t('ui.not-connected-lower')}>`;
  return `${connection.node}[${connection.db}]${connection.session?.transaction ? '(TX)' : ''}>`;
}

const roleOf = node => !node ? t('ui.removed') : node.replacedBy ? t('ui.replaced-master') : ROLE[node.role].toLowerCase();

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

function Lost({connection, onReconnect}) {
  return h('div', {class: 'question', id: 'shell-lost', role: 'alert'},
    h('p', null, connection.problem || t('ui.connection-node-lost', connection), ' ',
      connection.session?.transaction && t('ui.open-transaction-discarded'), ' ',
      connection.session && t('ui.new-connection-selects-database', connection)),
    h('button', {id: 'shell-reconnect', class: 'primary', onClick: onReconnect}, t('ui.reconnect')));
}

function Question({text, copies, onYes, onNo}) {
  const no = useRef(null);
  useEffect(() => no.current.focus(), [text]);
  return h('div', {class: 'question', role: 'alertdialog', 'aria-labelledby': 'shell-question', id: 'shell-ask', onKeyDown: e => { if (e.key === 'Escape') onNo(); }},
    copies?.length > 0 && h('div', {class: 'operating'}, candidates(copies)),
    h('p', {id: 'shell-question'}, text),
    h('button', {type: 'button', ref: no, onClick: onNo}, t('ui.cancel')),
    h('button', {type: 'button', class: 'harm', id: 'shell-yes', onClick: onYes}, t('ui.run')));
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
  const [queue, setQueue] = useState([]);
  const [active, setActive] = useState(-1);
  const [completing, setCompleting] = useState(false);
  const [, redraw] = useState();
  const output = useRef(null);
  const input = useRef(null);
  useEffect(() => { output.current.scrollTop = output.current.scrollHeight; }, [entries.length]);
  const node = choose(nodes, chosen);
  const target = kept.node;
  const role = roleOf(node);
  if (node && kept.connection?.node !== target) connect({user, password});
  const connection = kept.connection?.node === target ? kept.connection : null;
  if (connection) connection.onChange = () => redraw({});
  const usable = node && connection.status !== 'lost';
  const commands = useCommands(node ? target : '');
  const choices = completing ? suggestions(commands, line) : [];
  const type = (text, complete = false) => {
    setLine(text);
    setCompleting(complete);
    setActive(-1);
  };
  const reconnect = () => {
    connect({user, password}, connection.db);
    redraw({});
    input.current.focus();
  };
  useEffect(() => setAsked(null), [target]);
  const add = entry => {
    kept.entries = [...kept.entries, {...entry, id: kept.count++}].slice(-ENTRIES_MAX);
    setEntries(kept.entries);
  };
  const skip = lines => lines.length > 0 && add({prompt: promptOf(connection), line: lines.join('\n'), text: t('ui.not-sent'), failed: true});
  /** rest: the pasted commands that follow this one. */
  const send = async (text, agreed, rest = []) => {
    setBusy(true);
    setQueue([]);
    setAsked(null);
    const entry = {prompt: promptOf(connection), line: text};
    try {
      const answer = await sendFollowing(connection, text, agreed, id => nodes.some(n => n.id === id));
      if (answer.moved && input.current && kept.connection === connection) {
        kept.moved = answer.moved;
        onChoose(answer.moved.node);
      } else answer.moved?.close();
      if (answer.question !== undefined) setAsked({...answer, line: text, rest});
      else {
        const hint = answer.isError && answer.text.startsWith('(error) NOAUTH') ? `\n${t('ui.shell-needs-login')}` : '';
        add({...entry, text: answer.text + hint, isError: answer.isError, millis: answer.millis});
        if (answer.isError || !input.current) skip(rest);
        else setQueue(rest.map(next => ({line: next, node: answer.moved?.node ?? target})));
      }
    } catch (e) {
      add({...entry, text: e.message, failed: true});
      skip(rest);
    }
    setBusy(false);
  };
  // A pasted command follows its predecessor to the node of a redirection, but not to one that the user has chosen meanwhile.
  useEffect(() => {
    if (queue.length === 0 || busy || kept.moved) return;
    const [first, ...rest] = queue.map(next => next.line);
    if (usable && queue[0].node === target) send(first, undefined, rest);
    else {
      skip([first, ...rest]);
      setQueue([]);
    }
  }, [queue, busy, target]);
  const paste = async event => {
    const text = severalLines(event);
    if (text === undefined || !usable || busy || asked) return;
    event.preventDefault();
    const {selectionStart, selectionEnd} = input.current;
    const lines = commandLines(line.slice(0, selectionStart) + text + line.slice(selectionEnd));
    if (lines.length === 0) return;
    if (!await confirm({title: t('ui.run-pasted', {node: target}), text: t('ui.run-pasted-hint'), commands: lines})) return;
    type('');
    setQueue(lines.map(next => ({line: next, node: target})));
  };
  const run = event => {
    event.preventDefault();
    const typed = line.trim();
    if (!typed || !usable || busy || asked) return;
    setBack(0);
    type('');
    if (typed.toLowerCase() === 'clear') {
      kept.entries = [];
      setEntries([]);
      return;
    }
    kept.lines = [typed, ...kept.lines.filter(l => l !== typed)].slice(0, ENTRIES_MAX);
    send(typed);
  };
  const dismiss = () => {
    type(asked.line.includes('\n') ? '' : asked.line);
    skip(asked.rest);
    setAsked(null);
    input.current.focus();
  };
  const onKey = event => {
    const step = {ArrowUp: 1, ArrowDown: -1}[event.key];
    if (event.isComposing) return;
    if (choices.length > 0 && (step || event.key === 'Escape' || (event.key === 'Tab' && !event.shiftKey) || (event.key === 'Enter' && active >= 0))) {
      event.preventDefault();
      event.stopPropagation();
      if (step) setActive((Math.max(active, step > 0 ? 0 : -1) - step + choices.length) % choices.length);
      else type(event.key === 'Escape' ? line : choices[Math.max(0, active)].line, event.key !== 'Escape');
      return;
    }
    if (!step) return;
    event.preventDefault();
    const to = Math.min(kept.lines.length, Math.max(0, back + step));
    setBack(to);
    type(to === 0 ? '' : kept.lines[to - 1]);
  };
  return h('section', {class: 'panel shell', 'aria-labelledby': 'shell-title'},
    h('div', {class: 'controls'},
      h('h1', {id: 'shell-title', class: 'grow'}, t('ui.shell')),
      h('label', null, h('select', {id: 'shell-node', 'aria-label': t('ui.node'), value: target, onChange: e => {
        setAsked(null);
        onChoose(e.target.value);
      }}, !node && h('option', {value: target}, `${target} (${t('ui.unknown-lower')})`), nodes.map(n => h('option', {value: n.id, key: n.id}, `${n.id} (${ROLE[n.role].toLowerCase()}${n.silent ? `, ${t('ui.unreachable')}` : ''})`)))),
      h('details', null,
        h('summary', null, t('ui.log-in-node')),
        h('div', {class: 'login'},
          h('label', null, t('ui.user'), h('input', {value: user, autocomplete: 'off', placeholder: 'default', onInput: e => setUser(e.target.value)})),
          h('label', null, t('ui.password'), h('input', {type: 'password', value: password, autocomplete: 'off', onInput: e => setPassword(e.target.value)})),
          h('button', {id: 'shell-login', disabled: !node, onClick: reconnect}, t('ui.reconnect'))))),
    h('div', {class: 'output', ref: output, role: 'log', tabIndex: 0, 'aria-label': t('ui.replies'), id: 'shell-output'},
      entries.length === 0 && h('p', {class: 'hint'},
        t('ui.type-command-such-as')),
      entries.map(e => h('div', {class: 'entry', key: e.id},
        h('div', {class: 'prompt'}, h('span', {class: 'where'}, `${e.prompt} `), e.line, e.millis !== undefined && h('span', {class: 'took'}, `${e.millis} ms`)),
        h('pre', {class: e.failed || e.isError ? 'bad' : ''}, e.text)))),
    role !== kept.role && kept.role && h('p', {class: 'notice', id: 'shell-role', role: 'status'},
      node ? t('ui.target-changed-from-before', {target, before: kept.role, role})
        : t('ui.target-no-longer-known', {target}), ' ',
      node && h('button', {onClick: () => { kept.role = role; setBack(0); input.current.focus(); setEntries([...kept.entries]); }}, t('ui.ok'))),
    !node && !kept.role && target && h('p', {class: 'notice'}, t('ui.unknown-node-target-select', {target})),
    node && connection.status === 'lost' && h(Lost, {connection, onReconnect: reconnect}),
    connection?.status === 'bus' && h('p', {class: 'notice', id: 'shell-bus'},
      t('ui.there-no-direct-connection')),
    asked && h(Question, {text: localized(asked, 'question'), copies: asked.candidates, onNo: dismiss, onYes: () => {
      send(asked.line, asked.question, asked.rest);
      input.current.focus();
    }}),
    h('form', {onSubmit: run},
      h(Suggestions, {choices, active, onAccept: choice => type(choice.line, true)}),
      h('label', {class: 'prompt', for: 'shell-line'}, h('span', {class: 'badge off'}, role), ' ', h('span', {id: 'shell-prompt'}, promptOf(connection))),
      h('input', {id: 'shell-line', ref: input, value: line, autocomplete: 'off', autocapitalize: 'off', spellcheck: false, disabled: !node,
        role: 'combobox', 'aria-autocomplete': 'list', 'aria-controls': 'shell-suggestions', 'aria-expanded': choices.length > 0,
        'aria-activedescendant': active >= 0 ? `suggestion-${active}` : undefined, 'aria-describedby': 'shell-syntax',
        onInput: e => type(e.target.value, true), onKeyDown: onKey, onPaste: paste, onDrop: paste, onBlur: () => setCompleting(false)}),
      h('button', {type: 'submit', class: 'primary', disabled: busy || !usable || asked !== null}, busy ? t('ui.running') : t('ui.run'))),
    h(Syntax, {command: commandOf(commands, choices[active]?.line ?? line)}));
}
