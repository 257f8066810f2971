// Decides whether the `$template` values of a write are templates or plain data. Earlier releases stored them as data,
// and such data must never start to publish a secret because of an edit, an undo or a promotion. Only the config's
// own versions and the base version that was promoted to it count, so that no other environment can decide its content.
import type { ConfigName } from '../../common/config-name';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { environmentOf } from '../../access/projects/environment.rules';
import { hasTemplates, type SecretVersionsField } from '../secret-values/secret.rules';
import { hasConstructs, templatesIn } from '../secret-values/templates';
import { type BaseVersionField, baseVersionOf } from './config-base.rules';
import type { ConfigHistory } from './history/config-history';
import { configs, configTombstones } from './tables/configs.table';

export interface TemplatesField {
  /**
   * Set by the server if the content comes with its own record, as a revision, a change request or an import file does.
   * Null means false.
   */
  readonly hasTemplates?: boolean | null | undefined;
}

type TemplateHistory = Pick<ConfigHistory, 'findTemplateFlags' | 'hasHadTemplates' | 'findNewestUpTo'>;

/** A revision, which has `hasTemplates`, or a current config, which has `secrets`. */
type Version = (TemplatesField & SecretVersionsField & { readonly content: string | null }) | null | undefined;

/** The JSON of a `$template` value, and whether it is a template. */
type Flag = readonly [text: string, isTemplate: boolean];

function flagsIn(version: Version): readonly Flag[] {
  if (!version?.content) return [];
  const isTemplate = version.hasTemplates === true || hasTemplates(version);
  return templatesIn(version.content).map((text) => [text, isTemplate]);
}

/** Merges flags as a promotion merges values: the source wins only where it differs from the ancestor. */
function mergeFlags(own: readonly Flag[], source: Version, ancestor: Version): ReadonlyMap<string, boolean> {
  const [incoming, earlier] = [flagsIn(source), new Map(flagsIn(ancestor))];
  return new Map([...incoming, ...own, ...incoming.filter(([text, isTemplate]) => earlier.get(text) !== isTemplate)]);
}

/** Decides for a merge whose source is not in the base project's history yet. */
export function decideMergedTemplates(
  key: string,
  content: string,
  { current, source, ancestor }: Readonly<Record<'current' | 'source' | 'ancestor', Version>>,
): boolean {
  const flags = mergeFlags(flagsIn(current), source, ancestor);
  const found = new Set(templatesIn(content).map((text) => flags.get(text)));
  return found.has(true) && found.has(false) ? rejectMixture(key) : found.has(true);
}

/** Predicts `decideTemplates` from the in-memory state, for content that an expiry will restore. */
export function presumesTemplates(state: StateView, { projectId, key }: ConfigName, content: string): boolean {
  const texts = templatesIn(content);
  const [[, isTemplate] = []] = flagsIn(state.withDeleted(configs).get(projectId, key));
  return texts.length > 0 && (isTemplate ?? texts.some(hasConstructs));
}

/** Returns whether the version that a write creates has templates. Rejects a write that mixes them with plain data. */
export async function decideTemplates(
  state: StateView,
  history: TemplateHistory,
  write: ConfigName & BaseVersionField & TemplatesField,
  content: string,
): Promise<boolean> {
  const texts = [...new Set(templatesIn(content))];
  if (texts.length === 0) return false;
  return write.hasTemplates === undefined ? inferTemplates(state, history, write, texts) : write.hasTemplates === true;
}

async function inferTemplates(
  state: StateView,
  history: TemplateHistory,
  write: ConfigName & BaseVersionField,
  texts: readonly string[],
): Promise<boolean> {
  const { projectId, key } = write;
  const current = state.of(configs).get(projectId, key);
  const currentFlags = new Map(flagsIn(current));
  const oldBase = baseVersionOf(state, write) ?? 0;
  const newBase = write.baseVersion === undefined ? oldBase : (write.baseVersion ?? 0);
  if (newBase === oldBase && texts.every((text) => currentFlags.has(text))) return hasTemplates(current);

  const parentId = environmentOf(state, projectId)?.parentId;
  const readBase = async (version: number): Promise<Version> =>
    parentId === undefined || version === 0 ? null : history.findNewestUpTo({ projectId: parentId, key }, version);
  const source = await readBase(newBase);
  const ancestor = newBase > oldBase ? await readBase(oldBase) : source;
  const hasHistory = (current ?? state.of(configTombstones).get(projectId, key)) !== undefined;
  const hadTemplates = hasTemplates(current) || (hasHistory && (await history.hasHadTemplates(write)));
  // Without a `{{secret`, a `$template` is a program's own data, as in earlier releases.
  if (!hadTemplates && !source?.hasTemplates && !texts.some(hasConstructs)) return false;

  const base = { version: newBase, hasPlainData: flagsIn(source).some(([, isTemplate]) => !isTemplate) };
  const flags = mergeFlags(hasHistory ? await history.findTemplateFlags(write, texts, base) : [], source, ancestor);
  // A changed text cannot be told from a new template, so it is not activated while the old one could be its source.
  const mayBeEditedData = !hasTemplates(current) && [...currentFlags.keys()].some(hasConstructs);
  const hasPlainData = texts.some((text) => (flags.has(text) ? !flags.get(text) : mayBeEditedData));
  if (hasPlainData && texts.some((text) => flags.get(text) ?? hasConstructs(text))) rejectMixture(key);
  return !hasPlainData;
}

function rejectMixture(key: string): never {
  const message =
    'cannot have templates together with, or in place of, a "$template" that an earlier version stored as plain data. ' +
    'Remove that data in a separate change first, or put the template in another config';
  return reject('content-invalid', {
    detail: `The content of ${key} ${message}.`,
    errors: [{ pointer: '/content', keyword: '$template', message }],
  });
}
