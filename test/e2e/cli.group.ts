import { runOnSharedNode } from '../support/shared-node';

runOnSharedNode(__filename);
