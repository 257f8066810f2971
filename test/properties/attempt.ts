import type { CommandDefinition, CommandResult } from '../../apps/server/src/consensus/command';
import type { Surroundings } from './surroundings';

/** A command and payload as a service would propose them, possibly based on stale state. */
export interface Proposal {
  readonly command: CommandDefinition;
  readonly payload: object;
  readonly isSystem?: boolean;
  /** The proposer. Chosen at random if omitted. */
  readonly actor?: string;
}

export type Maker = (around: Surroundings) => Proposal;

export function makes<Payload extends object, Result extends CommandResult>(
  command: CommandDefinition<Payload, Result>,
  payload: (around: Surroundings) => Payload,
): Maker {
  const isSystem = command.requires.rule === 'the-system';
  return (around) => ({ command: command as unknown as CommandDefinition, payload: payload(around), isSystem });
}
