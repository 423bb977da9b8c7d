// MONITOR and pub/sub at one node, for a bounded time.
import {write} from '../api.js';
import {localized, t} from '../i18n.js';
import {fineClock} from '../words.js';
import {data, form, hint, input, memo, panel, problem, sent} from './parts.js';
import {useAction} from './requests.js';

const {h} = window.preact;
const {useLayoutEffect, useRef, useState} = window.preactHooks;

const REDRAW_MILLIS = 200;
const ENDS = {time: t('ui.time-up'), full: t('ui.stopped-early-limit-reached'), closed: t('ui.connection-closed'), revoked: t('ui.login-ended')};

/** Passes on the lines of a stream in batches, and resolves to why it ended. */
async function listen(path, request, signal, onLines) {
  const response = await fetch(path, {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(request), signal});
  if (!response.ok) throw new Error(localized(await response.json(), 'error'));
  const reader = response.body.getReader();
  const decoder = new TextDecoder();
  let rest = '';
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const texts = (rest + decoder.decode(chunk.value, {stream: true})).split('\n');
    rest = texts.pop();
    const lines = texts.filter(Boolean).map(text => JSON.parse(text));
    onLines(lines.filter(line => !line.end));
    if (lines.at(-1)?.end) return lines.at(-1).end;
    await new Promise(resolve => setTimeout(resolve, REDRAW_MILLIS));
  }
  return 'closed';
}

const Line = memo(({at, db, source, text}) => h('div', null,
  h('span', {class: 'hint'}, fineClock(at), db > 0 && ` db${db}`, ' ', data(source)), ' ', data(text)));

/** field: the name of the one text that the request takes. */
function Listener({id, path, field, label, initial}) {
  const [text, setText] = useState(initial);
  const [seconds, setSeconds] = useState('10');
  const [heartbeats, setHeartbeats] = useState(false);
  const [lines, setLines] = useState();
  const {answer, busy, error, run, stop} = useAction();
  const log = useRef();
  const atEnd = !log.current || log.current.scrollHeight - log.current.scrollTop - log.current.clientHeight < 8;
  useLayoutEffect(() => {
    if (atEnd) log.current?.scrollTo(0, log.current.scrollHeight);
  }, [lines]);
  const start = () => {
    setLines(undefined);
    run(signal => listen(path, {node: id, seconds, heartbeats, [field]: text}, signal, more => setLines((before = []) => [...before, ...more])));
  };
  return [
    form(busy ? stop : start, {},
      input(label, text, setText, {type: 'search'}),
      input(t('ui.seconds'), seconds, setSeconds, {type: 'number', min: 1, max: 60, required: true}),
      h('button', {class: 'listen'}, busy ? t('ui.stop') : t('ui.listen')),
      h('label', {title: 'PING, INFO, __sentinel__:hello'},
        h('input', {type: 'checkbox', checked: heartbeats, onChange: e => setHeartbeats(e.target.checked)}), t('ui.with-heartbeats'))),
    problem(error),
    h('p', {class: 'hint listening', role: 'status'}, lines && (busy ? t('ui.listening') : ENDS[answer] ?? t('ui.stopped'))),
    lines?.length > 0 && h('div', {class: 'heard tall', ref: log, tabIndex: 0}, lines.map(line => h(Line, line))),
  ];
}

function Publish({id}) {
  const [channel, setChannel] = useState('');
  const [message, setMessage] = useState('');
  const {answer, error, run} = useAction();
  return [
    form(() => run(() => write('api/traffic/publish', {node: id, channel, message})), {},
      input(t('ui.channel'), channel, setChannel, {id: 'channel', required: true, size: 12}),
      input(t('ui.message'), message, setMessage, {id: 'message'}),
      h('button', null, t('ui.publish'))),
    problem(error), sent(answer), answer && hint(t('ui.receivers-on-node-n', {n: answer.receivers})),
  ];
}

export const Traffic = memo(({id}) => h('div', {class: 'halves'},
  panel('monitor', `MONITOR · ${id}`,
    hint(t('ui.shows-commands-node-runs')),
    h(Listener, {id, path: 'api/traffic/monitor', field: 'filter', label: t('ui.containing'), initial: ''})),
  panel('pubsub', `PSUBSCRIBE · ${id}`,
    hint(t('ui.shows-messages-on-channels')),
    h(Listener, {id, path: 'api/traffic/subscribe', field: 'pattern', label: t('ui.pattern'), initial: '*'}),
    h(Publish, {id}))));
