import { closeSharedBrowser } from '../support/console-page';
import { runOnSharedNode } from '../support/shared-node';

// Separate from `console.group.ts`, so that the two halves of the browser tests run in parallel.
runOnSharedNode(__filename);
afterAll(closeSharedBrowser);
