import { join } from 'node:path';
import { runSuites } from '../support/one-node';

// The tests run their own webhook receivers on loopback.
runSuites(join(__dirname, 'operation'), {
  WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
  PUBLIC_URL: 'https://config.example.com',
});
