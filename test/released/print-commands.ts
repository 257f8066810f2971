import { createProgram as cg } from '../../apps/cli/src/program.later';
import { program as operator } from '../../apps/server/src/operator/program';
import { commandsOf } from './compare-commands';

process.stdout.write(JSON.stringify({ ...commandsOf(cg()), ...commandsOf(operator()) }));
