import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { jsonText, parseStored, sortedJsonText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { abortCommand } from '../../terminal/command-error';
import type { StoredConfig } from '../shared/stored-config';
import { makeFolder } from '../../files/make-folder';
import { replaceFile } from '../../files/replace-file';
import type { FileMapping } from './file-mappings';
import { mappedNameOf } from './file-mappings';
import { overlayEdits } from './plan';

interface VersionRecord {
  readonly version: number;
  readonly hash: string;
  /**
   * The base as JSON, if the version may differ from it: the file was written without the version's temporary values,
   * or a change request created the version.
   */
  readonly permanent?: string | undefined;
  /** With `permanent`, the hash of the content that the directory was synchronized with. Earlier releases omit it. */
  readonly contentHash?: string | undefined;
  /** Set if the file was added locally, and the version exists only because of another, temporary change. */
  readonly isNew?: true;
  /** The config's file, if it was mapped in `.files.yaml`. */
  readonly mappedName?: string | undefined;
}

type VersionRecords = Readonly<Record<string, VersionRecord>>;

/** Content that was sent, but that the server has not confirmed yet. */
interface UnconfirmedWrite {
  readonly hash: string;
  /** The file's own content as JSON, if the sent content included changes merged from the server. */
  readonly file?: string;
}

/** A local change in a change request that was unpublished at the last run. */
interface RequestedEdit {
  readonly requestId: string;
  /** Identifies the git branch whose file has the edit. */
  readonly branch: string;
  readonly key: string;
  /** The merge base as JSON. Only an update has one. */
  readonly base?: string | undefined;
  /** The merge base after the publication, as JSON. Undefined for a deletion. */
  readonly edited?: string | undefined;
  readonly mappedName?: string | undefined;
}

interface StateFile {
  readonly projects: Readonly<Record<string, VersionRecords>>;
  readonly sent?: Readonly<Record<string, Readonly<Record<string, UnconfirmedWrite>>>>;
  readonly deleted?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly requested?: Readonly<Record<string, readonly RequestedEdit[]>>;
  readonly schemas?: Readonly<Record<string, string>>;
}

const stateFolder = '.cg';

/**
 * Records, per project, which config version each file is based on. The record is only valid on this machine, so it is
 * stored in a git-ignored directory.
 */
export class PulledVersions {
  readonly #file: string;
  readonly #savedState: StateFile;
  readonly #records: Map<string, VersionRecord>;
  readonly #sent: Map<string, UnconfirmedWrite>;
  /** The version of each deletion that came from this directory, or 0 for one that it pulled. */
  readonly #deletions: Map<string, number>;
  /** Oldest first. */
  #requested: readonly RequestedEdit[];
  /** The schema name of each config at the last pull from any project, because all projects share `.schemas.yaml`. */
  readonly schemaNames: Map<string, string>;

  constructor(
    private readonly directory: string,
    private readonly projectId: string,
  ) {
    this.#file = join(directory, stateFolder, 'versions.json');
    this.#savedState = readStateFile(this.#file);
    this.#records = new Map(Object.entries(this.#savedState.projects[projectId] ?? {}));
    this.#sent = new Map(Object.entries(this.#savedState.sent?.[projectId] ?? {}));
    this.#deletions = new Map(Object.entries(this.#savedState.deleted?.[projectId] ?? {}));
    this.#requested = this.#savedState.requested?.[projectId] ?? [];
    this.schemaNames = new Map(Object.entries(this.#savedState.schemas ?? {}));
  }

  get keys(): Iterable<string> {
    return this.#records.keys();
  }

  /** The version that the file is based on. */
  versionOf(key: string): number | undefined {
    return this.#records.get(key)?.version;
  }

  permanentContentOf(key: string): JsonValue | undefined {
    const permanent = this.#records.get(key)?.permanent;
    return permanent === undefined ? undefined : parseStored(permanent);
  }

  mappedNameOf(key: string): string | undefined {
    return this.#records.get(key)?.mappedName;
  }

  /** Whether the file still has the content of the recorded version. */
  isUnchanged(key: string, value: JsonValue): boolean {
    return this.#records.get(key)?.hash === hashOf(value);
  }

  /**
   * Whether the recorded version is the server's current version. The number alone does not prove that, because a
   * server that was restored from a backup reuses numbers.
   */
  isCurrent({ key, version, content }: StoredConfig): boolean {
    const record = this.#records.get(key);
    if (record?.version !== version) return false;
    const contentHash = record.permanent === undefined ? record.hash : record.contentHash;
    return contentHash === undefined || contentHash === hashOf(content);
  }

  /** Whether the file's config still has to be created once the recorded version expires. */
  isNew(key: string): boolean {
    return this.#records.get(key)?.isNew === true;
  }

  record(
    { key, version, content, isTemporary }: Pick<StoredConfig, 'key' | 'version' | 'content' | 'isTemporary'>,
    file: FileMapping | undefined,
    base: JsonValue = content,
    isNew = this.isNew(key) && this.versionOf(key) === version,
  ): void {
    const permanent = base === content ? undefined : jsonText(base);
    this.#setRecord(key, {
      version,
      hash: hashOf(base),
      permanent,
      contentHash: permanent === undefined ? undefined : hashOf(content),
      mappedName: mappedNameOf(file),
      ...(isTemporary && isNew && { isNew }),
    });
    this.#requested = this.#requested.map((edit) => (edit.key === key ? rebaseEdit(edit, base) : edit));
  }

  #setRecord(key: string, record: VersionRecord): void {
    this.#records.set(key, record);
    this.#sent.delete(key);
    this.#deletions.delete(key);
  }

  /**
   * Records a config that matches its file. An edit that only matches another change's temporary value stays an edit, so
   * that it is applied after the expiry.
   */
  recordMatch(stored: StoredConfig, file: FileMapping | undefined): void {
    const isPending = this.isPendingEdit(stored);
    this.record(stored, file, isPending ? stored.permanentContent : stored.content, isPending);
  }

  /** For a config that matches its file: whether it does so only until a change from elsewhere expires. */
  isPendingEdit(stored: StoredConfig): boolean {
    const { key, content, permanentContent, isTemporary } = stored;
    const isEdited = isTemporary
      ? this.isNew(key) || !this.isUnchanged(key, content)
      : permanentContent !== undefined && this.#records.has(key) && !this.isUnchanged(key, content);
    return isEdited && this.findSentValue(stored) === undefined;
  }

  forget(key: string): void {
    this.#records.delete(key);
    this.#sent.delete(key);
  }

  recordDeletion(key: string, version: number): void {
    this.forget(key);
    this.#deletions.set(key, version);
  }

  recordPulledDeletion(key: string): void {
    this.recordDeletion(key, 0);
  }

  /** Whether the directory has been without the key's file since a deletion. */
  hasFollowedDeletion(key: string): boolean {
    return this.#deletions.has(key);
  }

  isOwnDeletion(key: string, version: number): boolean {
    return this.#deletions.get(key) === version;
  }

  /** All branches share this record, but only the files of one have a change request's edits. */
  requestIdsOf(branch: string): ReadonlySet<string> {
    return new Set(this.#requested.filter((edit) => edit.branch === branch).map(({ requestId }) => requestId));
  }

  recordRequested(edits: readonly RequestedEdit[]): void {
    this.#requested = [...this.#requested, ...edits];
  }

  /** Makes the key's pending edits count as changes on the server once they are published. */
  forgetRequested(key: string): void {
    this.#requested = this.#requested.filter((edit) => edit.key !== key);
  }

  /**
   * Stops tracking a change request. The base of each published config becomes the requested file, not the published
   * content: that may include changes by others, which the file lacks and must not revert.
   */
  closeRequest(id: string, published: readonly ApiSchemas['ChangesetItemDto'][]): void {
    for (const { key, version, operation } of published) {
      const edit = this.#requested.find((requested) => requested.requestId === id && requested.key === key);
      if (!edit || (operation === 'delete') !== (edit.edited === undefined)) continue;
      const { edited, mappedName } = edit;
      if (edited === undefined) this.recordDeletion(key, version);
      else {
        const hash = hashOf(parseStored(edited));
        this.#setRecord(key, { version, hash, permanent: edited, contentHash: hash, mappedName });
      }
    }
    this.#requested = this.#requested.filter(({ requestId }) => requestId !== id);
  }

  /**
   * Records content before it is sent, because the command may be interrupted before the response. `file` is the
   * content of the file, which differs from `content` if server changes were merged in.
   */
  recordSent(key: string, content: JsonValue, file: JsonValue): void {
    const isSame = hashOf(file) === hashOf(content);
    this.#sent.set(key, { hash: hashOf(content), ...(!isSame && { file: jsonText(file) }) });
  }

  /** If the server's current content was sent from this directory, returns the file's content at that time. */
  findSentValue({ key, content }: StoredConfig): JsonValue | undefined {
    const sent = this.#sent.get(key);
    if (sent?.hash !== hashOf(content)) return undefined;
    return sent.file === undefined ? content : parseStored(sent.file);
  }

  save(): void {
    const gitignore = join(this.directory, stateFolder, '.gitignore');
    makeFolder(join(this.directory, stateFolder));
    if (!existsSync(gitignore)) replaceFile(gitignore, '*\n');
    const { projectId } = this;
    const projects = { ...this.#savedState.projects, [projectId]: Object.fromEntries(this.#records) };
    const stored = {
      format: 1,
      projects,
      schemas: Object.fromEntries(this.schemaNames),
      sent: this.#updateSection(this.#savedState.sent, Object.fromEntries(this.#sent)),
      deleted: this.#updateSection(this.#savedState.deleted, Object.fromEntries(this.#deletions)),
      requested: this.#updateSection(this.#savedState.requested, this.#requested),
    };
    replaceFile(this.#file, `${JSON.stringify(stored, null, 1)}\n`);
  }

  /** Replaces this project's entries in an optional section of the file. Returns undefined if the section is empty. */
  #updateSection(section: Readonly<Record<string, object>> | undefined, entries: object): object | undefined {
    const projects = Object.entries({ ...section, [this.projectId]: entries });
    const withEntries = projects.filter(([, project]) => Object.keys(project).length > 0);
    return withEntries.length === 0 ? undefined : Object.fromEntries(withEntries);
  }
}

/** Carries a pending edit over to a newer merge base. The newer base wins any conflict, because it is the later change. */
function rebaseEdit(edit: RequestedEdit, newBase: JsonValue): RequestedEdit {
  const { base, edited } = edit;
  if (edited === undefined) return edit;
  const rebased = base === undefined ? newBase : overlayEdits(parseStored(base), newBase, parseStored(edited));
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
function hashOf(value: JsonValue): string {
  return createHash('sha256').update(sortedJsonText(value)).digest('base64url');
}
