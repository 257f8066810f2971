import { Stack, Text, Title } from '@mantine/core';
import type { ReactNode } from 'react';
import { Icon, type IconName } from './icons';

interface EmptyProps {
  readonly icon: IconName;
  readonly title: string;
  /** Whether it replaces the whole screen, so that its title is the page's main heading. */
  readonly isPage?: boolean;
  readonly children?: ReactNode;
}

/** An empty state: explains what belongs in a list and what to do next. */
export const Empty = ({ icon, title, isPage = false, children }: EmptyProps) => (
  <Stack align="center" gap={6} py={56} px="md" ta="center">
    <Icon name={icon} size={44} className="empty-icon" />
    <Title order={isPage ? 1 : 2} size="h2" style={{ overflowWrap: 'anywhere' }}>
      {title}
    </Title>
    <Text c="dimmed" maw={460} component="div" style={{ textWrap: 'balance' }}>
      {children}
    </Text>
  </Stack>
);
