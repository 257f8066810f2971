import type { ApiSchemas } from '../../api/client';

type Item = Pick<ApiSchemas['DryRunItemDto'], 'operation'>;

/**
 * Warns that a change deletes configs. It is shown next to the publish button, because deletions are easy to miss in a
 * long list of changes.
 */
export function DeletionWarning({ items }: { items: readonly Item[] }) {
  const count = items.filter(({ operation }) => operation === 'delete').length;
  if (count === 0) return null;
  const [subject, pronoun] = count === 1 ? ['1 config', 'it'] : [`${count} configs`, 'them'];
  return (
    <p className="error">
      Deletes {subject}. Services will no longer be able to read {pronoun}.
    </p>
  );
}
