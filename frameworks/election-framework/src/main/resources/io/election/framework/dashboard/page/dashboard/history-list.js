import { merged } from './accounts.js';
import { Causes } from './causes.js';
import { tell } from './story.js';
import { time, write } from './words.js';

const MOST_OBSERVED = 100;
/** A button shows the entries before these. */
const LATEST = 10;

/** Tells what happened, the latest first. */
export class HistoryList {
  #list;
  #source;
  #sightings;
  #causes;
  #accounts = [];
  #nodeId = null;
  /** How much later it is by this node's clock than by the browser's. */
  #aheadMs = 0;
  #stories = [];
  #observed = [];
  #drawn = '';
  #more = document.getElementById('history-more');
  #showsAll = false;

  /**
   * @param sightings what the page sees of members
   * @param historyOf promises a member's events; none if it cannot be asked
   */
  constructor(list, source, sightings, historyOf) {
    this.#list = list;
    this.#source = source;
    this.#sightings = sightings;
    this.#causes = new Causes(historyOf, (nodeId, events) => this.#read({ nodeId, events, isWitness: false }), () => this.update());
    this.#more.addEventListener('click', () => {
      this.#showsAll = !this.#showsAll;
      this.#draw();
    });
  }

  /**
   * Takes one node's events.
   *
   * @param isLive whether the last of them has just happened
   */
  show(events, nodeId, isLive) {
    const latest = Date.parse(events.at(-1)?.at);
    if (isLive || nodeId !== this.#nodeId) {
      // Until something happens, no more is known than that it is not earlier there than at the last event.
      this.#aheadMs = isLive ? latest - Date.now() : Math.max(0, latest - Date.now() || 0);
    }
    this.#nodeId = nodeId;
    this.#source.textContent = `As seen by node ${nodeId}, newest first.`;
    this.#read({ nodeId, events, isWitness: true });
  }

  #read(reading) {
    this.#accounts = merged(this.#accounts, reading);
    this.update();
  }

  /** Adds changes that this page has just observed, each with a tone and a text. */
  add(changes) {
    if (changes.length > 0) {
      this.#observed = [...this.#observed, ...changes.map((change) => ({ ...change, time: Date.now() }))].slice(-MOST_OBSERVED);
      this.update();
    }
    this.refresh();
  }

  /** Gives the entries their date after midnight. */
  refresh() {
    this.#draw();
  }

  unavailable(nodeId) {
    this.#nodeId = nodeId;
    this.#source.textContent = `Node ${nodeId} provides no history. The list shows what this page has observed.`;
    this.update();
  }

  /** Asks the other nodes again, after one of them has come back. */
  renew() {
    this.#causes.renew();
    this.update();
  }

  /** Tells it anew: there is something that it did not know. */
  update() {
    const { stories, wanted } = tell(this.#accounts);
    this.#causes.ask(wanted);
    const seen = [...this.#sightings.all, ...this.#observed].map(({ time: ms, tone, text }) => {
      const order = ms + this.#aheadMs;
      return { at: new Date(order).toISOString(), order, tone, text, term: null, isNoticed: false };
    });
    this.#stories = [...stories, ...seen].sort((a, b) => a.order - b.order);
    this.#draw();
  }

  #draw() {
    const shown = this.#stories.slice(this.#showsAll ? 0 : -LATEST).toReversed();
    const drawn = JSON.stringify([new Date().toDateString(), shown]);
    if (drawn !== this.#drawn) {
      this.#drawn = drawn;
      this.#list.replaceChildren(...shown.map(item));
    }
    this.#more.hidden = this.#stories.length <= LATEST;
    write(this.#more, this.#showsAll ? 'Show fewer' : `Show all ${this.#stories.length}`);
  }
}

function item({ term, at, isNoticed, tone, text }) {
  const element = document.createElement('li');
  element.dataset.tone = tone;
  const when = document.createElement('time');
  when.dateTime = at;
  when.textContent = `${isNoticed ? 'noticed\u00a0at ' : ''}${time(new Date(at)).replace(/ (?=.*,)/g, '\u00a0')}`;
  const words = document.createElement('p');
  write(words, text);
  element.append(when, words);
  if (term !== null) {
    const number = document.createElement('span');
    number.className = 'muted';
    number.textContent = `Term ${term}`;
    words.append(' ', number);
  }
  return element;
}
