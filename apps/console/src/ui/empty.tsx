import { Stack, Text, Title } from '@mantine/core';
import type { ReactNode } from 'react';
import type { IconName } from './icons';
import { Icon } from './icons';

/** An empty state: explains what belongs in a list and what to do next. */
export const Empty = ({ icon, title, children }: { icon: IconName; title: string; children?: ReactNode }) => (
  <Stack align="center" gap="xs" py={56} px="md" ta="center">
    <Icon name={icon} size={40} opacity={0.6} />
    <Title order={2} style={{ overflowWrap: 'anywhere' }}>
      {title}
    </Title>
    <Text c="dimmed" maw={460} component="div" style={{ textWrap: 'balance' }}>
      {children}
    </Text>
  </Stack>
);
