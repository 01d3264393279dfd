// The members on a ring, with the connections between them.
import { html, nothing, svg } from 'lit';
import { count, millis } from '../core/format.js';
/** @import { Member, Status } from '../core/cluster.js' */

const WIDTH = 440;
const HEIGHT = 330;
const RADIUS = 30;

/** What a member is doing, in a word. @param {Member} member */
export function conditionOf({ reachable, role, status }) {
  if (!reachable) return { text: 'unreachable', style: 'critical' };
  if (!status) return { text: 'no status', style: 'warning' };
  if (status.state !== 'serving') return { text: status.state, style: 'warning' };
  if (!status.ready) return { text: 'not ready', style: 'warning' };
  return status.role === 'leader' ? { text: 'leader', style: 'accent' } : { text: role === 'learner' ? role : status.role, style: 'ok' };
}

/** @param {Member} from @param {Member} to */
const roundTrip = (from, to) => from.status?.round_trips.find((trip) => trip.member_id === to.member_id)?.millis;

/** @param {Status} status */
export function diagram({ members, leader }) {
  const ring = members.map((member, i) => {
    const angle = (2 * Math.PI * i) / members.length + (members.length === 2 ? Math.PI / 2 : 0);
    return { member, x: Math.sin(angle), y: -Math.cos(angle) };
  });
  const middle = (Math.min(...ring.map(({ y }) => y)) + Math.max(...ring.map(({ y }) => y))) / 2;
  const stretch = members.length === 3 ? 128 : 104;
  const places = ring.map(({ member, x, y }) => ({ member, x: WIDTH / 2 + 150 * x, y: HEIGHT / 2 + stretch * (y - middle) }));
  const pairs = places.flatMap((a, i) => places.slice(i + 1).map((b) => [a, b]));
  const description = members.map((member) => `${member.name}: ${conditionOf(member).text}`).join(', ');
  return html`<svg class="diagram" viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label=${description}>
    ${pairs.map(([a, b]) => connection(a, b, [a, b].some(({ member }) => member.member_id === leader?.member_id), members.length))}
    ${places.map(node)}
  </svg>`;
}

/** @typedef {{ member: Member, x: number, y: number }} Place */

/** @param {Place} a @param {Place} b @param {boolean} isOfLeader @param {number} total */
function connection(a, b, isOfLeader, total) {
  const isUp = a.member.reachable && b.member.reachable;
  const trip = roundTrip(a.member, b.member) ?? roundTrip(b.member, a.member);
  const hasLabel = isUp && trip !== undefined && (isOfLeader || total <= 3);
  return svg`<line class=${isUp ? (isOfLeader ? 'leading' : '') : 'broken'} x1=${a.x} y1=${a.y} x2=${b.x} y2=${b.y}></line>
    ${hasLabel ? svg`<g class="trip" transform="translate(${(a.x + b.x) / 2} ${(a.y + b.y) / 2})">
      <rect x="-30" y="-10" width="60" height="20" rx="10"></rect><text>${millis(trip)}</text></g>` : nothing}`;
}

/** @param {Place} place */
function node({ member, x, y }) {
  const { text, style } = conditionOf(member);
  const lag = Number(member.status?.lag ?? 0);
  const label = member.name.length > 7 ? `…${member.name.slice(-6)}` : member.name;
  return svg`<g class="member ${style}" transform="translate(${x} ${y})">
    <title>${member.name}</title>
    <circle r=${RADIUS}></circle>
    <text class="label">${label}</text>
    <text y=${y < HEIGHT / 2 - 60 ? -RADIUS - 14 : RADIUS + 16}>${text}${lag > 0 ? ` · lag ${count(lag)}` : ''}</text>
  </g>`;
}
