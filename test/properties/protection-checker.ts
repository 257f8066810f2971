import type { CommittedEntry } from '@config-guardian/raft-node';
import { decodeEnvelope, type Envelope } from '../../apps/server/src/storage/consensus/envelope';
import type { AppliedEntry } from '../../apps/server/src/storage/consensus/state-machine';
import type { RowChange } from '../../apps/server/src/storage/consensus/state/transaction';
import { hasRole, isListedApprover, roleToCreate, type Row, type Rows, storeChanges } from './row-access';

/**
 * The legitimate reasons for a change to a protected project: an approved change request, an undo, an emergency change
 * (`urgent`), the expiry of a temporary change (`ended`), or a rollout that was approved when it started.
 */
export type Reason = 'approved' | 'undone' | 'urgent' | 'ended' | 'rolledOut';

type Item = Row & { readonly projectId: string; readonly key: string; readonly operation: string };
interface Command extends Omit<Envelope, 'payload'> {
  readonly payload: Row & { readonly items?: readonly Item[] };
  readonly at: number;
}

interface ChangeRequest {
  /** `content` covers the changes. `approvalScope` adds the times and stages, and is what an approval applies to. */
  content: string;
  approvalScope: string;
  items: readonly Item[];
  publishAt: number | null;
  until: number | null;
  isRejected: boolean;
  stage: 'waiting' | 'published' | 'ended';
  /** The result of `#checkPublish` when its rollout started. Undefined again after a halt. */
  rollout?: string | undefined;
  readonly createdBy: string | null;
  readonly tokenId: string | null;
  readonly authors: Set<string | null>;
  readonly approvals: {
    readonly by: string | null;
    readonly approvalScope: string | undefined;
    readonly projectIds: readonly string[];
  }[];
}

/**
 * The last change of a config, which can be undone only if a change request or an emergency change made it, or if
 * the project required stages.
 */
interface LastChange {
  /** The value that the change overwrote. */
  readonly replaced: string;
  readonly undoableSince: number;
}

const json = JSON.stringify;
const joinKey = (...values: readonly unknown[]): string => values.join('\u0000');
const valueOf = (row: Row | undefined): string => (row ? json([row['schemaId'], row['content']]) : 'none');
const parseTime = (text: unknown): number | null => (typeof text === 'string' ? Date.parse(text) : null);
/** Returns whether the changes include a record of an emergency. */
const recordsEmergency = (changes: readonly RowChange[]): boolean =>
  changes.some(
    ({ table, after }) =>
      table.name === 'change_requests' && typeof (after as Row | undefined)?.['emergency'] === 'string',
  );
const isCopyChange = ({ before, after }: RowChange): boolean =>
  [before, after].some((row) => 'sourceProjectId' in (row ?? {}));
const contentOf = ({ title, note, items = [] }: Command['payload']): string =>
  json([
    title,
    note,
    ...items.map((item) => [
      item.projectId,
      item.key,
      item.operation,
      item['schemaId'],
      item['content'],
      item['expectedVersion'] ?? 0,
      item['targetVersion'],
      item['baseVersion'],
    ]),
  ]);

/**
 * Follows the applied commands and reports every unauthorized change to a protected project. It is an independent
 * oracle: it derives roles from the rows alone and shares no rules with the code under test.
 */
export class ProtectionChecker {
  /** The number of changes to protected configs, by reason. */
  readonly reasons: Record<Reason, number> = { approved: 0, undone: 0, urgent: 0, ended: 0, rolledOut: 0 };
  readonly faults: string[] = [];
  readonly #rows: Rows = new Map();
  readonly #requests = new Map<string, ChangeRequest>();
  /** Maps each change request hash to the approval scope that it stood for. */
  readonly #scopeByHash = new Map<string, string>();
  readonly #lastChanges = new Map<string, LastChange>();
  #checkedCount = 0;

  /** Checks the entries that were applied since the last call. */
  follow(log: readonly Pick<CommittedEntry, 'at' | 'data'>[], applied: readonly AppliedEntry[]): readonly string[] {
    for (; this.#checkedCount < applied.length; this.#checkedCount++) {
      const [entry, result] = [log[this.#checkedCount], applied[this.#checkedCount]];
      if (entry?.data && result) this.#checkCommand({ ...decodeEnvelope(entry.data), at: entry.at } as Command, result);
    }
    return this.faults;
  }

  #checkCommand(command: Command, { index, outcome, duplicate, changes }: AppliedEntry): void {
    if (duplicate || outcome?.status !== 'applied') return;
    // The model test checks who may rotate a secret. Here, it only has to leave each config's content and schema alone.
    const isRotation = ({ before, after }: RowChange): boolean =>
      ['secret.put', 'secret.undo'].includes(command.type) &&
      valueOf(before as Row | undefined) === valueOf(after as Row | undefined);
    const written = changes.filter((change) => change.table.name === 'configs' && !isRotation(change));
    const configs = written.filter((change) => !isCopyChange(change));
    for (const change of written.filter(isCopyChange)) this.#checkCopy(index, command, change, changes);
    const isProtected = ({ before, after }: RowChange): boolean =>
      this.#find('protections', (after ?? before) as Row) !== undefined;
    const protectedChanges = configs.filter(isProtected);
    const changesetReason =
      protectedChanges.length > 0 ? this.#classifyChangeset(command, protectedChanges, changes) : undefined;
    for (const change of configs) {
      const reason = protectedChanges.includes(change)
        ? (changesetReason ?? this.#classifyChange(command, change, changes))
        : 'free';
      if (reason in this.reasons) this.reasons[reason as Reason] += 1;
      else if (reason !== 'free') this.faults.push(`${index}: ${command.type} changed ${change.key}: ${reason}`);
      if (this.#skipsStages(command, change, changes))
        this.faults.push(`${index}: ${command.type} changed ${change.key} without the required stages`);
      this.#remember(command, change, reason);
    }
    this.#trackChangeRequest(command, changes);
    storeChanges(this.#rows, changes);
  }

  #checkCopy(index: number, command: Command, change: RowChange, changes: readonly RowChange[]): void {
    const isProtected = this.#find('protections', (change.after ?? change.before) as Row) !== undefined;
    const fault = isProtected ? this.#findCopyFault(command, change, changes) : undefined;
    if (fault) this.faults.push(`${index}: ${command.type} changed the copy ${change.key}: ${fault}`);
    this.#remember(command, change, 'copied');
  }

  /** A protected project's copy is linked by two people, follows a protected source, and is unlinked in an emergency. */
  #findCopyFault(command: Command, change: RowChange, changes: readonly RowChange[]): string | undefined {
    const copy = change.after as Row | undefined;
    if (!copy?.['sourceProjectId']) {
      if (copy && copy['content'] !== (change.before as Row)['content']) return 'keeping it changed its content';
      const reason = this.#checkEmergency(command, [change], changes);
      return reason === 'urgent' ? undefined : reason;
    }
    const source = { projectId: copy['sourceProjectId'] };
    const approvalsOf = (row: Row): number => Number(this.#find('protections', row)?.['approvals'] ?? 0);
    if (approvalsOf(source) < approvalsOf(copy)) return 'its source needs fewer approvals';
    const sourceKey = joinKey(source.projectId, copy['key']);
    if (command.type === 'link.create') {
      const share = this.#rows.get('config_shares')?.get(joinKey(sourceKey, copy['projectId']));
      return share && share['createdBy'] !== command.actor ? undefined : 'one person linked it';
    }
    // The change of the source is checked like that of any other protected config.
    const sourceChange = changes.find(({ table, key }) => table.name === 'configs' && key === sourceKey);
    return valueOf(sourceChange?.after as Row | undefined) === valueOf(copy) ? undefined : 'its source did not change';
  }

  /** Classifies a changeset that is authorized as a whole. Any result other than a `Reason` describes a violation. */
  #classifyChangeset(
    command: Command,
    protectedChanges: readonly RowChange[],
    changes: readonly RowChange[],
  ): string | undefined {
    const { type, version, payload } = command;
    if (type !== 'changeset.apply') return undefined;
    if (version === 3 || version === 5) return this.#checkExpiry(command, protectedChanges);
    if (version === 6) return this.#checkFinish(command);
    if (payload['request'] !== undefined) return this.#checkPublish(command);
    return payload['emergency'] === undefined ? undefined : this.#checkEmergency(command, protectedChanges, changes);
  }

  #classifyChange(command: Command, change: RowChange, changes: readonly RowChange[]): string {
    // An emergency that qualifies as an undo is not recorded as an emergency.
    if (command.payload['emergency'] !== undefined && recordsEmergency(changes))
      return this.#checkEmergency(command, [change], changes);
    const last = this.#lastChanges.get(change.key);
    const hours = Number(this.#find('protections', (change.after ?? change.before) as Row)?.['undoHours']);
    const isInTime = last !== undefined && last.undoableSince + hours * 3_600_000 > command.at;
    if (isInTime && last.replaced === valueOf(change.after as Row)) return 'undone';
    return command.payload['emergency'] === undefined
      ? 'the change was not authorized'
      : this.#checkEmergency(command, [change], changes);
  }

  #checkPublish({ payload, at }: Command): string {
    const request = this.#requests.get(String(payload['changesetId']));
    if (!request) return 'the change request does not exist';
    const { items, createdBy, tokenId, publishAt, until, approvalScope: scope } = request;
    if (request.stage !== 'waiting' || request.isRejected) return 'the change request was closed';
    if (contentOf(payload) !== request.content) return 'the changes differ from the change request';
    if ((publishAt ?? 0) > at || (until ?? Infinity) <= at) return 'it was published outside its schedule';
    if (!this.#hasRolesFor(createdBy, items)) return 'its author no longer has the required roles';
    if (tokenId !== null && !this.#rows.get('tokens')?.has(tokenId)) return 'its API token was revoked';
    const approvals = request.approvals.filter(
      (approval) => approval.approvalScope === scope && !request.authors.has(approval.by),
    );
    for (const item of items) {
      const counts = ({ by, projectIds }: (typeof approvals)[number]): boolean =>
        projectIds.includes(item.projectId) && this.#changeableProjects(by, items).includes(item.projectId);
      const { size } = new Set(approvals.filter(counts).map(({ by }) => by));
      const needed = Number(this.#find('protections', item)?.['approvals'] ?? 0);
      if (size < needed) return `it had only ${size} of ${needed} approvals`;
    }
    return 'approved';
  }

  #checkFinish({ payload }: Command): string {
    const request = this.#requests.get(String(payload['changesetId']));
    if (request?.rollout === undefined || request.stage !== 'waiting') return 'its rollout was not running';
    if (contentOf(payload) !== request.content) return 'the changes differ from the change request';
    return request.rollout === 'approved' ? 'rolledOut' : request.rollout;
  }

  #requiresStages({ before, after }: RowChange): boolean {
    return Boolean(this.#find('safeguards', (after ?? before) as Row)?.['stages']);
  }

  /** If stages are required, only an expiry, an emergency, an undo or a restore updates a config without a rollout. */
  #skipsStages({ type, version, payload, at }: Command, change: RowChange, changes: readonly RowChange[]): boolean {
    const [before, after] = [change.before as Row | undefined, change.after as Row | undefined];
    if (!before || !after || before['content'] === after['content'] || !this.#requiresStages(change)) return false;
    if (type === 'changeset.apply' && [3, 5, 6].includes(version)) return false;
    const hours = Number(this.#find('protections', after)?.['undoHours'] ?? 24);
    const isRecent = (item: Item): boolean => (parseTime(item['lastGoodUntil']) ?? 0) + hours * 3_600_000 > at;
    if (type === 'changeset.apply' && version === 7 && payload.items?.every(isRecent)) return false;
    return !recordsEmergency(changes) && this.#lastChanges.get(change.key)?.replaced !== valueOf(after);
  }

  /** Returns the projects in which the user could make all of the items' changes, and may approve them. */
  #changeableProjects(userId: string | null, items: readonly Item[]): readonly string[] {
    return items
      .map(({ projectId }) => projectId)
      .filter((id) => isListedApprover(this.#rows, userId, id))
      .filter((id) =>
        this.#hasRolesFor(
          userId,
          items.filter(({ projectId }) => projectId === id),
        ),
      );
  }

  #checkExpiry({ payload, at }: Command, protectedChanges: readonly RowChange[]): string {
    const request = this.#requests.get(String(payload['ends']));
    if (request?.stage !== 'published' || request.until === null || request.until > at)
      return 'the change had not expired';
    const changed = new Set(request.items.map(({ projectId, key }) => joinKey(projectId, key)));
    return protectedChanges.every(({ key }) => changed.has(key))
      ? 'ended'
      : 'the expired change request did not include this config';
  }

  #checkEmergency(
    { actor, token, payload }: Command,
    protectedChanges: readonly RowChange[],
    changes: readonly RowChange[],
  ): string {
    if (token !== undefined) return 'an API token made an emergency change';
    if (!recordsEmergency(changes) || !payload['emergency']) return 'the emergency was not recorded';
    const isAllowed = protectedChanges.every(({ before, after }) => {
      const row = (after ?? before) as Row;
      const role = String(this.#find('protections', row)?.['emergency']);
      return role !== 'nobody' && hasRole(this.#rows, actor, String(row['projectId']), role);
    });
    return isAllowed ? 'urgent' : 'the actor may not make emergency changes';
  }

  #remember({ at }: Command, change: RowChange, reason: string): void {
    const isUndoable =
      ['approved', 'rolledOut', 'urgent'].includes(reason) || (reason === 'free' && this.#requiresStages(change));
    this.#lastChanges.set(change.key, {
      replaced: valueOf(change.before as Row | undefined),
      undoableSince: isUndoable ? at : -Infinity,
    });
  }

  #trackChangeRequest(command: Command, changes: readonly RowChange[]): void {
    const { type, payload, actor, token } = command;
    const id = String(payload['requestId'] ?? payload['ends'] ?? payload['changesetId']);
    const request = this.#requests.get(id);
    if (type === 'request.open' || type === 'request.edit') {
      const next = {
        content: contentOf(payload),
        approvalScope: json([
          contentOf(payload),
          ...['publishAt', 'until', 'stages', 'checks', 'ignore', 'requireWork', 'confirm'].map(
            (name) => payload[name],
          ),
        ]),
      };
      const times = { publishAt: parseTime(payload['publishAt']), until: parseTime(payload['until']) };
      const authors = new Set([...(request?.authors ?? []), actor, ...(payload['authors'] as readonly string[])]);
      const existing = request ?? {
        createdBy: actor,
        tokenId: token ?? null,
        approvals: [],
        stage: 'waiting' as const,
      };
      this.#requests.set(id, {
        ...existing,
        ...next,
        ...times,
        authors,
        // A change request keeps the role that its creations needed when it was opened or edited.
        items: (payload.items ?? []).map((item) => ({ ...item, creationRole: roleToCreate(this.#rows, item) })),
        isRejected: false,
        rollout: undefined,
      });
      this.#learnHash(id, next.approvalScope, changes);
    }
    if (!request) return;
    if (type === 'request.approve')
      request.approvals.push({
        by: actor,
        approvalScope: this.#scopeByHash.get(String(payload['hash'])),
        projectIds: this.#changeableProjects(actor, request.items),
      });
    if (type === 'request.reject') request.isRejected = true;
    if (type === 'rollout.start') request.rollout = this.#checkPublish(command);
    if (type === 'request.reject' || type === 'rollout.halt' || payload['action'] === 'halt')
      request.rollout = undefined;
    if (type === 'changeset.apply') request.stage = payload['ends'] === undefined ? 'published' : 'ended';
  }

  #learnHash(id: string, scope: string, changes: readonly RowChange[]): void {
    const rows = changes.flatMap(({ table, after }) =>
      table.name === 'change_requests' && after ? [after as Row] : [],
    );
    const hash = String(rows.find((row) => row['id'] === id)?.['hash']);
    if ((this.#scopeByHash.get(hash) ?? scope) !== scope)
      this.faults.push(`change request ${id}: two contents have the same hash`);
    this.#scopeByHash.set(hash, scope);
  }

  #find(table: string, { projectId }: Row): Row | undefined {
    return this.#rows.get(table)?.get(String(projectId));
  }

  #hasRolesFor(userId: string | null, items: readonly Item[]): boolean {
    return items.every(({ projectId, key, operation, schemaId, creationRole }) => {
      if (operation === 'create') return hasRole(this.#rows, userId, projectId, String(creationRole));
      const existing = this.#rows.get('configs')?.get(joinKey(projectId, key));
      const isContentOnly = operation === 'update' && existing?.['schemaId'] === schemaId;
      return hasRole(this.#rows, userId, projectId, isContentOnly ? 'editor' : 'admin');
    });
  }
}
