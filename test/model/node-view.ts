import { slotMs } from './generators';
import type { Project } from './model';
import type { Scenario } from './scenario';

export interface Page<Item> {
  readonly items: readonly Item[];
}

export interface Read {
  readonly key: string;
  readonly version: number;
  readonly content: { readonly tags: readonly string[] };
}

export interface RequestView {
  readonly id: string;
  readonly state: string;
  readonly until: string | null;
  readonly isLive: boolean;
  readonly isBehind: boolean;
  readonly stages?: readonly unknown[];
  readonly rollout?: { readonly state: string };
  readonly approvals: readonly unknown[];
  readonly projectApprovals: readonly { readonly projectId: string; readonly missing: number }[];
}

/** The configs that services read from the node, and the change requests that it lists. It does not use the model's rules. */
export class NodeView {
  /** A project that services cannot read maps to undefined. */
  readonly reads = new Map<Project, readonly Read[] | undefined>();
  requests = new Map<string, RequestView>();
  #activeIds: readonly string[] = [];
  #position = '';

  constructor(private readonly scenario: Scenario) {}

  /** Does nothing unless the log has grown or the time has reached another slot, because nothing else changes a node. */
  async refresh({ isFinal = false } = {}): Promise<void> {
    const { node, projects } = this.scenario;
    const position = `${node.appliedIndex} ${Math.floor(node.now / slotMs)}`;
    if (position === this.#position && !isFinal) return;
    this.#position = position;
    const reading = Array.from(projects, async ([project, { apiKey }]) => {
      const { status, body } = await node.send<Page<Read>>({ 'x-api-key': apiKey }, 'GET', '/v1/read');
      this.reads.set(project, status === 200 ? body.items : undefined);
    });
    await Promise.all([...reading, this.#refreshRequests(isFinal)]);
  }

  /** Listing closed change requests is slow, so it happens only if one has closed, or a project was deleted or restored. */
  async #refreshRequests(isFinal: boolean): Promise<void> {
    const { scenario } = this;
    const list = async (filter = ''): Promise<readonly RequestView[]> =>
      (await scenario.call<Page<RequestView>>('cat', 'GET', `/v1/requests?limit=100${filter}`)).items;
    const active = await list('&only=active');
    const activeIds = active.map(({ id }) => id);
    const rotationIds = scenario.model.projects.flatMap(({ rotations }) => rotations.map(({ ids }) => ids));
    const unknownIds = [...scenario.requests.values(), ...rotationIds]
      .map(({ id }) => id)
      .filter((id) => !this.requests.has(id));
    const hasClosed = [...this.#activeIds, ...unknownIds].some((id) => !activeIds.includes(id));
    const hasDeleted = /^\/v1\/projects\/[^/]+(\/restore)?$/.test(scenario.accepted.at(-1)?.path ?? '');
    const views = isFinal || hasClosed || hasDeleted ? await list() : [...this.requests.values(), ...active];
    this.requests = new Map(views.map((view) => [view.id, view]));
    this.#activeIds = activeIds;
  }
}
