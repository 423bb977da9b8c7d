// A node's settings beside the defaults and those of its siblings.
import {t} from '../i18n.js';
import {href} from '../route.js';
import {badge, data, hint, input, memo, panel, pending, refresh, select, table} from './parts.js';
import {useAnswer} from './requests.js';

const {h} = window.preact;
const {useState} = window.preactHooks;

const SELECTIONS = {
  different: [t('ui.all-differences'), setting => setting.drift || setting.changed],
  drift: [t('ui.differs-from-peers'), setting => setting.drift],
  changed: [t('ui.differs-from-default'), setting => setting.changed],
  all: [t('ui.all-settings'), () => true],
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
      input(t('ui.search'), search, find, {type: 'search'}),
      select(t('ui.show'), selection, setSelection,
        Object.entries(SELECTIONS).map(([value, [name, wanted]]) => [value, config.answer ? `${name} (${settings.filter(wanted).length})` : name])),
      refresh(config)),
    unreached.length > 0 && h('p', {class: 'notice'}, t('ui.could-not-compare-with', {nodes: unreached.join(', ')})),
    pending(config) || table('settings', shown, [
      [t('ui.setting'), s => [data(s.name), ' ', s.drift && badge('warn', t('ui.differs'))], 'lead setting'],
      [t('ui.value'), s => h(s.changed ? 'b' : 'span', null, data(s.value))],
      [t('ui.default'), s => (s.default === null ? '–' : data(s.default)), 'address'],
      compared.length > 0 && [t('ui.peers-that-differ'), siblings],
    ], t('ui.nothing-matches')),
    hint(t('ui.defaults-those-vedette-redis')));
});
