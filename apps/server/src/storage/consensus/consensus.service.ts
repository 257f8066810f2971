import { allocateProposal, LogError, type LogStatus } from '@config-guardian/raft-node';
import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import type { Caller } from '../../common/caller';
import { Deadline, beforeDeadline } from '../../common/deadline';
import type { ReadConsistency, RequestContext, RequestIdentity } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { inSpan, tracing } from '../../common/tracing';
import {
  type CommandDefinition,
  type CommandResult,
  type Permission,
  type PermissionSubject,
  selectCommandVersion,
} from './command';
import { belowFloorReason, ConsensusNode } from './consensus-node';
import { CONSENSUS_OPTIONS, type ConsensusOptions } from './consensus.options';
import { type Envelope, serializeEnvelope } from './envelope';
import { observeBarrier } from './observation/observed-barrier';
import type { StoredOutcome, Outcome } from './outcome-window';
import { requireStorable } from './persister/storable';
import { type BudgetTerms, StateBudget, stateBudgetOf } from './state-budget';
import type { AppliedEntry } from './state-machine';
import { budgetedGrowth } from './state/row-size';
import type { StateView } from './state/state';
import type { RowChange } from './state/transaction';

/** The outcome of an applied command. */
export interface Executed<Result> {
  readonly index: number;
  readonly result: Result;
  /** True if the command had already been applied. `result` is then the original result. */
  readonly repeated: boolean;
}

/** The consensus API for features: read the state, wait for read barriers, and execute commands. */
@Injectable()
export class ConsensusService {
  readonly budget: StateBudget;

  constructor(
    private readonly node: ConsensusNode,
    @Inject(CONSENSUS_OPTIONS) options: Pick<ConsensusOptions, 'maxStateBytes'> = {},
  ) {
    this.budget = new StateBudget(stateBudgetOf(options.maxStateBytes ?? null), () => node.machine.state);
  }

  /** The current rows. For a consistent read, await `barrier` first and then read synchronously. */
  get state(): StateView {
    return this.node.machine.state;
  }

  /** The number of voters and learners. At least 1. */
  get memberCount(): number {
    return Math.max(1, this.node.log.status().members.length);
  }

  /** True if the log and the tables are in a database that all replicas share, so there is no Raft quorum. */
  get sharesDatabase(): boolean {
    return this.node.sharesDatabase;
  }

  /** True if the latest attempt to write to PostgreSQL failed. */
  get isDatabaseFailing(): boolean {
    return this.node.persister.status().lastError !== null;
  }

  get appliedIndex(): number {
    return this.node.applied.value;
  }

  /** The timestamp that a command would get now, in milliseconds since the epoch. Compare expiry times with this. */
  get now(): number {
    return this.node.clock.now;
  }

  /** Milliseconds since the state was last known to contain every acknowledged write. */
  get stateAgeMs(): number {
    return this.node.isStarted ? this.node.barrier.ageMs : Infinity;
  }

  get stateHash(): string {
    return this.node.machine.hash;
  }

  get auditHead() {
    return this.node.machine.position.auditHead;
  }

  status(): LogStatus {
    return this.node.log.status();
  }

  /** Rejects unless the caller has the permission in the current state. */
  checkPermission(permission: Permission, caller: Caller, subject: PermissionSubject): void {
    this.node.machine.registry.checkPermission(this.state, permission, caller, subject);
  }

  isTokenKnown(tokenHash: string): boolean {
    return this.node.machine.registry.tokens.idOf(this.state, tokenHash) !== undefined;
  }

  /** Returns the caller for the API token with this hash. Rejects with `unauthenticated` or `token-expired`. */
  callerForToken(tokenHash: string): Caller {
    const { tokens } = this.node.machine.registry;
    const tokenId =
      tokens.idOf(this.state, tokenHash) ?? reject('unauthenticated', 'This API token is invalid or has been revoked.');
    return tokens.callerOf(this.state, tokenId, this.now);
  }

  /** Waits until this node's state can serve a read at the requested consistency. Resolves with the state's index. */
  async barrier(read: ReadConsistency, deadline: Deadline): Promise<number> {
    return observeBarrier(this.node.observation, read.level, () =>
      translateErrors(this.node.barrier.waitForIndex(read, deadline)),
    );
  }

  /**
   * Returns true if the index is ahead of every node in this cluster, and so must come from another cluster. Rejects
   * with `no-leader` if this node cannot tell.
   */
  isAheadOfAll(index: number): Promise<boolean> {
    return translateErrors(this.node.barrier.isAheadOfAll(index));
  }

  /** The last entry that this node applied and a failover of the shared database then lost, or 0. */
  get lastLostIndex(): number {
    return this.node.lastLostIndex;
  }

  /** Whether a client at this index may hold writes that a failover of the shared database lost. */
  isLostIndex(index: number): boolean {
    return this.node.isLostIndex(index);
  }

  /**
   * The synchronous part of `isForeignIndex`. Returns false for an index that is ahead of this node, because only a quorum
   * can tell whether this cluster has reached it.
   */
  isPastForeignIndex(index: number): boolean {
    return this.node.issuedIndexes.describeForeignIndex(index) !== undefined;
  }

  /** Whether the index is from another history, such as the one that a restore replaced. */
  async isForeignIndex(index: number, deadline: Deadline): Promise<boolean> {
    if (this.isPastForeignIndex(index)) return true;
    const onTimeout = (): never => reject('index-not-reached', `This node is at index ${this.appliedIndex}.`);
    return await beforeDeadline(deadline, this.isAheadOfAll(index), onTimeout);
  }

  /** Waits until PostgreSQL contains all changes up to the index, which defaults to the applied index. */
  async waitForFlush(deadline: Deadline, index = this.appliedIndex): Promise<void> {
    await beforeDeadline(deadline, this.node.waitForFlush(index), () =>
      reject('not-ready', { detail: "This node's database is lagging or unavailable.", retryAfterSeconds: 1 }),
    );
  }

  /** Returns the result of this request's command if it was already applied. Throws `Rejected` if it was rejected. */
  findRepeated<Result extends CommandResult>(
    context: RequestIdentity & { readonly deadline?: Deadline },
  ): Executed<Result> | undefined {
    const stored = this.findStoredOutcome(context);
    if (stored?.outcome.status === 'applied') context.deadline?.markProposed();
    return stored && toExecuted<Result>(stored.index, stored.outcome, true);
  }

  /** Returns the stored outcome of this request's command, if it was already applied. */
  findStoredOutcome({ commandId, fingerprint, matchesStored }: RequestIdentity): StoredOutcome | undefined {
    const stored = this.node.machine.window.find(commandId);
    if (stored && stored.fingerprint !== fingerprint && !matchesStored?.(stored.fingerprint))
      reject('idempotency-mismatch');
    return stored;
  }

  /** Returns the outcome that the command would have now, and changes nothing. Throws if it is not admitted. */
  dryRun<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
    { commandId: id, actorId: actor, token, requestId, fingerprint }: RequestContext,
  ): Outcome<Result> {
    command.admit?.(this.state, payload);
    const { type, version } = command;
    const caller = { actor, token: token?.tokenId };
    const envelope = { id, type, version, ...caller, requestId, trace: null, fingerprint, birthIndex: 0, payload };
    return this.node.machine.dryRun(envelope, this.now).outcome as Outcome<Result>;
  }

  /** Whether executing the command now would apply it. False for a retry, which gets its first outcome. */
  wouldApply<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
    context: RequestContext,
  ): boolean {
    return !this.findStoredOutcome(context) && this.dryRun(command, payload, context).status === 'applied';
  }

  /**
   * Proposes a command for a request. Resolves once a quorum has stored it and this node has applied it. Throws
   * `Rejected` if `apply` rejected it or it could not be proposed.
   */
  async execute<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
    context: RequestContext,
  ): Promise<Executed<Result>> {
    const earlierResult = this.findRepeated<Result>(context);
    if (earlierResult) return earlierResult;
    this.#requireFloor(command);
    command.admit?.(this.state, payload);
    const { commandId: id, actorId: actor, token, requestId, trace, fingerprint } = context;
    const envelope: Envelope = {
      ...selectCommandVersion(command, payload, this.state.clusterVersion),
      id,
      actor,
      token: token?.tokenId,
      requestId,
      trace,
      fingerprint,
      birthIndex: this.appliedIndex,
    };
    const isBudgeted = !context.isExemptFromBudget && !command.isExemptFromBudget?.(payload);
    try {
      return await inSpan('propose', { 'config_guardian.command': envelope.type }, () =>
        this.#propose<Result>({ ...envelope, trace: tracing()?.traceparent() ?? trace }, context.deadline, {
          isBudgeted,
          isRollback: context.isRollback,
        }),
      );
    } catch (error) {
      // Another node may have proposed the same request with a different kind of fingerprint.
      if (!(error instanceof Rejected && error.code === 'idempotency-mismatch')) throw error;
      const earlier = this.findRepeated<Result>(context);
      if (!earlier) throw error;
      return earlier;
    }
  }

  /** Like `execute`, for a system command. */
  async executeAsSystem<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
    timeoutMs: number = systemTimeoutMs,
  ): Promise<Executed<Result>> {
    this.#requireFloor(command);
    command.admit?.(this.state, payload);
    const id = randomUUID();
    const envelope: Envelope = {
      ...selectCommandVersion(command, payload, this.state.clusterVersion),
      id,
      actor: null,
      requestId: `system-${id}`,
      trace: null,
      fingerprint: id,
      birthIndex: this.appliedIndex,
    };
    return this.#propose<Result>(envelope, Deadline.after(timeoutMs), { isBudgeted: false });
  }

  /**
   * Rejects while the cluster version is below `clusterVersionFloor`. Leader tasks and HTTP requests already wait for that
   * version, so this check is for commands that timers or peers cause.
   */
  #requireFloor({ isAllowedBelowFloor }: Pick<CommandDefinition, 'isAllowedBelowFloor'>): void {
    if (this.node.isBelowFloor && !isAllowedBelowFloor)
      reject('not-ready', { detail: belowFloorReason, retryAfterSeconds: 1 });
  }

  async #propose<Result extends CommandResult>(
    envelope: Envelope,
    deadline: Deadline,
    { isBudgeted, isRollback }: BudgetTerms & { readonly isBudgeted: boolean },
  ): Promise<Executed<Result>> {
    if (deadline.isExpired) reject('timeout');
    if (this.node.persister.isBlocked) {
      const detail = "This node's database is unavailable, and its write buffer is full.";
      reject('overloaded', { detail, retryAfterSeconds: 1 });
    }
    requireStorable(envelope);
    // An exception in `apply` would halt every node. With a dry run first, it fails only this request.
    const { changes } = this.node.machine.dryRun(envelope, this.now);
    const unstorableReason = this.node.persister.findUnstorable(changes);
    if (unstorableReason !== undefined)
      throw new Error(`the command would write a value that the database cannot store: ${unstorableReason}`);
    using _reservation = this.budget.reserve(isBudgeted ? growthOf(changes) : 0, { isRollback });
    const encoded = encode(envelope);
    // The deadline counts proposed and rejected commands, so that an error can say whether the request may have written.
    deadline.markProposed();
    const data = encoded instanceof Uint8Array ? encoded : await encoded;
    const proposal = this.node.log.propose(data, { deadlineMs: deadline.endsAt });
    const { index, result } = await translateErrors(
      proposal.catch((error: unknown) => this.#findOutcomeAfterSnapshot(envelope, error)),
    ).catch((error: unknown) => {
      if (error instanceof Rejected && error.code !== 'outcome-unknown') deadline.markRejected();
      throw error;
    });
    if (!result.outcome) throw new Error('a command was applied without an outcome');
    if (result.outcome.status === 'rejected') deadline.markRejected();
    return toExecuted<Result>(index, result.outcome, result.duplicate);
  }

  /**
   * Looks up a command's outcome in the state. The log cannot report the outcome if this node received the entry as
   * part of a snapshot. With an Idempotency-Key, the entry may belong to an earlier request. The command then counts
   * as repeated, because this node lacks any secret that only the first response contains.
   */
  #findOutcomeAfterSnapshot(
    { id, fingerprint }: Envelope,
    error: unknown,
  ): { index: number; result: Pick<AppliedEntry, 'outcome' | 'duplicate'> } {
    const stored = this.node.machine.window.find(id);
    if (stored?.fingerprint !== fingerprint) throw error;
    // Without an Idempotency-Key, the fingerprint is the command's ID.
    const hasIdempotencyKey = fingerprint !== id;
    return { index: stored.index, result: { outcome: stored.outcome, duplicate: hasIdempotencyKey } };
  }
}

const systemTimeoutMs = 10_000;
/** A command of at least this length is encoded in one event loop turn and proposed in another. */
const largeCommandChars = 512 * 1024;

const growthOf = (changes: readonly RowChange[]): number =>
  changes.reduce((sum, { table, before, after }) => sum + budgetedGrowth(table, before, after), 0);

function encode(envelope: Envelope): Uint8Array | Promise<Uint8Array> {
  const text = serializeEnvelope(envelope);
  return text.length < largeCommandChars ? Buffer.from(text, 'utf8') : encodeLarge(text);
}

async function encodeLarge(text: string): Promise<Uint8Array> {
  await setImmediate();
  const data = allocateProposal(Buffer.byteLength(text));
  data.write(text, 'utf8');
  await setImmediate();
  return data;
}

function toExecuted<Result extends CommandResult>(
  index: number,
  outcome: Outcome,
  repeated: boolean,
): Executed<Result> {
  if (outcome.status === 'rejected') throw new Rejected(outcome.code, outcome.detail);
  return { index, result: outcome.result as Result, repeated };
}

/** Converts log errors to API problems. */
async function translateErrors<T>(promise: Promise<T>): Promise<T> {
  try {
    return await promise;
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    switch (error.code) {
      case 'no-leader':
      case 'overloaded':
      case 'outcome-unknown':
        return reject(error.code, { detail: error.message, retryAfterSeconds: 1 });
      case 'stopped':
        return reject('not-ready', { detail: 'The node is shutting down.', retryAfterSeconds: 1 });
      case 'too-large':
        return reject('payload-too-large', error.message);
      case 'refused':
        throw error;
    }
  }
}
