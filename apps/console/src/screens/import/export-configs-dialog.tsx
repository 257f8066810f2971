import { Group, Radio, Text, TextInput } from '@mantine/core';
import { useState } from 'react';
import { api, dataOf, openStream } from '../../api/client';
import { useAction } from '../../api/actions';
import { download } from '../../ui/download';
import { FormDialog } from '../../ui/form-dialog';
import { EnvironmentSelect } from './environment-select';

/** Uses the project list, which names the base project even to a user who has no role in it. */
async function fileNameOf(projectId: string): Promise<string> {
  const query = { ids: projectId, include: 'environments' } as const;
  const [project] = (await dataOf(api.GET('/v1/projects', { params: { query } }))).items;
  return [project?.parentName, project?.name ?? 'configs'].filter(Boolean).join('-');
}

export function ExportConfigsDialog({ projectId, onClose }: { projectId: string; onClose: () => void }) {
  const [sourceId, setSourceId] = useState(projectId);
  const [format, setFormat] = useState('yaml');
  const [prefix, setPrefix] = useState('');
  const save = useAction({
    mutationFn: async () => {
      const filter = prefix === '' ? undefined : { prefix };
      const params = { path: { projectId: sourceId }, query: { limit: 1, ...filter } };
      const { items } = await dataOf(api.GET('/v1/projects/{projectId}/configs', { params }));
      if (items.length === 0)
        throw new Error(filter ? `No key starts with “${prefix}”.` : 'There are no configs to export.');
      const query = new URLSearchParams({ format, ...filter }).toString();
      const response = await openStream(`/v1/projects/${sourceId}/export?${query}`, new AbortController().signal);
      download(`${await fileNameOf(sourceId)}.${format}`, await response.blob());
    },
    onSuccess: onClose,
  });
  return (
    <FormDialog
      title="Export configs"
      submitLabel="Download"
      mutation={save}
      onSubmit={() => save.mutate()}
      onClose={onClose}
    >
      <Text size="sm">
        The file contains the published configs and their schemas, and can be imported into any project. It names
        secrets, but never contains their values.
      </Text>
      <EnvironmentSelect projectId={projectId} value={sourceId} onChange={setSourceId} />
      <TextInput
        label="Key prefix"
        description="Optional. Exports only the keys that start with it."
        value={prefix}
        onChange={({ currentTarget }) => setPrefix(currentTarget.value.trim())}
      />
      <Radio.Group label="Format" value={format} onChange={setFormat}>
        <Group mt="xs">
          <Radio value="yaml" label="YAML" />
          <Radio value="json" label="JSON" />
        </Group>
      </Radio.Group>
    </FormDialog>
  );
}
