// Who uses the page.
import {live} from './live.js';

export const may = role => role === 'viewer' || !live.state.readOnly;
