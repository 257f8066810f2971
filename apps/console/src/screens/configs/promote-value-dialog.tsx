import { jsonText, parseStored, tokensOf, valueAt } from '@config-guardian/values';
import { Modal, Text } from '@mantine/core';
import { api, dataOf } from '../../api/client';
import type { ApiSchemas } from '../../api/client';
import { hasCode } from '../../api/problem';
import type { ValueColumn } from '../../api/values';
import { patchBetween } from '../../json/json-patches';
import { JsonText } from '../../json/json-text';
import { environmentNameOf } from '../../ui/environment';
import { UserText } from '../../ui/user-text';
import { PublishItems } from '../drafts/publish-items';
import type { Proposal } from '../drafts/publish-items';
import { fetchLatest, withField } from './field-edits';
import { subjectOf } from './field-names';
import type { PromotedValue } from './table-context';

/**
 * Copies one published value to another environment. It is an ordinary update, because the promotions API would also
 * write the base project and bring the config's other changes along.
 */
export function PromoteValueDialog({ value, onClose }: { value: PromotedValue; onClose: () => void }) {
  const [subject, from, to] = [
    subjectOf(value.key, value.pointer),
    environmentNameOf(value.source),
    environmentNameOf(value.target),
  ];
  const { title, intro, success, ...labels } = value.isRemoval
    ? {
        title: `Remove ${subject} from ${to}`,
        intro: `This field is not set in ${from}. Removes only this field from ${to}. Drafts are not included.`,
        success: `${subject} removed from ${to}.`,
        emptyMessage: `Nothing to remove. This field is not set in ${to} either.`,
        submitLabel: `Remove from ${to}`,
        undoLabel: 'removal',
      }
    : {
        title: `Promote ${subject} to ${to}`,
        intro: `Copies only this published value from ${from}. If it differs from the base version that ${to} has, it becomes an override. Drafts are not included.`,
        success: `${subject} promoted to ${to}.`,
        emptyMessage: `Nothing to promote. ${to} already has the value that is published in ${from}.`,
        submitLabel: `Promote to ${to}`,
        undoLabel: 'promotion',
      };
  return (
    <Modal opened onClose={onClose} size="xl" title={<UserText>{title}</UserText>}>
      <PublishItems
        queryKey={['value', value]}
        fetchProposal={() => propose(value)}
        title={title}
        intro={
          <Text c="dimmed">
            <UserText>{intro}</UserText>
          </Text>
        }
        {...labels}
        successMessage={() => success}
        isInitiallySelected
        onClose={onClose}
      />
    </Modal>
  );
}

async function propose({ key, pointer, source, target }: PromotedValue): Promise<Proposal> {
  const read = (column: ValueColumn) =>
    fetchLatest({ projectId: column.id, key }).catch((error: unknown) => {
      if (!hasCode(error, 'config-not-found')) throw error;
      throw new Error(`${key} does not exist in ${environmentNameOf(column)}. Promote the whole config first.`);
    });
  const [from, to] = await Promise.all([read(source), read(target)]);
  if (from.until && (await isTemporary(source.id, key, pointer)))
    throw new Error('This value is temporary, and its copy would never expire. Make it permanent first.');
  const value = valueAt(parseStored(from.content.text), tokensOf(pointer) ?? []);
  const text = withField(to.content.text, pointer, value === undefined ? undefined : jsonText(value));
  const patch = [...patchBetween(to.content.text, text)];
  if (patch.length === 0) return { items: [], preview: [], hasMore: false };
  const items = [
    {
      projectId: target.id,
      key,
      operation: 'update' as const,
      expectedVersion: to.version,
      content: new JsonText(text),
    },
  ];
  const dryRun = await dataOf(api.POST('/v1/changesets', { body: { title: 'Preview', items, dryRun: true } }));
  return { items, preview: (dryRun as ApiSchemas['ChangesetDryRunDto']).items, patches: [patch], hasMore: false };
}

async function isTemporary(projectId: string, key: string, pointer: string): Promise<boolean> {
  const params = { path: { projectId }, query: { key, environments: projectId, fields: 500 } };
  const [row] = (await dataOf(api.GET('/v1/projects/{projectId}/values', { params }))).items;
  const fields = row?.fields.filter((field) => `${field.pointer}/`.startsWith(`${pointer}/`)) ?? [];
  // A field that is not listed may have been removed temporarily.
  return (
    fields.length === 0 ||
    fields.some(({ values }) => values[0]?.marks.some((index) => row?.cells[0]?.marks[index]?.type === 'temporary'))
  );
}
