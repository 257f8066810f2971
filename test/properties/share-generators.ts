import { environmentOf } from '../../apps/server/src/access/projects/environment.rules';
import { eraseVersionsAndCopies } from '../../apps/server/src/changes/retention/commands/erase-copies.command';
import type { ConfigName } from '../../apps/server/src/common/config-name';
import { allCopiesOf, isCopy } from '../../apps/server/src/content/configs/copies/copy.rules';
import { configs, configShares } from '../../apps/server/src/content/configs/tables/configs.table';
import { secretNamesOf } from '../../apps/server/src/content/secret-values/secret.rules';
import { secrets } from '../../apps/server/src/content/secret-values/secrets.table';
import { type CopiedSecret, keepCopy } from '../../apps/server/src/content/shares/commands/keep-copy.command';
import { linkConfig } from '../../apps/server/src/content/shares/commands/link-config.command';
import { shareConfig } from '../../apps/server/src/content/shares/commands/share-config.command';
import { unlinkConfig } from '../../apps/server/src/content/shares/commands/unlink-config.command';
import { unshareConfig } from '../../apps/server/src/content/shares/commands/unshare-config.command';
import type { ShareName } from '../../apps/server/src/content/shares/share.rules';
import type { StateView } from '../../apps/server/src/storage/consensus/state/state';
import type { GeneratorContext } from './generator-context';
import { generatorFor, type ProposalGenerator } from './proposal-generator';

/** Returns whether the project, or one of its environments, shares a config. */
export const sharesConfigs = (state: StateView, id: string): boolean =>
  [...state.withDeleted(configShares).all()].some(
    ({ projectId }) => projectId === id || environmentOf(state, projectId)?.parentId === id,
  );

const aNewShare = (context: GeneratorContext): ShareName => ({
  ...context.pickConfig(),
  consumerId: context.projectId(),
});

/** Usually an existing share, whose projects may be deleted. */
function pickShare(context: GeneratorContext): ShareName {
  const shares = [...context.state.withDeleted(configShares).all()];
  const { projectId, key, consumerId } =
    shares.length > 0 && context.pick.chance(0.9)
      ? context.pick.of(shares)
      : { ...aNewShare(context), key: 'not-shared' };
  return { projectId, key, consumerId };
}

function pickCopy(context: GeneratorContext): ConfigName {
  const copies = [...context.state.of(configs).all()].filter(isCopy);
  const { projectId, key } = copies.length > 0 ? context.pick.of(copies) : context.pickConfig();
  return { projectId, key };
}

const share = generatorFor(shareConfig, aNewShare);

const link = generatorFor(linkConfig, (context) => {
  const { projectId: sourceProjectId, key, consumerId: projectId } = pickShare(context);
  const contentIn = (id: string): string | undefined => context.state.of(configs).get(id, key)?.content;
  const isSameValue = contentIn(projectId) === contentIn(sourceProjectId);
  return { projectId, key, sourceProjectId, isSameValue, checkedIndex: context.checkedIndex() };
});

const maybeEmergency = (context: GeneratorContext) =>
  context.maybe('emergency', () => ({ id: context.newId('emergency'), reason: 'Checkout is down.' }));

function aCopiedSecret({ state, pick }: GeneratorContext, projectId: string, name: string): CopiedSecret {
  const { version = 0, sealed = null } = state.of(secrets).get(projectId, name) ?? {};
  if (sealed !== null) return { name, version, isSameValue: pick.chance(0.7) };
  return { name, version: version + 1, sealed: `a~kept ${name}` };
}

export const keep = generatorFor(keepCopy, (context) => {
  const { projectId, key } = pickCopy(context);
  const names = secretNamesOf(context.state.of(configs).get(projectId, key) ?? {});
  const copied = names.map((name) => aCopiedSecret(context, projectId, name));
  return { projectId, key, secrets: copied, checkedIndex: context.checkedIndex(), ...maybeEmergency(context) };
});

export const shareGenerators: readonly ProposalGenerator[] = [
  share,
  link,
  generatorFor(unshareConfig, pickShare),
  generatorFor(unlinkConfig, (context) => ({ ...pickCopy(context), ...maybeEmergency(context) })),
  keep,
  generatorFor(eraseVersionsAndCopies, (context) => {
    const { projectId, key } = pickShare(context);
    const copiedVersions = allCopiesOf(context.state, { projectId, key }).map((copy) => ({
      projectId: copy.projectId,
      versions: [1 + context.pick.below(copy.version)],
    }));
    const checked = { dependencies: [], itemIndexes: [], checkedIndex: context.checkedIndex() };
    return { projectId, key, versions: [1], ...checked, copiedVersions };
  }),
];

/** A copy needs both commands, and must outlive several writes of its source. */
export const frequentShareGenerators: readonly ProposalGenerator[] = [share, link];
