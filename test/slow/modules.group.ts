import { runGroup } from '../support/runner/run-group';

/** Tests of single modules that need large inputs, real time or another program. */
runGroup(__filename);
