// Service units and images start a node by this file: the same as `config-guardian start`.
import './common/no-debugger';
import { start } from './operator/start';

const ignored = process.argv.slice(2).join(' ');
if (ignored !== '')
  process.stderr.write(`A node takes no arguments, and ignores ${ignored}: PORT=9000 npm start sets a port.\n`);

void start();
