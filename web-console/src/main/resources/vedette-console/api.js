// Requests to the console. A failure is an Error with a message for the user and the HTTP status (0 without an answer).
import {localized, t} from './i18n.js';

async function request(url, options) {
  let response;
  let body;
  try {
    response = await fetch(url, options);
    body = await response.json();
  } catch (error) {
    if (error.name === 'AbortError') throw error;
    throw Object.assign(new Error(t('ui.console-unreachable')), {status: response?.status ?? 0, unanswered: true});
  }
  if (response.ok) return body;
  if (response.status === 401) dispatchEvent(new Event('session-doubtful'));
  throw Object.assign(new Error(localized(body, 'error')), {status: response.status});
}

/** Posts a change. Without the console's response, its outcome is unknown. */
export const write = (path, body) => post(path, body).catch(error => {
  throw error.unanswered ? Object.assign(error, {message: `${error.message} ${t('node.unconfirmed')}`}) : error;
});

export const get = (path, query, signal) => request(query ? `${path}?${new URLSearchParams(query)}` : path, {signal});

export const post = (path, body = {}, signal) =>
  request(path, {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body), signal});
