import { closeSharedBrowser } from '../support/console-page';
import { runOnSharedNode } from '../support/shared-node';

runOnSharedNode(__filename);
afterAll(closeSharedBrowser);
