import type { ApiSchemas } from '../../api/client';
import { Subject } from '../../api/subject';
import type { Change } from '../../json/json-changes';
import { changesBetween } from '../../json/json-changes';
import type { Merge, Resolutions } from '../../json/json-merge';
import { merge, applyMerge } from '../../json/json-merge';
import type { JsonNode } from '../../json/json-tree';
import { compact, parseJson, pretty } from '../../json/json-tree';
import type { DraftKey } from './drafts';
import { confirmLeaving, draftOf, deleteDraft, saveDraft } from './drafts';
import { EditedDocument } from './edited-document';

/** One version of a config or a schema. */
export type PublishedVersion = Pick<ApiSchemas['ConfigDto'], 'version' | 'content'>;

/** Saving a large draft is slow, so it is debounced. */
const saveDelayMs = 200;

/** The published version that the user's edits are compared with. */
export interface BaseVersion {
  readonly version: number;
  readonly text: string;
  readonly root: JsonNode;
}

export function toBaseVersion({ version, content }: PublishedVersion): BaseVersion {
  const text = pretty(content.text);
  const { root } = parseJson(text);
  if (!root) throw new Error('The node returned invalid JSON.');
  return { version, text, root };
}

/** The content that a change request proposes. */
export interface RequestedContent {
  readonly text: string;
  /** The paths of its patch. An extension or a schedule may set a value that the base version has already. */
  readonly writtenPaths: readonly string[];
}

/** An edit session for a config or schema: its text, its base version, and a draft that survives a reload. */
export class EditSession {
  readonly document: EditedDocument;
  readonly base: Subject<BaseVersion>;
  /** False if the draft is too large to be stored. */
  readonly isDraftSaved = new Subject(true);
  readonly #draftKey: DraftKey;

  readonly #requested: RequestedContent | undefined;

  /**
   * `initial` is the base version: the version of the existing draft, or else the current version. The editor starts
   * with the draft's text if there is a draft, otherwise with `requested`, otherwise with the text of
   * `initial`.
   */
  constructor(draftKey: DraftKey, initial: PublishedVersion, requested?: RequestedContent) {
    this.#draftKey = draftKey;
    this.#requested = requested;
    this.base = new Subject(toBaseVersion(initial));
    this.document = new EditedDocument(draftOf(this.#draftKey)?.text ?? requested?.text ?? this.base.get().text);
  }

  /** Keeps saving the draft while it is open. With `keepsOrder`, reordered fields alone count as an edit. */
  autosave({ keepsOrder = false } = {}): () => void {
    const save = (): boolean => {
      const { version, text: published } = this.base.get();
      const { text } = this.document;
      const isEdited =
        text !== published &&
        text !== this.#requested?.text &&
        (this.changes()?.length !== 0 || (keepsOrder && compact(text) !== compact(published)));
      if (!isEdited) deleteDraft(this.#draftKey);
      else this.isDraftSaved.set(saveDraft({ ...this.#draftKey, baseVersion: version, text }));
      return isEdited;
    };
    // The last edit may not be saved yet, or be too large to save.
    const onLeave = (event: BeforeUnloadEvent): void => void (save() && confirmLeaving(event));
    let timer: ReturnType<typeof setTimeout> | undefined;
    const scheduleSave = (): void => {
      clearTimeout(timer);
      timer = setTimeout(save, saveDelayMs);
    };
    const unsubscribers = [this.document.view.subscribe(scheduleSave), this.base.subscribe(scheduleSave)];
    addEventListener('pagehide', save);
    addEventListener('beforeunload', onLeave);
    return () => {
      removeEventListener('pagehide', save);
      removeEventListener('beforeunload', onLeave);
      unsubscribers.forEach((stop) => stop());
      clearTimeout(timer);
      save();
    };
  }

  /** Undefined while the text is not valid JSON. */
  changes(): readonly Change[] | undefined {
    const { root } = this.document.view.get().parsed;
    return root && changesBetween(this.base.get().root, root);
  }

  /** Whether it edits a patch, which can conflict with a newer version even if its text has no changes. */
  get isPatch(): boolean {
    return Boolean(this.#requested?.writtenPaths.length);
  }

  /** Switches to a version that another user published. Call it only if there are no local edits. */
  fastForward(next: BaseVersion): void {
    this.base.set(next);
    this.document.reset(next.text);
  }

  /** Call after publishing the user's text. Anything typed in the meantime becomes an edit of the new version. */
  markPublished(next: BaseVersion): void {
    this.base.set(next);
  }

  discard(): void {
    this.document.replace(this.base.get().text);
  }

  /**
   * Three-way comparison of the base version, the local edits and a newer published version (`theirs`). Returns
   * undefined while the text is not valid JSON.
   */
  compareWith(theirs: BaseVersion): Merge | undefined {
    const { root: mine } = this.document.view.get().parsed;
    return mine && merge({ base: this.base.get().root, mine, theirs: theirs.root }, this.#requested?.writtenPaths);
  }

  /** Applies the local edits on top of `theirs`, which becomes the base version. */
  mergeInto(theirs: BaseVersion, outcome: Merge, resolutions?: Resolutions): void {
    const text = applyMerge(theirs.text, outcome, resolutions);
    this.base.set(theirs);
    this.document.reset(text);
  }
}
