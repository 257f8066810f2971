import { Button, Group, Stack, Text } from '@mantine/core';
import { nodeUrl } from '../urls';
import { CopyableText } from './copyable-text';

const nodeSnippet = `import { connect } from 'config-guardian/client';

const config = await connect({
  urls: '${nodeUrl}',
  apiKey: process.env.API_KEY,
  app: 'my-service',
});
console.log(config.keys()); // Read one with config.get(key).`;

/** Shows a new API key, which cannot be retrieved later, with usage examples. */
export function ApiKeyReveal({ apiKey, onDone }: { apiKey: string | undefined; onDone: () => void }) {
  if (apiKey === undefined)
    return <Text>The key was created, but the response was lost. Rotate it under “API key” to get a new one.</Text>;
  return (
    <Stack>
      <Text size="sm">Services use this key to read configs. Copy it now: it will not be shown again.</Text>
      <CopyableText label="API key" text={apiKey} />
      <Text size="sm">Read all configs from a shell:</Text>
      <CopyableText label="command" text={`curl ${nodeUrl}/v1/read -H 'X-API-Key: ${apiKey}'`} />
      <Text size="sm">
        Or from a Node.js service, with live updates. Install the config-guardian package and set API_KEY:
      </Text>
      <CopyableText label="code" text={nodeSnippet} />
      <Group justify="flex-end">
        <Button onClick={onDone}>I have copied the key</Button>
      </Group>
    </Stack>
  );
}
