// Decides whether the `$template` values of a write are templates or plain data. Earlier releases stored them as data,
// and such data must never start to publish a secret because of an edit, an undo or a promotion.
import type { ConfigName } from '../../common/config-name';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { environmentOf, environmentsOf } from '../../access/projects/environment.rules';
import { hasTemplates, templateSupport } from '../secret-values/secret.rules';
import { hasConstructs, templatesIn } from '../secret-values/templates';
import type { ConfigHistory } from './history/config-history';
import { configs, configTombstones } from './tables/configs.table';

export interface TemplatesField {
  /**
   * Set by the server if the content comes with its own record, as a revision, a change request or an import file does.
   * Null means false.
   */
  readonly hasTemplates?: boolean | null | undefined;
}

type TemplateHistory = Pick<ConfigHistory, 'findPlainTemplates' | 'hasHadTemplates'>;

/** Promotions copy values between these projects. */
function relatedProjectsOf(state: StateView, projectId: string): readonly string[] {
  const parentId = environmentOf(state, projectId)?.parentId ?? projectId;
  return [parentId, ...Array.from(environmentsOf(state, parentId), (environment) => environment.projectId)];
}

/** Returns the `$template` values that the config currently holds as plain data. */
function currentPlainData(state: StateView, { projectId, key }: ConfigName): readonly string[] {
  const current = state.withDeleted(configs).get(projectId, key);
  return current && !hasTemplates(current) ? templatesIn(current.content) : [];
}

/**
 * The part of the rule that needs no history. Without a `{{secret`, a `$template` is a program's own data, as in earlier
 * releases, unless the key already has templates.
 */
function asksForTemplates(state: StateView, name: ConfigName, content: string): boolean {
  const templates = templatesIn(content);
  if (templates.length === 0) return false;
  if (templates.some(hasConstructs)) return true;
  return relatedProjectsOf(state, name.projectId).some((id) => hasTemplates(state.of(configs).get(id, name.key)));
}

/** Predicts `decideTemplates` from the in-memory state, for content that an expiry will restore. */
export const presumesTemplates = (state: StateView, name: ConfigName, content: string): boolean =>
  asksForTemplates(state, name, content) && currentPlainData(state, name).length === 0;

/** Returns whether the version that a write creates has templates. Rejects a write that mixes them with plain data. */
export async function decideTemplates(
  state: StateView,
  history: TemplateHistory,
  write: ConfigName & TemplatesField,
  content: string,
): Promise<boolean> {
  const isActive =
    write.hasTemplates === undefined
      ? (asksForTemplates(state, write, content) || (await returnsToTemplates(state, history, write, content))) &&
        !(await keepsPlainData(state, history, write, content))
      : write.hasTemplates === true && templatesIn(content).length > 0;
  if (isActive && state.clusterVersion < templateSupport.since)
    reject('cluster-upgrading', {
      detail: 'Some nodes run an older release that cannot resolve templates. Try again after the upgrade is complete.',
      retryAfterSeconds: 5,
    });
  return isActive;
}

const projectsWithHistory = (state: StateView, { projectId, key }: ConfigName): readonly string[] =>
  relatedProjectsOf(state, projectId).filter(
    (id) => state.of(configs).get(id, key) ?? state.of(configTombstones).get(id, key),
  );

/** An undo or an expiry can restore a template whose last placeholder had been removed. */
async function returnsToTemplates(
  state: StateView,
  history: TemplateHistory,
  name: ConfigName,
  content: string,
): Promise<boolean> {
  const projectIds = templatesIn(content).length > 0 ? projectsWithHistory(state, name) : [];
  return projectIds.length > 0 && history.hasHadTemplates(projectIds, name.key);
}

async function keepsPlainData(
  state: StateView,
  history: TemplateHistory,
  { projectId, key }: ConfigName,
  content: string,
): Promise<boolean> {
  const current = state.of(configs).get(projectId, key);
  const currentTemplates = new Set(current && hasTemplates(current) ? templatesIn(current.content) : []);
  const templates = [...new Set(templatesIn(content))];
  const added = templates.filter((template) => !currentTemplates.has(template));
  const projectIds = projectsWithHistory(state, { projectId, key });
  if (added.length === 0 || projectIds.length === 0) return false;
  const plainData = new Set(await history.findPlainTemplates(projectIds, key, added));
  // A changed text cannot be told from a new template, so it is not activated while the old one could be its source.
  if (plainData.size === 0 && !currentPlainData(state, { projectId, key }).some(hasConstructs)) return false;
  const requested = templates.filter((template) => !plainData.has(template));
  if (requested.some((template) => currentTemplates.has(template) || hasConstructs(template))) rejectMixture();
  return true;
}

function rejectMixture(): never {
  const message =
    'cannot have templates together with, or in place of, a "$template" that an earlier version stored as plain data. ' +
    'Remove that data in a separate change first, or put the template in another config';
  return reject('content-invalid', {
    detail: `The content ${message}.`,
    errors: [{ pointer: '/content', keyword: '$template', message }],
  });
}
