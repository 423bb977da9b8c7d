// The console's alerts, and the browser notifications made of them. Nothing here draws.
import {get} from './api.js';
import {localized, t} from './i18n.js';
import {live, onChange} from './live.js';

const ASK_MILLIS = 2900;
const KEPT_MAX = 2000;
/** Of what piled up while the computer slept, only the latest are announced. */
const ANNOUNCED_MAX = 5;

/** Oldest first. */
export let alerts = [];
/** False until the first reply; an empty list then means "not known yet". */
export let alertsLoaded = false;

export const canNotify = 'Notification' in window && isSecureContext;
export const notifying = () => canNotify && Notification.permission === 'granted' && localStorage.getItem('notify') === 'on';

export async function setNotifying(on) {
  localStorage.setItem('notify', on ? 'on' : 'off');
  if (on) await Notification.requestPermission();
}

/** The tag makes one notification of those of several tabs. */
function notify(tag, title, body) {
  if (!notifying()) return;
  try {
    new Notification(title, {tag, body, icon: 'icon.svg'}).onclick = () => window.focus();
  } catch {
    localStorage.setItem('notify', 'off'); // Phones allow them to service workers only.
  }
}

/** Paced by the live state rather than by a timer, which a hidden page would hold back. */
export function watchAlerts() {
  let askedAt = 0;
  let connection = live.connection;
  onChange(async () => {
    if (connection === 'live' && live.connection === 'lost') notify('lost', t('ui.not-connected-console'), '');
    connection = live.connection;
    if (connection !== 'live' || Date.now() - askedAt < ASK_MILLIS) return;
    askedAt = Date.now();
    const latest = () => alerts.at(-1)?.id ?? 0;
    const answer = await get('api/alerts', {after: latest()}).catch(() => null);
    if (!answer) return;
    const fresh = answer.alerts.filter(alert => alert.id > latest());
    if (fresh.length > 0 || !alertsLoaded) alerts = [...alerts, ...fresh].slice(-KEPT_MAX);
    for (const alert of alertsLoaded ? fresh.slice(-ANNOUNCED_MAX) : []) {
      const title = localized(alert, 'title');
      notify(alert.id, alert.kind === 'resolved' ? t('ui.resolved-title', {title}) : title, localized(alert, 'detail'));
    }
    alertsLoaded = true;
  });
}
