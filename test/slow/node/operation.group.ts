import { runOnSharedNode } from '../../support/runner/shared-node';

runOnSharedNode(__filename);
