// The pages for nodes, operations and keys.
import {t} from '../i18n.js';
import {KeysPage} from './keys.js';
import {NodePage} from './node.js';

export const PAGES = [
  {id: 'node', name: t('ui.nodes'), component: NodePage},
  {id: 'keys', name: t('ui.keys'), role: 'operator', component: KeysPage},
];
