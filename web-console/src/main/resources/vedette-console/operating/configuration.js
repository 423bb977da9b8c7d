// A node's settings beside the defaults and those of its siblings.
import {t} from '../i18n.js';
import {href} from '../route.js';
import {badge, data, hint, input, memo, panel, pending, refresh, select, table} from './parts.js';
import {useAnswer} from './requests.js';

const {h} = window.preact;
const {useState} = window.preactHooks;

const SELECTIONS = {
  different: [t('All differences'), setting => setting.drift || setting.changed],
  drift: [t('Differs from siblings'), setting => setting.drift],
  changed: [t('Differs from the default'), setting => setting.changed],
  all: [t('All settings'), () => true],
};

const siblings = setting => Object.entries(setting.siblings).map(([id, value]) =>
  h('div', null, h('a', {href: href('node', id, 'config')}, id), ' ', data(value)));

export const Configuration = memo(({id}) => {
  const [search, setSearch] = useState('');
  const [selection, setSelection] = useState('different');
  const config = useAnswer('api/node/config', {node: id});
  const {settings = [], compared = [], unreached = []} = config.answer ?? {};
  const shown = settings
    .filter(SELECTIONS[selection][1])
    .filter(setting => `${setting.name} ${setting.value}`.toLowerCase().includes(search.toLowerCase()))
    .sort((a, b) => b.drift - a.drift);
  const find = text => {
    if (!search) setSelection('all');
    setSearch(text);
  };
  return panel('config', '',
    h('div', {class: 'controls'},
      input(t('Search'), search, find, {type: 'search'}),
      select(t('Show'), selection, setSelection,
        Object.entries(SELECTIONS).map(([value, [name, wanted]]) => [value, `${name} (${settings.filter(wanted).length})`])),
      refresh(config)),
    unreached.length > 0 && h('p', {class: 'notice'}, t('Could not compare with {nodes}.', {nodes: unreached.join(', ')})),
    pending(config) || table('settings', shown, [
      [t('Setting'), s => [data(s.name), ' ', s.drift && badge('warn', t('differs'))], 'lead setting'],
      [t('Value'), s => h(s.changed ? 'b' : 'span', null, data(s.value))],
      [t('Default'), s => (s.default === null ? '–' : data(s.default)), 'address'],
      compared.length > 0 && [t('Siblings that differ'), siblings],
    ], t('Nothing matches.')),
    hint(t('Defaults are those of Vedette and Redis 7.0. Passwords are compared, but never shown.')));
});
