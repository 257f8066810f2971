import { formatCount } from '@config-guardian/values';
import { byStage, isProduction, type NamedProject, ProjectName } from './environment';

export interface Target extends NamedProject {
  /** The number of connected instances, if it is known. */
  readonly instances?: number | undefined;
}

const maxNamedTargets = 3;

const formatInstances = (count: number): string =>
  count === 0 ? 'no connected instances' : formatCount(count, 'instance');

interface TargetSummaryProps {
  readonly targets: readonly Target[];
  /** The number of targets, including those that have not loaded. */
  readonly count?: number;
}

/** Names the environments of a change, production first. Many are counted instead, and production separately. */
export function TargetSummary({ targets, count = 0 }: TargetSummaryProps) {
  const production = targets.filter(isProduction);
  const groups =
    targets.length <= maxNamedTargets
      ? targets.toSorted((a, b) => byStage(b, a)).map((target) => [target])
      : [production, targets.filter((target) => !isProduction(target))];
  const parts = groups.map(
    (group, position) =>
      group[0] && (
        <span key={position}>
          {group.length === 1 ? (
            <ProjectName
              {...group[0]}
              showsBase={group[0].showsBase || targets.some(({ environment }) => environment)}
            />
          ) : group === production ? (
            <b>{group.length} production environments</b>
          ) : (
            `${group.length} ${production.length > 0 ? 'other ' : ''}environments`
          )}
          {group.every(({ instances }) => instances !== undefined) &&
            `, ${formatInstances(group.reduce((sum, { instances = 0 }) => sum + instances, 0))}`}
        </span>
      ),
  );
  return (
    <>
      {parts}
      {targets.length > 0 && count > targets.length && <span>and {count - targets.length} more</span>}
    </>
  );
}
