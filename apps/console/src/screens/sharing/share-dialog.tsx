import { Button, Checkbox, Stack, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQueries, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useAction } from '../../api/actions';
import { configQuery, currentUserQuery, allProjectsQuery } from '../../api/queries';
import { listedNameOf } from '../../ui/environment';
import { FormDialog } from '../../ui/form-dialog';
import type { Project } from '../../ui/project-family';
import { SearchSelect } from '../../ui/search-select';
import { StatusBadge } from '../../ui/status-badge';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { baseIdOf, proposePairs } from './environment-pairs';
import { shareAndLink, type ShareOutcome, type ShareTarget } from './share-and-link';
import { QueryError } from '../../ui/query-view';

interface ShareDialogProps {
  readonly projectId: string;
  readonly configKey: string;
  readonly onClose: () => void;
}

/** All projects that the user can see, and the environments of the owner whose config they can share. */
function useProjects(projectId: string, key: string) {
  const { data: user } = useQuery(currentUserQuery());
  const query = useQuery(allProjectsQuery());
  const projects = query.data ?? [];
  const isAdminOf = ({ myRole }: Project): boolean => user?.isAdmin === true || myRole === 'admin';
  const ownerBaseId = baseIdOf(projects.find(({ id }) => id === projectId) ?? { id: projectId, parentId: null });
  const candidates = projects.filter((project) => baseIdOf(project) === ownerBaseId && isAdminOf(project));
  const configs = useQueries({ queries: candidates.map(({ id }) => configQuery(id, key)) });
  const sources = candidates.filter(
    (_project, position) => configs[position]?.data?.source === undefined && configs[position]?.isSuccess,
  );
  const consumerNames = new Map(projects.map((project) => [baseIdOf(project), project.parentName ?? project.name]));
  consumerNames.delete(ownerBaseId);
  return { query, projects, sources, consumerNames, isAdminOf, isLoading: configs.some(({ isPending }) => isPending) };
}

/** Shares a config with other projects, environment by environment, and links it wherever the user may. */
export function ShareDialog({ projectId, configKey, onClose }: ShareDialogProps) {
  const { query, projects, sources, consumerNames, isAdminOf, isLoading } = useProjects(projectId, configKey);
  const [consumerBaseIds, setConsumerBaseIds] = useState<readonly string[]>([]);
  const [excludedIds, setExcludedIds] = useState<readonly string[]>([]);
  const [typedId, setTypedId] = useInputState('');
  const addConsumer = (id: string | null): void => {
    if (id !== null) setConsumerBaseIds([...consumerBaseIds, id]);
  };
  const choices = Array.from(consumerNames, ([value, label]) => ({ value, label }))
    .filter(({ value }) => !consumerBaseIds.includes(value))
    .sort((a, b) => a.label.localeCompare(b.label));
  const pairs = proposePairs(sources, consumerBaseIds, projects);
  const unpaired = projects.filter(
    (project) => consumerBaseIds.includes(baseIdOf(project)) && !pairs.some(({ consumer }) => consumer === project),
  );
  const targets: ShareTarget[] = pairs
    .filter(({ consumer }) => !excludedIds.includes(consumer.id))
    .map(({ source, consumer }) => ({
      sourceProjectId: source.id,
      consumerId: consumer.id,
      consumerName: listedNameOf(consumer),
      canLink: isAdminOf(consumer),
    }));
  const consumerId = typedId.trim();
  if (consumerId) targets.push({ sourceProjectId: projectId, consumerId, consumerName: consumerId, canLink: false });
  const share = useAction({
    mutationFn: async () => {
      const outcomes: ShareOutcome[] = [];
      for (const target of targets) outcomes.push(await shareAndLink(configKey, target));
      return outcomes;
    },
  });
  return (
    <FormDialog
      title={`Share ${configKey}`}
      submitLabel="Share"
      canSubmit={targets.length > 0 && !isLoading}
      mutation={share}
      onSubmit={() => share.mutate()}
      result={share.data && <Outcomes outcomes={share.data} onClose={onClose} />}
      onClose={onClose}
    >
      <p>A consumer’s API keys can read this config, including its secrets.</p>
      <QueryError query={query} />
      <SearchSelect
        label="Add a project"
        description="Environments with the same name are paired."
        data-autofocus
        data={choices}
        value={null}
        onChange={addConsumer}
      />
      <Stack gap="xs">
        {pairs.map(({ source, consumer }) => (
          <Checkbox
            key={consumer.id}
            label={
              <UserText>
                {listedNameOf(source)} → {listedNameOf(consumer)}
              </UserText>
            }
            error={
              source.isProtected &&
              !consumer.isProtected &&
              'Not protected, although the owner is. A manage token can create an API key there.'
            }
            checked={!excludedIds.includes(consumer.id)}
            onChange={({ currentTarget: { checked } }) =>
              setExcludedIds(checked ? excludedIds.filter((id) => id !== consumer.id) : [...excludedIds, consumer.id])
            }
          />
        ))}
      </Stack>
      {unpaired.length > 0 && !isLoading && (
        <p className="hint">
          Not included, because you cannot share this config from an environment with the same name:{' '}
          <UserText>{unpaired.map(listedNameOf).join(', ')}</UserText>
        </p>
      )}
      <TextInput
        label="Project ID"
        description="For any other project or environment. Its members find the ID under Settings, Shared configs."
        value={typedId}
        onChange={setTypedId}
      />
    </FormDialog>
  );
}

const badges = {
  linked: <StatusBadge tone="indigo">Linked</StatusBadge>,
  shared: <StatusBadge tone="orange">Shared, not linked</StatusBadge>,
  failed: <StatusBadge tone="red">Not shared</StatusBadge>,
} as const;

const Outcomes = ({
  outcomes,
  onClose,
}: {
  readonly outcomes: readonly ShareOutcome[];
  readonly onClose: () => void;
}) => (
  <Stack>
    <Table columns={['Consumer', 'Result']}>
      {outcomes.map(({ consumerName, state, reason }) => (
        <tr key={consumerName}>
          <td>
            <UserText>{consumerName}</UserText>
          </td>
          <td>
            {badges[state]} <UserText>{reason}</UserText>
          </td>
        </tr>
      ))}
    </Table>
    {outcomes.some(({ state }) => state === 'shared') && (
      <p>Services get the config once an admin of their project links it under Settings, Shared configs.</p>
    )}
    <Button ms="auto" onClick={onClose} data-autofocus>
      Done
    </Button>
  </Stack>
);
