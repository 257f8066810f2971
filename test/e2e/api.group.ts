import { runOnSharedNode } from '../support/shared-node';

// Requests blocked in the bulkhead suite must wait until the test releases them, not time out.
runOnSharedNode(__filename, { REQUEST_TIMEOUT: '5m' });
