import type { CommittedEntry } from '@config-guardian/raft-node';
import { hasAllowedCredential, rejectApiToken } from '../../common/caller';
import { Rejected } from '../../common/problems/rejected';
import { auditRecords, chainAuditRecord, firstAuditHead, type UnchainedAuditRecord } from './hashes/audit-chain';
import { type ApplyContext, type CommandDefinition, commandName, type CommandResult } from './command';
import type { CommandRegistry } from './command.registry';
import type { Published } from './domain-event';
import { decodeEnvelope, type Envelope } from './envelope';
import { commandOutcomes, type Outcome, OutcomeWindow } from './outcome-window';
import { type RowChange, Transaction } from './state/transaction';
import { State } from './state/state';
import { stateHash, type StatePosition } from './hashes/state-hash';

export type { StatePosition } from './hashes/state-hash';

/** The effects of one log entry. */
export interface AppliedEntry {
  readonly index: number;
  readonly commandId: string | null;
  readonly outcome: Outcome | null;
  /**
   * True if the command had already been applied. The outcome is then the original one, and nothing was changed or
   * recorded.
   */
  readonly duplicate: boolean;
  readonly changes: readonly RowChange[];
  readonly events: readonly Published[];
  /** Set if the command lost a race and its proposer will retry. See `CommandDefinition.contendsFor`. */
  readonly contendedFor?: readonly string[];
}

/** Rejections that leave no audit record or stored outcome, because the proposer will retry or has made a mistake. */
const unrecordedCodes = new Set<string>(['schema-changed', 'idempotency-mismatch', 'outcome-unknown']);

/**
 * The service's state, as a pure function of the log. It is synchronous and has no input except the entries, so two
 * machines that apply the same entries have the same state and hash.
 */
export class StateMachine {
  readonly state: State;
  readonly window: OutcomeWindow;
  #index = 0;
  #term = 0;
  #lastAtMs = 0;
  #membership = '';
  #auditHead = firstAuditHead;
  #decodedEntry: { readonly data: Uint8Array; readonly envelope: Envelope } | undefined;

  constructor(
    readonly registry: CommandRegistry,
    options: { readonly windowLength?: number } = {},
  ) {
    this.state = new State(registry.tables, registry.references);
    this.window = new OutcomeWindow(options.windowLength);
  }

  get position(): StatePosition {
    return {
      index: this.#index,
      term: this.#term,
      lastAtMs: this.#lastAtMs,
      auditHead: this.#auditHead,
      clusterVersion: this.state.clusterVersion,
      rowHash: this.state.hash.value,
    };
  }

  /** The latest membership in the log, in the log's encoding. Empty before the first one. */
  get membership(): string {
    return this.#membership;
  }

  /** Equal on all nodes at the same index. */
  get hash(): string {
    return stateHash(this.position);
  }

  /** Sets the position after the state has been loaded row by row from PostgreSQL. */
  restore(position: Omit<StatePosition, 'rowHash'>, membership: string): void {
    this.#membership = membership;
    this.#index = position.index;
    this.#term = position.term;
    this.#lastAtMs = position.lastAtMs;
    this.#auditHead = position.auditHead;
    this.state.clusterVersion = position.clusterVersion;
  }

  /** Decodes a large entry ahead of time, so that decoding and applying happen in separate event loop turns. */
  prepare({ data }: CommittedEntry): void {
    this.#decodedEntry = data === null ? undefined : { data, envelope: decodeEnvelope(data) };
  }

  /** Throws if this build cannot apply the entry. The node must then halt, because it must never skip an entry. */
  apply(committed: CommittedEntry): AppliedEntry {
    const { index, at, membership } = committed;
    if (index !== this.#index + 1) throw new Error(`entry ${index} does not follow index ${this.#index}`);
    // Time must not go backward, but a new leader's clock may be behind its predecessor's, and only commands carry a
    // timestamp.
    const entry = at < this.#lastAtMs ? { ...committed, at: this.#lastAtMs } : committed;
    const applied = entry.data === null ? noEffect(entry.index) : this.#applyCommand(entry, this.#decode(entry.data));
    this.#index = entry.index;
    this.#term = entry.term;
    this.#lastAtMs = entry.at;
    this.#membership = membership ?? this.#membership;
    this.window.evict(entry.index);
    return applied;
  }

  /**
   * Runs the command against the current state and discards the changes. Returns the outcome and the rows that would
   * have been written, including the audit record, which rejected commands get too. If this throws, the command must
   * not be proposed.
   */
  dryRun(envelope: Envelope, atMs: number): { readonly outcome: Outcome; readonly changes: readonly RowChange[] } {
    const transaction = new Transaction(this.state);
    const entry = { index: this.#index + 1, term: this.#term, at: Math.max(atMs, this.#lastAtMs), data: null };
    try {
      const { definition, outcome, tokenName } = this.#run(envelope, entry, transaction);
      // Skip the hashes: they are slow to compute and always storable.
      if (definition.isAudited !== false) {
        const record = auditRecordOf(definition, envelope, entry, outcome, tokenName);
        // The spread comes last, because V8 would otherwise create a new hidden class for each record, which is slow.
        transaction.append(auditRecords, { previousHash: '', hash: '', ...record });
      }
      return { outcome, changes: transaction.changes };
    } finally {
      transaction.discard();
    }
  }

  #decode(data: Uint8Array): Envelope {
    const prepared = this.#decodedEntry;
    this.#decodedEntry = undefined;
    return prepared?.data === data ? prepared.envelope : decodeEnvelope(data);
  }

  #applyCommand(entry: CommittedEntry, envelope: Envelope): AppliedEntry {
    const { index, term } = entry;
    const stored = this.window.find(envelope.id);
    if (stored) {
      const outcome =
        stored.fingerprint === envelope.fingerprint ? stored.outcome : rejectedOutcome('idempotency-mismatch');
      return { ...noEffect(index), commandId: envelope.id, outcome, duplicate: true };
    }
    if (this.window.mayHaveEvicted(envelope.birthIndex, index)) {
      return { ...noEffect(index), commandId: envelope.id, outcome: rejectedOutcome('outcome-unknown') };
    }
    const transaction = new Transaction(this.state);
    const { definition, outcome, tokenName } = this.#run(envelope, entry, transaction);
    const events = transaction.events.map((event) => ({
      ...event,
      index,
      term,
      at: timeOf(entry),
      actorId: envelope.actor,
    }));
    if (outcome.status === 'applied' || !unrecordedCodes.has(outcome.code))
      this.#record(definition, envelope, entry, outcome, tokenName, transaction);
    transaction.commit();
    const applied = { index, commandId: envelope.id, outcome, duplicate: false, changes: transaction.changes, events };
    if (outcome.status === 'applied' || outcome.code !== 'schema-changed' || !definition.contendsFor) return applied;
    return { ...applied, contendedFor: definition.contendsFor(envelope.payload) };
  }

  #run(
    envelope: Envelope,
    entry: CommittedEntry,
    transaction: Transaction,
  ): { definition: CommandDefinition; outcome: Outcome; tokenName: string | null } {
    const definition = this.registry.command(envelope.type, envelope.version);
    if (!definition) {
      throw new Error(
        `the log contains ${commandName(envelope.type, envelope.version)} at index ${entry.index}, which this ` +
          'build does not support: start a build at least as new as the one that wrote it',
      );
    }
    const { tokens } = this.registry;
    const { token } = envelope;
    // Look up the name before running the command, which may delete the token's owner.
    const tokenName = token === undefined ? null : (tokens.nameOf(this.state, token) ?? token);
    let context: ApplyContext = { index: entry.index, atMs: entry.at, at: timeOf(entry), actorId: envelope.actor };
    try {
      if (token !== undefined) context = { ...context, ...tokens.callerOf(this.state, token, entry.at) };
      if (!hasAllowedCredential(context, definition.allowsApiTokens)) rejectApiToken();
      this.registry.checkPermission(this.state, definition.requires, context, { ...envelope.payload });
      const result = definition.apply(transaction, envelope.payload, context);
      if (context.token?.scope === 'manage') tokens.checkManagedChanges(this.state, transaction.changes);
      return { definition, tokenName, outcome: { status: 'applied', result } };
    } catch (error) {
      if (!(error instanceof Rejected)) throw error;
      transaction.discard();
      if (!unrecordedCodes.has(error.code)) definition.recordRejection?.(transaction, envelope.payload, context);
      return { definition, tokenName, outcome: { status: 'rejected', code: error.code, detail: error.detail } };
    }
  }

  /**
   * Appends the audit record and the stored outcome. Runs after the command, because a rejected command gets both even
   * though its changes were discarded.
   */
  #record(
    definition: CommandDefinition,
    envelope: Envelope,
    entry: CommittedEntry,
    outcome: Outcome,
    tokenName: string | null,
    transaction: Transaction,
  ): void {
    const { index } = entry;
    if (definition.isAudited !== false) {
      const chained = chainAuditRecord(auditRecordOf(definition, envelope, entry, outcome, tokenName), this.#auditHead);
      this.#auditHead = { index, hash: chained.hash };
      transaction.append(auditRecords, chained);
    }
    const { id: commandId, fingerprint } = envelope;
    const text = JSON.stringify(
      outcome.status === 'applied' && definition.trimResult
        ? { ...outcome, result: definition.trimResult(outcome.result) }
        : outcome,
    );
    transaction.append(commandOutcomes, { index, commandId, fingerprint, outcome: text });
    this.window.add(commandId, index, fingerprint, text);
  }
}

function auditRecordOf(
  definition: CommandDefinition,
  envelope: Envelope,
  entry: CommittedEntry,
  outcome: Outcome,
  tokenName: string | null,
): UnchainedAuditRecord {
  const note = definition.audit(envelope.payload, outcome.status === 'applied' ? outcome.result : null);
  return {
    index: entry.index,
    at: timeOf(entry),
    actorId: envelope.actor,
    requestId: envelope.requestId,
    command: commandName(envelope.type, envelope.version),
    subjectType: note.subject.type,
    subjectId: note.subject.id,
    projectId: note.subject.projectId ?? null,
    outcome: outcome.status,
    code: outcome.status === 'rejected' ? outcome.code : null,
    // The token name comes first, because an embedded hash must be at the end of the summary.
    summary: tokenName === null ? note.summary : `with token ${JSON.stringify(tokenName)}: ${note.summary}`,
    versionBefore: note.versionBefore ?? null,
    versionAfter: note.versionAfter ?? null,
  };
}

const noEffect = (index: number): AppliedEntry => ({
  index,
  commandId: null,
  outcome: null,
  duplicate: false,
  changes: [],
  events: [],
});

/** The last formatted timestamp. Each entry needs it several times, and entries in a batch often share it. */
let cachedTime = { at: Number.NaN, text: '' };

function timeOf({ at }: CommittedEntry): string {
  if (cachedTime.at !== at) cachedTime = { at, text: new Date(at).toISOString() };
  return cachedTime.text;
}

const rejectedOutcome = (code: 'idempotency-mismatch' | 'outcome-unknown'): Outcome & { result?: CommandResult } => ({
  status: 'rejected',
  code,
  detail: {},
});
