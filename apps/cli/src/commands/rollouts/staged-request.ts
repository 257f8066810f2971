// The lines that `cg requests` and `cg approve` print for a change request that has stages.
import type { ApiSchemas } from '../../api/api-schemas';
import { formatCheck, formatStages } from './stages';

type ChangeRequest = ApiSchemas['RequestDto'];

/** Reviewers approve the stages, checks, ignored signals, required work and confirmation together with the diff. */
export const describeStaging = ({
  stages,
  checks = [],
  ignore = [],
  requireWork,
  confirm,
}: ChangeRequest): readonly string[] => [
  ...(stages ? [`in stages ${formatStages(stages)}`] : []),
  ...checks.map((check) => `check ${formatCheck(check)}`),
  ...(ignore.length > 0 ? [`ignores these signals: ${ignore.join(', ')}`] : []),
  ...(requireWork ? ['requires work with the change in each stage'] : []),
  ...(requireWork === false ? ['requires no work, so it may be published untested'] : []),
  ...(confirm ? ['confirmed by its author, so the size guard does not apply'] : []),
];

/** Returns undefined if the next step is the same as without stages. `id` is the short ID. */
export function describeRolloutStep(request: ChangeRequest, id: string): readonly string[] | undefined {
  const { stages, rollout, state, problem, publishAt, publishOnApproval } = request;
  if (!stages) return undefined;
  if (rollout && rollout.state !== 'halted') return [`To follow its rollout, run: cg rollout status ${id} --follow`];
  const halt = rollout ? [`Its rollout was halted: ${rollout.reason ?? ''}`] : [];
  if (state === 'open' && publishOnApproval && !rollout) return ['The last approval starts its rollout.'];
  const isStartable = state === 'failed' || (state === 'approved' && problem === null && (rollout || !publishAt));
  return isStartable ? [...halt, `To start its rollout${rollout ? ' again' : ''}, run: cg rollout start ${id}`] : halt;
}
