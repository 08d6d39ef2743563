// The query of the page's address holds the view, so that a reload or a link shows the same.

/** @param {string} name */
export const fromAddress = (name) => new URLSearchParams(location.search).get(name) ?? '';

/**
 * @param {string} name
 * @param {string} value an empty one removes the parameter
 */
export function toAddress(name, value) {
  const url = new URL(location.href);
  if (value === '') {
    url.searchParams.delete(name);
  } else {
    url.searchParams.set(name, value);
  }
  history.replaceState(null, '', url);
}
