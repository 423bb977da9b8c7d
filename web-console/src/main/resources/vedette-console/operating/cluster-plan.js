// The dialog of a cluster operation: its input, then the plan to confirm.
import {post} from '../api.js';
import {modal} from '../confirm.js';
import {t} from '../i18n.js';
import {h, useState} from '../preact.js';
import {count} from '../words.js';
import {form, hint, input, problem, select, table} from './parts.js';
import {useAction, useAnswer} from './requests.js';

/** @typedef {{source: string, target: string, slots: number, keys: number, ranges: string}} Transfer */
/** @typedef {{transfers: Transfer[], notes: string[], directory: string, fingerprint: string, changed?: boolean}} Plan */
/** @typedef {{answer?: Plan, error?: Error, busy?: boolean}} Outcome */
/** @typedef {(job?: object) => void} Close */

/** @type {Record<string, {name: string, role: string, effect: (plan: Plan) => string}>} */
export const CLUSTER_OPERATIONS = {
  rebalance: {name: t('ui.rebalance'), role: 'operator', effect: () => t('ui.rebalance-effect')},
  'add-shard': {name: t('ui.add-shard'), role: 'administrator', effect: () => t('ui.add-shard-effect')},
  'remove-shard': {name: t('ui.remove-shard'), role: 'administrator', effect: () => t('ui.remove-shard-effect')},
  backup: {name: t('ui.back-up'), role: 'operator', effect: plan => t('ui.back-up-effect', {directory: plan.directory})},
};

/** @param {{operation: string, request: object, close: Close, back?: () => void}} props */
function Confirmation({operation, request, close, back}) {
  const preview = /** @type {Outcome} */ (useAnswer(`api/cluster/${operation}/plan`, request));
  const starting = /** @type {Outcome & {run: Function}} */ (useAction());
  const plan = starting.answer ?? preview.answer;
  const {name, effect} = CLUSTER_OPERATIONS[operation];
  const start = () => starting.run(async () => {
    const answer = await post(`api/cluster/${operation}/run`, {...request, agreed: plan?.fingerprint});
    return answer.job ? close(answer.job) : answer;
  });
  const useful = plan && (operation !== 'rebalance' || plan.transfers.length > 0);
  return h('div', {class: 'operating'},
    !plan && !preview.error && hint(t('ui.loading')),
    plan && [
      useful && h('p', null, effect(plan)),
      plan.notes.map(note => h('p', {class: note.startsWith('Warning') ? 'notice' : 'hint'}, note)),
      plan.transfers.length > 0 && h('div', {class: 'preview', tabIndex: 0}, table('transfers', plan.transfers, [
        [t('ui.source'), (/** @type {Transfer} */ row) => row.source, 'lead'],
        operation !== 'backup' && [t('ui.target'), (/** @type {Transfer} */ row) => row.target],
        [t('ui.slots'), (/** @type {Transfer} */ row) => h('span', {title: row.ranges}, count(row.slots)), 'num'],
        [t('ui.keys'), (/** @type {Transfer} */ row) => count(row.keys), 'num'],
      ], '')),
      h('p', {id: 'plan-status', class: plan.changed ? 'notice' : 'hint', role: 'status'},
        plan.changed ? t('ui.cluster-plan-changed') : t('ui.preview-nothing-been-changed')),
    ],
    problem(preview.error ?? starting.error),
    h('div', {class: 'buttons'},
      back && h('button', {disabled: starting.busy, onClick: back}, t('ui.edit')),
      h('button', {id: 'plan-close', autofocus: true, onClick: () => close()}, t('ui.close')),
      useful && h('button', {id: 'plan-run', class: operation === 'remove-shard' ? 'harm' : 'primary', disabled: starting.busy, onClick: start}, name)));
}

/** @param {{operation: string, node: string, masters: string[], close: Close}} props */
function Dialog({operation, node, masters, close}) {
  const hasInput = operation.endsWith('-shard');
  const [editing, setEditing] = useState(hasInput);
  const [addresses, setAddresses] = useState('');
  const [shard, setShard] = useState(masters[masters.length - 1]);
  if (!editing) return h(Confirmation, {operation, request: {node, addresses, shard}, close, back: hasInput ? () => setEditing(true) : undefined});
  return form(() => setEditing(false), {class: 'operating'},
    operation === 'add-shard'
      ? [input(t('ui.new-shard-nodes'), addresses, setAddresses, {id: 'shard-addresses', placeholder: 'host:port host:port', required: true}), hint(t('ui.new-shard-hint'))]
      : select(t('ui.shard'), shard, setShard, masters.map(master => [master, master]), 'shard-choice'),
    h('div', {class: 'buttons'},
      h('button', {type: 'button', onClick: () => close()}, t('ui.cancel')),
      h('button', {id: 'plan-show', class: 'primary'}, t('ui.show-plan'))));
}

/**
 * Opens the dialog; resolves to the job if one was started.
 * @param {string} operation
 * @param {string} node Any reachable node of the cluster.
 * @param {string[]} masters
 */
export const planOperation = (operation, node, masters) =>
  modal('plan', CLUSTER_OPERATIONS[operation].name, (/** @type {Close} */ close) => h(Dialog, {operation, node, masters, close}));
