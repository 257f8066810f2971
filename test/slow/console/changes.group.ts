import { closeSharedBrowser } from '../../support/console/console-page';
import { runOnSharedNode } from '../../support/runner/shared-node';

// Separate from `screens.group.ts`, so that the two halves of the browser tests run in parallel.
runOnSharedNode(__filename);
afterAll(closeSharedBrowser);
