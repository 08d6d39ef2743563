const LINE = 17;
const LABEL_WIDTH = 136;
const LARGEST = 46;
/** Between a member's rim and its label, and from the outermost thing to the edge. */
const GAP = 22;
/** Between the rims of two members, at least: their leases are drawn there. */
const APART = 28;
const NARROW = 620;

/** Where the members stand in so much room, in CSS pixels: the SVG is as large as its viewBox, so that text stays readable. */
export function layout(width, height, count) {
  const narrow = width < NARROW;
  const lines = !narrow ? 3 : height < 60 * count ? 1 : 2;
  const most = Math.max(16, Math.min(LARGEST, height / 10, width / (count * (narrow ? 2.1 : 1.6))));
  const start = count === 2 ? Math.PI : -Math.PI / 2;
  const points = Array.from({ length: count }, (_, index) => {
    const angle = start + (2 * Math.PI * index) / count;
    const [across, down] = count === 1 ? [0, 0] : [Math.cos(angle), Math.sin(angle)];
    return { across, down, side: sideOf(across, down, narrow) };
  });
  const beside = narrow ? LABEL_WIDTH / 2 : most + GAP + LABEL_WIDTH;
  const room = (side) => most + GAP + (points.some((point) => point.side === side) ? lines * LINE : 0);
  const [above, below] = [room('above'), room('below')];
  const [x, y] = [spread(points.map(({ across }) => across)), spread(points.map(({ down }) => down))];
  const fit = { x: Math.max(0, width - 2 * beside) / (x.length || 1), y: Math.max(0, height - above - below) / (y.length || 1) };
  const scale = { x: narrow ? fit.x : Math.min(fit.x, fit.y * 1.6), y: Math.min(fit.y, fit.x * 1.3) };
  const places = points.map(({ across, down, side }) => ({
    x: width / 2 + (across - x.middle) * scale.x,
    y: (above + height - below) / 2 + (down - y.middle) * scale.y,
    side,
  }));
  const radius = Math.min(most, (nearest(places) - APART) / 2);
  return { width, height, radius, places, lines };
}

/** The distance of the two that stand closest. */
function nearest(places) {
  const between = places.flatMap((a, index) => places.slice(index + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y)));
  return Math.min(Infinity, ...between);
}

function spread(values) {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return { length: most - least, middle: (most + least) / 2 };
}

/** Labels stand outside of the ring, where no message travels. */
function sideOf(across, down, narrow) {
  if (!narrow && Math.abs(across) > 0.3) {
    return across > 0 ? 'right' : 'left';
  }
  return down < -0.01 ? 'above' : 'below';
}

/** The origin and the anchor of a label of so many lines. */
export function label(side, radius, lines) {
  const height = (lines - 1) * LINE;
  switch (side) {
    case 'right':
      return { x: radius + GAP, y: 5 - height / 2, anchor: 'start' };
    case 'left':
      return { x: -radius - GAP, y: 5 - height / 2, anchor: 'end' };
    case 'above':
      return { x: 0, y: -radius - GAP + 2 - height, anchor: 'middle' };
    default:
      return { x: 0, y: radius + GAP + 10, anchor: 'middle' };
  }
}

export const lineAt = (index) => index * LINE;

/** The points on the rims of two members between which a message travels. */
export function rims(from, to, radius) {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const step = { x: ((to.x - from.x) / length) * radius, y: ((to.y - from.y) / length) * radius };
  return [
    { x: from.x + step.x, y: from.y + step.y },
    { x: to.x - step.x, y: to.y - step.y },
  ];
}
