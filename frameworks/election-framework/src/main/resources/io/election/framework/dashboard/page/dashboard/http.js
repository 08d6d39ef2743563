import { IS_APPLICATION, login } from './login.js';
import { sentence } from './words.js';

/** Requests to a node, as who is logged in. */

const SERVER = IS_APPLICATION ? 'replica' : 'node';
const CHECK_MS = 10_000;
const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1])$/;
const TO_LOGIN_PAGE = 'the application redirects this page, as it does after a session has expired; reload it to log in again';
const IN_CLEAR = `this needs a login, which would cross the network in clear; use https, or set election.security.insecure=true on the ${SERVER}s if you trust the network`;

/** The JSON at this address. Throws if there is none in time; a TypeError if the connection fails, as fetch does. */
export async function getJson(url, timeoutMs) {
  const response = await ask(url, { signal: AbortSignal.timeout(timeoutMs) });
  if (!response.ok) {
    throw refusal(response, await response.json().catch(() => ({})));
  }
  return response.json();
}

/** Opens a stream that lasts until the signal ends it. */
export const openStream = (url, signal) => ask(url, { headers: { Accept: 'text/event-stream' }, signal });

/**
 * Sends JSON and gives the answer's. Throws an error whose message is for people, with the status, the reason and the
 * leader that the node gives to programs, and whether it refused.
 */
export async function sendJson(method, url, body, timeoutMs) {
  // Actuator cannot forbid frames, and another site could lure a click into one.
  if (window.top !== window.self) {
    throw new Error('this page changes nothing from inside a frame; open it in a tab of its own');
  }
  for (;;) {
    const { authorization } = login;
    const response = await send(method, url, body, timeoutMs);
    const answer = await response.json().catch(() => ({}));
    if (response.ok) {
      return answer;
    }
    if (response.status !== 401 || !(await login.refused(authorization, true))) {
      throw refusal(response, answer);
    }
  }
}

/**
 * Asks whether a server accepts this header, or a caller without one. A login that only lacks a role counts as accepted.
 * Gives null if the server does not say.
 */
export async function accepts(url, authorization) {
  if (wouldExposeLogin(new URL(url, document.baseURI))) {
    return null;
  }
  if (/[^ -~]/.test(authorization ?? '')) {
    return false; // No header can hold such a token.
  }
  const headers = authorization === null ? {} : { Authorization: authorization };
  const options = { cache: 'no-store', credentials: 'omit', redirect: 'error', headers, signal: AbortSignal.timeout(CHECK_MS) };
  const { status } = await fetch(url, options).catch(() => ({ status: 503 }));
  return status >= 500 ? null : status !== 401;
}

/** Asks several servers. One that accepts is enough, because another may have been restarted with other logins. */
export async function anyAccepts(urls, authorization) {
  const answers = urls.map((url) => accepts(url, authorization));
  const yes = Promise.any(answers.map(async (answer) => (await answer) || Promise.reject()));
  return yes.catch(async () => ((await Promise.all(answers)).includes(false) ? false : null));
}

/** Puts the conclusion before the reason, unless the node gave no answer: it may have acted nevertheless. */
export function failed(conclusion, { message, isUnanswered }) {
  return isUnanswered ? sentence(message) : `${conclusion}: ${sentence(message)}`;
}

/** An error in the node's words. An answer without words may be a proxy's. */
function refusal({ status }, { detail, title, reason, leaderId }) {
  const facts = { status, reason, leaderId, hasWords: Boolean(detail), isRefusal: status < 500, isUnanswered: status >= 500 && !detail };
  return Object.assign(new Error(detail ?? title ?? `the answer had status ${status}`), facts);
}

async function send(method, url, body, timeoutMs) {
  try {
    return await request(url, {
      method,
      headers: { 'Content-Type': 'application/json', ...(IS_APPLICATION ? await csrfHeader(timeoutMs) : {}) },
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(timeoutMs),
    });
  } catch (failure) {
    const how = failure.name === 'TimeoutError' ? `within ${timeoutMs / 1000} seconds` : 'this page';
    throw Object.assign(new Error(`the ${SERVER} did not answer ${how}, so the result is unknown`), { isUnanswered: true });
  }
}

/** Spring Security replaces the token at each login, so it is never kept. Other applications offer none. */
async function csrfHeader(timeoutMs) {
  const response = await request('csrf', { signal: AbortSignal.timeout(timeoutMs) });
  const { header, token } = await response.json().catch(() => ({}));
  return header && token ? { [header]: token } : {};
}

/** Asks, and has a person log in where that is needed, but does not wait for it. */
async function ask(url, options) {
  const { authorization } = login;
  const response = await request(url, options);
  if (response.status === 401) {
    login.refused(authorization, false);
  }
  return response;
}

/** A node gets none of the browser's credentials, for which the browser would open its own window. An application may need its cookie. */
async function request(url, { headers = {}, ...options }) {
  const isInClear = wouldExposeLogin(new URL(url, document.baseURI));
  const who = login.authorization === null || isInClear ? {} : { Authorization: login.authorization };
  const own = IS_APPLICATION ? { credentials: 'same-origin', redirect: 'manual' } : { credentials: 'omit' };
  // Spring Security then refuses an expired session without a challenge, for which the browser would open its own window.
  const mark = IS_APPLICATION ? { 'X-Requested-With': 'XMLHttpRequest' } : {};
  const response = await fetch(url, { cache: 'no-store', ...own, headers: { ...headers, ...mark, ...who }, ...options });
  if (response.type === 'opaqueredirect') {
    return new Response(JSON.stringify({ detail: TO_LOGIN_PAGE, reason: 'LOGIN_PAGE' }), { status: 403 });
  }
  // After a 401, the page would ask for a login that it cannot send.
  return response.status === 401 && isInClear ? new Response(JSON.stringify({ detail: IN_CLEAR }), { status: 403 }) : response;
}

/** The rule of the class ClearText. */
function wouldExposeLogin({ protocol, hostname }) {
  return protocol !== 'https:' && !LOOPBACK.test(hostname) && !('insecure' in document.documentElement.dataset);
}
