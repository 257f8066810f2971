import type { CommandDefinition, CommandResult } from '../../apps/server/src/storage/consensus/command';
import type { GeneratorContext } from './generator-context';

/** A command and payload as a service would propose them, possibly based on stale state. */
export interface Proposal {
  readonly command: CommandDefinition;
  readonly payload: object;
  readonly isSystem?: boolean;
  /** The proposer. Chosen at random if omitted. */
  readonly actor?: string;
  /** The API token that `actor` uses. */
  readonly tokenId?: string;
}

export type ProposalGenerator = (context: GeneratorContext) => Proposal;

export function generatorFor<Payload extends object, Result extends CommandResult>(
  command: CommandDefinition<Payload, Result>,
  payload: (context: GeneratorContext) => Payload,
): ProposalGenerator {
  const isSystem = command.requires.rule === 'the-system';
  return (context) => ({ command: command as unknown as CommandDefinition, payload: payload(context), isSystem });
}
