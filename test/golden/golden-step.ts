import type { CommandDefinition, CommandResult } from '../../apps/server/src/storage/consensus/command';

/**
 * Defines one entry of the golden log. Editing a step after it was appended has no effect, so add a new one instead.
 */
export interface GoldenStep {
  readonly name: string;
  readonly command: { readonly type: string; readonly version: number } | null;
  readonly payload: object;
  readonly actor?: string | null;
  readonly token?: string;
  /** `commandId` defaults to the name, and `at` to one second after the previous entry. */
  readonly commandId?: string;
  readonly fingerprint?: string;
  readonly at?: number;
  readonly birthIndex?: number;
}

type Options = Omit<GoldenStep, 'name' | 'command' | 'payload'>;

/** Defines a step. It runs as the system unless `options` names an actor. */
export function step<Payload extends object, Result extends CommandResult>(
  name: string,
  command: CommandDefinition<Payload, Result>,
  payload: Payload,
  options: Options | string = {},
): GoldenStep {
  return { name, command, payload, ...(typeof options === 'string' ? { actor: options } : options) };
}
