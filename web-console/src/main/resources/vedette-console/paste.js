// A single-line field joins pasted lines with spaces, which changes their meaning. This refuses them instead.
import {t} from './i18n.js';

/**
 * Returns the pasted or dropped text if it has several lines.
 * @param {ClipboardEvent | DragEvent} event
 */
export function severalLines(event) {
  const text = ('clipboardData' in event ? event.clipboardData : event.dataTransfer)?.getData('text/plain') ?? '';
  return /[\r\n]/.test(text.replace(/[\r\n]+$/, '')) ? text : undefined;
}

/**
 * Splits text into commands at the line breaks outside quotes.
 * @param {string} text
 */
export const commandLines = text =>
  (text.match(/(?:"(?:\\.|[^"\\])*"|'(?:\\'|[^'])*'|[^\r\n])+/gs) ?? []).map(line => line.trim()).filter(Boolean);

/** @param {ClipboardEvent | DragEvent} event */
function refuse(event) {
  const field = event.target;
  if (!(field instanceof HTMLInputElement) || event.defaultPrevented || severalLines(event) === undefined) return;
  event.preventDefault();
  field.setCustomValidity(t('ui.one-line-only'));
  field.reportValidity();
  for (const type of ['keydown', 'input', 'blur']) field.addEventListener(type, () => field.setCustomValidity(''), {once: true});
}

export function refuseSeveralLines() {
  addEventListener('paste', refuse);
  addEventListener('drop', refuse);
}
