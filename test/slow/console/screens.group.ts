import { closeSharedBrowser } from '../../support/console/console-page';
import { runOnSharedNode } from '../../support/runner/shared-node';

runOnSharedNode(__filename, { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
afterAll(closeSharedBrowser);
