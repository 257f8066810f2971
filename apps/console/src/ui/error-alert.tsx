import { Alert, Button, Group } from '@mantine/core';
import { hasCode, messageOf, Problem } from '../api/problem';
import { formatPointer } from '../json/pointer-labels';
import { Icon } from './icons';
import { ServerMessage } from './server-message';

/** Labels for request fields that have a different name on the page. */
const labels: Readonly<Record<string, string>> = {
  url: 'Payload URL',
  email: 'Email',
  currentPassword: 'Current password',
  actorId: 'This',
  configKey: 'This',
};

/**
 * Converts a request pointer to the page's wording: `/publishAt` to “Publish at”, and `/content/pool/max` to `pool › max`.
 */
function fieldLabelOf(pointer: string): string {
  const [, name = '', ...inner] = pointer.split('/');
  if (inner.length > 0) return formatPointer(pointer.replace(/^\/content(?=\/)/, ''));
  const words = name.replace(/Ids?$/, '').replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return labels[name] ?? words.charAt(0).toUpperCase() + words.slice(1);
}

/** Shows the server's error message, with a retry button if `onRetry` is set. */
export function ErrorAlert({ error, onRetry, title }: { error: unknown; onRetry?: () => void; title?: string }) {
  const document = error instanceof Problem ? error.document : undefined;
  const lines = (document?.errors ?? []).slice(0, 5).map(({ pointer, parameter, header, message }) => {
    // Omit the index into the request's `items`, `versions` or `include`, because the user never sees that list.
    const path = pointer?.replace(/^\/(?:items|versions|include)\/\d+$/, '') ?? (parameter && `/${parameter}`);
    return [path ? fieldLabelOf(path) : header, message].filter(Boolean).join(' ');
  });
  const isGone = hasCode(error, 'version-gone');
  return (
    <Alert color="red" variant="light" icon={<Icon name="alert" />} title={title} role="alert" className="trouble">
      {lines.length > 1 ? (
        <ul>
          {lines.map((line) => (
            <li key={line}>
              <ServerMessage text={line} />
            </li>
          ))}
        </ul>
      ) : (
        <ServerMessage text={lines[0] ?? messageOf(error)} />
      )}
      {isGone && ' It cannot be recovered. The config’s history shows which versions remain.'}
      {onRetry && !isGone && (
        <Group mt="xs">
          <Button size="xs" variant="default" onClick={onRetry}>
            Try again
          </Button>
        </Group>
      )}
    </Alert>
  );
}
