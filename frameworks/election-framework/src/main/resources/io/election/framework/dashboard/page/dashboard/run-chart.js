import { element } from './elements.js';
import { duration } from './words.js';

const OUTCOMES = { S: 'succeeded', F: 'failed', A: 'abandoned', M: 'missed' };

/** A button with one bar for each of a job's latest runs. The height is the duration, and a mark shows a bad outcome. */
export class RunChart {
  button = element('button', 'chart');
  #drawn = '';

  show({ label, recent = { outcomes: '', durationsMs: [] } }) {
    const drawn = JSON.stringify([label, recent]);
    if (drawn === this.#drawn) {
      return;
    }
    this.#drawn = drawn;
    const outcomes = [...recent.outcomes].map((letter) => OUTCOMES[letter] ?? 'unknown');
    const longest = Math.max(1, ...recent.durationsMs);
    const bars = outcomes.map((outcome, index) => {
      const ms = recent.durationsMs[index];
      const bar = element('span', `run ${outcome}`);
      bar.style.setProperty('--share', String(ms / longest));
      bar.title = ms > 0 ? `${outcome}, ${duration(ms)}` : outcome;
      return bar;
    });
    this.button.replaceChildren(...(bars.length > 0 ? bars : [element('span', 'muted', 'History')]));
    this.button.ariaLabel = `History: ${label}`;
    this.button.ariaDescription = [...new Set(outcomes)].map((kind) => `${outcomes.filter((each) => each === kind).length} ${kind}`).join(', ');
  }
}
