// Entry point for cron jobs; equivalent to `config-guardian backup`.
import './common/no-debugger';
import { backupCommand, run } from './node/operator/program';

void run(backupCommand('npm run backup --'), process.argv.slice(2));
