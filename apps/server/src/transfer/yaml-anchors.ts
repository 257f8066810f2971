import type { RetainedAnchor } from './yaml-messages';

/** Limits the total size of anchored values, which are held in memory while the file is read. */
const maxAnchorChars = 16 * 1024 ** 2;

/** The anchors defined so far in a YAML file, which later entries may reference. */
export class YamlAnchors {
  readonly #anchors = new Map<string, RetainedAnchor>();
  #characters = 0;

  get remainingChars(): number {
    return maxAnchorChars - this.#characters;
  }

  add(anchors: readonly RetainedAnchor[]): void {
    for (const anchor of anchors) {
      const [name, text] = anchor;
      this.#characters += (text?.length ?? 0) - (this.#anchors.get(name)?.[1]?.length ?? 0);
      this.#anchors.set(name, anchor);
    }
  }

  /** Returns the anchors that these texts might reference. A plain string such as `a *b` also looks like an alias. */
  referencedBy(texts: readonly string[]): readonly RetainedAnchor[] {
    if (this.#anchors.size === 0) return [];
    const referenced = new Set<RetainedAnchor>();
    for (const text of texts)
      for (const [, name = ''] of text.matchAll(/\*([^\s,[\]{}]+)/g)) {
        const anchor = this.#anchors.get(name);
        if (anchor) referenced.add(anchor);
      }
    return [...referenced];
  }
}
