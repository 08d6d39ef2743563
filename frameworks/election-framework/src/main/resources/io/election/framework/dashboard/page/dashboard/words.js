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

/** Each unit with its seconds, and the count from which the next smaller unit is left out. */
const UNITS = [['d', 86_400, 10], ['h', 3_600, 24], ['min', 60, 10], ['s', 1, 0]];

/** "412 ms", "1.3 s", "34 s", "1 min 30 s", "25 min", "7 h 5 min", "3 d". A no-break space keeps the unit with its number. */
export function duration(ms) {
  if (ms < 999.5) {
    return `${Math.max(0, Math.round(ms))}\u00a0ms`;
  }
  if (ms < 9_950) {
    return `${(ms / 1000).toFixed(1)}\u00a0s`;
  }
  const seconds = Math.round(ms / 1000);
  const index = UNITS.findIndex(([, length]) => !(seconds < length));
  const [unit, length, coarseFrom] = UNITS[index];
  const count = Math.floor(seconds / length);
  const rest = count < coarseFrom ? Math.floor((seconds % length) / UNITS[index + 1][1]) : 0;
  return `${count}\u00a0${unit}${rest > 0 ? ` ${rest}\u00a0${UNITS[index + 1][0]}` : ''}`;
}

const TIME = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' });
const DAY = new Intl.DateTimeFormat(undefined, { month: 'short', day: 'numeric' });
const DAY_OF_YEAR = new Intl.DateTimeFormat(undefined, { year: 'numeric', month: 'short', day: 'numeric' });

/** A time in the browser's zone. It has its date unless that is today, and its year unless that is this year. */
export function time(date, now = new Date()) {
  if (date.toDateString() === now.toDateString()) {
    return TIME.format(date);
  }
  return `${(date.getFullYear() === now.getFullYear() ? DAY : DAY_OF_YEAR).format(date)}, ${TIME.format(date)}`;
}

/** The invisible characters that change how their neighbours are drawn, so that a reader sees them. */
const SHAPING = [
  // A non-joiner between two Arabic letters, unless the first never joins the next one anyway.
  String.raw`(?<=(?=\p{L})(?![\u0621-\u0625\u0627\u0629\u062f-\u0632\u0648\u0671-\u0677\u0688-\u0699\u06c0\u06c3-\u06cb\u06cd\u06cf\u06d2-\u06d5])\p{sc=Arabic}\p{Mn}*)\u200c(?=(?=\p{L})\p{sc=Arabic})`,
  // A joiner or non-joiner between the virama of an Indic script and a letter.
  String.raw`(?<=[\u094d\u09cd\u0a4d\u0acd\u0b4d\u0bcd\u0c4d\u0ccd\u0d4d\u0dca])[\u200c\u200d](?=\p{L})(?![\0-\u08ff])`,
  // A joiner between two emoji, and the selector that turns a symbol into an emoji.
  String.raw`(?<=\p{Extended_Pictographic}[\ufe0f\p{Emoji_Modifier}]?)\u200d(?=\p{Extended_Pictographic})`,
  String.raw`(?<=(?!\p{Emoji_Presentation})\p{Extended_Pictographic})\ufe0f|(?<=[\d#*])\ufe0f(?=\u20e3)`,
].join('|');
/** A browser draws several spaces as one. */
const UNSEEN = new RegExp(String.raw`(?!(?<!\x20)\x20|${SHAPING})[\p{Cc}\p{Cf}\p{Cs}\p{Z}\u2800\p{Default_Ignorable_Code_Point}]`, 'gu');
const UNPRINTABLE = new RegExp(String.raw`(?!${SHAPING})[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]`, 'gu');

const escaped = (text) => text.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** The name of an election or a holder. One that looks like another is a JSON string that escapes what can deceive. */
export function shown(name) {
  if (name !== name.normalize('NFC')) {
    return JSON.stringify(name).replace(/[^ -~]/g, escaped);
  }
  return /^[" ]| $/.test(name) || name.search(UNSEEN) >= 0 ? JSON.stringify(name).replace(UNSEEN, escaped) : name;
}

/** A text in which no control or format character can reorder or hide anything. */
export const printable = (text) => String(text).replace(UNPRINTABLE, escaped);

/** Sets the printable text of an element. Unchanged text is left alone: it stays selected, and screen readers do not repeat it. */
export function write(element, text) {
  const safe = printable(text);
  if (element.textContent !== safe) {
    element.textContent = safe;
  }
}
