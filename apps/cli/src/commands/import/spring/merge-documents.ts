// Merges the documents of a repository into configs, so that the ranks of config keys give Spring's result.
import { isSameJsonValue } from '@config-guardian/values';
import { profileDocumentKey } from '@config-guardian/protocols';
import type { ImportNote } from '../import-result';
import type { FileOwner } from './applications';
import type { SourcedProperty, SpringDocument } from './documents';
import type { Spellings } from './properties';
import { overlay, overriddenBy, removeOverridden } from './properties';

export interface MergedConfig {
  readonly key: string;
  readonly fileKey: string;
  readonly profile: string | undefined;
  readonly properties: Map<string, SourcedProperty>;
  readonly documents: SpringDocument[];
}

/** Two profiles with documents in one file that set the same property. In Spring, `winner` wins in any order. */
export interface ProfileConflict {
  readonly fileKey: string;
  readonly winner: string;
  readonly loser: string;
}

export interface MergeResult {
  readonly configs: readonly MergedConfig[];
  readonly conflicts: readonly ProfileConflict[];
}

export function mergeDocuments(
  documents: readonly SpringDocument[],
  owners: ReadonlyMap<string, FileOwner>,
  notes: ImportNote[],
): MergeResult {
  const supported = documents.filter(({ activation }) => activation.unsupported === undefined);
  const files = [...owners].map(([fileKey, { profile }]) => {
    const file = new MergedFile(fileKey, notes);
    const sharedKey = profile === undefined ? 'application' : `application-${profile}`;
    for (const document of supported) {
      if (document.fileKey === fileKey) file.add(document);
      else if (document.fileKey === sharedKey) file.yieldTo(document);
    }
    return file;
  });
  return { configs: files.flatMap((file) => file.configs()), conflicts: files.flatMap((file) => file.conflicts()) };
}

/** The configs of one file key: the one that is always served, and one for each profile. */
class MergedFile {
  readonly #configs = new Map<string | undefined, MergedConfig>();
  readonly #conflicts = new Map<string, ProfileConflict>();

  constructor(
    private readonly fileKey: string,
    private readonly notes: ImportNote[],
  ) {}

  configs(): readonly MergedConfig[] {
    return [...this.#configs.values()].filter(({ properties }) => properties.size > 0);
  }

  conflicts(): readonly ProfileConflict[] {
    return [...this.#conflicts.values()];
  }

  /** Adds a document that overrides all earlier ones. */
  add(document: SpringDocument): void {
    const { profiles } = document.activation;
    // A profile's config ranks above the file's, so it must lose what a later document overrides.
    if (profiles.length === 0) this.#remove(document, (config) => config.profile !== undefined);
    for (const profile of profiles.length === 0 ? [undefined] : profiles) this.#merge(profile, document);
    this.#findConflicts(document);
  }

  /** Lets a shared document from a later search path win, although its config ranks below those of this file. */
  yieldTo(shared: SpringDocument): void {
    const { profiles } = shared.activation;
    if (profiles.length === 0) return this.#remove(shared, () => true);
    if (!this.configs().some((config) => overriddenNames(config, shared).length > 0)) return;
    for (const profile of profiles) this.#merge(profile, shared);
  }

  #merge(profile: string | undefined, document: SpringDocument): void {
    const { fileKey } = this;
    const key = profile === undefined ? fileKey : profileDocumentKey(fileKey, profile);
    const config: MergedConfig = this.#configs.get(profile) ?? {
      key,
      fileKey,
      profile,
      properties: new Map(),
      documents: [],
    };
    this.#configs.set(profile, config);
    this.#reportOverrides(config, document);
    this.#warnAboutSpellings(config, document, overlay(config.properties, document.properties));
    config.documents.push(document);
  }

  #remove(document: SpringDocument, isAffected: (config: MergedConfig) => boolean): void {
    for (const config of this.configs().filter(isAffected)) {
      this.#reportOverrides(config, document);
      this.#warnAboutSpellings(config, document, removeOverridden(config.properties, document.properties));
    }
  }

  #reportOverrides(config: MergedConfig, document: SpringDocument): void {
    const names = overriddenNames(config, document);
    if (names.length === 0) return;
    this.notes.push({
      kind: 'decision',
      subject: config.key,
      message: `A later document in ${document.file.path} overrides ${names.join(', ')}. The earlier values were left out.`,
    });
  }

  #warnAboutSpellings({ key }: MergedConfig, { file }: SpringDocument, spellings: Spellings): void {
    for (const [earlier, later] of spellings)
      this.notes.push({
        kind: 'warning',
        subject: key,
        message:
          `${earlier} has the value of ${later}, which overrides it in ${file.path}. Both are kept, because they may be ` +
          'keys of a map. Otherwise use one spelling in the repository, or a later change to only one may have no effect.',
      });
  }

  #findConflicts(document: SpringDocument): void {
    const { activation, file } = document;
    for (const config of this.configs()) {
      const { profile: loser } = config;
      if (loser === undefined || loser === 'default' || activation.profiles.includes(loser)) continue;
      const hasConflict = overriddenNames(config, document).some((name) => {
        const [earlier, later] = [config.properties.get(name), document.properties.get(name)];
        // The folders of profiles rank in the order of the request, as config keys do.
        if (!earlier || (earlier.file.location.profile !== undefined && earlier.file.location !== file.location))
          return false;
        return !later || !isSameJsonValue(earlier.value, later.value);
      });
      for (const winner of hasConflict ? activation.profiles : [])
        if (winner !== 'default') this.#conflicts.set(`${loser},${winner}`, { fileKey: this.fileKey, winner, loser });
    }
  }
}

function overriddenNames({ properties }: MergedConfig, document: SpringDocument): readonly string[] {
  return [...properties.keys()].filter(overriddenBy(document.properties.keys(), properties.keys()));
}
