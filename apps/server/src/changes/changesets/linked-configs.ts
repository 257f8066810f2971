// Only its source writes a copy. A plan that covers many configs, such as a promotion or an import, therefore omits each
// copy that it would otherwise write, and lists it in `linkedConfigs`. The rest of the plan stays valid.
import type { ConfigName } from '../../common/config-name';
import { describeProject, sourceFieldOf } from '../../content/configs/copies/copy.rules';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import type { StateView } from '../../storage/consensus/state/state';
import type { LinkedConfigDto } from './linked-configs.dto';

/** A current config, or one from the history. */
type MaybeCopy = ConfigName & Pick<ConfigEntity, 'sourceProjectId' | 'sourceVersion'>;

const explanations = {
  target: (consumer: string, owner: string) => `${consumer} links it from ${owner}, and only changes there reach it.`,
  origin: (consumer: string, owner: string) => `${consumer} links it from ${owner}, and a link is not promoted.`,
  past: (consumer: string, owner: string) => `${consumer} linked it from ${owner} at that time. Link it again instead.`,
} as const;

/**
 * Returns the entry that reports a copy, or undefined if a plan may use the config. `role` says whether the plan would
 * write the config, or take content from it: from another project (`origin`) or from its history (`past`).
 */
export function omitIfCopy(
  state: StateView,
  config: MaybeCopy | undefined,
  role: keyof typeof explanations = 'target',
): LinkedConfigDto | undefined {
  const source = config && sourceFieldOf(state, config).source;
  if (!config || !source) return undefined;
  const { projectId, key } = config;
  const explanation = explanations[role](describeProject(state, projectId), describeProject(state, source.projectId));
  return { projectId, key, source, message: `Skipped ${key}: ${explanation}` };
}

export interface LinkedConfigsField {
  readonly linkedConfigs?: readonly LinkedConfigDto[];
}

export const linkedConfigsField = (linkedConfigs: readonly LinkedConfigDto[]): LinkedConfigsField =>
  linkedConfigs.length > 0 ? { linkedConfigs } : {};
