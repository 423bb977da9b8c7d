// The buttons for a cluster's operations, and the progress of the latest one, whoever started it.
import {post} from '../api.js';
import {t} from '../i18n.js';
import {h, useEffect, useState} from '../preact.js';
import {may} from '../session.js';
import {moment} from '../words.js';
import {CLUSTER_OPERATIONS, planOperation} from './cluster-plan.js';
import {badge, hint} from './parts.js';

/** @import {Cluster, State} from '../types.js' */
/** @typedef {{operation: string, user: string, started: number, state: string, percent: number, notes: string[], error: string}} Job */

const RUNNING_POLL_MILLIS = 500;
const IDLE_POLL_MILLIS = 3000;

/** @type {Record<string, [string, string]>} */
const STATES = {running: ['info', t('ui.running')], done: ['ok', t('ui.done')], failed: ['alert', t('ui.failed')]};

/** @param {{job: Job}} props */
function Progress({job}) {
  const {name} = CLUSTER_OPERATIONS[job.operation];
  return h('div', {class: 'job', 'data-job': job.operation, 'data-state': job.state},
    h('p', {role: 'status'}, h('b', null, name), ' ', badge(...STATES[job.state]), ' ', h('span', {class: 'hint'}, moment(job.started), job.user && ` · ${job.user}`)),
    job.state === 'running' && h('progress', {max: 100, value: job.percent, 'aria-label': name}),
    job.notes.filter((note, i) => i === job.notes.length - 1 || note.startsWith('Warning')).map(note => hint(note)),
    job.error && h('p', {class: 'failure', role: 'alert'}, job.error));
}

/** @param {{state: State, cluster: Cluster}} props */
export function ClusterOperations({state, cluster}) {
  const masters = cluster.shards.map(shard => shard.master).filter(Boolean);
  const node = masters.find(id => state.nodes.get(id)?.silent === false) ?? masters[0];
  const [job, setJob] = useState(/** @type {Job | undefined} */ (undefined));
  const running = job?.state === 'running';
  useEffect(() => {
    const abort = new AbortController();
    // The headline already reports a lost connection.
    const poll = () => post('api/cluster/job', {node}, abort.signal).then(answer => setJob(answer.job), () => {});
    const timer = setInterval(poll, running ? RUNNING_POLL_MILLIS : IDLE_POLL_MILLIS);
    poll();
    return () => {
      clearInterval(timer);
      abort.abort();
    };
  }, [node, running]);
  const open = (/** @type {string} */ operation) => planOperation(operation, node, masters).then(started => started && setJob(started));
  // Resharding is offered only for Vedette; a backup also works with Redis and Valkey.
  const offered = Object.entries(CLUSTER_OPERATIONS)
    .filter(([operation, {role}]) => may(role) && (operation === 'backup' || state.info.get(node)?.Server?.vedette_version));
  return [
    h('div', {class: 'controls'}, offered.map(([operation, {name}]) =>
      h('button', {key: operation, 'data-operation': operation, disabled: running, onClick: () => open(operation)}, `${name}…`))),
    job && h(Progress, {job}),
  ];
}
