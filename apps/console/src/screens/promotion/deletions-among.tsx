import type { Shapes } from '../../api/client';

type Item = Pick<Shapes['DryRunItemDto'], 'operation'>;

/** Shown next to the button, because deletions are easy to miss in a long list of changes. */
export function DeletionsAmong({ items }: { items: readonly Item[] }) {
  const count = items.filter(({ operation }) => operation === 'delete').length;
  if (count === 0) return null;
  const [what, them] = count === 1 ? ['1 config', 'it'] : [`${count} configs`, 'them'];
  return (
    <p className="error">
      Deletes {what}. Services will no longer be able to read {them}.
    </p>
  );
}
