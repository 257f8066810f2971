import { allowedOrigin } from '../support/fast-read-cases';
import { runOnSharedNode } from '../support/shared-node';

runOnSharedNode(__filename, {
  MAX_CONTENT_BYTES: '2MiB',
  MAX_REQUEST_BYTES: '4MiB',
  CORS_ORIGINS: `https://other.example.com,${allowedOrigin}`,
});
