// Says why the page of an application shows too little.
import { sentence } from './words.js';

/**
 * Returns the overview's problems as sentences. One outage causes several, and is told once.
 *
 * @param {string[]} problems such as "the job store fails: CAUSE"
 */
export function problemsInWords(problems) {
  /** @type {Map<string, string[]>} */
  const effects = new Map();
  for (const problem of problems) {
    const [, effect = problem, cause = ''] = /^(.*?)(: .*)$/s.exec(problem) ?? [];
    effects.set(cause, [...(effects.get(cause) ?? []), effect]);
  }
  return [...effects].flatMap(([cause, all]) => (cause === '' ? all : all.join(', and ') + cause)).map(sentence).join(' ');
}

/**
 * Returns a headline such as "The database does not answer", if a problem says so.
 *
 * @param {string[]} problems
 */
export function outageOf(problems) {
  const silence = problems.map((problem) => /^[^:]*: ([^:]* does not answer)(?::|$)/.exec(problem)?.[1]).find(Boolean);
  return silence?.replace(/^the /, 'The ') ?? null;
}

/** @param {Error} error of a request for the overview */
export function advice(error) {
  if ('status' in error) {
    return error.status === 401 ? 'Log in above. If the application has its own login page, reload this one.' : sentence(error.message);
  }
  return error.name === 'TimeoutError' ? 'The replica takes too long to answer. The page keeps asking.' : 'The page keeps asking. If your login has expired, reload it.';
}
