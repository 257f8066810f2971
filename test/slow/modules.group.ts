import { runGroup } from '../support/run-group';

/** Tests of single modules that need large inputs, real time or another program. */
runGroup(__filename);
