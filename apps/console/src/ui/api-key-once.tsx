import { Button, Group, Stack, Text } from '@mantine/core';
import { nodeUrl } from '../address';
import { CopiedText } from './copied-text';

const nodeSnippet = `import { connect } from 'config-guardian/client';

const config = await connect({
  urls: '${nodeUrl}',
  apiKey: process.env.API_KEY,
  app: 'my-service',
});
console.log(config.keys()); // Read one with config.get(key).`;

/** Shows a new API key, which nobody can see again later, with examples of its use. */
export function ApiKeyOnce({ apiKey, onDone }: { apiKey: string | undefined; onDone: () => void }) {
  if (apiKey === undefined)
    return <Text>The key was made, but its answer was lost. Replace the key under “API key” to see one.</Text>;
  return (
    <Stack>
      <Text size="sm">
        Services read the configs with this key. It is shown only now: copy it to where they find it.
      </Text>
      <CopiedText label="API key" text={apiKey} />
      <Text size="sm">Read all configs in a shell:</Text>
      <CopiedText label="command" text={`curl ${nodeUrl}/v1/read -H 'X-API-Key: ${apiKey}'`} />
      <Text size="sm">
        Or in a Node.js service, with live updates. It needs the config-guardian package, and the key in API_KEY:
      </Text>
      <CopiedText label="code" text={nodeSnippet} />
      <Group justify="flex-end">
        <Button onClick={onDone}>I have copied the key</Button>
      </Group>
    </Stack>
  );
}
