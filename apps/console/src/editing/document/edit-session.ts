import type { ApiSchemas } from '../../api/client';
import { Subject } from '../../api/subject';
import { type Change, changesBetween } from '../../json/json-changes';
import { applyMerge, type Merge, merge, type Resolutions } from '../../json/json-merge';
import { compact, type JsonNode, parseJson, pretty } from '../../json/json-tree';
import { confirmLeaving, deleteDraft, type DraftFields, draftOf, saveDraft, type StoredDraftKey } from './drafts';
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
  /** The paths that the change request's patch sets, even to a value that the base version has already. */
  readonly writtenPaths: readonly string[];
}

/** The text of a config or schema and its base version. Only this class stores, restores and deletes a form's draft. */
export class EditSession {
  readonly document: EditedDocument;
  readonly base: Subject<BaseVersion>;
  /** False if the draft is too large to be stored. */
  readonly isDraftSaved = new Subject(true);
  /** Whether the edits come from an earlier visit. */
  readonly isRestored: Subject<boolean>;
  readonly fields: Subject<DraftFields>;
  readonly #draftKey: StoredDraftKey | undefined;
  readonly #requested: RequestedContent | undefined;
  #isCreated = false;

  /**
   * Without `draftKey`, nothing is stored. `initial` is the base version: the version of the existing draft, or else the
   * current version. The editor starts with the text of the draft, of `requested` or of `initial`.
   */
  constructor(draftKey: StoredDraftKey | undefined, initial: PublishedVersion, requested?: RequestedContent) {
    const draft = draftKey && draftOf(draftKey);
    this.#draftKey = draftKey;
    this.#requested = requested;
    this.base = new Subject(toBaseVersion(initial));
    this.document = new EditedDocument(draft?.text ?? requested?.text ?? this.base.get().text);
    this.fields = new Subject(draft?.fields ?? {});
    this.isRestored = new Subject(draft !== undefined);
  }

  /** Keeps saving the draft while the form is open, and asks before the browser leaves an edited form. */
  autosave(): () => void {
    // The last edit may not be saved yet, or be too large to save.
    const onLeave = (event: BeforeUnloadEvent): void => {
      this.#save();
      if (this.#isEdited() || this.document.incompleteFields.get().size > 0) confirmLeaving(event);
    };
    let timer: ReturnType<typeof setTimeout> | undefined;
    const scheduleSave = (): void => {
      clearTimeout(timer);
      timer = setTimeout(this.#save, saveDelayMs);
    };
    const unsubscribers = [this.document.view, this.base, this.fields].map((each) => each.subscribe(scheduleSave));
    addEventListener('pagehide', this.#save);
    addEventListener('beforeunload', onLeave);
    return () => {
      removeEventListener('pagehide', this.#save);
      removeEventListener('beforeunload', onLeave);
      unsubscribers.forEach((stop) => stop());
      clearTimeout(timer);
      this.#save();
    };
  }

  readonly #save = (): void => {
    if (!this.#draftKey) return;
    const content = { baseVersion: this.base.get().version, text: this.document.text, fields: this.fields.get() };
    if (this.#isEdited()) return this.isDraftSaved.set(saveDraft({ ...this.#draftKey, ...content }));
    deleteDraft(this.#draftKey);
    this.isDraftSaved.set(true);
    this.isRestored.set(false);
  };

  #isEdited(): boolean {
    if (this.#isCreated) return false;
    if (Object.values(this.fields.get()).some(Boolean)) return true;
    const { text } = this.document;
    const { text: published } = this.base.get();
    if (text === (this.#requested?.text ?? published)) return false;
    if (this.#requested || this.changes()?.length !== 0) return true;
    // No value has changed. Field order still counts in a schema or a new config, whose draft keys have a `kind`.
    const doesOrderMatter = this.#draftKey?.kind !== undefined;
    return doesOrderMatter && compact(text) !== compact(published);
  }

  setFields(fields: DraftFields): void {
    this.fields.set({ ...this.fields.get(), ...fields });
  }

  /** Undefined while the text is not valid JSON. */
  changes(): readonly Change[] | undefined {
    const { root } = this.document.view.get().parsed;
    return root && changesBetween(this.base.get().root, root);
  }

  /** Whether the session edits a change request's patch, which can conflict with a newer version even if unedited. */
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
    this.#save();
  }

  /** Ends the draft of a create form, which keeps showing its input until the next screen opens. */
  markCreated(): void {
    this.#isCreated = true;
    this.#save();
  }

  discard(): void {
    this.document.replace(this.base.get().text);
    this.fields.set({});
    this.#save();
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
