import { changeRequests, endingChanges, undoableChanges } from '../../apps/server/src/approvals/approvals.table';
import type { ChangeRequestEntity } from '../../apps/server/src/approvals/change-request.entity';
import type { ChangesetItem } from '../../apps/server/src/changesets/changeset.rules';
import { applyChangeset, endChanges } from '../../apps/server/src/changesets/commands/apply-changeset.command';
import { hashOfRequest } from '../../apps/server/src/changesets/publication.rules';
import { deleteConfig } from '../../apps/server/src/configs/commands/delete-config.command';
import { updateConfig } from '../../apps/server/src/configs/commands/update-config.command';
import { configs } from '../../apps/server/src/configs/configs.table';
import { protections } from '../../apps/server/src/projects/projects.table';
import { approveRequest } from '../../apps/server/src/requests/commands/approve-request.command';
import { confirmEmergency } from '../../apps/server/src/requests/commands/confirm-emergency.command';
import { editRequest } from '../../apps/server/src/requests/commands/edit-request.command';
import { liftProtection } from '../../apps/server/src/requests/commands/lift-protection.command';
import { openRequest } from '../../apps/server/src/requests/commands/open-request.command';
import { rejectRequest } from '../../apps/server/src/requests/commands/reject-request.command';
import { setProtection } from '../../apps/server/src/requests/commands/set-protection.command';
import { stopRequest } from '../../apps/server/src/requests/commands/stop-request.command';
import { withdrawRequest } from '../../apps/server/src/requests/commands/withdraw-request.command';
import type { WantedRequest } from '../../apps/server/src/requests/request.rules';
import { revokeRole } from '../../apps/server/src/roles/commands/revoke-role.command';
import { roles } from '../../apps/server/src/roles/roles.table';
import { updateUser } from '../../apps/server/src/users/commands/update-user.command';
import type { Maker } from './attempt';
import { makes } from './attempt';
import type { Surroundings } from './surroundings';
import { text } from './texts';

interface Place {
  readonly projectId: string;
  readonly key: string;
}

/** Only two values, so that a change often restores the previous value, as an undo must. */
const values = ['1', '2'];

function protectedPlace(a: Surroundings): Place {
  const held = [...a.state.of(configs).all()].filter(({ projectId }) => a.state.of(protections).get(projectId));
  return held.length > 0 && a.pick.chance(0.8) ? a.pick.of(held) : a.configPlace();
}

/** Updates or deletes the config, or creates it if it does not exist. */
function changeOf(a: Surroundings, { projectId, key }: Place): ChangesetItem {
  const held = a.state.of(configs).get(projectId, key);
  const place = { projectId, key };
  const schemaId = held && a.pick.chance(0.95) ? held.schemaId : a.schemaId();
  const checked = { schemaId, closure: a.closureOf([schemaId]) };
  if (!held) return { operation: 'create', ...place, ...checked, content: a.pick.of(values), expectedVersion: null };
  const precondition = { expectedVersion: held.version, ifMatch: null };
  if (a.pick.chance(0.1)) return { operation: 'delete', ...place, ...precondition };
  const content = values.find((value) => value !== held.content) ?? '1';
  return { operation: 'update', ...place, ...checked, ...precondition, content, namesSchema: true };
}

function changesOf(a: Surroundings): readonly ChangesetItem[] {
  const places = [protectedPlace(a), ...(a.pick.chance(0.2) ? [protectedPlace(a)] : [])];
  return [...new Map(places.map((place) => [`${place.projectId} ${place.key}`, place])).values()].map((place) =>
    changeOf(a, place),
  );
}

const later = (a: Surroundings): string => new Date(a.atMs + a.pick.of([30_000, 600_000, 3_600_000])).toISOString();

function wanted(a: Surroundings, requestId: string): WantedRequest {
  const publishAt = a.pick.chance(0.15) ? later(a) : null;
  const request = {
    ...{ requestId, title: text(a.pick, 'request'), note: a.orNull(() => text(a.pick, 'words')), publishAt },
    ...{ until: a.pick.chance(0.4) ? later(a) : null, timeZone: a.orNull(() => 'Europe/Berlin') },
    ...{ authors: a.pick.chance(0.2) ? [a.userId()] : [], source: a.pick.chance(0.1) ? 'main' : null },
    items: changesOf(a),
  };
  a.note(`request ${requestId}`, request);
  return request;
}

interface Known {
  readonly request: ChangeRequestEntity;
  /** The current content of the change request, or its content before an edit. */
  readonly content: WantedRequest;
}

/** Picks a change request, usually with its current content. */
function aRequest(a: Surroundings, isWanted = (_: ChangeRequestEntity): boolean => true): Known | undefined {
  const held = [...a.state.of(changeRequests).all()].filter(
    (request) => request.emergency === null && request.state !== 'published' && isWanted(request),
  );
  if (held.length === 0 || a.pick.chance(0.05)) return undefined;
  const request = a.pick.of(held);
  const contents = a.noted<WantedRequest>(`request ${request.id}`);
  const now = contents.find((content) => hashOfRequest(content) === request.hash);
  return { request, content: now && a.pick.chance(0.7) ? now : a.pick.of(contents) };
}

const idOf = (known: Known | undefined) => known?.request.id ?? 'nothing';
const decisionOn = (a: Surroundings, known = aRequest(a)) => ({
  ...{ requestId: idOf(known), hash: known ? hashOfRequest(known.content) : 'none' },
  note: a.orNull(() => text(a.pick, 'words')),
});

/** Usually sent by the author. */
const anEdit: Maker = (a) => {
  const known = aRequest(a);
  const made = makes(editRequest, () => wanted(a, idOf(known)))(a);
  return { ...made, ...(known?.request.createdBy && a.pick.chance(0.8) && { actor: known.request.createdBy }) };
};

/** Sent by project members as well as system administrators. */
const anApproval: Maker = (a) => {
  const known = aRequest(a);
  const members = known ? [...a.state.of(roles).list('byProject', [known.request.projectId])] : [];
  const made = makes(approveRequest, () => decisionOn(a, known))(a);
  return { ...made, ...(members.length > 0 && a.pick.chance(0.7) && { actor: a.pick.of(members).userId }) };
};

const aPublication = makes(applyChangeset, (a) => {
  const known = aRequest(a, ({ approvals }) => approvals !== '') ?? aRequest(a);
  const { title = 'nothing', note = null, items: asked } = known?.content ?? {};
  const items = asked && a.pick.chance(0.9) ? asked : changesOf(a);
  const checked = items.map((item) =>
    'schemaId' in item ? { ...item, closure: a.closureOf([item.schemaId]) } : item,
  ) as readonly ChangesetItem[];
  const about = { changesetId: idOf(known), title, note, reverts: null };
  return { ...about, items: checked, request: a.pick.of(['now', 'now', 'due'] as const) };
});

/** Revokes the write access of an approver or the author of a change request. */
const aDeparture: Maker = (a) => {
  const known = aRequest(a, ({ approvals }) => approvals !== '');
  const people = known ? [...known.request.approvals.split(','), known.request.createdBy ?? ''] : [a.userId()];
  const [userId, projectId] = [a.pick.of(people), known?.request.projectId ?? a.projectId()];
  if (a.state.of(roles).get(projectId, userId))
    return makes(revokeRole, () => ({ projectId, userId, ifMatch: null }))(a);
  return makes(updateUser, () => ({ userId, isAdmin: false, ifMatch: null }))(a);
};

const urgency = (a: Surroundings) => ({
  emergency: { id: a.mint('emergency'), reason: text(a.pick, 'reason') || 'none' },
});

/**
 * A direct change to a protected config. One in three is an emergency change. The rest are allowed only if they are an
 * undo.
 */
const aLoneChange: Maker = (a) => {
  const undoable = [...a.state.of(undoableChanges).all()];
  const place = undoable.length > 0 && a.pick.chance(0.6) ? a.pick.of(undoable) : protectedPlace(a);
  const { operation, ...item } = changeOf(a, place);
  const how = a.pick.chance(0.33) ? urgency(a) : {};
  if (operation === 'update') return makes(updateConfig, () => ({ ...item, ...how }) as never)(a);
  if (operation === 'delete') return makes(deleteConfig, () => ({ ...item, ...how }) as never)(a);
  const changeset = { changesetId: a.mint('changeset'), title: 'alone', note: null, reverts: null };
  return makes(applyChangeset, () => ({ ...changeset, items: [{ operation, ...item }] as never }))(a);
};

const anUrgentChangeset = makes(applyChangeset, (a) => ({
  ...{ changesetId: a.mint('changeset'), title: text(a.pick, 'changeset'), note: null, reverts: null },
  ...{ items: changesOf(a), emergency: 'Checkout is down.' },
}));

const anEnd = makes(endChanges, (a) => {
  const ending = [...a.state.of(changeRequests).all()].filter(
    (request) => request.until && request.state === 'published',
  );
  const ends = ending.length > 0 && a.pick.chance(0.95) ? a.pick.of(ending).id : 'nothing';
  const items = [...a.state.of(endingChanges).list('byRequest', [ends])].map((place) => changeOf(a, place));
  return { changesetId: a.mint('changeset'), title: 'End', note: null, reverts: ends, items, ends, kept: [] };
});

const aProtection = makes(setProtection, (a) => ({
  ...{
    projectId: a.pick.chance(0.7) ? protectedPlace(a).projectId : a.projectId(),
    approvals: a.pick.of([1, 1, 1, 2]),
  },
  ...{ undoHours: a.pick.of([0, 1, 24]), emergency: a.pick.of(['admin', 'editor', 'nobody'] as const) },
}));
const aRequestOpened = makes(openRequest, (a) => wanted(a, a.mint('request')));

/** One generator for each change request and protection command. */
export const requests: readonly Maker[] = [
  ...[aRequestOpened, anEdit, anApproval, anEnd, aProtection],
  makes(rejectRequest, (a) => decisionOn(a)),
  makes(withdrawRequest, (a) => ({ requestId: idOf(aRequest(a)), note: a.orNull(() => text(a.pick, 'words')) })),
  makes(stopRequest, (a) => ({
    ...{ ...decisionOn(a), as: a.pick.of(['failed', 'withdrawn'] as const), problem: text(a.pick, 'problem') },
  })),
  makes(confirmEmergency, (a) => {
    const urgent = [...a.state.of(changeRequests).all()].filter(({ emergency }) => emergency !== null);
    return { requestId: urgent.length > 0 ? a.pick.of(urgent).id : 'nothing', note: null };
  }),
  makes(liftProtection, (a) => ({ projectId: protectedPlace(a).projectId })),
];

/** Extra weight for the steps that lead to publishing, because each depends on the previous one. */
export const frequentRequests: readonly Maker[] = [
  ...[aRequestOpened, aRequestOpened, anApproval, anApproval, anApproval, anApproval],
  ...[aPublication, aPublication, aPublication, aPublication, anEnd, anEnd],
  ...[anEdit, aProtection, aLoneChange, anUrgentChangeset, aDeparture],
];
