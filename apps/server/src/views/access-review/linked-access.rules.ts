// A link carries access in both directions: the owner's editors change the copy, and the consumer reads the source.
import { PermittedConfigs } from '../../access/projects/api-key-grant';
import { includesRole } from '../../access/roles/role.rules';
import { groupBy } from '../../common/group-by';
import { copiesIn, copyOfShare, describeProject } from '../../content/configs/copies/copy.rules';
import { configShares } from '../../content/configs/tables/configs.table';
import type { StateView } from '../../storage/consensus/state/state';
import type { AccessDto } from './access-review.dto';

/** Another project through which some of a project's configs can be reached. */
export interface LinkedProject {
  readonly via: 'link-to-owner' | 'link-to-consumer';
  readonly projectId: string;
  readonly name: string;
  readonly linkedKeys: readonly string[];
  /** The configs that a consumer has not linked yet. Its admins can do that at any time. */
  readonly offeredKeys: readonly string[];
}

export function linkedProjectsOf(state: StateView, projectId: string): readonly LinkedProject[] {
  const copiesByOwner = groupBy(copiesIn(state, projectId), ({ sourceProjectId }) => sourceProjectId ?? '');
  const owners = Array.from(copiesByOwner, ([id, copies]): LinkedProject => {
    const linkedKeys = copies.map(({ key }) => key);
    return { via: 'link-to-owner', projectId: id, name: describeProject(state, id), linkedKeys, offeredKeys: [] };
  });
  const shares = [...state.of(configShares).list('byProject', [projectId])];
  const sharesByConsumer = groupBy(shares, ({ consumerId }) => consumerId);
  const consumers = Array.from(sharesByConsumer, ([id, own]): LinkedProject => ({
    via: 'link-to-consumer',
    projectId: id,
    name: describeProject(state, id),
    linkedKeys: own.filter((share) => copyOfShare(state, share)).map(({ key }) => key),
    offeredKeys: own.filter((share) => !copyOfShare(state, share)).map(({ key }) => key),
  }));
  return [...owners, ...consumers];
}

function reachableKeys(
  { kind, role, configs }: AccessDto,
  { linkedKeys, offeredKeys }: LinkedProject,
): readonly string[] {
  if (configs) {
    const permitted = new PermittedConfigs(configs);
    return linkedKeys.filter((key) => permitted.has(key));
  }
  // Tokens cannot link.
  return role === 'admin' && kind !== 'token' ? [...linkedKeys, ...offeredKeys] : linkedKeys;
}

interface MergedAccess {
  readonly access: AccessDto;
  readonly projectNames: Set<string>;
  readonly keys: Set<string>;
}

/** Merges the access through all linked projects, so that a config with 200 consumers lists each reader once. */
export class LinkedAccess {
  readonly #merged = new Map<string, MergedAccess>();

  /** `accessThere` is the direct access to the linked project. */
  add(linked: LinkedProject, accessThere: readonly AccessDto[]): void {
    const { via } = linked;
    for (const access of accessThere) {
      // These reach every project without a link.
      if (access.via === 'system-admin' || access.via === 'backup') continue;
      const keys = reachableKeys(access, linked);
      if (keys.length === 0) continue;
      const role = via === 'link-to-owner' && includesRole(access.role, 'editor') ? 'editor' : 'viewer';
      const keyIdentity = access.kind === 'api-key' ? `${linked.projectId} ${access.hint}` : '';
      const id = `${via} ${role} ${access.kind} ${access.userId} ${keyIdentity} ${access.name}`;
      let merged = this.#merged.get(id);
      if (!merged) {
        merged = { access: { ...access, role, via }, projectNames: new Set(), keys: new Set() };
        this.#merged.set(id, merged);
      }
      merged.projectNames.add(linked.name);
      for (const key of keys) merged.keys.add(key);
    }
  }

  list(): readonly AccessDto[] {
    return Array.from(this.#merged.values(), ({ access, projectNames, keys }) => ({
      ...access,
      through: [...projectNames],
      configs: [...keys].sort(),
    }));
  }
}
