// The promises of protection and rollouts, checked independently of the model's predictions.
import { ok } from 'node:assert';
import { isDeepStrictEqual } from 'node:util';
import { changedCells, type MaybeContent } from './content';
import { stepMs } from './generators';
import { type Config, type Model, type Reviewer, roleOf, roles, undoWindowMs } from './model';
import type { NodeView, Read, RequestView } from './node-view';
import type { Accepted, Scenario } from './scenario';

interface RequestResponse {
  readonly id: string;
  readonly hash: string;
  readonly projectIds: readonly string[];
  readonly rotation?: object;
  readonly items: readonly { readonly projectId: string; readonly key: string }[];
}

interface ObservedRequest extends RequestResponse {
  readonly author: string;
  readonly approvers: Set<Reviewer>;
  isPublished?: boolean;
  wasLive?: boolean;
  /** Whether its rollout has run while the project was not protected, and so needed no approval. */
  hasRunUnprotected?: boolean;
}

const isRollingOut = (view: RequestView | undefined): boolean =>
  view?.rollout?.state === 'running' || view?.rollout?.state === 'paused';

/**
 * In a protected project, services read a new version only after an approval, an undo in the window, an emergency, an
 * expiry or the rotation of an unprotected secret.
 * This uses only the HTTP traffic, the clock, and the roles and protections that the test set.
 */
export class ProtectionInvariant {
  readonly #requests = new Map<string, ObservedRequest>();
  readonly #reads = new Map<Config, Read | undefined>();
  /** When each config last had an approved or emergency write, unless that has been undone. */
  readonly #undoableSince = new Map<Config, number>();
  #acceptedCount = 0;

  constructor(
    private readonly scenario: Scenario,
    private readonly view: NodeView,
  ) {}

  check(): void {
    const { scenario, view } = this;
    const { now } = scenario.node;
    const accepted = scenario.accepted.slice(this.#acceptedCount);
    this.#acceptedCount = scenario.accepted.length;
    for (const write of accepted)
      if (write.path.startsWith('/v1/requests') || write.path.endsWith('/rotations')) this.#observe(write);
    const { published, expired } = this.#findDue(now);
    for (const config of scenario.model.configs) {
      const { project, key } = config;
      const [before, after] = [this.#reads.get(config), view.reads.get(project)?.find((read) => read.key === key)];
      const isFirst = !this.#reads.has(config);
      this.#reads.set(config, after);
      // `requireCopiesEqualSources` ties a copy to a source that is protected too.
      if (isFirst || config.source || isDeepStrictEqual(before, after)) continue;
      // Required stages open an undo window too, which protection then keeps.
      if (!project.isProtected && project.requiresStages) this.#undoableSince.set(config, now);
      if (!project.isProtected) continue;
      const covers = ({ items }: ObservedRequest): boolean =>
        items.some((item) => item.projectId === scenario.idOf(project) && item.key === key);
      const hasApproval = ({ approvers, author, hasRunUnprotected }: ObservedRequest): boolean =>
        hasRunUnprotected || [...approvers].some((person) => person !== author && roleOf(person, project));
      const isApproved = published.filter(covers).some(hasApproval);
      const isApprovedRotation = published
        .filter(({ rotation, projectIds }) => rotation && projectIds.includes(scenario.idOf(project)))
        .some(hasApproval);
      // The model checks the window of a secret's undo.
      const isAllowedWrite = accepted.some(
        ({ path }) =>
          path.startsWith(`${scenario.pathOf(project)}/secrets/`) &&
          (!project.protectsSecrets || path.endsWith('/undo')),
      );
      const isEmergency = accepted.some(
        ({ by, isEmergency: hasReason }) => hasReason && by !== 'root' && roleOf(by, project) === 'admin',
      );
      const isRotation =
        (isApprovedRotation || isAllowedWrite) &&
        isDeepStrictEqual({ ...before?.content, password: '' }, { ...after?.content, password: '' });
      if (isApproved || isEmergency) this.#undoableSince.set(config, now);
      else if (!isRotation && !expired.some(covers)) {
        // The write happened one step before `now`.
        const isInWindow = now <= (this.#undoableSince.get(config) ?? -Infinity) + undoWindowMs + stepMs;
        ok(isInWindow && accepted.length > 0, `${config.name} is protected, but changed without approval`);
        this.#undoableSince.delete(config);
      }
    }
  }

  /** An approval covers one hash, and ends with a rejection. */
  #observe({ by, path, body }: Accepted): void {
    const { id, hash, items, projectIds, rotation } = body as RequestResponse;
    const known = this.#requests.get(id);
    if (known?.hash !== hash || path.endsWith('/reject'))
      this.#requests.set(id, {
        id,
        hash,
        items,
        projectIds,
        rotation,
        author: known?.author ?? by,
        approvers: new Set(),
      });
    if (path.endsWith('/approve')) this.#requests.get(id)!.approvers.add(by as Reviewer);
  }

  /** Returns the change requests that the node has published in this step, and those that it may have expired. */
  #findDue(now: number): Record<'published' | 'expired', ObservedRequest[]> {
    const due = { published: [] as ObservedRequest[], expired: [] as ObservedRequest[] };
    for (const request of this.#requests.values()) {
      const view = this.view.requests.get(request.id);
      if (!view) continue;
      const isNew = !request.isPublished && (view.isLive || view.state === 'published' || view.state === 'ended');
      if (isNew) due.published.push(request);
      if (request.wasLive && Date.parse(view.until!) <= now) due.expired.push(request);
      request.isPublished ||= isNew;
      request.wasLive = view.isLive;
      const isUnprotected = this.scenario.model.projects.some(
        (project) => !project.isProtected && this.scenario.idOf(project) === request.projectIds[0],
      );
      if (!isNew)
        request.hasRunUnprotected = isRollingOut(view) && (request.hasRunUnprotected === true || isUnprotected);
    }
    return due;
  }
}

/**
 * A change request with stages is published only by finishing a rollout that is in progress, or by starting it without
 * instances. So a halted candidate never becomes the value. This uses only the HTTP traffic.
 */
export class RolloutInvariant {
  #previous: ReadonlyMap<string, RequestView> = new Map();
  readonly #published = new Set<string>();

  constructor(
    private readonly scenario: Scenario,
    private readonly view: NodeView,
  ) {}

  check(): void {
    const { path, body } = this.scenario.accepted.at(-1)!;
    for (const { id, stages, state } of this.view.requests.values()) {
      if (!stages || state !== 'published' || this.#published.has(id)) continue;
      this.#published.add(id);
      const isFinished = path === `/v1/rollouts/${id}/finish` && isRollingOut(this.#previous.get(id));
      const isUnstaged = path === '/v1/rollouts' && (body as { unstaged: boolean }).unstaged;
      ok(isFinished || isUnstaged, `The change request ${id} was published, but its rollout did not finish`);
    }
    this.#previous = this.view.requests;
  }
}

/** A consumer's own API key reads exactly what the owner's does, with secrets resolved, and under as much protection. */
export function requireCopiesEqualSources({ model }: Scenario, { reads }: NodeView): void {
  const contentOf = ({ project, key }: Config): string | undefined =>
    JSON.stringify(reads.get(project)?.find((read) => read.key === key)?.content);
  for (const copy of model.configs) {
    if (!copy.source) continue;
    const [copied, original] = [contentOf(copy), contentOf(copy.source)];
    ok(copied && copied === original, `${copy.name} serves ${copied}, but its source serves ${original}`);
    ok(
      copy.source.project.isProtected || !copy.project.isProtected,
      `${copy.name} is protected, but its source is not`,
    );
  }
}

interface Snapshot {
  readonly content: MaybeContent;
  readonly permanent: MaybeContent;
}

/**
 * Checks that one person can neither choose a protected value nor make a temporary one permanent. It looks at the states
 * that node and model agree on, without the model's write policy, so a mistake that both share still fails.
 */
export class PermanenceInvariant {
  readonly #history = new Map<Config, Snapshot[]>();
  #changeCount: number;

  constructor(private readonly model: Model) {
    this.#changeCount = model.changes.length;
    for (const config of model.configs)
      this.#history.set(config, [{ content: config.content, permanent: config.content }]);
  }

  check(): void {
    const { model } = this;
    const changes = model.changes.slice(this.#changeCount);
    this.#changeCount = model.changes.length;
    for (const config of model.configs) {
      const history = this.#history.get(config)!;
      const [previous, last] = [history.at(-2), history.at(-1)!];
      const current = { content: config.content, permanent: config.permanent };
      const touching = changes.filter(({ writes }) => writes.some((write) => write.config === config));
      if (touching.length === 0) continue;
      // A scheduled change can follow another write in the same step. An undo then restores the state between the two.
      const { before, permanentBefore } = config.writes.at(-1)!;
      this.#history.set(config, [{ content: before, permanent: permanentBefore }, current]);
      if (
        !config.project.isProtected ||
        touching.some(({ by, isEmergency }) => isEmergency && by && roles[by] === 'admin')
      )
        continue;
      const isApproved = touching.some(
        ({ request, finishes }) =>
          finishes?.wasProtected === false ||
          (request && [...request.approvers].some((person) => person !== request.author)),
      );
      const isExpiry = touching.every(({ by }) => by === undefined);
      const differs = (one: Snapshot, other: Snapshot): boolean =>
        changedCells(one.permanent, other.permanent).length > 0;
      // An old value may follow a promotion when it returns, so only the base project has one right answer.
      const madePermanent = changedCells(last.content, last.permanent).filter(
        (cell) =>
          cell !== '' &&
          current.permanent &&
          last.content?.[cell] === current.permanent[cell] &&
          previous?.permanent?.[cell] !== current.permanent[cell],
      );
      ok(
        isApproved || isExpiry || madePermanent.length === 0,
        `${config.name}: one person made ${madePermanent.join()} permanent`,
      );
      if (!config.base)
        ok(
          isApproved || !differs(current, last) || (previous && !differs(current, previous)),
          `${config.name} got values that nobody approved`,
        );
    }
  }
}
