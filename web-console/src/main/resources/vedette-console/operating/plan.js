// The dialog of an operation: first its rehearsal, then, if the operator agrees, its run.
import {post} from '../api.js';
import {modal} from '../confirm.js';
import {t, told} from '../i18n.js';
import {may} from '../session.js';
import {badge, data, pending, problem} from './parts.js';
import {useAction, useAnswer} from './requests.js';

const {h} = window.preact;
const {useRef} = window.preactHooks;

export const OPERATIONS = {
  failover: t('Fail over to this replica'),
  save: t('Save now'),
  rewrite: t('Rewrite the append-only file'),
  'rewrite-config': t('Rewrite the configuration file'),
  pause: t('Pause writes'),
  resume: t('Resume writes'),
  'take-out': t('Take out'),
  'put-back': t('Put back'),
  add: t('Add a replica'),
};
const VERDICTS = {ok: ['ok', t('passed')], warn: ['warn', t('warning')], stop: ['alert', t('stop')]};
const STATES = {done: ['ok', t('done')], failed: ['alert', t('failed')], skipped: ['off', t('skipped')]};

const checks = plan => plan.checks.length > 0 && [
  h('h3', null, t('Checks')),
  h('ul', {class: 'checklist', id: 'checks'}, plan.checks.map(check => h('li', {'data-verdict': check.verdict},
    badge(...VERDICTS[check.verdict]), h('span', null, h('b', null, told(check.topic)), ' ', told(check.text))))),
];

const steps = plan => [
  h('h3', null, t('Commands')),
  h('ol', {id: 'plan-steps'}, plan.steps.map((step, i) => {
    const result = plan.results?.[i];
    return h('li', null,
      step.command ? [h('span', {class: 'where'}, `${step.node}> `), data(step.command)] : told(step.wait), ' ',
      result ? badge(...STATES[result.state]) : step.always && h('span', {class: 'hint'}, t('(also after a failure)')),
      result?.reply && h('span', {class: 'hint'}, ` ${result.reply}`),
      result?.error && h('div', {class: 'problem'}, told(result.error)));
  })),
];

function status(plan, run) {
  if (run.busy) return ['notice', t('Running. It goes on even if you close this.')];
  if (run.error) return ['notice', t('Look at the family before you try again.')];
  if (plan.aborted) return ['failure', t('A step failed, and the rest was skipped.')];
  if (plan.results) return plan.results.every(r => r.state === 'done') ? ['success', t('Done.')] : ['notice', t('Done, but not every command succeeded.')];
  if (plan.changed) return ['notice', t('The family has changed since the rehearsal. Nothing was sent; this is the new plan.')];
  return plan.stopped ? ['failure', t('This cannot be done now.')] : ['hint', t('This is a rehearsal. Nothing has been changed yet.')];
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
      !plan.results && checks(plan),
      !plan.stopped && !plan.aborted && [h('h3', null, t('What happens')), h('ul', {id: 'effects'}, plan.effects.map(effect => h('li', null, told(effect))))],
      !plan.stopped && steps(plan),
      problem(run.error),
      h('p', {class: level, id: 'plan-status', role: 'status'}, text),
    ],
    h('div', {class: 'buttons'},
      h('button', {id: 'plan-close', ref: closer, autofocus: true, onClick: () => close()}, t('Close')),
      ready && h('button', {id: 'plan-run', class: 'harm', onClick: start}, OPERATIONS[request.operation])));
}

export const rehearse = (operation, node, more) =>
  modal('plan', `${OPERATIONS[operation]} · ${node}`, close => h(Plan, {request: {operation, node, ...more}, close}));

export const operationButton = (operation, node, more) => may('operator') && h('button',
  {type: 'button', 'data-operation': operation, 'data-node': node, onClick: () => rehearse(operation, node, more)}, `${OPERATIONS[operation]}…`);
