import { allowedOrigin } from '../support/delivery/fast-read-cases';
import { runOnSharedNode } from '../support/runner/shared-node';

runOnSharedNode(__filename, {
  MAX_CONTENT_BYTES: '2MiB',
  MAX_REQUEST_BYTES: '4MiB',
  CORS_ORIGINS: `https://other.example.com,${allowedOrigin}`,
});
