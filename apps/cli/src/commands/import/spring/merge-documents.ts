// Merges the documents of a repository into configs, so that the ranks of config keys give a Spring Boot service the same values.
//
// - A document is one part of a YAML or .properties file. It applies always, or only to some profiles.
// - A file key is the key of a file's config, such as `shop` or `shop-dev`. A document for a profile goes into a further
//   config of that file key, which ranks above it.
// - A shared document comes from an `application` file, which every application gets.
// - In Spring, a later document overrides an earlier one. Configs rank by their keys instead, so wherever the two orders
//   differ, a property is removed from a config or copied into one.
//
// For example, shop.yml sets `port` in a document for dev, and again in a later document that always applies. Spring
// uses the later value, but the config for dev would rank higher, so `port` is removed from that config.
import { isSameJsonValue } from '@config-guardian/values';
import { profileDocumentKey } from '@config-guardian/protocols';
import type { ImportNote } from '../import-result';
import type { FileOwner } from './applications';
import type { SourcedProperty, SpringDocument } from './documents';
import { leaveDefaultToClient, mergeIncludes } from './profile-groups';
import { overlay, overriddenBy, removeOverridden, type Spellings } from './properties';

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
  const files = [...owners].map(([fileKey, owner]) => mergeFile(fileKey, owner, supported, notes));
  return { configs: files.flatMap((file) => file.configs()), conflicts: files.flatMap((file) => file.conflicts()) };
}

/** Goes through the file's documents and the shared ones of the same profile, from the lowest rank to the highest. */
function mergeFile(
  fileKey: string,
  { profile }: FileOwner,
  documents: readonly SpringDocument[],
  notes: ImportNote[],
): MergedFile {
  const isProfileFile = profile !== undefined;
  const sharedKey = isProfileFile ? `application-${profile}` : 'application';
  const loaded = documents.filter((document) => [fileKey, sharedKey].includes(document.fileKey));
  const isInFirstRequest = !isProfileFile || profile === 'default';
  const file = new MergedFile(fileKey, loaded, notes);
  for (const document of isInFirstRequest ? rankAsBoot(loaded) : loaded) {
    if (document.fileKey === fileKey) file.add(document);
    else file.yieldTo(document);
  }
  if (!isProfileFile) file.keepIncludedProfiles();
  return file;
}

/**
 * Spring Boot requests `default` first, and ranks those documents below all that its profiles add (see boot-client.ts).
 * The files in a folder for `default` state no condition, so it keeps them for every profile.
 */
function rankAsBoot(documents: readonly SpringDocument[]): readonly SpringDocument[] {
  const isAddedLater = ({ activation: { profiles } }: SpringDocument): boolean =>
    profiles.length > 0 && !profiles.includes('default');
  const isKeptForEveryProfile = ({ file, activation }: SpringDocument): boolean =>
    file.location.profile === 'default' && activation.signature.trim() === '';
  return documents
    .map((each) => (isKeptForEveryProfile(each) ? { ...each, activation: { ...each.activation, profiles: [] } } : each))
    .sort((a, b) => Number(isAddedLater(a)) - Number(isAddedLater(b)));
}

/** Stands in for the profile of the config that is always served. */
const noProfile = undefined;

const appliesAlways = ({ activation }: SpringDocument): boolean => activation.profiles.length === 0;

/** The configs of one file key: the one that is always served, and one for each profile. */
class MergedFile {
  /** By profile, or `noProfile`. */
  readonly #configs = new Map<string | undefined, MergedConfig>();
  readonly #conflicts = new Map<string, ProfileConflict>();
  /** The shared documents so far that apply to the profile `default`, and possibly to others. */
  readonly #sharedForDefault: SpringDocument[] = [];

  constructor(
    private readonly fileKey: string,
    /** The file's documents and the shared ones, in the order in which the server loads them. */
    private readonly loaded: readonly SpringDocument[],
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
    if (appliesAlways(document)) this.#addForAllProfiles(document);
    else this.#addForItsProfiles(document);
  }

  /**
   * Lets a shared document from a later search path win, although its config ranks below those of this file. If it
   * always applies, this file loses the properties that it overrides. Otherwise they must stay for the other profiles,
   * so the shared values are copied into this file's configs for the document's profiles.
   */
  yieldTo(shared: SpringDocument): void {
    if (appliesAlways(shared)) return this.#removeOverridden(shared, this.configs());
    if (shared.activation.profiles.includes('default')) this.#sharedForDefault.push(shared);
    this.#addForItsProfiles(partOverriding(shared, this.#namesBelow(shared)));
  }

  keepIncludedProfiles(): void {
    const properties = this.#configs.get(noProfile)?.properties;
    if (!properties) return;
    const firstOwnPosition = this.loaded.findIndex(({ fileKey }) => fileKey === this.fileKey);
    mergeIncludes(properties, this.loaded.slice(firstOwnPosition));
    leaveDefaultToClient(this.fileKey, properties, this.notes);
  }

  #addForAllProfiles(document: SpringDocument): void {
    // A profile's config ranks above the file's, so it must lose what a later document overrides.
    const profileConfigs = this.configs().filter(({ profile }) => profile !== noProfile);
    this.#removeOverridden(document, profileConfigs);
    this.#merge(noProfile, document);
    // A shared document for `default, dev` ranks below this one, but Spring Boot ranks its config for dev higher. The
    // properties that must still win are therefore copied into this file's config for dev.
    for (const { activation, properties } of this.#sharedForDefault)
      for (const profile of activation.profiles.filter((each) => each !== 'default'))
        this.#merge(profile, partOverriding(document, [...properties.keys()]));
  }

  #addForItsProfiles(document: SpringDocument): void {
    for (const profile of document.activation.profiles) this.#merge(profile, document);
    this.#recordConflicts(document);
  }

  /** Returns the properties that a shared profile document can override only from a config of this file. */
  #namesBelow(shared: SpringDocument): readonly string[] {
    const earlierFiles = new Set(this.loaded.slice(0, this.loaded.indexOf(shared)).map(({ file }) => file));
    const merged = this.configs().flatMap(({ profile, properties }) => {
      // `rankAsBoot` moves the documents of these configs to the front, even those that the server loads after `shared`.
      const mayHaveLaterFiles = profile === noProfile || profile === 'default';
      return [...properties].filter(([, { file }]) => !mayHaveLaterFiles || earlierFiles.has(file));
    });
    const inOtherFolders = this.loaded
      .filter((document) => document.fileKey === this.fileKey && areRankedByRequest(document, shared))
      .flatMap(({ properties }) => [...properties]);
    return [...merged, ...inOtherFolders].map(([name]) => name);
  }

  #merge(profile: string | undefined, document: SpringDocument): void {
    if (document.properties.size === 0) return;
    const { fileKey } = this;
    const key = profile === noProfile ? fileKey : profileDocumentKey(fileKey, profile);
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

  #removeOverridden(document: SpringDocument, configs: readonly MergedConfig[]): void {
    for (const config of configs) {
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

  /**
   * Records the profiles whose values this document overrides. If a document for dev sets `port` and a later one for eu
   * does too, Spring uses eu's value for both `dev,eu` and `eu,dev`. Configs rank in the order of the request instead.
   */
  #recordConflicts(document: SpringDocument): void {
    const { profiles } = document.activation;
    const winners = profiles.filter((profile) => profile !== 'default');
    for (const config of this.configs()) {
      const { profile: loser } = config;
      if (loser === noProfile || loser === 'default' || profiles.includes(loser)) continue;
      if (!overridesInAnyOrder(document, config)) continue;
      for (const winner of winners) this.#conflicts.set(`${loser},${winner}`, { fileKey: this.fileKey, winner, loser });
    }
  }
}

/** Whether the document changes a value of the config, whatever the order of the requested profiles. */
function overridesInAnyOrder(document: SpringDocument, config: MergedConfig): boolean {
  return overriddenNames(config, document).some((name) => {
    const earlier = config.properties.get(name);
    if (!earlier || areRankedByRequest(earlier, document)) return false;
    const later = document.properties.get(name);
    return !later || !isSameJsonValue(earlier.value, later.value);
  });
}

/** The folders of profiles rank in the order of the request, as config keys do. */
const areRankedByRequest = ({ file: a }: Pick<SpringDocument, 'file'>, { file: b }: SpringDocument): boolean =>
  a.location.profile !== undefined && b.location.profile !== undefined && a.location !== b.location;

/** Returns the document with only the properties that overlap with `names`. */
function partOverriding(document: SpringDocument, names: readonly string[]): SpringDocument {
  const overlaps = overriddenBy(names, document.properties.keys());
  return { ...document, properties: new Map([...document.properties].filter(([name]) => overlaps(name))) };
}

function overriddenNames({ properties }: MergedConfig, document: SpringDocument): readonly string[] {
  return [...properties.keys()].filter(overriddenBy(document.properties.keys(), properties.keys()));
}
