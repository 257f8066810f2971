// Entry point for runbooks; equivalent to `config-guardian restore`.
import './common/no-debugger';
import { restoreCommand, run } from './node/operator/program';

void run(restoreCommand('npm run restore --'), process.argv.slice(2));
