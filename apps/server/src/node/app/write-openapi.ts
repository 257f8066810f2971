import { mkdirSync, writeFileSync } from 'node:fs';
import { parseSettings } from '../../common/settings/settings';
import { createApp } from './create-app';
import { openApiDocument, openApiYaml } from './openapi';

/** `npm run generate -- openapi`: generates openapi/openapi.yaml from the code, without starting a node. */
async function main(): Promise<void> {
  // Provide a secret, so that none is generated in the data directory.
  const settings = parseSettings({ LOG_LEVEL: 'silent', JWT_SECRETS: `none:${'x'.repeat(32)}` });
  const app = await createApp({
    settings,
    onFatal: (error) => {
      throw error;
    },
  });
  mkdirSync('openapi', { recursive: true });
  writeFileSync('openapi/openapi.yaml', openApiYaml(openApiDocument(app)));
}

void main();
