// Who uses the page. When that changes the page loads anew, so nothing of one user is left for the next.
import {get} from './api.js';

const ROLES = ['viewer', 'operator', 'administrator'];

const ask = () => get('api/session').catch(() => null);

/** name, role (empty if a login is needed), hasPassword, logins, nodePassword, sso, readOnly. A guess while the console is down. */
export const session = await ask() ?? {name: '', role: 'viewer', readOnly: true};

addEventListener('session-doubtful', async () => {
  const current = await ask();
  if (current && JSON.stringify(current) !== JSON.stringify(session)) location.reload();
});

export const hasRole = role => ROLES.indexOf(session.role) >= ROLES.indexOf(role);

/** Whether the user may act on nodes in this role. The server checks again. */
export const may = role => hasRole(role) && (role === 'viewer' || !session.readOnly);
