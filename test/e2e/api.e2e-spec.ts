import { join } from 'node:path';
import { runSuites } from '../support/one-node';

// Requests blocked in the bulkhead suite must wait until the test releases them, not time out.
runSuites(join(__dirname, 'api'), { REQUEST_TIMEOUT: '5m' });
