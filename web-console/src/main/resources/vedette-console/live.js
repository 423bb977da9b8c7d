// The state of the cluster, kept current by the console's event stream. Nothing here draws.

const EMPTY = {
  version: -1,
  now: 0,
  readOnly: true,
  headline: null,
  families: [],
  clusters: [],
  nodes: new Map(),
  info: new Map(),
  conditions: [],
  failovers: [],
  events: [],
};
const EVENTS_MAX = 300;
const FAILOVERS_MAX = 20;
/** The console says something each second; after this long without a word the connection is taken for dead. */
const DEAF_AFTER_MILLIS = 6000;

export const live = {
  state: EMPTY,
  /** connecting, live or lost */
  connection: 'connecting',
  lastHeard: Date.now(),
  /** Server's clock minus the browser's. */
  skew: 0,
  /** node + section + field -> browser's clock when it changed last. */
  changedAt: new Map(),
};

const listeners = new Set();
let source = null;
let retry = null;
let pulse = null;

/** Now, by the console's clock. */
export const now = () => Date.now() + live.skew;

export function onChange(listener) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function tell() {
  listeners.forEach(listener => listener());
}

/** The console is gone, or the login has ended. */
function lose() {
  live.connection = 'lost';
  dispatchEvent(new Event('session-doubtful'));
}

function heard(data) {
  if (live.connection === 'lost') dispatchEvent(new Event('session-doubtful'));
  live.connection = 'live';
  live.lastHeard = Date.now();
  live.skew = data.now - Date.now();
}

function takeFull(data) {
  heard(data);
  live.changedAt.clear();
  live.state = {
    version: data.version,
    now: data.now,
    readOnly: data.readOnly,
    headline: data.headline,
    families: data.families,
    clusters: data.clusters,
    nodes: new Map(data.nodes.map(node => [node.id, node])),
    info: new Map(Object.entries(data.info)),
    conditions: data.conditions,
    failovers: data.failovers,
    events: data.events,
  };
  tell();
}

function takeChange(data) {
  const old = live.state;
  if (data.base !== old.version) {
    connect(); // A change was missed: begin anew with the whole state.
    return;
  }
  heard(data);
  const nodes = new Map(old.nodes);
  (data.nodes || []).forEach(node => nodes.set(node.id, node));
  const info = data.info ? new Map(old.info) : old.info;
  for (const [id, sections] of Object.entries(data.info || {})) info.set(id, merged(id, old.info.get(id), sections));
  for (const id of data.gone || []) {
    nodes.delete(id);
    info.delete(id);
  }
  let failovers = old.failovers;
  for (const changed of data.failovers || []) {
    failovers = [changed, ...failovers.filter(f => f.number !== changed.number)];
  }
  failovers = [...failovers].sort((a, b) => b.number - a.number).slice(0, FAILOVERS_MAX);
  live.state = {
    ...old,
    version: data.version,
    now: data.now,
    headline: data.headline || old.headline,
    families: data.families || old.families,
    clusters: data.clusters || old.clusters,
    nodes,
    info,
    conditions: data.conditions || old.conditions,
    failovers,
    events: data.events ? [...old.events, ...data.events].slice(-EVENTS_MAX) : old.events,
  };
  tell();
}

function merged(id, old = {}, changes) {
  const out = {...old};
  for (const [section, fields] of Object.entries(changes)) {
    if (fields === null) {
      delete out[section];
      continue;
    }
    const values = {...out[section]};
    for (const [field, value] of Object.entries(fields)) {
      live.changedAt.set(`${id} ${section} ${field}`, Date.now());
      if (value === null) delete values[field];
      else values[field] = value;
    }
    out[section] = values;
  }
  return out;
}

/** Opens the stream, or opens it anew. */
export function connect() {
  close();
  source = new EventSource('api/events');
  source.addEventListener('full', event => takeFull(JSON.parse(event.data)));
  source.addEventListener('change', event => takeChange(JSON.parse(event.data)));
  source.onerror = () => {
    lose();
    tell();
    // The browser retries by itself unless the answer was an error; then it is up to us.
    if (source && source.readyState === EventSource.CLOSED && retry === null) {
      retry = setTimeout(() => {
        retry = null;
        connect();
      }, 1000);
    }
  };
}

function close() {
  if (source) source.close();
  source = null;
  if (pulse) pulse.terminate();
  pulse = null;
  clearTimeout(retry);
  retry = null;
}

/** While the page is hidden it hears the headline only, so that its title stays true. */
function listenAside() {
  close();
  pulse = new Worker('pulse.js');
  pulse.onmessage = ({data}) => {
    if (data) {
      heard(data);
      live.state = {...live.state, headline: data.headline};
    } else {
      lose();
    }
    tell();
  };
}

/** Begins to listen. A hidden page lets go of its stream, of which browsers allow few, and takes it up again when seen. */
export function start() {
  const listen = () => (document.hidden ? listenAside() : connect());
  listen();
  document.addEventListener('visibilitychange', listen);
  setInterval(() => {
    if (!document.hidden && live.connection === 'live' && Date.now() - live.lastHeard > DEAF_AFTER_MILLIS) {
      live.connection = 'lost';
      connect();
    }
    tell();
  }, 1000);
}
