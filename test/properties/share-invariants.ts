import { projects, protections } from '../../apps/server/src/access/projects/projects.table';
import type { ConfigEntity } from '../../apps/server/src/content/configs/tables/config.entity';
import { configs, configShares } from '../../apps/server/src/content/configs/tables/configs.table';
import type { StateView } from '../../apps/server/src/storage/consensus/state/state';

interface History {
  readonly machine: { readonly state: StateView };
}

type Copy = ConfigEntity & { readonly sourceProjectId: string };

const isShared = (state: StateView, { sourceProjectId, key, projectId }: Copy): boolean =>
  state.withDeleted(configShares).get(sourceProjectId, key, projectId) !== undefined;

/** Skips a deleted project whose purge has already removed its shares. */
const listCopies = (state: StateView): readonly Copy[] =>
  [...state.withDeleted(configs).all()]
    .filter((config): config is Copy => Boolean(config.sourceProjectId))
    .filter((copy) => state.of(projects).get(copy.projectId) !== undefined || isShared(state, copy));

const valueOf = ({ content, schemaId, schemaVersion, secrets }: ConfigEntity): string =>
  JSON.stringify([content, schemaId, schemaVersion, secrets]);

function checkCopies({ machine: { state } }: History): string[] {
  return listCopies(state).flatMap((copy) => {
    const name = `${copy.projectId}/${copy.key}`;
    const source = state.of(configs).get(copy.sourceProjectId, copy.key);
    if (!source || source.sourceProjectId) return [`${name}: its source is missing, or is a copy`];
    if (!isShared(state, copy)) return [`${name}: is not shared`];
    return valueOf(copy) === valueOf(source) && copy.sourceVersion === source.version ? [] : [`${name}: differs`];
  });
}

function checkApprovals({ machine: { state } }: History): string[] {
  const approvalsOf = (projectId: string): number => state.of(protections).get(projectId)?.approvals ?? 0;
  return listCopies(state)
    .filter(({ projectId, sourceProjectId }) => approvalsOf(sourceProjectId) < approvalsOf(projectId))
    .map(({ projectId, key }) => `${projectId}/${key}: its source needs fewer approvals`);
}

export const shareInvariants: Readonly<Record<string, (history: History) => readonly string[]>> = {
  'a copy equals its shared source': checkCopies,
  'a source needs as many approvals as its consumers': checkApprovals,
};
