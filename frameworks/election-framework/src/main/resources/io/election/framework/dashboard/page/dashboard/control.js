import { askForMember, confirm } from './dialogs.js';
import { add, renewed, steering } from './steering.js';
import { sentence, write } from './words.js';

/** What is done stays to be read for so long. */
const OUTCOME_MS = 20_000;

/** One member, the leader or whom a person has chosen, and what can be done with it and the others. */
export class Control {
  #place;
  #buttons;
  #questions;
  #base;
  #onAct;
  #onRemoved;
  #shown = null;
  /** Whom a person has chosen; null before that. */
  #chosen = null;
  #view = null;
  #actions = [];
  #busy = false;
  /** What the running action is doing, in words; null if none runs. */
  #doing = null;
  #watch = null;
  #awaited = null;
  #saidAt = 0;

  /**
   * @param place its elements are known by data-part
   * @param questions the dialogs: confirm and add
   * @param base where a member can be asked, by its id
   * @param onAct called before and after something is done
   * @param onRemoved called with the id of a removed member, and the new list
   */
  constructor(place, { questions, base, onAct, onRemoved }) {
    this.#place = place;
    this.#questions = questions;
    this.#base = base;
    this.#onAct = onAct;
    this.#onRemoved = onRemoved;
    this.#buttons = [...place.querySelectorAll('[data-action]')];
    this.#buttons.forEach((button, index) => button.addEventListener('click', () => this.#act(this.#actions[index])));
    this.#part('add').addEventListener('click', () => this.#add());
  }

  get shown() {
    return this.#shown;
  }

  choose(id) {
    this.#chosen = id;
    this.#awaited = null;
    this.#say('plain', this.#doing ?? '');
  }

  /** Shows the leader as long as nobody is chosen. */
  update(present) {
    this.#view = present;
    this.#watch?.(present);
    const member =
      [this.#chosen, present.leader?.id, this.#shown].map((id) => present.members.find((other) => other.id === id)).find(Boolean) ?? present.members[0];
    this.#shown = member?.id ?? null;
    this.#place.hidden = this.#shown === null;
    const news = this.#awaited?.(present) ?? null;
    if (news !== null) {
      this.#awaited = null;
      this.#say('good', news);
    } else if (this.#awaited === null && !this.#busy && present.at - this.#saidAt > OUTCOME_MS) {
      this.#say('plain', '');
    }
    if (member !== undefined) {
      this.#draw(member);
    }
  }

  #draw(member) {
    const { id, address, impediment } = member;
    write(this.#part('name'), `Node ${id}`);
    const link = this.#part('address');
    write(link, address);
    if (link.href !== String(this.#base(id))) {
      link.href = this.#base(id);
    }
    this.#actions = steering(member, this.#view, this.#base);
    this.#actions.forEach(({ label, refusal }, index) => {
      const button = this.#buttons[index];
      write(button, label);
      button.setAttribute('aria-label', `${label}: node ${id}`);
      button.setAttribute('aria-disabled', refusal !== null);
    });
    this.#part('add').setAttribute('aria-disabled', add(null, this.#view, this.#base).refusal !== null);
    const refusals = [...new Set(this.#actions.map(({ refusal }) => refusal).filter(Boolean))];
    const effect = member.impedimentKind === 'NO_STABLE_LEADER' ? 'has no stable leader' : 'takes no part in elections';
    const state =
      impediment !== null
        ? `It ${effect}: ${impediment}`
        : refusals.map(sentence).join(' ') || 'Choose another node in the ring or in the table.';
    write(this.#part('state'), this.#part('outcome').textContent === '' ? state : '');
  }

  async #add() {
    const { refusal } = add(null, this.#view, this.#base);
    const member = refusal === null ? await askForMember(this.#questions.add, this.#view) : null;
    if (refusal !== null || member !== null) {
      await this.#act(add(member, this.#view, this.#base));
    }
  }

  async #act(action) {
    const { label, refusal, question } = action;
    if (this.#busy) {
      this.#say('plain', this.#doing === null ? '' : `${this.#doing} “${label}” must wait for that.`);
      return;
    }
    if (refusal !== null) {
      this.#say('plain', `“${label}” is not possible: ${refusal}.`);
      return;
    }
    this.#busy = true;
    this.#onAct();
    try {
      if (question === null || (await confirm(this.#questions.confirm, question))) {
        const { doing, run, until, waiting } = renewed(action, this.#view, this.#base);
        this.#doing = doing;
        this.#say('plain', doing);
        const text = await run((test) => this.#when(test), this.#onRemoved);
        this.#awaited = until;
        this.#say(until === null ? 'good' : 'plain', until === null ? text : (waiting ?? doing));
      }
    } catch (failure) {
      this.#say('bad', failure.message);
    } finally {
      this.#busy = false;
      this.#doing = null;
      this.#watch = null;
      this.#onAct();
    }
  }

  #when(test) {
    return new Promise((resolve) => {
      this.#watch = (present) => {
        const result = test(present);
        if (result !== null) {
          resolve(result);
        }
      };
    });
  }

  #say(tone, text) {
    const outcome = this.#part('outcome');
    outcome.dataset.tone = tone;
    this.#saidAt = performance.now();
    write(outcome, text);
  }

  #part(name) {
    return this.#place.querySelector(`[data-part=${name}]`);
  }
}
