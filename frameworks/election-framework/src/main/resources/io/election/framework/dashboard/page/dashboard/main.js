import { Cluster } from './cluster.js';
import { Connections } from './connections.js';
import { Control } from './control.js';
import { Elections } from './elections.js';
import { Feed, loadHistory } from './feed.js';
import { Heartbeats } from './heartbeats.js';
import { HistoryList } from './history-list.js';
import { anyAccepts } from './http.js';
import { LoginForm } from './login-form.js';
import { login } from './login.js';
import { Members } from './members.js';
import { Motion } from './motion.js';
import { Notices } from './notices.js';
import { Page } from './page.js';
import { Replay } from './replay.js';
import { Ring } from './ring.js';
import { Sightings } from './sightings.js';

const ASK_MS = 250;
/** While nobody leads, so that votes are seen as they are given. */
const ASK_OFTEN_MS = 100;
const DRAW_MS = 250;
const HEARTBEATS_MS = 1_000;
/** A page that was hidden or cut off waits for answers before it calls anybody silent. */
const CATCH_UP_MS = 500;

const at = (id) => document.getElementById(id);
const cluster = new Cluster();
const heartbeats = new Heartbeats();
const sightings = new Sightings();
const ring = new Ring(at('ring'), new Motion(at('motion')), choose);
const members = new Members(at('rows'), choose);
const history = new HistoryList(at('history'), at('history-source'), sightings, historyOf);
const notices = new Notices(at('notices'));
/** The leader whose answer was missing when a follower became the source of the history; else null. */
let lateLeader = null;
const page = new Page();
let present = cluster.view(performance.now());
let moment = present;
let drawnFrom = 0;
/** Why a node does not answer this page, in its words; null if it does. */
let refusal = null;

const replay = new Replay({ send: (kind, from, to) => ring.send(kind, from, to), onScene: draw });

const connections = new Connections({
  intervalMs: () => (present.leader === null ? ASK_OFTEN_MS : ASK_MS),
  onStatus: (told, when) => {
    // The page only shows the lease, so it includes one that a crash notification could end.
    const status = { ...told, leaseRemainingMs: told.ownLeaseMs ?? told.leaseRemainingMs };
    if (!document.hidden && cluster.isCutOff(when)) {
      catchUp();
    }
    cluster.answered(status, when);
    draw();
    if (status.isLeader) {
      ring.lease(status.nodeId, status.leaseRemainingMs, present.longestLeaseMs);
    }
  },
  onSilence: (id, failure) => {
    refusal = failure.isRefusal ? failure.message : null;
    if (id !== null) {
      cluster.silent(id, failure instanceof TypeError, refusal); // Fetch throws that type if the connection fails.
    }
    draw();
  },
});

const feed = new Feed({
  members: () => present.members.map(({ id }) => id),
  onEvents: (events, nodeId, isLive) => {
    history.show(events, nodeId, isLive);
    connections.hurry();
  },
  onUnavailable: (nodeId) => history.unavailable(nodeId),
});

const control = new Control(at('control'), {
  questions: { confirm: at('confirm'), add: at('add-dialog') },
  base: baseOf,
  onAct: () => {
    replay.stop();
    connections.hurry();
    draw();
  },
  onRemoved: (id, list) => cluster.removed(id, list),
});

const elections = new Elections(at('elections'), at('confirm'), baseOf, (moves) => history.add(moves));

login.connect(
  new LoginForm(at('login-dialog')),
  at('login'),
  () => {
    connections.hurry();
    draw();
  },
  acceptsLogin,
  otherPage,
);
acceptsLogin(null).then((isOpen) => isOpen === false && login.offer());

/** Asks each node that answers or refuses, and the one that served this page unless it is known to be gone. */
function acceptsLogin(authorization) {
  const asked = present.members.filter(({ sight, refusal }) => sight === 'direct' || refusal !== null).map(({ id }) => baseOf(id));
  const bases = asked.length > 0 && connections.servedBy !== null ? asked : [document.baseURI, ...asked];
  return anyAccepts(bases.map((base) => new URL('election/login', base)), authorization);
}

function otherPage() {
  const other = present.members.find(({ id, sight }) => sight === 'direct' && id !== connections.servedBy);
  return other && baseOf(other.id);
}

function baseOf(id) {
  return connections.base(id, present.members.find((member) => member.id === id).address);
}

async function historyOf(id) {
  const member = present.members.find((candidate) => candidate.id === id);
  return member?.sight === 'direct' ? loadHistory(baseOf(id)) : [];
}

function choose(id) {
  control.choose(id);
  draw();
}

function draw() {
  const now = performance.now();
  if (document.hidden || now < drawnFrom) {
    return;
  }
  present = cluster.view(now);
  connections.keepTo(present.members);
  if (sightings.note(present)) {
    history.renew();
  }
  moment = replay.momentOf(present);
  control.update(present);
  ring.update(moment, control.shown);
  members.update(present, control.shown);
  elections.update(present);
  history.refresh();
  page.update(present, moment, replay, login.missing);
  listen();
  notices.update(present, {
    servedBy: connections.servedBy,
    historyOf: feed.nodeId,
    base: baseOf,
    refusal: present.answering === 0 && present.outsider === null && login.missing === null ? refusal : null,
  });
}

/** Takes the history from the node that served this page; when that falls silent, from the leader or any other. */
function listen() {
  const direct = present.members.filter(({ sight }) => sight === 'direct').map(({ id }) => id);
  const isLeaderBack = direct.includes(lateLeader) && present.leader?.id === lateLeader;
  // Behind a proxy, the page's address can come to lead to another node.
  const isHeard = direct.includes(feed.nodeId) && feed.base.href === baseOf(feed.nodeId).href;
  if (direct.length === 0 || (isHeard && !isLeaderBack)) {
    return;
  }
  const next = [connections.servedBy, present.leader?.id].find((id) => direct.includes(id)) ?? direct[0];
  lateLeader = next === connections.servedBy ? null : present.members.find(({ id }) => id === next).follows;
  feed.follow(next, baseOf(next));
}

function catchUp() {
  drawnFrom = performance.now() + CATCH_UP_MS;
  replay.forget();
  connections.hurry();
  feed.reconnect();
}

function beat() {
  if (!document.hidden) {
    heartbeats.heard(moment).forEach((id) => ring.send('heartbeat', moment.leader.id, id));
  }
}

at('replay').addEventListener('click', () => {
  if (replay.playing) {
    replay.stop();
  } else {
    replay.play(present);
  }
  draw();
});
document.addEventListener('visibilitychange', () => {
  if (!document.hidden) {
    catchUp();
  }
});
setInterval(draw, DRAW_MS);
setInterval(beat, HEARTBEATS_MS);
draw();
