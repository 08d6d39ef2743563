import { write } from './words.js';

/**
 * @param {string} tag
 * @param {string} className
 */
export function element(tag, className, text = '') {
  const made = document.createElement(tag);
  made.className = className;
  write(made, text);
  return made;
}

/** @param {string} selector of an element that index.html has */
export const find = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

/**
 * Sets a text whose lines may break after a separator, so that they rarely have to break inside a word.
 *
 * @param {HTMLElement} place
 * @param {string} text
 */
export function writeBreakable(place, text) {
  write(place, text);
  if (place.childElementCount === 0) {
    const parts = (place.textContent ?? '').split(/(?<=[/_#@]|\D\.)/);
    place.replaceChildren(...parts.flatMap((part) => [part, document.createElement('wbr')]));
  }
}
