import { look } from './roles.js';
import { duration, node, write } from './words.js';

const JUST_NOW_MS = 1_000;

/** The members as a table: the ring in words. */
export class Members {
  #body;
  #onChoose;
  #rows = new Map();

  /** @param onChoose called with the id of a member that is clicked */
  constructor(body, onChoose) {
    this.#body = body;
    this.#onChoose = onChoose;
  }

  update({ members, at }, chosen) {
    if (members.map(({ id }) => id).join() !== [...this.#rows.keys()].join()) {
      this.#rows = new Map(members.map(({ id }) => [id, this.#row(id)]));
      this.#body.replaceChildren(...this.#rows.values());
    }
    for (const member of members) {
      const row = this.#rows.get(member.id);
      const { kind, name } = look(member);
      row.dataset.kind = kind;
      row.dataset.chosen = member.id === chosen;
      const vote = member.term === null ? '–' : member.votedFor === null ? 'nobody' : node(member.votedFor);
      [name, member.term ?? '–', vote, lease(member), lastHeard(member, at)].forEach((text, index) => write(row.cells[index + 1], text));
    }
  }

  #row(id) {
    const row = document.createElement('tr');
    row.dataset.id = id;
    const head = document.createElement('th');
    head.scope = 'row';
    head.textContent = `Node ${id}`;
    row.append(head, ...Array.from({ length: 5 }, () => document.createElement('td')));
    // A title stands before its value where the table has no head.
    ['Term', 'Vote', 'Lease', 'Last heard'].forEach((title, index) => (row.cells[index + 2].dataset.title = title));
    row.addEventListener('click', () => this.#onChoose(id));
    return row;
  }
}

function lease({ leads, sight, leaseMs }) {
  if (!leads || sight !== 'direct') {
    return '–';
  }
  return leaseMs < 100 ? '<\u00a00.1\u00a0s' : `${(leaseMs / 1000).toFixed(1)}\u00a0s`;
}

/** When this page last heard the member, or which other node hears it. */
function lastHeard(member, now) {
  if (member.sight === 'silent') {
    // The member may have answered others until just before this page asked it.
    return member.silentForMs === null ? '–' : `${duration(Math.max(JUST_NOW_MS, member.silentForMs))} ago`;
  }
  if (member.sight === 'direct') {
    return 'just now';
  }
  const by = `by node ${member.reporter}`;
  if (member.heardAt === null) {
    return `recently ${by}`;
  }
  const ago = now - member.heardAt;
  return `${ago < JUST_NOW_MS ? 'just now' : `${duration(ago)} ago`} ${by}`;
}
