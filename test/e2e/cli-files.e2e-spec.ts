import { join } from 'node:path';
import { runSuites } from '../support/one-node';

/** Tests of `cg` with config directories and git. */
runSuites(join(__dirname, 'cli-files'));
