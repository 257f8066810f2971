import { Group, Stack, Text, Title } from '@mantine/core';
import { useDocumentTitle } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { createContext, type ReactNode, use } from 'react';
import { waitingChangeRequestsQuery } from '../api/change-requests';
import { useProjectFamily } from './project-family';
import { fullNameOf } from './environment';
import { UserText } from './user-text';

/** Lets a layout add a row below the heading of the screens inside it. */
export const ScreenTabs = createContext<ReactNode>(null);

interface ScreenProps {
  readonly title: string;
  /** Whether the title is user-provided. If so, it is wrapped in `UserText`, because it may be in any script. */
  readonly isUserText?: boolean;
  /** A `BackLink` to the parent list. */
  readonly back?: ReactNode;
  readonly subtitle?: ReactNode;
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

/** The layout of a screen: its title, subtitle and actions above the content. It also sets the document title. */
export function Screen({ title, isUserText = false, back, subtitle, actions, children }: ScreenProps) {
  const { projectId } = useParams({ strict: false });
  const family = useProjectFamily(projectId);
  // Include the environment and project in the document title, so that browser tabs for staging and production look
  // different.
  const projectLabel = family && fullNameOf({ projectName: family.name, environment: family.current.environment });
  const { data: waiting = [] } = useQuery({ ...waitingChangeRequestsQuery(), refetchOnMount: false });
  const reviewCount = waiting.filter(({ actions }) => actions.includes('approve')).length;
  const countedTitle = reviewCount > 0 ? `(${reviewCount}) ${title}` : title;
  useDocumentTitle([countedTitle, projectLabel, 'Config Guardian'].filter(Boolean).join(' · '));
  return (
    <Stack gap="md" className="screen">
      <Group justify="space-between" align="flex-start" gap="sm">
        <Stack gap={2} className="grow">
          {back}
          <Title order={1} title={title}>
            {isUserText ? <UserText>{title}</UserText> : title}
          </Title>
          {subtitle && (
            <Text c="dimmed" size="sm" component="div">
              {subtitle}
            </Text>
          )}
        </Stack>
        {actions && (
          <Group gap="xs" className="actions">
            {actions}
          </Group>
        )}
      </Group>
      {use(ScreenTabs)}
      {children}
    </Stack>
  );
}
