// Shortcuts. Everything else is reached by Tab, Enter and Escape.
import {modal} from './confirm.js';
import {t} from './i18n.js';

const {h} = window.preact;

const SHORTCUTS = [
  ['1 – 9', t('ui.go-page')],
  ['/', t('ui.search')],
  ['Esc', t('ui.leave-field-or-dialog')],
  ['?', t('ui.keyboard-shortcuts')],
];

export function showShortcuts() {
  modal('shortcuts', t('ui.keyboard-shortcuts'), close => [
    h('table', null, SHORTCUTS.map(([key, what]) => h('tr', null, h('td', null, h('kbd', {class: 'type'}, key)), h('td', null, what)))),
    h('button', {onClick: close}, t('ui.close')),
  ]);
}

export function onShortcut(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing || document.querySelector('dialog[open]')) return;
  if (event.target.matches('input, select, textarea')) {
    if (event.key === 'Escape') event.target.blur();
    return;
  }
  if (/^[1-9]$/.test(event.key)) {
    document.querySelectorAll('header nav a')[event.key - 1]?.click();
    document.getElementById('main').focus({preventScroll: true});
  } else if (event.key === '/') {
    document.querySelector('main input[type=search], #shell-line')?.focus();
  } else if (event.key === '?') {
    showShortcuts();
  } else {
    return;
  }
  event.preventDefault();
}
