import type { CommandDefinition, CommandResult } from '../../../apps/server/src/storage/consensus/command';
import { CommandRegistry, type Feature } from '../../../apps/server/src/storage/consensus/command.registry';
import { DomainEvents } from '../../../apps/server/src/storage/consensus/domain-events';
import { encodeEnvelope, type Envelope } from '../../../apps/server/src/storage/consensus/envelope';
import type { Outcome } from '../../../apps/server/src/storage/consensus/outcome-window';
import { type AppliedEntry, StateMachine } from '../../../apps/server/src/storage/consensus/state-machine';
import type { CommittedEntry } from '../../../libs/raft-node/src';

interface RunOptions {
  /** The user ID. The default, null, is the system. */
  readonly actor?: string | null;
  /** The API token that the actor authenticated with. */
  readonly token?: string;
  /** Milliseconds since the epoch. Defaults to one second after the previous entry. */
  readonly at?: number;
  readonly id?: string;
  readonly fingerprint?: string;
  readonly birthIndex?: number;
}

/** A state machine that records its log, so that another machine can replay it. */
export class MachineWithLog {
  readonly log: CommittedEntry[] = [];
  readonly events = new DomainEvents();
  #atMs = Date.UTC(2026, 0, 1);

  constructor(readonly machine: StateMachine) {}

  get state() {
    return this.machine.state;
  }

  get index(): number {
    return this.machine.position.index;
  }

  append<Payload extends object>(
    command: Pick<CommandDefinition<Payload>, 'type' | 'version'>,
    payload: Payload,
    {
      actor = null,
      token,
      at = this.#atMs + 1000,
      id = `command-${this.index + 1}`,
      fingerprint = id,
      birthIndex = this.index,
    }: RunOptions = {},
  ): AppliedEntry {
    const { type, version } = command;
    const envelope: Envelope = {
      id,
      type,
      version,
      actor,
      ...(token !== undefined && { token }),
      requestId: `request-${id}`,
      trace: null,
      fingerprint,
      birthIndex,
      payload,
    };
    this.#atMs = Math.max(this.#atMs, at);
    const entry = { index: this.index + 1, term: 1, at: this.#atMs, data: encodeEnvelope(envelope) };
    this.log.push(entry);
    const applied = this.machine.apply(entry);
    this.events.publish(applied.events);
    return applied;
  }

  /** Applies the command and returns its outcome, whether applied or rejected. */
  attempt<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
    options?: RunOptions,
  ): Outcome {
    const { outcome } = this.append(command as unknown as CommandDefinition<Payload>, payload, options);
    if (!outcome) throw new Error('the command produced no outcome');
    return outcome;
  }

  /** Applies the command and returns its result. Throws if it is rejected. */
  run<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
    options?: RunOptions,
  ): Result {
    const outcome = this.attempt(command, payload, options);
    if (outcome.status === 'rejected') throw new Error(`${command.type} was rejected: ${outcome.code}`);
    return outcome.result as Result;
  }

  /** Applies the command and returns its rejection code. Throws if it is not rejected. */
  expectRejection<Payload extends object, Result extends CommandResult>(
    command: CommandDefinition<Payload, Result>,
    payload: Payload,
    options?: RunOptions,
  ): string {
    const outcome = this.attempt(command, payload, options);
    if (outcome.status === 'applied') throw new Error(`${command.type} was applied`);
    return outcome.code;
  }
}

export const aMachine = (...features: readonly Feature[]): MachineWithLog =>
  new MachineWithLog(new StateMachine(new CommandRegistry(...features)));
