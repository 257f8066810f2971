// Runbooks call this file: the same as `config-guardian restore`.
import './common/no-debugger';
import { restoreCommand, run } from './operator/program';

void run(restoreCommand('npm run restore --'), process.argv.slice(2));
