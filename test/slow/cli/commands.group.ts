import { runOnSharedNode } from '../../support/runner/shared-node';

/** Tests of `cg` on terminals and with signals, and of its less common commands. */
runOnSharedNode(__filename, { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
