// Shares and links in the reference model. `Config.follow` gives a copy each version of its source.
import { isDeepStrictEqual } from 'node:util';
import { toDocument } from './content';
import { type Config, type Intent, isCreation, type Model, type Person, type Project, refuse, roles } from './model';

export interface Share {
  readonly by: Person;
  /** Whether the owner's protection has been set since. */
  isOutdated: boolean;
}

type Settings = Pick<Project, 'isProtected' | 'protectsSecrets' | 'approvers' | 'requiresStages'>;

const isLessProtected = (owner: Settings, consumer: Settings): boolean =>
  (consumer.isProtected && !owner.isProtected) ||
  (consumer.protectsSecrets && !owner.protectsSecrets) ||
  (consumer.approvers.length > 0 && owner.approvers.length === 0) ||
  (consumer.requiresStages && !owner.requiresStages);

/** Changes the protection or safeguards of a project, unless a source would be less protected than one of its copies. */
export function configure(model: Model, project: Project, changes: Partial<Project>): void {
  const settingsOf = (other: Project): Settings => (other === project ? Object.assign({}, other, changes) : other);
  for (const copy of model.allProjects.flatMap(({ configs }) => configs))
    if (copy.source && isLessProtected(settingsOf(copy.source.project), settingsOf(copy.project)))
      refuse('a source would be less protected');
  Object.assign(project, changes);
  if ('isProtected' in changes)
    for (const { shares } of project.configs) for (const offer of shares.values()) offer.isOutdated = true;
}

function requireAdmin(by: Person): void {
  if (roles[by] !== 'admin') refuse('needs the admin role');
}

function requirePermanent({ owned }: Config): void {
  if (owned.some(isCreation)) refuse('created temporarily');
}

const servedBy = (config: Config): object | undefined => config.content && toDocument(config.content, config.resolve);

/** `target` is the consumer's config with the same key. */
export function share(source: Config, target: Config, by: Person): void {
  requireAdmin(by);
  if (!source.content || target.project.isDeleted) refuse('not found');
  if (source.source) refuse('a copy cannot be shared');
  requirePermanent(source);
  source.shares.set(target, { by, isOutdated: false });
}

export function link(model: Model, source: Config, target: Config, by: Person): void {
  requireAdmin(by);
  const offer = source.shares.get(target);
  if (!offer || source.project.isDeleted) refuse('not shared');
  if (target.source === source) return;
  if (target.source || target.shares.size > 0) refuse('no chains');
  if (target.owned.length > 0) refuse('holds a temporary change');
  const pendingItems = model.requests.flatMap(({ stage, items }) => (stage === 'pending' ? items : []));
  if (pendingItems.some(({ config }) => config === target)) refuse('has an open change request');
  requirePermanent(source);
  if (source.rollout || target.rollout) refuse('in a rollout');
  const { project } = target;
  if (isLessProtected(source.project, project)) refuse('the source is less protected');
  if (project.isProtected && (offer.by === by || offer.isOutdated || ![offer.by, by].some(project.letsReview)))
    refuse('needs a second person');
  if (target.content && !isDeepStrictEqual(servedBy(target), servedBy(source))) refuse('would change a served value');
  setSource(model, target, source);
}

export function unlink(
  model: Model,
  copy: Config,
  { by, isEmergency }: Required<Pick<Intent, 'by' | 'isEmergency'>>,
): void {
  requireAdmin(by);
  if (!copy.source) refuse('not linked');
  if (copy.project.isProtected && !isEmergency) refuse('needs approval');
  setSource(model, copy, undefined, { isEmergency: copy.project.isProtected });
}

/** Turns a copy into its project's own config, with the schema `any` and the owner's secret. */
export function keep(
  model: Model,
  copy: Config,
  { by, isEmergency }: Required<Pick<Intent, 'by' | 'isEmergency'>>,
): void {
  requireAdmin(by);
  const { source, project, content } = copy;
  if (!source || !content) refuse('not linked');
  if (project.isProtected && !isEmergency) refuse('needs approval');
  const name = String(content['/password']);
  const value = source.project.resolve(name)!;
  if (!project.secrets.has(name)) model.putSecret(project, name, value);
  if (project.resolve(name) !== value) refuse('has another value of the secret');
  copy.source = undefined;
  copy.takeVersion(model.now, { content: { ...content, schema: 'any' } }, { isEmergency: project.isProtected });
  model.activity.push({ writes: [], projects: [project] });
}

export function unshare(model: Model, source: Config, target: Config, by: Person): void {
  requireAdmin(by);
  if (!source.shares.has(target)) refuse('not shared');
  if (target.source === source) unlink(model, target, { by, isEmergency: false });
  source.shares.delete(target);
}

function setSource(model: Model, config: Config, source: Config | undefined, options = {}): void {
  config.source = source;
  config.follow(model.now, options);
  model.activity.push({ writes: [], projects: [config.project] });
}
