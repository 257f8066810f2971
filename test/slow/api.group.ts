import { runOnSharedNode } from '../support/runner/shared-node';

runOnSharedNode(__filename, {
  // Requests blocked in the bulkhead suite must wait until the test releases them, not time out.
  REQUEST_TIMEOUT: '5m',
  // The tests run their own webhook receivers on loopback.
  WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
  PUBLIC_URL: 'https://config.example.com',
});
