// Entry point for runbooks; equivalent to `config-guardian recover`.
import './common/no-debugger';
import { recoverCommand, run } from './node/operator/program';

void run(recoverCommand('npm run recover --'), process.argv.slice(2));
