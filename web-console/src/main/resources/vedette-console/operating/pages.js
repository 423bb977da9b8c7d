// The pages for nodes, operations, keys and search.
import {t} from '../i18n.js';
import {KeysPage} from './keys.js';
import {NodePage} from './node.js';
import {SearchPage} from './search.js';

export const PAGES = [
  {id: 'node', name: t('ui.nodes'), component: NodePage},
  {id: 'keys', name: t('ui.keys'), role: 'operator', component: KeysPage},
  {id: 'search', name: t('ui.search'), role: 'operator', component: SearchPage},
];
