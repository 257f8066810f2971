import { closeSharedBrowser } from '../support/console-page';
import { runOnSharedNode } from '../support/shared-node';

// Separate from `console.group.ts`, because each file takes minutes.
runOnSharedNode(__filename, { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
afterAll(closeSharedBrowser);
