import { runOnSharedNode } from '../support/shared-node';

/** Tests of `cg` with config directories and git. */
runOnSharedNode(__filename);
