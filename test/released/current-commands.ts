import { createProgram as cg } from '../../apps/cli/src/program';
import { program as operator } from '../../apps/server/src/node/operator/program';
import { type CommandSignatures, commandsOf } from './compare-commands';

/** Returns the commands of this build's programs. */
export const currentCommands = (): CommandSignatures => ({ ...commandsOf(cg()), ...commandsOf(operator()) });
