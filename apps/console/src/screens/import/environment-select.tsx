import { NativeSelect } from '@mantine/core';
import { useProjectFamily } from '../../ui/project-family';
import { environmentNameOf } from '../../ui/environment';

interface EnvironmentSelectProps {
  /** Any project of the family. It stays the same while the selection changes. */
  readonly projectId: string;
  readonly value: string;
  readonly onChange: (projectId: string) => void;
}

export function EnvironmentSelect({ projectId, value, onChange }: EnvironmentSelectProps) {
  const family = useProjectFamily(projectId);
  if (!family?.hasEnvironments) return null;
  return (
    <NativeSelect
      label="Environment"
      data={family.accessible.map((project) => ({ value: project.id, label: environmentNameOf(project) }))}
      value={value}
      onChange={({ currentTarget }) => onChange(currentTarget.value)}
    />
  );
}
