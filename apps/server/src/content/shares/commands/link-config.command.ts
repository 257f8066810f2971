import { projectRole } from '../../../access/roles/roles.permissions';
import type { ConfigName } from '../../../common/config-name';
import { reject } from '../../../common/problems/rejected';
import { defineCommand } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { storeBaseVersion } from '../../configs/config-base.rules';
import { configSubject, requireConfig } from '../../configs/config.rules';
import { enforceLinkLimits } from '../../configs/copies/copy-limits.rules';
import { copyOfShare, describeProject, requirePermanent } from '../../configs/copies/copy.rules';
import { enforceServedSizeOfLink } from '../../configs/copies/served-size.rules';
import { putCopy } from '../../configs/copies/write-copies.rules';
import type { ConfigEntity } from '../../configs/tables/config.entity';
import { configs, configShares } from '../../configs/tables/configs.table';
import { secretSources } from '../../secret-values/secrets.table';
import { rolloutOfConfig, rolloutRunningError } from '../../write-gate/rollout.rules';
import { expiryOf } from '../../write-gate/temporary-values.rules';
import { requireProtectedSource, requireSecondPerson } from '../link-protection.rules';
import { recordInOtherProject, type ShareResult } from '../share.rules';

/** `projectId` is the consumer. */
export interface LinkConfig extends ConfigName {
  readonly sourceProjectId: string;
  /** Whether the consumer's own config resolved to the same bytes as the source. `apply` cannot decrypt secrets. */
  readonly isSameValue: boolean;
  /** The log index at which the two were compared. */
  readonly checkedIndex: number;
}

/** Creates the consumer's copy of a shared config, or turns its own config with the same value into one. */
export const linkConfig = defineCommand<LinkConfig, ShareResult>({
  type: 'link.create',
  version: 1,
  since: 8,
  requires: projectRole('admin'),
  admit(state, { projectId, key, sourceProjectId }) {
    const share = state.of(configShares).get(sourceProjectId, key, projectId);
    if (share && !copyOfShare(state, share)) enforceServedSizeOfLink(state, requireConfig(state, sourceProjectId, key));
  },
  apply(state, payload, context) {
    const { projectId, key, sourceProjectId } = payload;
    const share =
      state.of(configShares).get(sourceProjectId, key, projectId) ??
      reject('share-not-found', `The project ${sourceProjectId} has not shared ${key} with this project.`);
    const source = requireConfig(state, sourceProjectId, key);
    const current = state.of(configs).get(projectId, key);
    if (current?.sourceProjectId === sourceProjectId) return recordInOtherProject(state, sourceProjectId, context);

    requireReplaceable(state, payload, current);
    requirePermanent(state, source);
    if (rolloutOfConfig(state, sourceProjectId, key))
      reject('rollout-running', `${key} is in a rollout in its own project. Link it when the rollout has ended.`);
    requireProtectedSource(state, sourceProjectId, projectId, key);
    requireSecondPerson(state, share, context);

    putCopy(state, source, projectId, { note: `Linked from ${describeProject(state, sourceProjectId)}.` }, context);
    enforceLinkLimits(state, source);
    // This check is last, so that a caller who could not link the config cannot test guesses of its secrets.
    if (current) requireSameValue(payload, current, source);
    storeBaseVersion(state, payload, { baseVersion: null }, context.index);
    state.of(secretSources).put({ projectId, sourceProjectId, modIndex: context.index });
    return recordInOtherProject(state, sourceProjectId, context);
  },
  audit: (payload, result) => ({
    subject: configSubject(payload),
    summary: `link config ${payload.key} from ${result?.otherProject ?? payload.sourceProjectId}`,
  }),
});

/** Rejects if anything else writes the consumer's key, or depends on it. */
function requireReplaceable(state: StateView, name: ConfigName, current: ConfigEntity | undefined): void {
  const { projectId, key } = name;
  if (current?.sourceProjectId) {
    const owner = describeProject(state, current.sourceProjectId);
    reject('config-linked', `${key} is already linked from ${owner}. Unlink it first.`);
  }
  const [ownShare] = state.withDeleted(configShares).list('byConfig', [projectId, key]);
  if (ownShare)
    reject('config-linked', `This project shares its own ${key}, and a copy cannot be shared. Unshare it first.`);
  const { untilBy: requestId } = expiryOf(state, name);
  if (requestId)
    reject('link-conflict', `${key} holds the temporary change ${requestId}. Link it after that has expired.`);
  const rollout = rolloutOfConfig(state, projectId, key);
  if (rollout) throw rolloutRunningError(rollout, key);
}

function requireSameValue(
  { key, isSameValue, checkedIndex }: LinkConfig,
  current: ConfigEntity,
  source: ConfigEntity,
): void {
  // `schema-changed` makes the proposer compare again.
  if (Math.max(current.modIndex, source.modIndex) > checkedIndex) reject('schema-changed');
  if (isSameValue) return;
  reject(
    'link-conflict',
    `This project's ${key} differs from the shared one, and linking must not change what services read. ` +
      'Give it the same content, field order and secret values, or delete it, and link again.',
  );
}
