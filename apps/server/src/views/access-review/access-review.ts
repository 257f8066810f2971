import { lastUsedOnOf, trackingStartOf } from '../../access/projects/api-key-use.rules';
import { protectionOf } from '../../access/projects/protection.rules';
import { groupBy } from '../../common/group-by';
import { TimeSlicer } from '../../common/time-slicer';
import { labelProject } from '../../content/configs/copies/copy.rules';
import type { StateView } from '../../storage/consensus/state/state';
import type { AccessDto, ProjectAccessDto } from './access-review.dto';
import type { ValidApiKey } from './api-key-creators';
import { describeUser, listAdministratorIds, listDirectAccess } from './direct-access.rules';
import { LinkedAccess, linkedProjectsOf } from './linked-access.rules';

/** Computes the access to projects for one response. It yields to other requests between projects. */
export class AccessReview {
  readonly #slicer = new TimeSlicer();
  readonly #administratorIds: readonly string[];
  readonly #keysByProject: ReadonlyMap<string, readonly ValidApiKey[]>;
  /** The consumers of a shared config all need the access to its owner. */
  readonly #directAccess = new Map<string, readonly AccessDto[]>();

  constructor(
    private readonly state: StateView,
    private readonly keyCreators: ReadonlyMap<ValidApiKey, string | null>,
    private readonly nowMs: number,
    /** The SSO group whose members become system administrators when they sign in. */
    private readonly adminGroup: string | null,
  ) {
    this.#administratorIds = listAdministratorIds(state);
    this.#keysByProject = groupBy([...keyCreators.keys()], ({ projectId }) => projectId);
  }

  async of(projectId: string): Promise<ProjectAccessDto> {
    const { state } = this;
    const project = { ...labelProject(state, projectId), isProtected: protectionOf(state, projectId) !== undefined };
    const direct = this.#directAccessTo(projectId);
    const linkedAccess = new LinkedAccess();
    for (const linked of linkedProjectsOf(state, projectId)) {
      linkedAccess.add(linked, this.#directAccessTo(linked.projectId));
      await this.#slicer.next();
    }
    await this.#slicer.next();
    return { ...project, access: [...direct, ...linkedAccess.list()] };
  }

  #directAccessTo(projectId: string): readonly AccessDto[] {
    const known = this.#directAccess.get(projectId);
    if (known) return known;
    const keys = this.#keysByProject.get(projectId) ?? [];
    const access = [
      ...listDirectAccess(this.state, projectId, this.#administratorIds, this.nowMs),
      ...this.#adminGroupAccess(),
      ...keys.map((key) => this.#toAccess(key)),
    ];
    this.#directAccess.set(projectId, access);
    return access;
  }

  #adminGroupAccess(): readonly AccessDto[] {
    if (this.adminGroup === null) return [];
    return [{ kind: 'group', name: this.adminGroup, role: 'admin', via: 'system-admin' }];
  }

  #toAccess(key: ValidApiKey): AccessDto {
    const { name, hint, configs, expiresAt } = key;
    const creatorId = this.keyCreators.get(key);
    return {
      kind: 'api-key',
      name,
      ...(creatorId && describeUser(this.state, creatorId)),
      role: 'viewer',
      via: 'api-key',
      configs: configs ?? undefined,
      hint,
      expiresAt: expiresAt ?? undefined,
      lastUsedOn: lastUsedOnOf(this.state, key.hash),
      useRecordedSince: trackingStartOf(this.state),
    };
  }
}
