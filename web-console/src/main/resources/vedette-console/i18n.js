// Translation by message code and parameters; a change of language reloads the page. The catalogs are in libraries/messages.
// In a template, {name} inserts a parameter, and {name|one|other} picks a plural form in which # is the number.

const PLACEHOLDER = /\{(\w+)(?:\|([^|}]*)\|([^|}]*))?\}/g;

export const language = (localStorage.getItem('language') || navigator.language).startsWith('zh') ? 'zh' : 'en';
document.documentElement.lang = language === 'zh' ? 'zh-Hans' : 'en';

export function switchLanguage() {
  localStorage.setItem('language', language === 'zh' ? 'en' : 'zh');
  location.reload();
}

const load = name => fetch(`messages/${name}.json`).then(response => response.json()).then(Object.entries, () => []);
// English fills the gaps of a translation.
const catalog = new Map((await Promise.all([...new Set(['en', language])].map(load))).flat());

/** The message with this code. A parameter may be another message, as {code, parameters}. */
export const t = (code, parameters = {}) => (catalog.get(code) ?? code).replace(PLACEHOLDER, (whole, name, one, other) => {
  const value = parameters[name] ?? whole;
  if (one !== undefined) return (String(value) === '1' ? one : other).replace('#', () => value);
  return value.code ? t(value.code, value.parameters) : value;
});

/** A text field of an object from the server. The server sends English, and the code and parameters in `messages`. */
export function localized(object, field) {
  const message = object?.messages?.[field];
  return language !== 'en' && catalog.has(message?.code) ? t(message.code, message.parameters).trim() : object?.[field] ?? '';
}
