// The dialog of an operation: first its rehearsal, then, if the operator agrees, its run.
import {post} from '../api.js';
import {modal} from '../confirm.js';
import {localized, t} from '../i18n.js';
import {may} from '../session.js';
import {candidates} from './candidates.js';
import {badge, data, pending, problem} from './parts.js';
import {useAction, useAnswer} from './requests.js';

const {h} = window.preact;
const {useRef} = window.preactHooks;

export const OPERATIONS = {
  failover: t('ui.fail-over-replica'),
  save: t('ui.save-now'),
  rewrite: t('ui.rewrite-append-only-file'),
  'rewrite-config': t('ui.rewrite-configuration-file'),
  pause: t('ui.pause-writes'),
  resume: t('ui.resume-writes'),
  'take-out': t('ui.exclude-from-failover'),
  'put-back': t('ui.include-in-failover'),
  add: t('ui.add-a-replica'),
  recover: t('ui.recover'),
};
const DISRUPTIVE = ['failover', 'pause', 'take-out', 'add', 'recover'];
const VERDICTS = {ok: ['ok', t('ui.passed')], warn: ['warn', t('ui.warning')], stop: ['alert', t('ui.not-passed')]};
const STATES = {done: ['ok', t('ui.done')], failed: ['alert', t('ui.failed')], skipped: ['off', t('ui.skipped')]};

const checks = plan => plan.checks.length > 0 && [
  h('h3', null, t('ui.checks')),
  h('ul', {class: 'checklist', id: 'checks'}, plan.checks.map(check => h('li', {'data-verdict': check.verdict},
    badge(...VERDICTS[check.verdict]), h('span', null, h('b', null, localized(check, 'topic')), ' ', localized(check, 'text'))))),
];

const steps = plan => [
  h('h3', null, t('ui.commands')),
  h('ol', {id: 'plan-steps'}, plan.steps.map((step, i) => {
    const result = plan.results?.[i];
    return h('li', null,
      step.command ? [h('span', {class: 'where'}, `${step.node}> `), data(step.command)] : localized(step, 'wait'), ' ',
      result ? badge(...STATES[result.state]) : step.always && h('span', {class: 'hint'}, t('ui.also-after-failure')),
      result?.reply && h('span', {class: 'hint'}, ` ${result.reply}`),
      result?.error && h('div', {class: 'problem'}, localized(result, 'error')));
  })),
];

function status(plan, run) {
  if (run.busy) return ['notice', t('ui.running-continues-even-if')];
  if (run.error) return ['notice', t('ui.check-replication-group-before')];
  if (plan.aborted) return ['failure', t('ui.step-failed-rest-skipped')];
  if (plan.results) return plan.results.every(r => r.state === 'done') ? ['success', t('ui.done-status')] : ['notice', t('ui.done-but-not-every')];
  if (plan.changed) return ['notice', t('ui.replication-group-changed-since')];
  return plan.stopped ? ['failure', t('ui.cannot-be-done-now')] : ['hint', t('ui.preview-nothing-been-changed')];
}

function Plan({request, close}) {
  const rehearsal = useAnswer('api/operations/rehearse', request);
  const run = useAction();
  const agreed = useRef();
  const closer = useRef();
  const plan = run.answer ?? agreed.current ?? rehearsal.answer;
  const [level, text] = plan ? status(plan, run) : [];
  const ready = plan && !plan.stopped && !plan.results && !run.busy && !run.error;
  const start = () => {
    agreed.current = plan;
    closer.current.focus();
    run.run(() => post('api/operations/run', {...request, agreed: plan.fingerprint}));
  };
  return h('div', {class: 'operating'},
    pending(rehearsal) || [
      !plan.results && [candidates(plan.candidates), checks(plan)],
      !plan.stopped && !plan.aborted && [h('h3', null, t('ui.effects')), h('ul', {id: 'effects'}, plan.effectDetails.map(effect => h('li', null, localized(effect, 'text'))))],
      !plan.stopped && steps(plan),
      problem(run.error),
      h('p', {class: level, id: 'plan-status', role: 'status'}, text),
    ],
    h('div', {class: 'buttons'},
      h('button', {id: 'plan-close', ref: closer, autofocus: true, onClick: () => close()}, t('ui.close')),
      ready && h('button', {id: 'plan-run', class: DISRUPTIVE.includes(request.operation) ? 'harm' : 'primary', onClick: start}, OPERATIONS[request.operation])));
}

export const rehearse = (operation, node, more) =>
  modal('plan', operation === 'recover' ? t('ui.recovery') : `${OPERATIONS[operation]} · ${node}`,
    close => h(Plan, {request: {operation, node, ...more}, close}));

export const operationButton = (operation, node, more) => may('operator') && h('button',
  {type: 'button', class: DISRUPTIVE.includes(operation) ? 'danger' : '', 'data-operation': operation, 'data-node': node, onClick: () => rehearse(operation, node, more)}, `${OPERATIONS[operation]}…`);
