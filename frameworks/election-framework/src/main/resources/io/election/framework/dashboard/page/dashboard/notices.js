import { nodes, sentence, verb, write } from './words.js';

/** Shows the nodes' warnings and what is unusual about this page's connections, below everything, where it moves nothing. */
export class Notices {
  #place;
  #shown = null;

  constructor(place) {
    this.#place = place;
  }

  /**
   * @param servedBy the node that served this page, or null
   * @param historyOf the node whose history is shown, or null
   * @param base where a member is asked, by its id
   * @param refusal why no node tells this page anything, in words; null if that is not so
   */
  update(view, { servedBy, historyOf, base, refusal }) {
    const served = view.members.find(({ id }) => id === servedBy);
    const notice =
      (refusal === null ? null : { text: sentence(refusal) }) ??
      refusingMembers(view) ??
      lostServer(view, served, historyOf, base) ??
      stranger(view, servedBy, base) ??
      risk(view) ??
      unreachedMembers(view, served);
    const key = notice && `${notice.text} ${notice.link?.href}`;
    if (key !== this.#shown) {
      this.#shown = key;
      this.#place.replaceChildren(...(notice === null ? [] : draw(notice)));
    }
  }
}

function refusingMembers({ members }) {
  const refusing = members.filter(({ refusal }) => refusal !== null);
  if (refusing.length === 0 || !members.some(({ sight }) => sight === 'direct')) {
    return null;
  }
  const who = `${nodes(refusing.map(({ id }) => id))} ${verb(refusing.length, 'refuses', 'refuse')}`;
  return { text: sentence(`${who} this page, so it uses the others: ${refusing[0].refusal}`) };
}

function lostServer(view, served, historyOf, base) {
  const next = view.members.find(({ id, sight }) => sight === 'direct' && id === historyOf);
  return served?.sight !== 'silent' || next === undefined
    ? null
    : {
        text: `Node ${served.id}, which served this page, does not answer. The page now uses node ${next.id} and the others.`,
        link: { href: base(next.id), text: `Open it from node ${next.id}` },
      };
}

function stranger({ strangers, members }, servedBy, base) {
  const member = members.find(({ sight }) => sight === 'direct') ?? members[0];
  return strangers.includes(servedBy)
    ? {
        text: `Node ${servedBy}, which served this page, is not a member of this cluster.`,
        link: member && { href: base(member.id), text: `Open the page of node ${member.id}` },
      }
    : null;
}

function risk({ members }) {
  const [warning] = members.flatMap(({ warnings = [] }) => warnings);
  return warning === undefined ? null : { text: sentence(warning) };
}

function unreachedMembers(view, served) {
  const reported = view.members.filter(({ sight }) => sight === 'reported');
  const others = view.members.filter((member) => member !== served);
  if (served?.sight !== 'direct' || reported.length === 0 || others.some(({ sight }) => sight === 'direct')) {
    return null;
  }
  return {
    text: `This browser reaches node ${served.id} only. The others are shown as it sees them.`,
    link:
      served.address === location.host
        ? undefined
        : { href: `${location.protocol}//${served.address}/`, text: `Try ${served.address}, its address in the cluster` },
  };
}

function draw({ text, link }) {
  const words = document.createElement('span');
  write(words, text);
  if (!link) {
    return [words];
  }
  const anchor = document.createElement('a');
  anchor.href = link.href;
  write(anchor, link.text);
  return [words, ' ', anchor];
}
