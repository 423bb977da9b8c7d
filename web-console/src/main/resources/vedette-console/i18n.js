// Translation. The English text is the key; a change of language reloads the page.
//
// The server words conditions, events and errors in English, for scripts and webhooks too. told() matches such a text
// against the keys, sentence by sentence: {name} matches a value, {*name} a phrase that is translated in turn.

const DICTIONARIES = {en: [], zh: ['operating/zh.json', 'zh.json', 'zh-server.json']};
const PLACEHOLDER = /\{(\*?\w+)\}/g;
const MATCHED_LENGTH_MAX = 800;
const CACHED_MAX = 5000;

export const language = (localStorage.getItem('language') || navigator.language).startsWith('zh') ? 'zh' : 'en';
document.documentElement.lang = language === 'zh' ? 'zh-Hans' : 'en';

export function switchLanguage() {
  localStorage.setItem('language', language === 'zh' ? 'en' : 'zh');
  location.reload();
}

// Without its dictionary the page is still usable in English.
const load = file => fetch(file).then(response => response.json()).then(Object.entries, () => []);
const dictionary = new Map((await Promise.all(DICTIONARIES[language].map(load))).flat());

const sentences = text => text.split(/(?<=\.) /);

/** The most specific first. */
const patterns = [...dictionary.keys()].filter(key => key.includes('{')).map(key => {
  const parts = key.split(PLACEHOLDER);
  const literals = parts.filter((_, i) => i % 2 === 0);
  return {
    key,
    names: parts.filter((_, i) => i % 2 === 1),
    weight: literals.join('').length,
    sentences: sentences(key).length,
    // A label such as "Open {node}" must not swallow a whole sentence.
    regex: new RegExp(`^${literals.map(text => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('(.+?)')}${/\.$|: \{\*?\w+\}$/.test(key) ? '' : '(?<!\\.)'}$`),
  };
}).filter(pattern => pattern.weight > 0).sort((a, b) => b.weight - a.weight);

/** A text of the page, with its placeholders filled in. */
export const t = (text, values = {}) => (dictionary.get(text) ?? text).replace(PLACEHOLDER, (whole, name) => values[name] ?? whole);

/** The translation of these sentences by one entry; undefined if none fits. */
function match(run) {
  const text = run.join(' ');
  if (dictionary.has(text) || text.length > MATCHED_LENGTH_MAX) return dictionary.get(text);
  for (const {key, names, regex, sentences: length} of patterns) {
    const found = length === run.length && regex.exec(text);
    if (found) return t(key, Object.fromEntries(names.map((name, i) => [name, name[0] === '*' ? told(found[i + 1]) : found[i + 1]])));
  }
  return undefined;
}

function translate(rest) {
  if (rest.length === 0) return '';
  for (let length = Math.min(rest.length, 4); length > 0; length--) {
    const translated = match(rest.slice(0, length));
    if (translated !== undefined) return translated + translate(rest.slice(length));
  }
  return `${rest[0]} ${translate(rest.slice(1))}`.trimEnd();
}

const cache = new Map();

/** A finished text from the server. Sentences that the dictionary lacks stay English. */
export function told(text) {
  if (!text || dictionary.size === 0 || text.length > 4 * MATCHED_LENGTH_MAX) return text;
  if (cache.size > CACHED_MAX) cache.clear();
  if (!cache.has(text)) cache.set(text, translate(sentences(text)));
  return cache.get(text);
}

/** As told, for "Label: text". */
export const toldLabelled = text => text.split(/: (.*)/s, 2).map(told).join(language === 'zh' ? '：' : ': ');
