// Closing a dialog cannot cancel a write that has been sent. This reports such a write on every page, until the user dismisses it.
import {t} from '../i18n.js';

/**
 * @param {string} subject the key or the pattern
 * @param {Promise<string>} outcome the text for a write that has succeeded
 */
export function reportLateWrite(subject, outcome) {
  const list = document.getElementById('late-writes') ?? document.body.appendChild(Object.assign(document.createElement('aside'), {id: 'late-writes', ariaLabel: t('ui.late-writes')}));
  const row = Object.assign(document.createElement('div'), {className: 'notice', role: 'status'});
  const text = document.createElement('p');
  const dismiss = Object.assign(document.createElement('button'), {textContent: t('ui.close'), hidden: true, onclick: () => row.remove()});
  /** @type {(className: string, message: string) => void} */
  const show = (className, message) => {
    row.className = className;
    text.replaceChildren(Object.assign(document.createElement('bdi'), {textContent: subject}), ': ', message);
  };
  row.append(text, dismiss);
  list.append(row);
  show('notice', t('ui.write-still-pending'));
  outcome.then(message => show('success', message), error => show('failure', error.message)).then(() => { dismiss.hidden = false; });
}
