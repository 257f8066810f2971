// Entry point for service units and container images; equivalent to `config-guardian start`.
import './common/no-debugger';
import { start } from './node/operator/start';

const ignoredArguments = process.argv.slice(2).join(' ');
if (ignoredArguments !== '')
  process.stderr.write(
    `A node takes no arguments; ignoring ${ignoredArguments}. Use environment variables instead, such as PORT=9000 npm start.\n`,
  );

void start();
