import { runOnSharedNode } from '../../support/runner/shared-node';

/** Tests of `cg` with config files, directories and git. */
runOnSharedNode(__filename);
