import { runOnSharedNode } from '../../support/runner/shared-node';

/** Tests of `cg agent` and `cg run` with real processes and signals. */
runOnSharedNode(__filename);
