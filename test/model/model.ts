// The reference model: configs, their temporary values, and the write policy. It imports nothing from the server.
import {
  type Cells,
  changedCells,
  changedPaths,
  filterCells,
  hasSameValues,
  isSame,
  type MaybeContent,
  pathOf,
  pick,
  replacementOf,
  tagsOf,
  withCells,
  withPaths,
} from './content';
import type { Share } from './link-model';
import type { ChangeRequest } from './request-model';
import type { Rollout } from './rollout-model';
import type { Rotation } from './rotation-model';

export const minuteMs = 60_000;
export const undoWindowMs = 60 * minuteMs;
export const keptForMs = 7 * 24 * 60 * minuteMs;
const defaultUndoWindowMs = 24 * 60 * minuteMs;
export const keys = ['menu', 'sale'];
export const secretNames = ['one', 'two'];
/** Everybody has the same role in the project and its environments. */
export const roles = { ann: 'admin', bob: 'admin', cat: 'editor' } as const;
export type Person = keyof typeof roles;
/** These people only review, and have a role in only some projects. */
export const reviewerRoles: Readonly<Record<'dan' | 'eve', Readonly<Record<string, string>>>> = {
  dan: { production: 'admin' },
  eve: { shop: 'editor', staging: 'editor' },
};
export type Reviewer = Person | keyof typeof reviewerRoles;

export const roleOf = (person: Reviewer, { name }: Project): string | undefined =>
  person === 'dan' || person === 'eve' ? reviewerRoles[person][name] : roles[person];

/** The model predicts that the server rejects the operation and changes nothing. */
export class Refusal extends Error {}
export function refuse(reason: string): never {
  throw new Refusal(reason);
}

export class Project {
  readonly configs = keys.map((key) => new Config(this, key));
  readonly secrets = new Map(secretNames.map((name) => [name, `initial-${name}`]));
  readonly resolve = (name: string): string | undefined => this.secrets.get(name);
  isProtected = false;
  protectedAt = 0;
  protectsSecrets = false;
  /** If empty, the role alone decides who may review. */
  approvers: readonly Reviewer[] = [];
  readonly letsReview = (person: Reviewer): boolean => this.approvers.length === 0 || this.approvers.includes(person);
  /** The values that an undo would restore, and when they were replaced. */
  readonly keptSecrets = new Map<
    string,
    { readonly value: string; readonly at: number; readonly wasProtected: boolean }
  >();
  readonly rotations: Rotation[] = [];
  requiresStages = false;
  safeguardedAt = 0;
  /** Whether instances that can take part in a rollout are connected. */
  hasInstances = false;
  isDeleted = false;
  retention: { readonly versions: number; readonly days: number } | undefined;

  constructor(
    readonly name: string,
    readonly base?: Project,
  ) {}

  /** The configs other than copies. Only these use the project's secrets. */
  get ownConfigs(): Config[] {
    return this.configs.filter(({ source }) => !source);
  }

  /** Required stages bring the default rules for undo and emergencies with them. */
  get undoRules(): { readonly windowMs: number; readonly since: number } | undefined {
    if (this.isProtected) return { windowMs: undoWindowMs, since: this.protectedAt };
    return this.requiresStages ? { windowMs: defaultUndoWindowMs, since: this.safeguardedAt } : undefined;
  }
}

export interface Version {
  readonly at: number;
  content: MaybeContent;
  /** The version of the base project's config that was promoted last. */
  readonly baseVersion: number;
  /** In a copy, the version of the source that it has. */
  readonly origin?: Version | undefined;
  /** Set once the node no longer has the content. */
  removed?: 'pruned' | 'erased';
  /** A deletion has no content to remove, but once it is pruned, an environment cannot be based on it again. */
  isPrunedDeletion?: boolean;
}

/** The values that an expiry restores, and the base version from before the temporary change. */
export interface Owned {
  readonly request: ChangeRequest;
  readonly originals: Cells;
  readonly baseVersion: number;
  /** The base version that the change set, or that the temporary promotion which it extends did. */
  readonly promotedVersion?: number;
}

export const isCreation = ({ originals }: Owned): boolean => '' in originals && !originals[''];

export class Config {
  /** Indexed by version. Version 0 is the config before it was created. */
  readonly versions: Version[] = [{ at: 0, content: undefined, baseVersion: 0 }];
  readonly writes: Written[] = [];
  owned: readonly Owned[] = [];
  /** The latest rollout that included it. */
  lastRollout: Rollout | Rotation | undefined;
  /** Set while it is a copy. */
  source: Config | undefined;
  /** By the consumer's config with the same key. */
  readonly shares = new Map<Config, Share>();
  /** The versions that an emergency has added without a write: by a rotation, an unlink, or a change of its source. */
  readonly emergencyVersions: number[] = [];
  /** A copy has the secrets of its source. */
  readonly resolve = (name: string): string | undefined => (this.source ?? this).project.resolve(name);

  constructor(
    readonly project: Project,
    readonly key: string,
  ) {}

  get name(): string {
    return `${this.project.name}/${this.key}`;
  }
  get version(): number {
    return this.versions.length - 1;
  }
  get content(): MaybeContent {
    return this.versions.at(-1)!.content;
  }
  get baseVersion(): number {
    return this.versions.at(-1)!.baseVersion;
  }
  /** The content after all temporary changes have expired. */
  get permanent(): MaybeContent {
    return this.owned.reduce((content, { originals }) => withCells(content, originals), this.content);
  }
  get rollout(): Rollout | Rotation | undefined {
    return this.lastRollout?.isActive ? this.lastRollout : undefined;
  }
  get candidate(): MaybeContent {
    return this.rollout?.writes.find(({ config }) => config === this)!.after;
  }
  /** The contents that its schema must accept, and whose secrets must exist. */
  get contentsInUse(): MaybeContent[] {
    let { content } = this;
    const byExpiry = this.owned.toSorted(
      ({ request: one }, { request: other }) => one.until! - other.until! || one.position - other.position,
    );
    const expired = byExpiry.map(
      (owned) => (content = withCells(content, pick(this.afterExpiryOf(owned), Object.keys(owned.originals)))),
    );
    return [this.content, ...expired, this.candidate];
  }
  get base(): Config | undefined {
    return this.project.base?.configs.find(({ key }) => key === this.key);
  }

  /** Includes those in deleted projects. */
  get copies(): Config[] {
    return [...this.shares.keys()].filter(({ source }) => source === this);
  }

  /** Takes the source's latest version, or deletes a copy that has lost its source. No rule of its own project applies. */
  follow(at: number, options = {}): void {
    const origin = this.source?.versions.at(-1);
    this.takeVersion(at, { content: origin?.content, origin }, options);
  }

  /** Adds a version that a link causes. It cannot be undone. */
  takeVersion(
    at: number,
    { content: after, origin }: Pick<Version, 'content' | 'origin'>,
    { isRotation = false, isEmergency = false } = {},
  ): void {
    const { content: before, baseVersion: baseBefore } = this;
    this.versions.push({ at, content: after, baseVersion: 0, origin });
    if (isEmergency) this.emergencyVersions.push(this.version);
    if (isRotation) return;
    const previous = { before, permanentBefore: before, baseBefore, taken: [] };
    this.writes.push({ config: this, after, at, version: this.version, baseVersion: 0, undoableForMs: 0, ...previous });
  }

  versionAt(time: number): Version {
    return this.versions.findLast(({ at }) => at <= time)!;
  }

  afterExpiryOf({ originals, baseVersion, promotedVersion }: Owned): MaybeContent {
    return this.restore(originals, promotedVersion === this.baseVersion ? this.baseVersion : baseVersion);
  }

  /** Restores old values. One that came from the base project follows the promotions since `baseVersion`. */
  restore(originals: Cells, baseVersion: number): MaybeContent {
    const restored = withCells(this.content, originals);
    const [old, current] = [baseVersion, this.baseVersion].map((version) => this.base?.versions[version]?.content);
    if (!restored && !old && current && this.content && '' in originals)
      return { ...current, schema: this.content['schema'] };
    if (!restored || !old || !current || '' in originals) return restored;
    // The position of a restored list entry is not known yet.
    const restoresEntry = tagsOf(originals).some((tag) => originals[tag]);
    const overridden = restoresEntry ? changedCells(old, restored).map(pathOf) : changedPaths(old, restored);
    const paths = Object.keys(originals)
      .map(pathOf)
      .filter((path) => path !== 'schema' && !overridden.includes(path));
    return withPaths(restored, current, paths);
  }
}

export interface Write {
  readonly config: Config;
  readonly after: MaybeContent;
  /** Infinity is the version that the same change creates in the base project. */
  readonly baseVersion?: number;
  /** The cells that a patch names. */
  readonly named?: readonly string[];
  readonly isRollback?: boolean;
  /** The routes of a single config add a version even if the content is the same. */
  readonly isForced?: boolean;
  /** The earlier write that this one undoes or expires. */
  readonly reverses?: Written;
  readonly ends?: ChangeRequest;
  readonly restores?: readonly Owned[];
}

export interface Written extends Write {
  readonly baseVersion: number;
  readonly at: number;
  readonly version: number;
  readonly before: MaybeContent;
  readonly permanentBefore: MaybeContent;
  readonly baseBefore: number;
  readonly taken: readonly Owned[];
  /** For how long it can be undone without approval or stages. */
  readonly undoableForMs: number;
  /** Whether an erasure has cleared the node's record of `taken`. */
  isTakeoverErased?: boolean;
  /** Whether the pruning of a deletion has cleared that record. */
  isTakeoverPruned?: boolean;
}

/** An activity entry. */
export interface Change extends Intent {
  readonly writes: readonly Written[];
  readonly projects: readonly Project[];
  /** The number of writes of each config afterwards, including configs whose item had no effect. */
  readonly writeCounts?: ReadonlyMap<Config, number>;
  /** Whether it is an emergency change that another editor has yet to acknowledge. */
  isFlagged?: boolean;
}

export interface Intent {
  /** Undefined for the scheduler. */
  readonly by?: Person;
  readonly isEmergency?: boolean;
  /** Whether the scheduler publishes it at its scheduled time. */
  readonly isDue?: boolean;
  /** The rollout that it finishes. */
  readonly finishes?: Rollout;
  /** The change request that is published. */
  readonly request?: ChangeRequest;
  readonly undoes?: {
    readonly change: Change;
    isComplete: boolean;
    /** Whether the undo of a list became ambiguous while the change request was pending. */
    readonly isAmbiguous?: boolean;
  };
}

const hasCells = ({ originals }: Owned): boolean => Object.keys(originals).length > 0;

/** Splits the temporary values of a config into those that a write takes over and those that it leaves. */
function splitOwned({ config, after, named = [], ends }: Write): { taken: Owned[]; kept: Owned[] } {
  const written = [...changedCells(config.content, after), ...named];
  const isTaken = ({ originals }: Owned, cell: string): boolean =>
    written.some((other) => other === '' || other === cell || (cell === '' && other !== 'schema')) ||
    written.some((other) => replacementOf(config.content, originals, other).includes(cell));
  const part = (keep: typeof isTaken): Owned[] =>
    config.owned
      .filter(({ request }) => request !== ends)
      .map((owned) => ({ ...owned, originals: filterCells(owned.originals, (cell) => keep(owned, cell)) }))
      .filter(hasCells);
  return { taken: part(isTaken), kept: part((owned, cell) => !isTaken(owned, cell)) };
}

export const withOriginals = (content: MaybeContent, owned: readonly Owned[]): MaybeContent =>
  owned.reduce((result, { originals }) => withCells(result, originals), content);

export const hasEffect = (write: Write): boolean =>
  write.isForced === true ||
  !isSame(write.config.content, write.after) ||
  (write.after !== undefined && (write.baseVersion ?? write.config.baseVersion) !== write.config.baseVersion) ||
  splitOwned(write).taken.length > 0 ||
  write.config.owned.some(({ request }) => request === write.ends) ||
  (write.after !== undefined && (write.restores ?? []).length > 0);

export const needsAdmin = ({ config: { content }, after, isRollback }: Write): boolean =>
  isRollback === true || content?.['schema'] !== after?.['schema'];

/** The projects in which a change of the configs shows. */
const projectsReachedBy = (configs: readonly Config[]): Project[] =>
  configs.flatMap((config) => [config, ...config.copies]).map(({ project }) => project);

/** Whether any instance reads the configs or their copies, and so can take part in their rollout. */
export const hasParticipants = (configs: readonly Config[]): boolean =>
  projectsReachedBy(configs).some(({ hasInstances }) => hasInstances);

export class Model {
  readonly base = new Project('shop');
  readonly allProjects = [this.base, new Project('staging', this.base), new Project('production', this.base)];
  readonly requests: ChangeRequest[] = [];
  readonly activity: Change[] = [];
  /** A revert that has nothing left to write has no activity entry, but still marks the change as undone. */
  readonly emptyUndos: Change[] = [];
  /** The schema `bounded` limits `/limit` to this. The schemas `open` and `any` accept anything. */
  maxLimit = 2;

  constructor(
    public now: number,
    /** The secret that configs use through a template instead of a reference. */
    readonly templatedSecret?: string,
  ) {}

  get projects(): Project[] {
    return this.allProjects.filter(({ isDeleted }) => !isDeleted);
  }
  /** The activity entries other than secret rotations, links and their removals. */
  get changes(): Change[] {
    return this.activity.filter(({ writes }) => writes.length > 0);
  }
  get configs(): Config[] {
    return this.projects.flatMap(({ configs }) => configs);
  }

  fitsSchema(content: MaybeContent, maxLimit = this.maxLimit): boolean {
    return content?.['schema'] !== 'bounded' || Number(content['/limit']) <= maxLimit;
  }

  isValid({ project }: Config, content: MaybeContent): boolean {
    return !content || (this.fitsSchema(content) && project.secrets.has(String(content['/password'])));
  }

  validate(writes: readonly Write[], by: Person | undefined): void {
    if (by && roles[by] !== 'admin' && writes.some(needsAdmin)) refuse('needs the admin role');
    if (writes.some(({ config }) => config.source)) refuse('only its source writes a copy');
    if (writes.some(({ config, after }) => !after && config.copies.length > 0)) refuse('a linked source must stay');
    if (writes.some(({ config, after }) => !this.isValid(config, after))) refuse('invalid content');
    const blocksExpiry = (write: Write): boolean =>
      write.config.content?.['schema'] !== write.after?.['schema'] &&
      (by !== undefined || !write.ends) &&
      !this.fitsSchema(
        splitOwned(write).kept.reduce(
          (content, { originals, baseVersion }) =>
            content && { ...content, ...pick(write.config.restore(originals, baseVersion), Object.keys(originals)) },
          write.after,
        ),
      );
    if (writes.some(blocksExpiry)) refuse('the new schema blocks an expiry');
  }

  /** Only the last change of a config can be undone alone, and never so that a temporary value becomes permanent. */
  isUndoInWindow(write: Write): boolean {
    const { config, after, reverses } = write;
    const last = config.writes.at(-1);
    const rules = config.project.undoRules;
    if (!last || !rules || this.now >= last.at + Math.min(last.undoableForMs, rules.windowMs)) return false;
    if (!config.content && rules.since > last.at) return false;
    const { taken } = splitOwned(write);
    if (!isSame(withOriginals(after, taken), after)) return false;
    return reverses === last || (last.taken.length === 0 && isSame(after, last.before));
  }

  /** Whether the project has protection or required stages, and the write is not exempt as an undo. */
  #isRestricted(write: Write): boolean {
    return write.config.project.undoRules !== undefined && !this.isUndoInWindow(write);
  }

  needsStages(write: Write): boolean {
    const { config, after } = write;
    const isUpdate = config.content !== undefined && after !== undefined && !hasSameValues(config.content, after);
    return config.project.requiresStages && isUpdate && this.#isRestricted(write);
  }

  /** The write policy for a write that is not an emergency. */
  #requireAllowed(write: Write, { request, undoes, isDue }: Intent): void {
    const { project, rollout } = write.config;
    if (rollout && !undoes && !isDue && !this.isUndoInWindow(write)) refuse('in a rollout');
    if (this.needsStages(write)) refuse('needs stages');
    if (project.isProtected && !request && this.#isRestricted(write)) refuse('needs approval');
  }

  /** Applies the writes atomically. Returns undefined if they change nothing. */
  commit(proposed: readonly Write[], intent: Intent): Change | undefined {
    const { by, isEmergency } = intent;
    this.validate(proposed, by);
    const writes = proposed.filter(hasEffect);
    if (writes.some(({ config, restores }) => config.copies.length > 0 && restores?.some(isCreation)))
      refuse('an expiry would delete a linked source');
    if (by && !isEmergency && !intent.finishes) for (const write of writes) this.#requireAllowed(write, intent);
    // A changeset with a reason is an emergency as a whole, even if it would not need approval.
    const isFlagged =
      isEmergency === true &&
      proposed.some((write) => (write.isForced ? this.#isRestricted(write) : write.config.project.undoRules));
    if (isFlagged && roles[by!] !== 'admin') refuse('emergencies need the admin role');
    for (const write of isEmergency ? proposed : []) for (const pending of this.requests) pending.noteEmergency(write);
    if (writes.length === 0) {
      if (by && intent.undoes) this.emptyUndos.push({ ...intent, writes: [], projects: [] });
      return undefined;
    }
    const written = writes.map((write) => this.#write(write, intent, isFlagged));
    const writeCounts = new Map(proposed.map(({ config }) => [config, config.writes.length]));
    const change = {
      ...intent,
      isFlagged,
      writeCounts,
      writes: written,
      projects: projectsReachedBy(writes.map(({ config }) => config)),
    };
    this.activity.push(change);
    intent.undoes?.change.request?.endIfUndone();
    return change;
  }

  #write(write: Write, { by, request }: Intent, isEmergency: boolean): Written {
    const { config, after, restores = [] } = write;
    const { content: before, permanent: permanentBefore, baseVersion: baseBefore } = config;
    const { undoRules } = config.project;
    // Undoing the end of a temporary change would make its values permanent.
    const isUndoable =
      !config.owned.some((owned) => owned.request === write.ends) &&
      (isEmergency || request !== undefined || (by !== undefined && !this.isUndoInWindow(write)));
    config.rollout?.halt();
    const { taken, kept } = splitOwned(write);
    config.owned = kept;
    for (const restored of restores) {
      const current = config.owned.find((owned) => owned.request === restored.request);
      const originals = { ...current?.originals, ...restored.originals };
      config.owned = [...config.owned.filter((owned) => owned !== current), { ...restored, originals }];
    }
    if (request?.until !== undefined) {
      const original = withOriginals(before, taken);
      const originals = pick(original, changedCells(original, after));
      const { baseVersion = baseBefore, promotedVersion } = taken[0] ?? {};
      const owned = { request, originals, baseVersion, promotedVersion: write.baseVersion ?? promotedVersion };
      config.owned = [...config.owned, owned].filter(hasCells);
    }
    const baseVersion = write.baseVersion === Infinity ? config.base!.version : (write.baseVersion ?? baseBefore);
    config.versions.push({ at: this.now, content: after, baseVersion });
    const written = {
      ...write,
      at: this.now,
      version: config.version,
      baseVersion,
      before,
      permanentBefore,
      baseBefore,
      taken,
      undoableForMs: isUndoable && undoRules ? undoRules.windowMs : 0,
    };
    config.writes.push(written);
    for (const copy of config.copies) copy.follow(this.now, { isEmergency });
    if (!after) config.shares.clear();
    return written;
  }

  /** Repeating the current value only halts its rotations, unless it discards a kept value. */
  setSecret(project: Project, name: string, value: string, { keeps = false, isEmergency = false }): void {
    const kept = project.keptSecrets.get(name);
    const discardsKept = !keeps && kept !== undefined && this.now - kept.at < keptForMs;
    if (project.secrets.get(name) !== value || discardsKept)
      return this.putSecret(project, name, value, { keeps, isEmergency });
    for (const rotation of project.rotations) if (rotation.secret === name) rotation.halt();
  }

  /** A rotation gives each config that refers to the secret a new version, but is not a write. */
  putSecret(project: Project, name: string, value: string, { keeps = false, isEmergency = false } = {}): void {
    const previous = project.secrets.get(name);
    this.#noteSecretWrite(project, name);
    if (keeps && previous)
      project.keptSecrets.set(name, { value: previous, at: this.now, wasProtected: project.protectsSecrets });
    project.secrets.set(name, value);
    const users = project.ownConfigs.filter(({ content }) => content?.['/password'] === name);
    for (const { content, baseVersion, versions } of users) versions.push({ at: this.now, content, baseVersion });
    if (isEmergency) for (const config of users) config.emergencyVersions.push(config.version);
    for (const copy of users.flatMap(({ copies }) => copies)) copy.follow(this.now, { isRotation: true, isEmergency });
    if (users.length > 0) this.activity.push({ writes: [], projects: projectsReachedBy(users) });
  }

  deleteSecret(project: Project, name: string): void {
    const contents = project.ownConfigs.flatMap(({ contentsInUse, content, owned }) => [
      ...contentsInUse,
      ...owned.map(({ originals }) => withCells(content, originals)),
    ]);
    // An open change request holds on to the secrets of its templates, but not to those that it refers to directly.
    for (const { stage, items } of name === this.templatedSecret ? this.requests : [])
      for (const { config, after, patch } of stage === 'pending' ? items : [])
        if (config.project === project) contents.push(patch ?? after);
    if (contents.some((content) => content?.['/password'] === name)) refuse('the secret is in use');
    if (!project.secrets.delete(name)) refuse('no such secret');
    this.#noteSecretWrite(project, name);
  }

  #noteSecretWrite({ keptSecrets, rotations }: Project, name: string): void {
    keptSecrets.delete(name);
    for (const rotation of rotations) if (rotation.secret === name) rotation.outdate();
  }

  /** The configs of a deleted project still count, because it can be restored. */
  changeSchema(maxLimit: number): void {
    const contents = this.allProjects.flatMap(({ configs }) => configs).flatMap(({ contentsInUse }) => contentsInUse);
    if (contents.some((content) => !this.fitsSchema(content, maxLimit))) refuse('the schema is in use');
    this.maxLimit = maxLimit;
  }
}
