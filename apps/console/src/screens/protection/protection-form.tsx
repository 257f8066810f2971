import { Group, Radio, Select, Stack, Text, TextInput } from '@mantine/core';
import type { FormEvent } from 'react';
import { useState } from 'react';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../api/use-change';
import { EnvironmentSign } from '../../shell/environment-sign';
import { ChangeButton } from '../../ui/change-button';
import { Trouble } from '../../ui/trouble';

type Protection = Shapes['ProtectionDto'];

export const numbers = [
  { value: '0', label: 'None: editors publish directly' },
  { value: '1', label: '1 approval' },
  ...[2, 3, 4, 5].map((count) => ({ value: String(count), label: `${count} approvals` })),
];

export const emergencies: readonly { readonly value: Protection['emergency']; readonly label: string }[] = [
  { value: 'nobody', label: 'No one' },
  { value: 'admin', label: 'Project admins' },
  { value: 'editor', label: 'Project admins and editors' },
];

const mostHours = 720;
const reach = (protection: Protection): number => emergencies.findIndex(({ value }) => value === protection.emergency);

/** Whether `next` allows anything that `current` does not. */
export const isWeaker = (held: Protection, next: Protection): boolean =>
  held.approvals > 0 &&
  (next.approvals < held.approvals || next.undoHours > held.undoHours || reach(next) > reach(held));

interface ProtectionFormProps {
  readonly projectId: string;
  readonly present: Protection;
  /** Project admins can strengthen protection. Only system administrators can weaken it. */
  readonly may: 'strengthen' | 'weaken';
}

export function ProtectionForm({ projectId, present, may }: ProtectionFormProps) {
  const [next, setNext] = useState(present);
  const [hours, setHours] = useState(String(present.undoHours));
  const params = { path: { projectId } };
  const save = useChange(
    async (wanted: Protection, header) => {
      const options = { params: { ...params, header } };
      if (wanted.approvals > 0)
        await dataOf(api.PUT('/v1/projects/{projectId}/protection', { ...options, body: wanted }));
      else await dataOf(api.DELETE('/v1/projects/{projectId}/protection', options));
    },
    {
      changes: [['project', projectId, 'protection'], ['requests']],
      done: (_result, { approvals }) => (approvals > 0 ? 'Protection updated.' : 'Protection removed.'),
      isQuiet: true,
    },
  );
  const isProtected = next.approvals > 0;
  const isWhole = /^\d+$/.test(hours) && Number(hours) <= mostHours;
  const wanted = { ...next, undoHours: Number(hours) };
  const isSame = JSON.stringify(wanted) === JSON.stringify(present) || wanted.approvals + present.approvals === 0;
  const hindrance =
    isProtected && !isWhole
      ? `The undo window must be a whole number from 0 to ${mostHours}`
      : isSame
        ? 'No changes'
        : may !== 'weaken' && isWeaker(present, wanted)
          ? 'Only a system administrator can weaken protection'
          : undefined;
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    save.mutate(wanted);
  };
  return (
    <form onSubmit={submit}>
      <Stack maw="36rem" gap="lg">
        <Select
          label="Required approvals"
          description="Authors cannot approve their own changes, even if they are administrators."
          data={numbers}
          allowDeselect={false}
          value={String(next.approvals)}
          onChange={(count) => setNext({ ...next, approvals: Number(count) })}
        />
        {isProtected && (
          <>
            <TextInput
              label="Undo window (hours)"
              description="Within this time after a change, undoing it does not require approval."
              inputMode="numeric"
              value={hours}
              onChange={(event) => setHours(event.currentTarget.value.trim())}
            />
            <Radio.Group
              label="Who can make emergency changes"
              description="An emergency change bypasses approval. It requires a reason, and stays flagged until another editor acknowledges it."
              value={next.emergency}
              onChange={(emergency) => setNext({ ...next, emergency: emergency as Protection['emergency'] })}
            >
              <Stack gap="xs" mt="xs">
                {emergencies.map(({ value, label }) => (
                  <Radio key={value} value={value} label={label} />
                ))}
              </Stack>
            </Radio.Group>
          </>
        )}
        <Text size="sm" c="dimmed">
          Project admins can turn on protection. Only system administrators can weaken or remove it.
        </Text>
        {save.error && <Trouble error={save.error} />}
        <Group>
          <ChangeButton type="submit" loading={save.isPending} hindrance={hindrance}>
            Save
          </ChangeButton>
          <EnvironmentSign projectId={projectId} />
        </Group>
      </Stack>
    </form>
  );
}
