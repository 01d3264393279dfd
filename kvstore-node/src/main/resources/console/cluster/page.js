import { html, nothing } from 'lit';
import { get, send } from '../core/api.js';
import { cluster } from '../core/cluster.js';
import { count, duration, sentence, size, time } from '../core/format.js';
import { Poll } from '../core/poll.js';
import { go, link } from '../core/route.js';
import { session } from '../core/session.js';
import { spaceCard } from '../usage/space.js';
import { ask } from '../widgets/dialog.js';
import { Page } from '../widgets/element.js';
import { name } from '../widgets/names.js';
import { failure, loaded, loading, notice } from '../widgets/states.js';
import { bar, card, table, tile } from '../widgets/table.js';
import { conditionOf, diagram } from './diagram.js';
import { eventTable } from './events.js';
import { plots } from './plots.js';
/** @import { Member, Status } from '../core/cluster.js' */

const PERIOD_MINUTES = [5, 15, 60];

/** Parameters: the `minutes` that the plots cover, and the first of the `events`. */
class ClusterPage extends Page {
  /** @type {Poll<{ figures: import('./plots.js').Point[], events: import('./events.js').Event[] }>} */
  #past = new Poll(this, (signal) => get('cluster/timeline', {}, signal), 3000);

  render() {
    const { status, error } = cluster;
    if (!status) return error ? failure(error) : loading();
    const minutes = PERIOD_MINUTES.find((each) => each === Number(this.params.minutes)) ?? 60;
    const { figures = [], events = [] } = this.#past.value ?? {};
    const start = Date.parse(figures.at(-1)?.time ?? '') - minutes * 60_000;
    return html`
      <header class="title">
        <h1>Cluster <span class="muted key">${status.cluster_id}</span></h1>
        <div class="segments" role="group" aria-label="Period of the plots">
          ${PERIOD_MINUTES.map((each) => html`<button aria-pressed=${each === minutes} @click=${() => go('cluster', { minutes: each })}>${each} min</button>`)}
        </div>
      </header>
      ${failure(error)}
      ${[...status.alarms, ...status.notices ?? []].map(({ severity, problem, action }) => notice(severity, html`<strong>${problem}</strong><p>${action}</p>`))}
      ${status.alarms.some(({ code }) => code.endsWith('_space')) ? spaceCard() : nothing}
      ${summary(status)}
      <div class="overview">
        ${card('diagram', 'Members and round trips', diagram(status))}
        ${plots(figures.filter((point) => Date.parse(point.time) >= start), events.map((event) => Date.parse(event.time)))}
      </div>
      ${card('members', 'Members', members(status))}
      ${card('events', 'Recent events', loaded(this.#past, () => eventTable(events, this.params)))}`;
  }
}

/** @param {Status} status */
function summary(status) {
  const spare = status.reachable_voters - status.quorum;
  const margin = spare > 0 ? `${spare} more may fail` : spare === 0 ? 'no more may fail' : `a quorum needs ${status.quorum}`;
  return html`<dl class="tiles">
    ${tile('Leader', html`<span id="leader">${status.leader ? name(status.leader.name) : 'None'}</span>`, status.ballot && `ballot ${status.ballot.round}`)}
    ${tile('Voters reachable', `${status.reachable_voters} of ${status.voters}`, margin)}
    ${tile('Revision', count(status.revision), html`<a href=${link('changes')}>See the changes</a>`)}
    ${restorable(status)}
  </dl>`;
}

/** @param {Status} status */
function restorable({ undo, members: all }) {
  const seen = all.flatMap(({ status }) => (status?.archiver ? [Number(status.archiver.seen_millis_ago)] : []));
  const archive = seen.length ? `archiver seen ${duration(Math.min(...seen) / 1000)} ago` : 'no archiver seen';
  if (!undo) return tile('Revert reaches back to', '–', archive);
  const revision = `revision ${count(undo.oldest_revision)}`;
  const details = html`${undo.oldest_time ? `${revision} · ` : ''}${archive}`;
  return tile('Revert reaches back to', html`<span title=${sentence(undo.reason)}>${undo.oldest_time ? time(undo.oldest_time) : revision}</span>`, details);
}

/** @param {Member} member */
function space({ status }) {
  if (!status) return '–';
  const used = Number(status.space.used_bytes);
  const quota = Number(status.space.quota_bytes);
  const limit = Math.min(quota > 0 ? quota : Infinity, used + Number(status.space.free_bytes));
  return html`<span class="gauge">${bar(used, limit, status.space.state === 'ok' ? '' : 'critical')}${size(used)} of ${size(limit)}</span>`;
}

/** @param {Member} member */
function placeOf({ placement }) {
  const priority = placement?.leader_priority;
  return [placement?.zone, placement?.host, priority && `priority ${priority}`].filter(Boolean).join(' · ');
}

/** @param {Status} status */
function members(status) {
  /** @param {Member} member */
  const canLead = (member) => session.me?.cluster_administrator && status.health !== 'unavailable'
    && member.role === 'voter' && member.status?.role === 'follower';
  /** @type {[string, (member: Member) => unknown]} */
  const placement = ['Placement', (member) => placeOf(member) || '–'];
  return table(status.members, [
    ['Name', (member) => html`<strong>${name(member.name)}</strong>
      ${member.member_id === status.collected_by ? html`<span class="muted">this node</span>` : nothing}`],
    ['State', (member) => html`<span class="badge ${conditionOf(member).style}" title=${member.error ?? ''}>${conditionOf(member).text}</span>`],
    ['Address', (member) => html`<span class="key">${name(member.http_address)}</span>`],
    ...status.members.some(placeOf) ? [placement] : [],
    ['Lag', (member) => (member.status?.lag === undefined ? '–' : count(member.status.lag)), 'number'],
    ['Space', space],
    ['Up for', (member) => (member.status ? duration(Number(member.status.uptime_millis) / 1000) : '–')],
    ['Version', (member) => member.status?.version ?? '–'],
    ['', (member) => (canLead(member) ? html`<button class="plain" @click=${() => transfer(member, status)}>Make leader</button>` : nothing), 'actions'],
  ]);
}

/** @param {Member} member */
const priorityOf = ({ placement }) => Number(placement?.leader_priority ?? 0);

/** @param {Member} member @param {Status} status */
function transfer(member, status) {
  const [preferred] = status.members.filter((other) => other.role === 'voter' && priorityOf(other) > priorityOf(member))
    .sort((a, b) => priorityOf(b) - priorityOf(a));
  return ask({
    title: html`Make ${name(member.name)} the leader?`,
    body: () => html`<p>Writes wait until it has taken over.</p>
      ${preferred ? notice('warning', html`<strong>This will not last, because ${name(preferred.name)} has a higher leader priority.</strong>
        The cluster moves the leadership on by itself, after 30 seconds at the earliest. To keep this leader, first change
        the priorities with <code>paxoskv member place</code>.`) : nothing}`,
    action: () => 'Make leader',
    run: () => send('PUT', 'cluster/leader', { json: { member_id: member.member_id } }),
  });
}

customElements.define('kv-cluster', ClusterPage);
