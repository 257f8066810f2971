import { runOnSharedNode } from '../../support/runner/shared-node';

// The tests run their own webhook receivers on loopback.
runOnSharedNode(__filename, { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
