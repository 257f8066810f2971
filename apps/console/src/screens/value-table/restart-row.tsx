import { useQueries, type UseQueryResult } from '@tanstack/react-query';
import { createContext, type ReactNode, use } from 'react';
import { type PendingRestart, pendingRestartsQuery } from '../../api/pending-restarts';
import type { ValueColumn } from '../../api/values';
import { RestartLabel } from '../../editing/publishing/pending-restarts';

/** Has one list for each column. */
type RestartsByColumn = readonly (readonly PendingRestart[])[];

const RestartsContext = createContext<RestartsByColumn>([]);

const combine = (results: readonly UseQueryResult<readonly PendingRestart[]>[]): RestartsByColumn =>
  results.map(({ data = [] }) => data);

/** Polls each column once for all rows, because there can be thousands. */
export function RestartsProvider({
  columns,
  children,
}: {
  readonly columns: readonly ValueColumn[];
  readonly children: ReactNode;
}) {
  const restarts = useQueries({ queries: columns.map(({ id }) => pendingRestartsQuery({ projectId: id })), combine });
  return <RestartsContext value={restarts}>{children}</RestartsContext>;
}

/** Follows a config's row if instances in one of the columns use its value only after a restart. */
export function RestartRow({ configKey }: { readonly configKey: string }) {
  const cells = use(RestartsContext).map((restarts) => restarts.filter(({ key }) => key === configKey));
  if (cells.every((restarts) => restarts.length === 0)) return null;
  return (
    <tr className="values-restarts">
      <td />
      {cells.map((restarts, position) => (
        <td key={position}>
          <RestartLabel restarts={restarts} />
        </td>
      ))}
    </tr>
  );
}
