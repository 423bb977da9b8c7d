// Alerts, events and the audit log, as the tabs of one page.
import {t} from './i18n.js';
import {tabs} from './operating/parts.js';
import {h} from './preact.js';
import {hasRole} from './session.js';

/**
 * Puts a view below the tabs.
 * @param {string} tab
 * @param {Function} component
 */
export const activityTab = (tab, component) => (/** @type {object} */ props) => h('div', {class: 'stack'},
  h('div', {class: 'pagehead'}, h('h1', null, t('ui.activity'))),
  tabs(t('ui.activity'), tab, [
    ['activity', t('ui.alerts'), '#activity'],
    ['events', t('ui.events'), '#events'],
    ...hasRole('administrator') ? [['audit', t('ui.audit-log'), '#audit']] : [],
  ]),
  h(component, props));
