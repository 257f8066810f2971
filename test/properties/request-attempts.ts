import {
  changeRequests,
  temporaryChanges,
  undoableChanges,
} from '../../apps/server/src/change-requests/core/change-request.table';
import type { ChangeRequestEntity } from '../../apps/server/src/change-requests/core/change-request.entity';
import type { ChangesetItem } from '../../apps/server/src/changesets/changeset.rules';
import { applyChangeset, expireChanges } from '../../apps/server/src/changesets/commands/apply-changeset.command';
import { hashChangeRequest } from '../../apps/server/src/changesets/publication.rules';
import { deleteConfig } from '../../apps/server/src/configs/commands/delete-config.command';
import { updateConfig } from '../../apps/server/src/configs/commands/update-config.command';
import { configs } from '../../apps/server/src/configs/configs.table';
import { protections } from '../../apps/server/src/projects/projects.table';
import { approveChangeRequest } from '../../apps/server/src/change-requests/commands/approve-change-request.command';
import { acknowledgeEmergency } from '../../apps/server/src/change-requests/commands/acknowledge-emergency.command';
import { editChangeRequest } from '../../apps/server/src/change-requests/commands/edit-change-request.command';
import { removeProtection } from '../../apps/server/src/change-requests/commands/remove-protection.command';
import { openChangeRequest } from '../../apps/server/src/change-requests/commands/open-change-request.command';
import { rejectChangeRequest } from '../../apps/server/src/change-requests/commands/reject-change-request.command';
import { setProtection } from '../../apps/server/src/change-requests/commands/set-protection.command';
import { stopChangeRequest } from '../../apps/server/src/change-requests/commands/stop-change-request.command';
import { withdrawChangeRequest } from '../../apps/server/src/change-requests/commands/withdraw-change-request.command';
import type { ChangeRequestInput } from '../../apps/server/src/change-requests/write-change-request.rules';
import { revokeRole } from '../../apps/server/src/roles/commands/revoke-role.command';
import { roles } from '../../apps/server/src/roles/roles.table';
import { updateUser } from '../../apps/server/src/users/commands/update-user.command';
import type { ProposalGenerator } from './attempt';
import { generatorFor } from './attempt';
import type { GeneratorContext } from './generator-context';
import { text } from './texts';

interface ConfigRef {
  readonly projectId: string;
  readonly key: string;
}

/** Only two values, so that a change often restores the previous value, as an undo must. */
const values = ['1', '2'];

function pickProtectedConfig(a: GeneratorContext): ConfigRef {
  const existing = [...a.state.of(configs).all()].filter(({ projectId }) => a.state.of(protections).get(projectId));
  return existing.length > 0 && a.pick.chance(0.8) ? a.pick.of(existing) : a.pickConfig();
}

/** Updates or deletes the config, or creates it if it does not exist. */
function randomChange(a: GeneratorContext, { projectId, key }: ConfigRef): ChangesetItem {
  const existing = a.state.of(configs).get(projectId, key);
  const place = { projectId, key };
  const schemaId = existing && a.pick.chance(0.95) ? existing.schemaId : a.schemaId();
  const checked = { schemaId, closure: a.closureOf([schemaId]) };
  if (!existing)
    return { operation: 'create', ...place, ...checked, content: a.pick.of(values), expectedVersion: null };
  const precondition = { expectedVersion: existing.version, ifMatch: null };
  if (a.pick.chance(0.1)) return { operation: 'delete', ...place, ...precondition };
  const content = values.find((value) => value !== existing.content) ?? '1';
  return { operation: 'update', ...place, ...checked, ...precondition, content, namesSchema: true };
}

function randomChanges(a: GeneratorContext): readonly ChangesetItem[] {
  const places = [pickProtectedConfig(a), ...(a.pick.chance(0.2) ? [pickProtectedConfig(a)] : [])];
  return [...new Map(places.map((place) => [`${place.projectId} ${place.key}`, place])).values()].map((place) =>
    randomChange(a, place),
  );
}

const futureTime = (a: GeneratorContext): string =>
  new Date(a.atMs + a.pick.of([30_000, 600_000, 3_600_000])).toISOString();

function randomChangeRequest(a: GeneratorContext, requestId: string): ChangeRequestInput {
  const publishAt = a.pick.chance(0.15) ? futureTime(a) : null;
  const request = {
    requestId,
    title: text(a.pick, 'request'),
    note: a.orNull(() => text(a.pick, 'words')),
    publishAt,
    until: a.pick.chance(0.4) ? futureTime(a) : null,
    timeZone: a.orNull(() => 'Europe/Berlin'),
    authors: a.pick.chance(0.2) ? [a.userId()] : [],
    source: a.pick.chance(0.1) ? 'main' : null,
    items: randomChanges(a),
  };
  a.remember(`request ${requestId}`, request);
  return request;
}

interface KnownChangeRequest {
  readonly request: ChangeRequestEntity;
  /** The current content of the change request, or its content before an edit. */
  readonly content: ChangeRequestInput;
}

/** Picks a change request, usually with its current content. */
function pickChangeRequest(
  a: GeneratorContext,
  matches = (_: ChangeRequestEntity): boolean => true,
): KnownChangeRequest | undefined {
  const existing = [...a.state.of(changeRequests).all()].filter(
    (request) => request.emergency === null && request.state !== 'published' && matches(request),
  );
  if (existing.length === 0 || a.pick.chance(0.05)) return undefined;
  const request = a.pick.of(existing);
  const contents = a.recall<ChangeRequestInput>(`request ${request.id}`);
  const current = contents.find((content) => hashChangeRequest(content) === request.hash);
  return { request, content: current && a.pick.chance(0.7) ? current : a.pick.of(contents) };
}

const idOf = (known: KnownChangeRequest | undefined) => known?.request.id ?? 'nothing';
const decisionOn = (a: GeneratorContext, known = pickChangeRequest(a)) => ({
  requestId: idOf(known),
  hash: known ? hashChangeRequest(known.content) : 'none',
  note: a.orNull(() => text(a.pick, 'words')),
});

/** Usually sent by the author. */
const anEdit: ProposalGenerator = (a) => {
  const known = pickChangeRequest(a);
  const proposal = generatorFor(editChangeRequest, () => randomChangeRequest(a, idOf(known)))(a);
  return { ...proposal, ...(known?.request.createdBy && a.pick.chance(0.8) && { actor: known.request.createdBy }) };
};

/** Sent by project members as well as system administrators. */
const anApproval: ProposalGenerator = (a) => {
  const known = pickChangeRequest(a);
  const members = known ? [...a.state.of(roles).list('byProject', [known.request.projectId])] : [];
  const proposal = generatorFor(approveChangeRequest, () => decisionOn(a, known))(a);
  return { ...proposal, ...(members.length > 0 && a.pick.chance(0.7) && { actor: a.pick.of(members).userId }) };
};

const aPublication = generatorFor(applyChangeset, (a) => {
  const known = pickChangeRequest(a, ({ approvals }) => approvals !== '') ?? pickChangeRequest(a);
  const { title = 'nothing', note = null, items: requested } = known?.content ?? {};
  const items = requested && a.pick.chance(0.9) ? requested : randomChanges(a);
  const checked = items.map((item) =>
    'schemaId' in item ? { ...item, closure: a.closureOf([item.schemaId]) } : item,
  ) as readonly ChangesetItem[];
  const changeset = { changesetId: idOf(known), title, note, reverts: null };
  return { ...changeset, items: checked, request: a.pick.of(['now', 'now', 'due'] as const) };
});

/** Revokes the write access of an approver or the author of a change request. */
const anAccessRevocation: ProposalGenerator = (a) => {
  const known = pickChangeRequest(a, ({ approvals }) => approvals !== '');
  const userIds = known ? [...known.request.approvals.split(','), known.request.createdBy ?? ''] : [a.userId()];
  const [userId, projectId] = [a.pick.of(userIds), known?.request.projectId ?? a.projectId()];
  if (a.state.of(roles).get(projectId, userId))
    return generatorFor(revokeRole, () => ({ projectId, userId, ifMatch: null }))(a);
  return generatorFor(updateUser, () => ({ userId, isAdmin: false, ifMatch: null }))(a);
};

const emergencyFields = (a: GeneratorContext) => ({
  emergency: { id: a.newId('emergency'), reason: text(a.pick, 'reason') || 'none' },
});

/**
 * A direct change to a protected config. One in three is an emergency change. The rest are allowed only if they are an
 * undo.
 */
const aDirectChange: ProposalGenerator = (a) => {
  const undoable = [...a.state.of(undoableChanges).all()];
  const place = undoable.length > 0 && a.pick.chance(0.6) ? a.pick.of(undoable) : pickProtectedConfig(a);
  const { operation, ...item } = randomChange(a, place);
  const extra = a.pick.chance(0.33) ? emergencyFields(a) : {};
  if (operation === 'update') return generatorFor(updateConfig, () => ({ ...item, ...extra }) as never)(a);
  if (operation === 'delete') return generatorFor(deleteConfig, () => ({ ...item, ...extra }) as never)(a);
  const changeset = { changesetId: a.newId('changeset'), title: 'alone', note: null, reverts: null };
  return generatorFor(applyChangeset, () => ({ ...changeset, items: [{ operation, ...item }] as never }))(a);
};

const anEmergencyChangeset = generatorFor(applyChangeset, (a) => ({
  changesetId: a.newId('changeset'),
  title: text(a.pick, 'changeset'),
  note: null,
  reverts: null,
  items: randomChanges(a),
  emergency: 'Checkout is down.',
}));

const anExpiry = generatorFor(expireChanges, (a) => {
  const temporary = [...a.state.of(changeRequests).all()].filter(
    (request) => request.until && request.state === 'published',
  );
  const ends = temporary.length > 0 && a.pick.chance(0.95) ? a.pick.of(temporary).id : 'nothing';
  const items = [...a.state.of(temporaryChanges).list('byRequest', [ends])].map((place) => randomChange(a, place));
  return { changesetId: a.newId('changeset'), title: 'End', note: null, reverts: ends, items, ends, kept: [] };
});

const aProtection = generatorFor(setProtection, (a) => ({
  projectId: a.pick.chance(0.7) ? pickProtectedConfig(a).projectId : a.projectId(),
  approvals: a.pick.of([1, 1, 1, 2]),
  undoHours: a.pick.of([0, 1, 24]),
  emergency: a.pick.of(['admin', 'editor', 'nobody'] as const),
}));
const aNewChangeRequest = generatorFor(openChangeRequest, (a) => randomChangeRequest(a, a.newId('request')));

/** One generator for each change request and protection command. */
export const changeRequestGenerators: readonly ProposalGenerator[] = [
  aNewChangeRequest,
  anEdit,
  anApproval,
  anExpiry,
  aProtection,
  generatorFor(rejectChangeRequest, (a) => decisionOn(a)),
  generatorFor(withdrawChangeRequest, (a) => ({
    requestId: idOf(pickChangeRequest(a)),
    note: a.orNull(() => text(a.pick, 'words')),
  })),
  generatorFor(stopChangeRequest, (a) => ({
    ...decisionOn(a),
    as: a.pick.of(['failed', 'withdrawn'] as const),
    problem: text(a.pick, 'problem'),
  })),
  generatorFor(acknowledgeEmergency, (a) => {
    const emergencies = [...a.state.of(changeRequests).all()].filter(({ emergency }) => emergency !== null);
    return { requestId: emergencies.length > 0 ? a.pick.of(emergencies).id : 'nothing', note: null };
  }),
  generatorFor(removeProtection, (a) => ({ projectId: pickProtectedConfig(a).projectId })),
];

/** Extra weight for the steps that lead to publishing, because each depends on the previous one. */
export const frequentChangeRequestGenerators: readonly ProposalGenerator[] = [
  aNewChangeRequest,
  aNewChangeRequest,
  anApproval,
  anApproval,
  anApproval,
  anApproval,
  aPublication,
  aPublication,
  aPublication,
  aPublication,
  anExpiry,
  anExpiry,
  anEdit,
  aProtection,
  aDirectChange,
  anEmergencyChangeset,
  anAccessRevocation,
];
