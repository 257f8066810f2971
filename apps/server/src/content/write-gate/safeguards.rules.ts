import { type Rejected, rejectionWithAdvice } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import type { SafeguardsEntity } from './tables/rollout.entity';
import { safeguards } from './tables/rollouts.table';
import { checksOf, formatStages, satisfiesStages, stagesOf } from './stages.rules';

/** A project's required rollout stages and checks, and whether it rejects suspicious changes in size. */
export type Safeguards = Pick<SafeguardsEntity, 'stages' | 'checks' | 'sizeGuard'>;

/** Returns undefined if the project has no safeguards. */
export const safeguardsOf = (state: StateView, projectId: string): SafeguardsEntity | undefined =>
  state.of(safeguards).get(projectId);

/** Returns whether the stages, as JSON text, are enough for the safeguards. */
export function allowsStages(current: Safeguards, stages: string | null | undefined): boolean {
  const [required, requested] = [stagesOf(current), stagesOf({ stages })];
  return required === null || (requested !== null && satisfiesStages(requested, required));
}

/** Returns whether `next` is less strict than `current` in any respect. A changed check counts as removed. */
export function isWeaker(current: Safeguards, next: Safeguards): boolean {
  const keptChecks = new Set(checksOf(next).map((check) => JSON.stringify(check)));
  return (
    (current.sizeGuard && !next.sizeGuard) ||
    !allowsStages(current, next.stages) ||
    checksOf(current).some((check) => !keptChecks.has(JSON.stringify(check)))
  );
}

export function stagesRequiredError(current: Safeguards): Rejected {
  const stages = formatStages(stagesOf(current) ?? []);
  return rejectionWithAdvice(
    'stages-required',
    `This project requires a rollout for updates, at least as cautious as ${stages}.`,
    'Open a change request with "stages" (cg: --stages).',
  );
}
