import { mkdirSync, writeFileSync } from 'node:fs';
import { parseEnvironment } from './common/settings/env';
import { createApp } from './create-app';
import { openApiDocument, openApiYaml } from './openapi';

/** `npm run openapi`: generates openapi/openapi.yaml from the code, without starting a node. */
async function main(): Promise<void> {
  // Provide a secret, so that none is generated in the data directory.
  const environment = parseEnvironment({ LOG_LEVEL: 'silent', JWT_SECRETS: `none:${'x'.repeat(32)}` });
  const app = await createApp({
    environment,
    onFatal: (error) => {
      throw error;
    },
  });
  mkdirSync('openapi', { recursive: true });
  writeFileSync('openapi/openapi.yaml', openApiYaml(openApiDocument(app)));
}

void main();
