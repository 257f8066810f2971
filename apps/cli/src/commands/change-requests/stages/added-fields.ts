import type { ChangeRequestDetails } from '../change-request';
import { listNames } from './rollout';

/** A service that merges new values into its old ones keeps an added field after a halt. */
export function describeAddedFields({ items }: ChangeRequestDetails): readonly string[] {
  const fields = items.flatMap(({ key, changes }) =>
    changes.filter(({ kind, positions }) => kind === 'added' && !positions).map(({ pointer }) => `${key}#${pointer}`),
  );
  if (fields.length === 0) return [];
  return [
    `The change added ${listNames(fields)}. Restart services that keep removed fields, as Spring beans without @RefreshScope can.`,
  ];
}
