// Modal dialogs. The browser traps the focus, closes on Escape and gives the focus back.
import {t} from './i18n.js';

const {h, render} = window.preact;

/** Shows content(close) until it is closed or the address changes; resolves to what close was given. */
export function modal(id, title, content) {
  const dialog = Object.assign(document.createElement('dialog'), {id});
  dialog.setAttribute('aria-label', title);
  document.body.append(dialog);
  return new Promise(resolve => {
    const dismiss = () => close();
    const close = answer => {
      removeEventListener('hashchange', dismiss);
      dialog.close();
      render(null, dialog);
      dialog.remove();
      resolve(answer);
    };
    addEventListener('hashchange', dismiss);
    dialog.addEventListener('close', dismiss, {once: true});
    render([h('h2', null, title), content(close)], dialog);
    dialog.showModal();
  });
}

/** Asks before an action, showing the commands that it sends. Enter alone cancels. */
export async function confirm({title, text, commands = [], action}) {
  return Boolean(await modal('confirm', title, close => [
    text && h('p', null, text),
    commands.length > 0 && h('pre', null, commands.join('\n')),
    h('div', {class: 'buttons'},
      h('button', {id: 'confirm-no', autofocus: true, onClick: () => close(false)}, t('ui.cancel')),
      h('button', {id: 'confirm-yes', class: 'harm', onClick: () => close(true)}, action || t('ui.run'))),
  ]));
}
