import { runOnSharedNode } from '../support/shared-node';
import { signingSecret } from './permission-matrix/actors';

runOnSharedNode(__filename, {
  JWT_SECRETS: `${signingSecret.kid}:${signingSecret.secret}`,
  WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
});
