// The pages for nodes, operations and keys.
import {KeysPage} from './keys.js';
import {NodePage} from './node.js';

export const PAGES = [
  {id: 'node', name: 'Nodes', component: NodePage},
  {id: 'keys', name: 'Keys', role: 'operator', component: KeysPage},
];
