// Entry point for runbooks; equivalent to `config-guardian reset-password`.
import './common/no-debugger';
import { resetPassword } from './node/operator/reset-password';

void resetPassword(process.argv.slice(2)).then((code) => (process.exitCode = code));
