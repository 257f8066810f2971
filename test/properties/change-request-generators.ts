import {
  acknowledgeEmergency,
  acknowledgeEmergencyV2,
} from '../../apps/server/src/changes/change-requests/commands/acknowledge-emergency.command';
import { addComment } from '../../apps/server/src/changes/change-requests/comments/commands/add-comment.command';
import { deleteComment } from '../../apps/server/src/changes/change-requests/comments/commands/delete-comment.command';
import { approveChangeRequest } from '../../apps/server/src/changes/change-requests/commands/approve-change-request.command';
import {
  editChangeRequestV2,
  editChangeRequest,
} from '../../apps/server/src/changes/change-requests/commands/edit-change-request.command';
import {
  openChangeRequestV2,
  openChangeRequest,
} from '../../apps/server/src/changes/change-requests/commands/open-change-request.command';
import { rejectChangeRequest } from '../../apps/server/src/changes/change-requests/commands/reject-change-request.command';
import { removeProtection } from '../../apps/server/src/changes/change-requests/commands/remove-protection.command';
import { setProtection } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { stopChangeRequest } from '../../apps/server/src/changes/change-requests/commands/stop-change-request.command';
import { withdrawChangeRequest } from '../../apps/server/src/changes/change-requests/commands/withdraw-change-request.command';
import type { ChangeRequestEntity } from '../../apps/server/src/content/pending-changes/change-request.entity';
import { changeRequests, undoableChanges } from '../../apps/server/src/content/pending-changes/change-request.table';
import { configsOwnedBy } from '../../apps/server/src/content/write-gate/temporary-values.rules';
import type { ChangeRequestInput } from '../../apps/server/src/changes/change-requests/rules/write-change-request.rules';
import type { ChangesetItem } from '../../apps/server/src/changes/changesets/changeset.rules';
import {
  applyChangesetV2,
  expireChangesV3,
  applyChangeset,
  expireChanges,
} from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { hashChangeRequest } from '../../apps/server/src/changes/changesets/publication.rules';
import { deleteConfig } from '../../apps/server/src/content/configs/commands/delete-config.command';
import { updateConfig } from '../../apps/server/src/content/configs/commands/update-config.command';
import { configs } from '../../apps/server/src/content/configs/tables/configs.table';
import type { CommandDefinition } from '../../apps/server/src/storage/consensus/command';
import { protections } from '../../apps/server/src/access/projects/projects.table';
import { revokeRole } from '../../apps/server/src/access/roles/commands/revoke-role.command';
import { roles } from '../../apps/server/src/access/roles/roles.table';
import { updateUser } from '../../apps/server/src/access/users/commands/update-user.command';
import type { GeneratorContext } from './generator-context';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import { text } from './random-strings';

interface ConfigRef {
  readonly projectId: string;
  readonly key: string;
}

/** Only two values, so that a change often restores the previous value, as an undo must. */
const values = ['1', '2'];

export function pickProtectedConfig(context: GeneratorContext): ConfigRef {
  const existing = [...context.state.of(configs).all()].filter(({ projectId }) =>
    context.state.of(protections).get(projectId),
  );
  return existing.length > 0 && context.pick.chance(0.8) ? context.pick.of(existing) : context.pickConfig();
}

/** Updates or deletes the config, or creates it if it does not exist. */
export function randomChange(context: GeneratorContext, { projectId, key }: ConfigRef): ChangesetItem {
  const existing = context.state.of(configs).get(projectId, key);
  const configRef = { projectId, key };
  const schemaId = existing && context.pick.chance(0.95) ? existing.schemaId : context.schemaId();
  const validatedFields = { schemaId, closure: context.closureOf([schemaId]) };
  if (!existing)
    return {
      operation: 'create',
      ...configRef,
      ...validatedFields,
      content: context.pick.of(values),
      expectedVersion: null,
    };
  const precondition = { expectedVersion: existing.version, ifMatch: null };
  if (context.pick.chance(0.1)) return { operation: 'delete', ...configRef, ...precondition };
  const content = values.find((value) => value !== existing.content) ?? '1';
  return { operation: 'update', ...configRef, ...validatedFields, ...precondition, content, namesSchema: true };
}

function randomChanges(context: GeneratorContext): readonly ChangesetItem[] {
  const configRefs = [
    pickProtectedConfig(context),
    ...(context.pick.chance(0.2) ? [pickProtectedConfig(context)] : []),
  ];
  return [
    ...new Map(configRefs.map((configRef) => [`${configRef.projectId} ${configRef.key}`, configRef])).values(),
  ].map((configRef) => randomChange(context, configRef));
}

const futureTime = (context: GeneratorContext): string =>
  new Date(context.atMs + context.pick.of([30_000, 600_000, 3_600_000])).toISOString();

export function randomChangeRequest(
  context: GeneratorContext,
  requestId: string,
  overrides: Partial<ChangeRequestInput> = {},
): ChangeRequestInput {
  const publishAt = context.pick.chance(0.15) ? futureTime(context) : null;
  const request = {
    requestId,
    title: text(context.pick, 'request'),
    note: context.orNull(() => text(context.pick, 'words')),
    publishAt,
    until: context.pick.chance(0.4) ? futureTime(context) : null,
    timeZone: context.orNull(() => 'Europe/Berlin'),
    authors: context.pick.chance(0.2) ? [context.userId()] : [],
    source: context.pick.chance(0.1) ? 'main' : null,
    items: randomChanges(context),
    ...overrides,
  };
  context.remember(`request ${requestId}`, request);
  return request;
}

export interface KnownChangeRequest {
  readonly request: ChangeRequestEntity;
  /** The current content of the change request, or its content before an edit. */
  readonly content: ChangeRequestInput;
}

/** Picks a change request, usually with its current content. */
export function pickChangeRequest(
  context: GeneratorContext,
  matches = (_: ChangeRequestEntity): boolean => true,
): KnownChangeRequest | undefined {
  const existing = [...context.state.of(changeRequests).all()].filter(
    (request) => !request.rotation && request.emergency === null && request.state !== 'published' && matches(request),
  );
  if (existing.length === 0 || context.pick.chance(0.05)) return undefined;
  const request = context.pick.of(existing);
  const contents = context.recall<ChangeRequestInput>(`request ${request.id}`);
  const current = contents.find((content) => hashChangeRequest(content) === request.hash);
  return { request, content: current && context.pick.chance(0.7) ? current : context.pick.of(contents) };
}

const idOf = (picked: KnownChangeRequest | undefined) => picked?.request.id ?? 'nothing';
const decisionOn = (context: GeneratorContext, picked = pickChangeRequest(context)) => ({
  requestId: idOf(picked),
  hash: picked ? hashChangeRequest(picked.content) : 'none',
  note: context.orNull(() => text(context.pick, 'words')),
});

/** Usually sent by the author. */
const anEdit: ProposalGenerator = (context) => {
  const picked = pickChangeRequest(context);
  const proposal = generatorFor(editChangeRequest, () => randomChangeRequest(context, idOf(picked)))(context);
  return {
    ...proposal,
    ...(picked?.request.createdBy && context.pick.chance(0.8) && { actor: picked.request.createdBy }),
  };
};

/** Sent by project members as well as system administrators. */
const anApproval: ProposalGenerator = (context) => {
  const picked = pickChangeRequest(context);
  const members = picked ? [...context.state.of(roles).list('byProject', [picked.request.projectId])] : [];
  const proposal = generatorFor(approveChangeRequest, () => decisionOn(context, picked))(context);
  return {
    ...proposal,
    ...(members.length > 0 && context.pick.chance(0.7) && { actor: context.pick.of(members).userId }),
  };
};

/** The changeset that publishes the change request, or one with other items. */
export function changesetOf(context: GeneratorContext, picked: KnownChangeRequest | undefined, isFaithful: boolean) {
  const { title = 'nothing', note = null, items: requested, confirm } = picked?.content ?? {};
  const items = requested && isFaithful ? requested : randomChanges(context);
  const validatedItems = items.map((item) =>
    'schemaId' in item ? { ...item, closure: context.closureOf([item.schemaId]) } : item,
  ) as readonly ChangesetItem[];
  return { changesetId: idOf(picked), title, note, reverts: null, items: validatedItems, ...(confirm && { confirm }) };
}

const aPublication = generatorFor(applyChangeset, (context) => {
  const picked = pickChangeRequest(context, ({ approvals }) => approvals !== '') ?? pickChangeRequest(context);
  return {
    ...changesetOf(context, picked, context.pick.chance(0.9)),
    request: context.pick.of(['now', 'now', 'due'] as const),
  };
});

/** Revokes the write access of an approver or the author of a change request. */
const anAccessRevocation: ProposalGenerator = (context) => {
  const picked = pickChangeRequest(context, ({ approvals }) => approvals !== '');
  const userIds = picked
    ? [...picked.request.approvals.split(','), picked.request.createdBy ?? '']
    : [context.userId()];
  const [userId, projectId] = [context.pick.of(userIds), picked?.request.projectId ?? context.projectId()];
  if (context.state.of(roles).get(projectId, userId))
    return generatorFor(revokeRole, () => ({ projectId, userId, ifMatch: null }))(context);
  return generatorFor(updateUser, () => ({ userId, isAdmin: false, ifMatch: null }))(context);
};

export const emergencyFields = (context: GeneratorContext) => ({
  emergency: { id: context.newId('emergency'), reason: text(context.pick, 'reason') || 'none' },
});

/**
 * A direct change to a protected config. One in three is an emergency change. The rest are allowed only if they are an
 * undo.
 */
const aDirectChange: ProposalGenerator = (context) => {
  const undoable = [...context.state.of(undoableChanges).all()];
  const configRef =
    undoable.length > 0 && context.pick.chance(0.6) ? context.pick.of(undoable) : pickProtectedConfig(context);
  const { operation, ...item } = randomChange(context, configRef);
  const extra = context.pick.chance(0.33) ? emergencyFields(context) : {};
  if (operation === 'update') return generatorFor(updateConfig, () => ({ ...item, ...extra }) as never)(context);
  if (operation === 'delete') return generatorFor(deleteConfig, () => ({ ...item, ...extra }) as never)(context);
  const changeset = { changesetId: context.newId('changeset'), title: 'alone', note: null, reverts: null };
  return generatorFor(applyChangeset, () => ({ ...changeset, items: [{ operation, ...item }] as never }))(context);
};

const anEmergencyChangeset = generatorFor(applyChangeset, (context) => ({
  changesetId: context.newId('changeset'),
  title: text(context.pick, 'changeset'),
  note: null,
  reverts: null,
  items: randomChanges(context),
  emergency: 'Checkout is down.',
}));

const anExpiry = generatorFor(expireChanges, (context) => {
  const temporary = [...context.state.of(changeRequests).all()].filter(
    (request) => request.until && request.state === 'published',
  );
  const expiredRequestId =
    temporary.length > 0 && context.pick.chance(0.95) ? context.pick.of(temporary).id : 'nothing';
  const items = configsOwnedBy(context.state, expiredRequestId).map((configRef) => randomChange(context, configRef));
  return {
    changesetId: context.newId('changeset'),
    title: 'End',
    note: null,
    reverts: expiredRequestId,
    items,
    ends: expiredRequestId,
    kept: [],
    failure: null,
    released: items.map(({ projectId, key }) => ({ projectId, key })),
  };
});

const aProtection = generatorFor(setProtection, (context) => ({
  projectId: context.pick.chance(0.7) ? pickProtectedConfig(context).projectId : context.projectId(),
  approvals: context.pick.of([1, 1, 1, 2]),
  undoHours: context.pick.of([0, 1, 24]),
  emergency: context.pick.of(['admin', 'editor', 'nobody'] as const),
}));
const aNewChangeRequest = generatorFor(openChangeRequest, (context) =>
  randomChangeRequest(context, context.newId('request')),
);

const aCommentScope = (context: GeneratorContext) => ({
  requestId: idOf(pickChangeRequest(context)),
  projectIds: [context.projectId()],
});

/** Sends the same payloads as another version of the command. */
const asVersion =
  (command: object, generate: ProposalGenerator): ProposalGenerator =>
  (context) => ({ ...generate(context), command: command as CommandDefinition });

/** One generator for each change request and protection command. */
export const changeRequestGenerators: readonly ProposalGenerator[] = [
  aNewChangeRequest,
  asVersion(openChangeRequestV2, aNewChangeRequest),
  anEdit,
  asVersion(editChangeRequestV2, anEdit),
  anApproval,
  anExpiry,
  asVersion(expireChangesV3, anExpiry),
  aProtection,
  generatorFor(rejectChangeRequest, (context) => decisionOn(context)),
  generatorFor(withdrawChangeRequest, (context) => ({
    requestId: idOf(pickChangeRequest(context)),
    note: context.orNull(() => text(context.pick, 'words')),
  })),
  generatorFor(stopChangeRequest, (context) => ({
    ...decisionOn(context),
    as: context.pick.of(['failed', 'withdrawn'] as const),
    problem: text(context.pick, 'problem'),
  })),
  ...[acknowledgeEmergency, acknowledgeEmergencyV2].map((command) =>
    generatorFor(command, (context) => {
      const emergencies = [...context.state.of(changeRequests).all()].filter(({ emergency }) => emergency !== null);
      return { requestId: emergencies.length > 0 ? context.pick.of(emergencies).id : 'nothing', note: null };
    }),
  ),
  generatorFor(addComment, (context) => {
    context.remember('comment', { index: context.index + 1 });
    return { ...aCommentScope(context), text: text(context.pick, 'words') };
  }),
  generatorFor(deleteComment, (context) => ({
    ...aCommentScope(context),
    commentIndex: Math.min(context.index, context.recall<{ index: number }>('comment').at(-1)?.index ?? 0),
    authorId: context.userId(),
    erase: context.pick.chance(0.3),
  })),
  generatorFor(removeProtection, (context) => ({ projectId: pickProtectedConfig(context).projectId })),
];

/** Extra weight for the steps that lead to publishing, because each depends on the previous one. */
export const frequentChangeRequestGenerators: readonly ProposalGenerator[] = [
  aNewChangeRequest,
  aNewChangeRequest,
  anApproval,
  anApproval,
  anApproval,
  anApproval,
  asVersion(applyChangesetV2, aPublication),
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
