import { runOnSharedNode } from '../support/shared-node';

/** Tests of `cg` with config files, directories and git. */
runOnSharedNode(__filename);
