/** How numbers and lists are put into words. */

export const node = (id) => `node ${id}`;

/** "node 3", "nodes 3 and 4", "nodes 3, 4 and 5". */
export function nodes(ids) {
  if (ids.length === 1) {
    return node(ids[0]);
  }
  return `nodes ${ids.slice(0, -1).join(', ')} and ${ids.at(-1)}`;
}

export const sentence = (text) => text.charAt(0).toUpperCase() + text.slice(1) + (/[.?!”]$/.test(text) ? '' : '.');

/** The verb's form for so many subjects: `verb(1, 'answers', 'answer')`. */
export const verb = (count, one, many) => (count === 1 ? one : many);

/** "412 ms", "1.3 s", "34 s", "5 min", "7 h", "3 d". A no-break space keeps the unit with its number. */
export function duration(ms) {
  if (ms < 1000) {
    return `${Math.max(0, Math.round(ms))}\u00a0ms`;
  }
  if (ms < 60_000) {
    return `${(ms / 1000).toFixed(ms < 10_000 ? 1 : 0)}\u00a0s`;
  }
  const hours = ms / 3_600_000;
  if (hours < 2) {
    return `${Math.round(ms / 60_000)}\u00a0min`;
  }
  return hours < 48 ? `${Math.round(hours)}\u00a0h` : `${Math.round(hours / 24)}\u00a0d`;
}

const UNSEEN = /^["\x20]|\x20$|(?!\x20)[\p{Cc}\p{Cf}\p{Cs}\p{Z}\u2800\p{Default_Ignorable_Code_Point}]/u;
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

const escaped = (text) => text.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** The name of an election or a holder. One that looks like another is a JSON string in ASCII, as in the logs. */
export function shown(name) {
  return !UNSEEN.test(name) && name === name.normalize('NFC') ? name : JSON.stringify(name).replace(/[^ -~]/g, escaped);
}

/**
 * Sets the text of an element. Control and format characters are escaped, so that no node or client can reorder or
 * hide text. Unchanged text is left alone: it stays selected, and screen readers do not repeat it.
 */
export function write(element, text) {
  const printable = String(text).replace(UNPRINTABLE, escaped);
  if (element.textContent !== printable) {
    element.textContent = printable;
  }
}
