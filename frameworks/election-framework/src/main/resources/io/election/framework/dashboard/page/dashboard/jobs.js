import { find } from './elements.js';
import { BulkButtons } from './job-bulk.js';
import { JobFilter } from './job-filter.js';
import { rowsOf } from './job-order.js';
import { JobRow } from './job-row.js';
import { write } from './words.js';

const ROWS_AT_ONCE = 50;
/** A job takes a quarter of a phone's screen, and the locks follow the jobs. */
const FIRST_ON_PHONE = 5;
const STILL_MS = 3_000;

/** The table of jobs. Rows keep their places while a person works in the table or reads the answer to an action. */
export class JobsTable {
  #body = find('#jobs tbody');
  #more = find('#jobs [data-part=more]');
  #filter = new JobFilter(() => this.#showFirst(this.#firstRows()));
  #handlers;
  #bulk;
  /** @type {Map<string, JobRow>} in the order of the table */
  #rows = new Map();
  #limit = this.#firstRows();
  #stillUntil = 0;
  #hasActed = false;
  #latest = { jobs: /** @type {any[]} */ ([]), now: 0, isStale: false };

  /**
   * @param {import('./job-row.js').Handlers} handlers
   * @param {ConstructorParameters<typeof BulkButtons>[0]} onActOnAll
   */
  constructor(handlers, onActOnAll) {
    this.#bulk = new BulkButtons(onActOnAll);
    this.#handlers = handlers;
    for (const type of ['pointermove', 'pointerdown', 'keydown']) {
      this.#body.addEventListener(type, () => (this.#stillUntil = performance.now() + STILL_MS));
    }
    this.#body.addEventListener('click', () => (this.#hasActed = true));
    this.#more.addEventListener('click', () => {
      const before = this.#rows.size;
      this.#showFirst(this.#limit + ROWS_AT_ONCE);
      [...this.#rows.values()][before]?.main.querySelector('button')?.focus();
    });
  }

  /**
   * @param {any[]} jobs the most urgent first
   * @param {number} now by the replica's clock
   * @param {boolean} isStale
   */
  show(jobs, now, isStale) {
    this.#latest = { jobs, now, isStale };
    const isBusy = document.querySelector(this.#hasActed ? 'dialog[open], #answers [data-part=latest] p:not(:empty)' : 'dialog[open]') !== null;
    this.#hasActed &&= isBusy;
    this.#draw(this.#rows.size > 0 && (isBusy || performance.now() < this.#stillUntil));
  }

  #firstRows() {
    return !this.#filter.isSet && matchMedia('(max-width: 40em)').matches ? FIRST_ON_PHONE : ROWS_AT_ONCE;
  }

  #showFirst(limit) {
    this.#limit = limit;
    this.#draw(false);
  }

  #draw(keepsOrder) {
    const { jobs, now, isStale } = this.#latest;
    const found = this.#filter.apply(jobs);
    this.#bulk.show(this.#filter.isSet ? found : [], isStale);
    const { rows, leftOut } = rowsOf(keepsOrder ? [...this.#rows.keys()] : [], jobs, found, this.#limit);
    this.#arrange(rows.map(({ id }) => id));
    rows.forEach((job) => this.#rows.get(job.id)?.show(job, now, isStale));
    this.#more.hidden = leftOut === 0;
    const part = leftOut === 0 ? '' : `${found.length - leftOut} of ${found.length} jobs`;
    write(find('#jobs [data-part=count]'), rows.length === 0 && jobs.length > 0 ? 'No job matches the filter.' : part);
  }

  #arrange(ids) {
    if (JSON.stringify(ids) !== JSON.stringify([...this.#rows.keys()])) {
      const focused = /** @type {HTMLElement | null} */ (document.activeElement);
      this.#rows = new Map(ids.map((id) => [id, this.#rows.get(id) ?? new JobRow(this.#handlers)]));
      this.#body.replaceChildren(...[...this.#rows.values()].flatMap(({ main, notes }) => [main, notes]));
      focused?.focus({ preventScroll: true });
    }
  }
}
