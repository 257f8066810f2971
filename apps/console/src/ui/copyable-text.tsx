import { ActionIcon, CopyButton, Group, Tooltip } from '@mantine/core';
import { Icon } from './icons';

/** A key or command with a copy button. */
export const CopyableText = ({ label, text }: { label: string; text: string }) => (
  <Group gap="xs" wrap="nowrap" align="flex-start" className="copied">
    <pre tabIndex={0} aria-label={label}>
      {text}
    </pre>
    <CopyButton value={text}>
      {({ copied, copy }) => (
        <Tooltip label={copied ? 'Copied' : 'Copy'}>
          <ActionIcon
            variant="default"
            size="lg"
            onClick={copy}
            aria-label={copied ? `${label}: copied` : `Copy ${label}`}
          >
            <Icon name={copied ? 'check' : 'copy'} />
          </ActionIcon>
        </Tooltip>
      )}
    </CopyButton>
  </Group>
);
