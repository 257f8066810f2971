import type { ApplyChangeset } from '../../../apps/server/src/changes/changesets/changeset-payload';
import { type ChangesetItem, lastVersionOf } from '../../../apps/server/src/changes/changesets/changeset.rules';
import { applyChangeset } from '../../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { hashChangeRequest } from '../../../apps/server/src/changes/changesets/publication.rules';
import { configs } from '../../../apps/server/src/content/configs/tables/configs.table';
import type { Outcome } from '../../../apps/server/src/storage/consensus/outcome-window';
import type { Protection } from '../../../apps/server/src/access/projects/protection.rules';
import { approveChangeRequest } from '../../../apps/server/src/changes/change-requests/commands/approve-change-request.command';
import { openChangeRequest } from '../../../apps/server/src/changes/change-requests/commands/open-change-request.command';
import { setProtection } from '../../../apps/server/src/changes/change-requests/commands/set-protection.command';
import type { ChangeRequestInput } from '../../../apps/server/src/changes/change-requests/rules/write-change-request.rules';
import { changeRequestsFeature } from '../../../apps/server/src/changes/change-requests/change-requests.feature';
import { grantRole } from '../../../apps/server/src/access/roles/commands/grant-role.command';
import { tokensFeature } from '../../../apps/server/src/access/tokens/tokens.feature';
import { createUser } from '../../../apps/server/src/access/users/commands/create-user.command';
import { addConfig, addSchema, aConfigMachine, root } from '../content/config-machine';
import type { MachineWithLog } from '../storage/state-machine';

/** Payload fields for content that was validated against the only schema, s1. */
export const validated = { schemaId: 's1', closure: [{ schemaId: 's1', version: 1 }] };

/**
 * A state machine whose project p1 has the configs a and b, both with the content 1, and can be protected. The users
 * are `admin`, `editor`, `viewer` and two more editors, `other` and `third`.
 */
export class ChangeRequestMachine {
  readonly machine: MachineWithLog = aConfigMachine(changeRequestsFeature, tokensFeature);

  constructor(protection?: Partial<Protection>) {
    addSchema(this.machine, 's1');
    for (const [projectId, key] of [
      ['p1', 'a'],
      ['p1', 'b'],
      ['p2', 'c'],
    ] as const)
      addConfig(this.machine, projectId, key, 's1');
    for (const userId of ['other', 'third']) {
      const user = { userId, email: `${userId}@example.com`, name: null, passwordHash: '-', isAdmin: false };
      this.machine.run(createUser, user, root);
      this.machine.run(grantRole, { projectId: 'p1', userId, role: 'editor' }, root);
    }
    if (protection) this.protect(protection);
  }

  protect(protection: Partial<Protection>, projectId = 'p1'): void {
    const defaults = { approvals: 1, undoHours: 24, emergency: 'admin' } as const;
    this.machine.run(setProtection, { projectId, ...defaults, ...protection }, root);
  }

  /** Returns a changeset item that updates the config from its current version, or creates it. */
  change(key: string, content: string, projectId = 'p1'): ChangesetItem {
    const expectedVersion = lastVersionOf(this.machine.state, { projectId, key });
    const fields = { projectId, key, content, ...validated };
    if (expectedVersion === 0) return { operation: 'create', ...fields, expectedVersion: null };
    return { operation: 'update', ...fields, expectedVersion, ifMatch: null, namesSchema: false };
  }

  /** Builds the payload of a change request. */
  buildRequest(
    requestId: string,
    items: readonly ChangesetItem[],
    overrides: Partial<ChangeRequestInput> = {},
  ): ChangeRequestInput {
    const details = { requestId, title: requestId, note: null, publishAt: null, until: null, timeZone: null };
    return { ...details, authors: [], source: null, items, ...overrides };
  }

  open(request: ChangeRequestInput, actor = 'editor', overrides: object = {}): Outcome {
    return this.machine.attempt(openChangeRequest, request, { actor, ...overrides });
  }

  approve(request: ChangeRequestInput, actor = 'other'): Outcome {
    const { requestId } = request;
    return this.machine.attempt(
      approveChangeRequest,
      { requestId, hash: hashChangeRequest(request), note: null },
      { actor },
    );
  }

  publish(
    { requestId: changesetId, title, note, items }: ChangeRequestInput,
    { actor = 'editor', isDue = false, at }: { actor?: string; isDue?: boolean; at?: number } = {},
  ): Outcome {
    const changeset = { changesetId, title, note, reverts: null, items: items as ApplyChangeset['items'] };
    const when = at === undefined ? {} : { at };
    return this.machine.attempt(applyChangeset, { ...changeset, request: isDue ? 'due' : 'now' }, { actor, ...when });
  }

  /** Returns the content of a config, or undefined if it does not exist. */
  contentOf(key: string, projectId = 'p1'): string | undefined {
    return this.machine.state.of(configs).get(projectId, key)?.content;
  }
}

/** Returns `applied`, or the rejection's code and detail. */
export const formatOutcome = (outcome: Outcome): string =>
  outcome.status === 'applied' ? 'applied' : `${outcome.code}: ${outcome.detail.detail ?? ''}`;
