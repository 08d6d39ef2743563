// Shows an application through the replica that served this page.
import { Actions } from './actions.js';
import { ElectionsTable } from './elections-table.js';
import { element, find } from './elements.js';
import { HeldKeysDialog, withTasks } from './held-keys.js';
import { HistoryList } from './history-list.js';
import { accepts, getJson } from './http.js';
import { JobChanges } from './job-changes.js';
import { HistoryDialog } from './job-history.js';
import { ranked, silenceOf, troubleOf } from './job-trouble.js';
import { ZONE } from './job-words.js';
import { JobsTable } from './jobs.js';
import { LoginForm } from './login-form.js';
import { login } from './login.js';
import { Moves } from './moves.js';
import { handOverInWords, moveHint, notesOf, waitInWords, who, whoFirst } from './name-words.js';
import { naturally } from './names.js';
import { PartitionGrids } from './partitions.js';
import { advice, outageOf, problemsInWords } from './problem-words.js';
import { Replicas } from './replicas.js';
import { sentence, shown, time, verb, write } from './words.js';

const ASK_MS = 1_000;
/** A replica waits for a store that is slow, but not for a silent one. */
const TIMEOUT_MS = 15_000;
const MOST_NAMES = 200;
/** With fewer jobs, the other cards are near. */
const LINKED_FROM = 4;
/** Fewer names need no filter. */
const FILTERED_FROM = 21;

/** @type {any} The latest answer. */
let overview = null;
/** @type {Error | null} Why the latest request failed. */
let failure = null;
let asked = 0;
let timer;

const search = /** @type {HTMLInputElement} */ (find('#elections input'));
const actions = new Actions(() => failure !== null, ask);
const jobHistory = new HistoryDialog();
const heldKeys = new HeldKeysDialog();
const jobs = new JobsTable(
  { onAct: (action, job) => actions.onJob(action, job), onHistory: (job) => jobHistory.open(job) },
  (action, all) => actions.onJobs(action, all),
);
const names = new ElectionsTable(
  find('#elections tbody'),
  (row) => actions.release(row, overview.drainTimeoutMs),
  (row) => actions.transfer(row, overview.drainTimeoutMs),
  (row) => actions.abandonUnder(row),
  (row) => heldKeys.open(row, overview.drainTimeoutMs),
);
const replicas = new Replicas();
const grids = new PartitionGrids();
const history = new HistoryList(find('#history'), find('#history-source'), { all: [] }, async () => []);
const moves = new Moves();
const jobChanges = new JobChanges();

async function ask() {
  clearTimeout(timer);
  const request = ++asked;
  const answer = await getJson('overview', TIMEOUT_MS).then(prepared).catch((error) => error);
  if (request !== asked) {
    return;
  }
  timer = setTimeout(() => document.hidden || ask(), ASK_MS);
  if (answer instanceof Error) {
    failure = answer;
  } else {
    failure = null;
    overview = { ...answer, rows: replicas.join(withTasks(answer), performance.now()) };
    history.add([...moves.note(answer.elections.filter(({ onDemand }) => !onDemand), answer.groups), ...jobChanges.note(answer.jobs)]);
  }
  draw();
  if (overview !== null) {
    jobHistory.refresh(overview.jobs);
  }
}

function prepared(answer) {
  const groups = answer.partitions.map(({ name, workers, owners: holders }) => {
    const owners = holders.map((holder) => holder?.name ?? null);
    const slots = [...new Set(owners)].filter(Boolean).sort(naturally).map((owner, slot) => [owner, slot]);
    return { name, workers, slots, owners };
  });
  // A member that knows no leader may only be cut off from it.
  if (answer.members?.length > 0 && answer.elections[0]?.state === 'FREE') {
    answer.elections[0].state = 'UNKNOWN';
  }
  return { members: [], ...answer, groups, jobs: ranked(answer.jobs, Date.parse(answer.now)) };
}

function draw() {
  const [tone, text] = headline();
  write(find('#headline'), text);
  find('#headline').dataset.tone = tone;
  document.title = `${text} – Election`;
  const isStale = failure !== null;
  const age = overview === null ? '' : ` The tables are from ${time(new Date(overview.now))}.`;
  write(find('#caption'), failure !== null ? advice(failure) + age : problemsInWords(overview.problems));
  if (overview === null) {
    return;
  }
  const { application, engine, engineDescription, mayChange, changeHint, historyNote, partitions, retiredJobs = 0 } = overview;
  write(find('#cluster'), `application ${shown(application)}`);
  write(find('#summary'), summary(text));
  write(find('#about'), `Engine ${engine}: ${engineDescription}.`);
  write(find('#read-only'), mayChange ? '' : sentence(changeHint));
  document.body.dataset.readOnly = String(!mayChange);
  find('#jobs').hidden = overview.jobs.length + retiredJobs === 0;
  const retired = `${retiredJobs} cancelled, forgotten or replaced ${verb(retiredJobs, 'job is', 'jobs are')} not listed. `;
  write(find('#jobs [data-part=facts]'), (retiredJobs > 0 ? retired : '') + ZONE);
  find('#jobs').dataset.stale = String(isStale);
  write(find('#jobs [data-part=note]'), historyNote ? sentence(historyNote) : '');
  jobs.show(overview.jobs, Date.parse(overview.now), isStale);
  grids.show(overview.groups, isStale, partitions.flatMap(({ name, problem }) => (problem ? `${shown(name)}: ${problem}.` : [])).join(' '));
  drawNames(isStale);
  drawMembers(isStale);
  drawLinks();
}

/** Many jobs push the other cards far down. */
function drawLinks() {
  const links = /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll('#sections a'));
  links.forEach((link) => (link.hidden = find(link.hash).hidden));
  write(links[0], find('#elections-title').textContent);
  find('#sections').hidden = overview.jobs.length < LINKED_FROM;
}

const hasExpired = (error) => error.reason === 'LOGIN_PAGE';

/** The elections whose leaders drain. */
const handOvers = () => overview.rows.filter(({ handOver }) => handOver);

function headline() {
  if (failure !== null) {
    const isUnreached = ['TypeError', 'TimeoutError'].includes(failure.name);
    return ['bad', login.missing ?? (hasExpired(failure) ? 'Your session has ended' : isUnreached ? 'This page cannot reach the replica' : 'The overview cannot be read')];
  }
  const outage = outageOf(overview.problems);
  const leaders = outage === null ? leadership() : ['bad', outage];
  const concerns = [leaders, troubleOf(overview.jobs), silenceOf(overview.jobs)].flatMap((part) => (part && part[0] !== 'good' ? [part] : []));
  if (concerns.length === 0) {
    return overview.problems.length > 0 ? ['bad', 'The overview is incomplete'] : leaders;
  }
  return [concerns.some(([tone]) => tone === 'bad') ? 'bad' : 'wait', concerns.map(([, text]) => text).join(' · ')];
}

/** @param {string} said by the headline */
function summary(said) {
  const { replica, engine, members, jobs: all } = overview;
  const [, leaders] = leadership();
  const recovered = all.filter(({ hasRecovered }) => hasRecovered).length;
  const facts = [
    !said.includes(leaders) && leaders,
    handOvers().length > 0 && waitInWords(handOvers()[0], overview.drainTimeoutMs),
    recovered > 0 && `${recovered} ${verb(recovered, 'job', 'jobs')} recovered from a recent failure`,
    members.length > 0 && `${members.filter(({ reachable }) => reachable).length} of ${members.length} members answer`,
  ];
  return [...(failure === null ? facts.filter(Boolean) : []), `You ${failure === null ? 'see' : 'last saw'} ${members.length > 0 ? who(replica) : `replica ${shown(replica)}`}`, `engine ${engine}`].join(' · ');
}

function leadership() {
  const [handing, ...others] = handOvers();
  if (handing) {
    return ['wait', `${handOverInWords(handing, overview.application)}${others.length > 0 ? `, and ${others.length} more` : ''}`];
  }
  const { holder, state, inUse } = overview.elections[0] ?? {};
  if (inUse === false) {
    return headlineOfNames(overview.elections.slice(1).filter(({ onDemand }) => !onDemand));
  }
  if (holder) {
    return ['good', `${whoFirst(holder.name)} leads`];
  }
  return state === 'FREE' ? ['wait', `Nobody leads ${shown(overview.application)}`] : ['bad', 'The leader is unknown'];
}

function headlineOfNames(elections) {
  const [free, ...others] = elections.filter(({ state }) => state === 'FREE');
  if (free) {
    return ['wait', `Nobody leads ${shown(free.name)}${others.length > 0 ? ` and ${others.length} more` : ''}`];
  }
  if ([overview.elections[0], ...elections].some(({ state }) => state === 'UNKNOWN')) {
    return ['bad', 'A leader is unknown'];
  }
  if (elections.length === 0 && overview.groups.length === 0) {
    return ['good', 'Nothing needs attention'];
  }
  if (elections.length === 0) {
    return overview.groups.some(({ owners }) => owners.includes(null)) ? ['wait', 'A partition has no owner'] : ['good', 'Every partition has an owner'];
  }
  return ['good', elections.length === 1 ? `${whoFirst(elections[0].holder.name)} leads ${shown(elections[0].name)}` : 'Every election has a leader'];
}

/** @param {boolean} isStale */
function drawNames(isStale) {
  const elections = overview.rows.filter(({ inUse, onDemand, holder }) => inUse !== false || onDemand || holder);
  const found = elections.filter(({ name }) => name.startsWith(search.value)).sort((one, other) => naturally(one.name, other.name));
  const rows = found.slice(0, MOST_NAMES).map((row) => ({ ...row, notes: notesOf(row, overview.drainTimeoutMs) }));
  names.show(rows, isStale);
  write(find('#elections [data-part=state]'), overview.mayChange && !isStale ? moveHint(rows, overview.engine) : '');
  const locks = elections.filter(({ onDemand }) => onDemand).length;
  write(find('#elections-title'), locks === 0 ? 'Elections' : locks < elections.length ? 'Elections and locks' : 'Locks');
  find('#elections').hidden = elections.length === 0;
  find('#elections').dataset.stale = String(isStale);
  search.hidden = elections.length < FILTERED_FROM && search.value === '';
  const part = rows.length < elections.length ? `${rows.length} of ` : '';
  write(find('#elections [data-part=count]'), `${part}${elections.length} ${verb(elections.length, 'name', 'names')}`);
}

/** @param {boolean} isStale */
function drawMembers(isStale) {
  const rows = overview.members.map(({ id, address, self, reachable }) => {
    const role = overview.elections[0]?.holder?.name === String(id) ? 'Leads' : 'Answers';
    const [tone, text] = isStale ? ['plain', 'Unknown'] : reachable ? ['good', role] : ['bad', 'No answer'];
    const state = element('td', 'state', text);
    state.dataset.tone = tone;
    const row = element('tr', '');
    row.append(element('th', '', `Node ${id}${self ? ' (this replica)' : ''}`), state, element('td', '', address));
    return row;
  });
  find('#embedded').hidden = rows.length === 0;
  const body = find('#embedded tbody');
  if (body.textContent !== rows.map(({ textContent }) => textContent).join('')) {
    body.replaceChildren(...rows);
  }
}

write(find('#headline'), 'Asking the replica…');
write(find('#history-source'), 'Changes that this page has seen, newest first.');
// The login also reports each refusal, and a request at once would be refused again.
login.connect(new LoginForm(find('#login-dialog')), find('#login'), () => {}, (authorization) => accepts('login', authorization));
// Where reading needs a login, the browser may have a session already.
accepts('login', null).then(async (isOpen) => isOpen === false && (await accepts('overview', null)) && login.offer());
search.addEventListener('input', draw);
document.addEventListener('visibilitychange', () => document.hidden || ask());
ask();
