import { join } from 'node:path';
import { closeSharedBrowser } from '../support/console-page';
import { runSuites } from '../support/one-node';

// Separate from `console.e2e-spec.ts`, because each file takes minutes.
runSuites(join(__dirname, 'console-screens'), { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
afterAll(closeSharedBrowser);
