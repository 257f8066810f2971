import { Group, Select, Stack } from '@mantine/core';
import { useState } from 'react';
import type { ProjectFamily, Project } from '../../ui/project-family';
import { Dialog } from '../../ui/dialog';
import { byStage, environmentNameOf } from '../../ui/environment';
import { PromotionForm } from './promotion-form';
import { defaultSourceFor } from './promotion-source';
import { usePromotionTargets } from './use-promotion-targets';

interface PromoteDialogProps {
  readonly family: ProjectFamily;
  /** Defaults to the stage after the current environment. */
  readonly targetId?: string | undefined;
  readonly configKey?: string | undefined;
  /** Overrides the default source. */
  readonly sourceId?: string | undefined;
  readonly onPromoted?: ((target: Project) => void) | undefined;
  readonly onClose: () => void;
}

const selectProps = (projects: readonly Project[]) => ({
  data: projects.map((project) => ({ value: project.id, label: environmentNameOf(project) })),
  disabled: projects.length === 1,
  allowDeselect: false,
});

export function PromoteDialog({ family, configKey, onPromoted, onClose, ...props }: PromoteDialogProps) {
  const targets = usePromotionTargets(family);
  const [targetId, setTargetId] = useState(props.targetId ?? null);
  const [sourceId, setSourceId] = useState(props.sourceId ?? null);
  const nextStage = targets.find((each) => byStage(each, family.current) > 0) ?? targets.at(-1);
  const target = targetId === null ? nextStage : targets.find(({ id }) => id === targetId);
  if (!target) return null;
  const sources = family.accessible.filter(({ id }) => id !== target.id);
  const source = sources.find(({ id }) => id === sourceId) ?? defaultSourceFor(target, family.current, sources);
  const scope = { source, target, configKey, canReadBase: family.parent !== undefined };
  return (
    <Dialog onClose={onClose} size="xl" title={`Promote ${configKey ?? ''} to ${target.environment}`}>
      <Stack>
        <Group grow>
          <Select label="From" {...selectProps(sources)} value={source.id} onChange={setSourceId} />
          <Select label="To" {...selectProps(targets)} value={target.id} onChange={setTargetId} />
        </Group>
        <PromotionForm
          key={`${source.id} ${target.id}`}
          scope={scope}
          onChooseBase={() => setSourceId(target.parentId)}
          onPromoted={onPromoted}
          onClose={onClose}
        />
      </Stack>
    </Dialog>
  );
}
