import { anyJsonSchemaId } from '@config-guardian/values';
import { Random } from '../sim/random';
import { adminEmail, unique } from '../support/node/world';
import { toDocument, toPatch } from './content';
import { Instances } from './instances';
import {
  type Change,
  type Config,
  Model,
  type Person,
  Project,
  Refusal,
  type Reviewer,
  reviewerRoles,
  roleOf,
  roles,
} from './model';
import type { ControlledNode, Response } from './node';
import type { ChangeRequest, Item } from './request-model';
import { type HttpRequest, isRefusedRisk, sendWrite } from './risks';

export type Caller = Reviewer | 'root';

export interface RequestIds {
  readonly id: string;
  readonly hash: string;
}

/** A write that the node accepted. */
export interface Accepted {
  readonly by: Caller;
  readonly path: string;
  readonly isEmergency: boolean;
  readonly body: unknown;
}

export const reviewers = Object.keys(reviewerRoles) as Reviewer[];
export const people = Object.keys(roles) as Person[];
/** Any other error means that the test sent a malformed request, or that the node failed. */
const refusalStatuses = [403, 404, 409, 422];
const invalidInputRefusals = ['the expiry has passed', 'cannot be staged'];
export const emailOf = (caller: Caller): string => (caller === 'root' ? adminEmail : `${caller}@example.com`);

const isGone = ({ status, body }: Response<unknown>): boolean =>
  status === 410 && (body as { code: string }).code === 'version-gone';

export const boundedSchema = (maximum: number): object => ({ properties: { limit: { maximum } } });

/** One random sequence: a new model, its counterpart on the node, and the IDs that connect them. */
export class Scenario {
  readonly model: Model;
  readonly random: Random;
  readonly startedAt: number;
  /** How likely an operation is to target the config that was written last. */
  readonly focus: number;
  readonly scheduledShare: number;
  /** Every third sequence has rollouts. The others spend all their steps on ordinary writes. */
  readonly hasRollouts: boolean;
  /** Every fifth sequence also has the operations that are rare in practice. */
  readonly hasRareOperations: boolean;
  /** Every seventh sequence also prunes and erases versions. */
  readonly hasRetention: boolean;
  /** Every seventeenth sequence also promotes single fields. */
  readonly hasFieldPromotions: boolean;
  /** Every eleventh sequence also has rollouts, rotations, protected secrets and listed approvers. */
  readonly hasRotations: boolean;
  /** Every nineteenth sequence also has a second project, and shares and links configs. */
  readonly hasLinks: boolean;
  readonly hasKeptCopies: boolean;
  /** Every thirteenth sequence also writes plain passwords, and does not accept every risk. */
  readonly hasRisks: boolean;
  readonly referTo = (secret: string): object =>
    secret === this.model.templatedSecret ? { $template: `{{secret ${secret}}}` } : { $secret: secret };
  readonly instances = new Instances(this);
  readonly steps: string[] = [];
  readonly projects = new Map<Project, { id: string; apiKey: string }>();
  readonly schemas = new Map<unknown, { id: string; name: string }>();
  readonly requests = new Map<ChangeRequest, RequestIds>();
  readonly changes = new Map<Change, { index: number; changesetId: string | null }>();
  readonly accepted: Accepted[] = [];

  constructor(
    readonly node: ControlledNode,
    seed: number,
  ) {
    this.model = new Model(node.now, seed % 2 === 0 ? 'two' : undefined);
    this.startedAt = node.now;
    this.random = new Random(seed);
    this.hasRotations = seed % 11 === 0;
    this.hasRollouts = seed % 3 === 0 || this.hasRotations;
    this.hasRareOperations = seed % 5 === 0;
    this.hasRetention = seed % 7 === 0;
    this.hasFieldPromotions = seed % 17 === 0;
    this.hasRisks = seed % 13 === 0;
    this.hasKeptCopies = seed % 23 === 0;
    this.hasLinks = seed % 19 === 0 || this.hasKeptCopies;
    if (this.hasLinks) this.model.allProjects.push(new Project('checkout'));
    this.focus = this.random.pick([0.5, 0.95])!;
    this.scheduledShare = this.random.pick([0.1, 0.35, 0.8])!;
  }

  async setUp(): Promise<void> {
    const { node, model } = this;
    for (const person of [...people, ...reviewers]) await node.sessionOf(emailOf(person));
    for (const [name, content] of Object.entries({ open: {}, bounded: boundedSchema(model.maxLimit) }))
      this.schemas.set(name, await this.call('root', 'POST', '/v1/schemas', { name: unique(name), content }));
    this.schemas.set('any', { id: anyJsonSchemaId, name: 'any-json' });
    for (const project of model.allProjects) {
      const [path, name] = project.base
        ? [`${this.pathOf(project.base)}/environments`, project.name]
        : ['/v1/projects', unique(project.name)];
      this.projects.set(project, await this.call('root', 'POST', path, { name }));
      for (const [secret, value] of project.secrets)
        await this.call('root', 'PUT', `${this.pathOf(project)}/secrets/${secret}`, { value });
      // Environments start with a copy of the project's roles.
      if (!project.base) await this.#giveRoles(people, project);
    }
    for (const project of model.allProjects) await this.#giveRoles(reviewers, project);
    if (this.hasRollouts) for (const project of model.allProjects) await this.instances.connect(project);
  }

  /** Runs the action while the person is only a viewer of the project. */
  async asViewer(person: Person, project: Project, action: () => Promise<void>): Promise<void> {
    const { id } = await this.call<{ id: string }>(person, 'GET', '/v1/auth/me');
    const path = `${this.pathOf(project)}/roles/${id}`;
    await this.call('root', 'PATCH', path, { role: 'viewer' });
    await action();
    await this.call('root', 'PATCH', path, { role: roleOf(person, project) });
  }

  async #giveRoles(members: readonly Reviewer[], project: Project): Promise<void> {
    for (const person of members) {
      const role = roleOf(person, project);
      if (role) await this.call('root', 'POST', `${this.pathOf(project)}/roles`, { email: emailOf(person), role });
    }
  }

  /** Deletes the projects, so that their scheduled and temporary changes do not slow down later sequences. */
  async tearDown(): Promise<void> {
    for (const project of this.model.projects)
      if (project.isProtected) await this.send('root', 'DELETE', `${this.pathOf(project)}/protection`);
    for (const project of this.model.projects.filter(({ base }) => !base))
      await this.call('root', 'DELETE', `${this.pathOf(project)}?include=environments&accept=deletes-followed-config`);
    for (const project of this.model.allProjects) await this.instances.disconnect(project);
  }

  idOf(project: Project): string {
    return this.projects.get(project)!.id;
  }

  pathOf(target: Project | Config): string {
    return 'key' in target
      ? `${this.pathOf(target.project)}/configs/${target.key}`
      : `/v1/projects/${this.idOf(target)}`;
  }

  /** Builds the item of a changeset or change request. */
  toItem({ config, after, patch }: Item) {
    const name = { projectId: this.idOf(config.project), key: config.key };
    if (patch) return { ...name, operation: 'patch', patch: toPatch(config.content, patch, this.referTo) };
    if (!after) return { ...name, operation: 'delete', expectedVersion: config.version };
    const values = { content: toDocument(after, this.referTo), schemaId: this.schemas.get(after['schema'])!.id };
    return config.content
      ? { ...name, operation: 'update', expectedVersion: config.version, ...values }
      : { ...name, operation: 'create', ...values };
  }

  async send<Body>(by: Caller, method: string, path: string, input?: object): Promise<Response<Body>> {
    return this.node.send(await this.node.sessionOf(emailOf(by)), method, path, input);
  }

  /** Sends a request that must succeed. */
  async call<Body>(by: Caller, method: string, path: string, input?: object): Promise<Body> {
    const { status, body } = await this.send<Body>(by, method, path, input);
    if (status >= 300) throw new Error(`${method} ${path} returned ${status} ${JSON.stringify(body)}`);
    return body;
  }

  /** Asks the node to plan a change. Returns undefined if it reports a removed version, as `mayBeGone` allows. */
  async propose<Body>(
    description: string,
    path: string,
    input: object | undefined,
    mayBeGone: boolean,
  ): Promise<Body | undefined> {
    const response = await this.send<Body>('ann', 'POST', path, input);
    if (response.status < 300) return response.body;
    this.steps.push(`ann: plan to ${description} -> ${response.status}`);
    if (mayBeGone && isGone(response)) return undefined;
    throw new Error(`The model has a plan, but the node returned ${JSON.stringify(response.body)}`);
  }

  /**
   * Performs one operation on the node and on the model, which must both accept it or both refuse it. Returns the
   * response if they accept it. With `mayBeGone`, the node may also report a removed version and change nothing.
   */
  async perform<Body>(
    description: string,
    request: HttpRequest,
    applyToModel: (status: number) => unknown,
    {
      mayBeGone = false,
      addsPassword = false,
    }: { mayBeGone?: boolean | undefined; addsPassword?: boolean | undefined } = {},
  ): Promise<Body | undefined> {
    const [by, , path, input] = request;
    const isEmergency = /emergency/.test(path + JSON.stringify(input)) && !path.endsWith('/protection');
    const { status, body } = await sendWrite<Body>(this, request, addsPassword);
    this.steps.push(`${by}: ${description}${isEmergency ? ' (emergency)' : ''} -> ${status}`);
    if (isRefusedRisk({ status, body })) return undefined;
    if (mayBeGone && isGone({ status, body })) return undefined;
    if (status < 300) this.accepted.push({ by, path, isEmergency, body });
    let refusal: string | undefined;
    try {
      applyToModel(status);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      refusal = error.message;
    }
    const isRefused =
      refusalStatuses.includes(status) || (status === 400 && invalidInputRefusals.includes(refusal ?? ''));
    if (refusal === undefined ? status >= 300 : !isRefused)
      throw new Error(
        `The model ${refusal ? `refuses (${refusal})` : 'accepts'}, but the node returned ${status} ${JSON.stringify(body)}`,
      );
    return refusal === undefined ? body : undefined;
  }
}
