// Reads and writes `.cg/versions.json`, which git ignores. For each config file, it records the merge base: the content
// that the file shared with the server at the last pull or apply. It also records deletions, and two kinds of changes
// that become the base later: writes that await a response, and edits in unpublished change requests.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type JsonValue, jsonText, parseContent, parseStored, sortedJsonText } from '@config-guardian/values';
import type { ApiSchemas } from '../../../api/api-schemas';
import { abortCommand } from '../../../terminal/command-error';
import type { StoredConfig } from '../../shared/stored-config';
import { makeFolder } from '../../../files/make-folder';
import { replaceFile } from '../../../files/replace-file';
import { type FileMapping, mappedNameOf } from '../directory/file-mappings';
import { overlayEdits } from '../plan/plan';

interface VersionRecord {
  readonly version: number;
  /** The hash of the base. */
  readonly hash: string;
  /** The saved base as JSON. Set if the server's version may also have temporary values or other users' changes. */
  readonly permanent?: string | undefined;
  /** The hash of the server's content. Set only with a saved base. */
  readonly contentHash?: string | undefined;
  /** Set if the file is new, but its config cannot be created until a temporary config with that key expires. */
  readonly isNew?: true;
  /** The config's file, if it was mapped in `.files.yaml`. */
  readonly mappedName?: string | undefined;
}

/** Content that was sent, but that the server has not confirmed yet. */
interface UnconfirmedWrite {
  readonly hash: string;
  /** The file's own content as JSON, if the sent content included changes merged from the server. */
  readonly file?: string;
}

/** A local change in a change request that was unpublished at the last run. */
interface RequestedEdit extends Pick<Sync, 'uncommitted'> {
  readonly requestId: string;
  /** Identifies the git branch whose file has the edit. */
  readonly branch: string;
  readonly key: string;
  /** The merge base as JSON. Only an update has one. */
  readonly base?: string | undefined;
  /** The edited file as JSON, which becomes the merge base once it is published. Undefined for a deletion. */
  readonly edited?: string | undefined;
  readonly mappedName?: string | undefined;
}

export type SentEdit = Omit<RequestedEdit, 'requestId' | 'branch'>;

/** A version of a config that the directory has received or sent. */
export interface Sync {
  readonly version: number;
  /** HEAD at that time, if known. */
  readonly commit?: string | undefined;
  /** Set if this directory sent the version. */
  readonly isOwn?: true;
  /** Set if it was sent with --base HEAD. `file` is the edited file as JSON, or null if it was removed. */
  readonly uncommitted?: { readonly head: string; readonly file: string | null } | undefined;
}

type ByProject<Value> = Readonly<Record<string, Value>>;
type ByKey<Value> = Readonly<Record<string, Value>>;

interface StateFile {
  readonly projects: ByProject<ByKey<VersionRecord>>;
  readonly sent?: ByProject<ByKey<UnconfirmedWrite>>;
  readonly deleted?: ByProject<ByKey<number>>;
  readonly requested?: ByProject<readonly RequestedEdit[]>;
  readonly syncs?: ByProject<ByKey<readonly Sync[]>>;
  readonly schemas?: ByKey<string>;
}

const maxSyncsPerKey = 20;
const stateFolder = '.cg';
/** Recorded for a deletion that was pulled, so that it never counts as this directory's own. Versions start at 1. */
const pulledDeletionVersion = 0;

export class PulledVersions {
  readonly #statePath: string;
  readonly #savedState: StateFile;
  readonly #records: Map<string, VersionRecord>;
  readonly #unconfirmedWrites: Map<string, UnconfirmedWrite>;
  /** The version at which each config was deleted. */
  readonly #deletions: Map<string, number>;
  readonly #syncs: Map<string, readonly Sync[]>;
  /** Oldest first. */
  #requestedEdits: readonly RequestedEdit[];
  /** The schema name of each config at the last pull from any project, because all projects share `.schemas.yaml`. */
  readonly schemaNames: Map<string, string>;

  constructor(
    private readonly directory: string,
    private readonly projectId: string,
    private readonly head?: string,
  ) {
    this.#statePath = join(directory, stateFolder, 'versions.json');
    this.#savedState = readStateFile(this.#statePath);
    this.#records = new Map(Object.entries(this.#savedState.projects[projectId] ?? {}));
    this.#unconfirmedWrites = new Map(Object.entries(this.#savedState.sent?.[projectId] ?? {}));
    this.#deletions = new Map(Object.entries(this.#savedState.deleted?.[projectId] ?? {}));
    this.#requestedEdits = this.#savedState.requested?.[projectId] ?? [];
    this.#syncs = new Map(Object.entries(this.#savedState.syncs?.[projectId] ?? {}));
    this.schemaNames = new Map(Object.entries(this.#savedState.schemas ?? {}));
  }

  get keys(): Iterable<string> {
    return this.#records.keys();
  }

  versionOf(key: string): number | undefined {
    return this.#records.get(key)?.version;
  }

  savedBaseOf(key: string): JsonValue | undefined {
    return parseContent(this.#records.get(key)?.permanent);
  }

  mappedNameOf(key: string): string | undefined {
    return this.#records.get(key)?.mappedName;
  }

  matchesBase(key: string, value: JsonValue): boolean {
    return this.#records.get(key)?.hash === hashOf(value);
  }

  /** Whether the server is still at the recorded version. Checks the hash too: a restored backup reuses numbers. */
  isCurrent({ key, version, content }: StoredConfig): boolean {
    const record = this.#records.get(key);
    if (record?.version !== version) return false;
    const hasSavedBase = record.permanent !== undefined;
    if (!hasSavedBase) return record.hash === hashOf(content);
    // Earlier releases did not record `contentHash`, so the version has to suffice for their records.
    return record.contentHash === undefined || record.contentHash === hashOf(content);
  }

  /** Whether the server has changed without reaching a newer version, as it does when a backup is restored. */
  isAheadOf(remote: StoredConfig): boolean {
    return remote.version <= (this.versionOf(remote.key) ?? 0) && !this.isCurrent(remote);
  }

  /** Oldest first. */
  syncsOf(key: string): readonly Sync[] {
    return this.#syncs.get(key) ?? [];
  }

  /** Keeps the first record of each version. Higher versions were lost in a restore, or precede a pull with --as-of. */
  recordSync(key: string, sync: Sync): void {
    const syncs = this.syncsOf(key).filter(({ version }) => version <= sync.version);
    this.#syncs.set(key, syncs.at(-1)?.version === sync.version ? syncs : [...syncs, sync].slice(-maxSyncsPerKey));
  }

  /** Yields each file that was last applied as an uncommitted edit of the current HEAD, with its content at that time. */
  *listAppliedEdits(): Generator<[string, JsonValue | undefined]> {
    for (const [key, syncs] of this.#syncs) {
      const edit = syncs.findLast(({ isOwn }) => isOwn)?.uncommitted;
      if (edit && edit.head === this.head) yield [key, parseContent(edit.file)];
    }
  }

  isNewFile(key: string): boolean {
    return this.#records.get(key)?.isNew === true;
  }

  /** Records that the file is based on this version. Pass `base` if the file lacks the version's temporary values. */
  record(
    { key, version, content, isTemporary }: Pick<StoredConfig, 'key' | 'version' | 'content' | 'isTemporary'>,
    file: FileMapping | undefined,
    base: JsonValue = content,
    // By default, recording the same version again keeps its `isNew` flag.
    isNew = this.isNewFile(key) && this.versionOf(key) === version,
  ): void {
    const savedBase = base === content ? undefined : jsonText(base);
    this.recordSync(key, { version, commit: this.head });
    this.#setRecord(key, {
      version,
      hash: hashOf(base),
      permanent: savedBase,
      contentHash: savedBase === undefined ? undefined : hashOf(content),
      mappedName: mappedNameOf(file),
      ...(isTemporary && isNew && { isNew }),
    });
    this.#requestedEdits = this.#requestedEdits.map((edit) => (edit.key === key ? rebaseEdit(edit, base) : edit));
  }

  #setRecord(key: string, record: VersionRecord): void {
    this.#records.set(key, record);
    this.#unconfirmedWrites.delete(key);
    this.#deletions.delete(key);
  }

  /** Records a config that equals its file. */
  recordMatch(remote: StoredConfig, file: FileMapping | undefined): void {
    // After a temporary match, the file must still count as edited or new, so that it is applied after the expiry.
    const isTemporaryMatch = this.matchesOnlyTemporarily(remote);
    const base = isTemporaryMatch ? remote.permanentContent : remote.content;
    const isNew = isTemporaryMatch && remote.isTemporary === true;
    this.record(remote, file, base, isNew);
  }

  /**
   * Given a config that equals its file, returns whether an expiry will undo a local edit. Example: the file went from
   * 1 to 5, and a colleague's temporary change also set 5. The config's `permanentContent` is then still 1.
   */
  matchesOnlyTemporarily(remote: StoredConfig): boolean {
    const { key, content, permanentContent, isTemporary: existsTemporarily } = remote;
    const wasSentFromHere = this.findSentValue(remote) !== undefined;
    if (wasSentFromHere) return false;
    const isFileEdited = (): boolean => !this.matchesBase(key, content);
    if (existsTemporarily) return this.isNewFile(key) || isFileEdited();
    const hasTemporaryValues = permanentContent !== undefined;
    return hasTemporaryValues && this.#records.has(key) && isFileEdited();
  }

  forget(key: string): void {
    this.#records.delete(key);
    this.#unconfirmedWrites.delete(key);
  }

  recordDeletion(key: string, version: number): void {
    this.forget(key);
    this.#deletions.set(key, version);
  }

  recordPulledDeletion(key: string): void {
    this.recordDeletion(key, pulledDeletionVersion);
  }

  hasSeenDeletion(key: string): boolean {
    return this.#deletions.has(key);
  }

  isOwnDeletion(key: string, version: number): boolean {
    return this.#deletions.get(key) === version;
  }

  /** Returns the change requests that were opened from this branch. The files of other branches lack their edits. */
  requestIdsOf(branch: string): ReadonlySet<string> {
    return new Set(this.#requestedEdits.filter((edit) => edit.branch === branch).map(({ requestId }) => requestId));
  }

  recordRequested(edits: readonly RequestedEdit[]): void {
    this.#requestedEdits = [...this.#requestedEdits, ...edits];
  }

  /** Stops tracking the key's requested edits. Once published, they look like another user's changes. */
  forgetRequested(key: string): void {
    this.#requestedEdits = this.#requestedEdits.filter((edit) => edit.key !== key);
  }

  closeRequest(id: string, published: readonly ApiSchemas['ChangesetItemDto'][]): void {
    const edits = this.#requestedEdits.filter(({ requestId }) => requestId === id);
    this.recordPublished(edits, published);
    this.#requestedEdits = this.#requestedEdits.filter(({ requestId }) => requestId !== id);
  }

  /** The base becomes the edited file, because the published content may have changes by others that the file lacks. */
  recordPublished(edits: readonly SentEdit[], published: readonly ApiSchemas['ChangesetItemDto'][]): void {
    for (const { key, version, operation } of published) {
      const edit = edits.find((each) => each.key === key);
      if (!edit) continue;
      const { edited, mappedName, uncommitted } = edit;
      this.recordSync(key, { version, isOwn: true, uncommitted });
      // The change request may have been edited on the server, so its operation must still match the local edit.
      if (operation === 'delete' && edited === undefined) this.recordDeletion(key, version);
      if (operation !== 'delete' && edited !== undefined) {
        // With this `contentHash`, the record is current only if the server published exactly the file's content.
        const hash = hashOf(parseStored(edited));
        this.#setRecord(key, { version, hash, permanent: edited, contentHash: hash, mappedName });
      }
    }
  }

  /** Records content before it is sent, in case no response arrives. `fileContent` lacks any merged server changes. */
  recordSent(key: string, content: JsonValue, fileContent: JsonValue): void {
    const isSame = hashOf(fileContent) === hashOf(content);
    this.#unconfirmedWrites.set(key, { hash: hashOf(content), ...(!isSame && { file: jsonText(fileContent) }) });
  }

  /** If the server's current content was sent from this directory, returns the file's content at that time. */
  findSentValue({ key, content }: StoredConfig): JsonValue | undefined {
    const sent = this.#unconfirmedWrites.get(key);
    if (sent?.hash !== hashOf(content)) return undefined;
    return sent.file === undefined ? content : parseStored(sent.file);
  }

  save(): void {
    const gitignore = join(this.directory, stateFolder, '.gitignore');
    makeFolder(join(this.directory, stateFolder), { inheritsOwner: true });
    if (!existsSync(gitignore)) replaceFile(gitignore, '*\n');
    const state = {
      format: 1,
      projects: { ...this.#savedState.projects, [this.projectId]: Object.fromEntries(this.#records) },
      schemas: Object.fromEntries(this.schemaNames),
      sent: this.#withProjectEntries(this.#savedState.sent, Object.fromEntries(this.#unconfirmedWrites)),
      deleted: this.#withProjectEntries(this.#savedState.deleted, Object.fromEntries(this.#deletions)),
      syncs: this.#withProjectEntries(this.#savedState.syncs, Object.fromEntries(this.#syncs)),
      requested: this.#withProjectEntries(this.#savedState.requested, this.#requestedEdits),
    };
    replaceFile(this.#statePath, `${JSON.stringify(state, null, 1)}\n`);
  }

  /** Replaces this project's entries in an optional section of the file. Returns undefined if the section is empty. */
  #withProjectEntries(section: ByProject<object> | undefined, entries: object): object | undefined {
    const projects = Object.entries({ ...section, [this.projectId]: entries });
    const withEntries = projects.filter(([, project]) => Object.keys(project).length > 0);
    return withEntries.length === 0 ? undefined : Object.fromEntries(withEntries);
  }
}

/** Carries a pending edit over to a newer merge base. The newer base wins any conflict, because it is the later change. */
function rebaseEdit(edit: RequestedEdit, newBase: JsonValue): RequestedEdit {
  const { base, edited } = edit;
  if (edited === undefined) return edit;
  const rebased =
    base === undefined ? newBase : overlayEdits({ from: parseStored(base), to: newBase }, parseStored(edited));
  return { ...edit, base: jsonText(newBase), edited: jsonText(rebased) };
}

function readStateFile(file: string): StateFile {
  if (!existsSync(file)) return { projects: {} };
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as StateFile;
  } catch {
    return abortCommand('failed', `${file} is corrupt. Delete it and run cg pull to recreate it.`);
  }
}

/** The hash does not depend on field order. */
const hashOf = (value: JsonValue): string => createHash('sha256').update(sortedJsonText(value)).digest('base64url');
