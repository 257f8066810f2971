import type { KeptAnchor } from './yaml-messages';

/** Limits the total size of anchored values, which are held in memory while the file is read. */
const mostCharacters = 16 * 1024 ** 2;

/** The anchors defined so far in a YAML file, which later entries may reference. */
export class YamlAnchors {
  readonly #kept = new Map<string, KeptAnchor>();
  #characters = 0;

  get left(): number {
    return mostCharacters - this.#characters;
  }

  add(anchors: readonly KeptAnchor[]): void {
    for (const anchor of anchors) {
      const [name, text] = anchor;
      this.#characters += (text?.length ?? 0) - (this.#kept.get(name)?.[1]?.length ?? 0);
      this.#kept.set(name, anchor);
    }
  }

  /** Returns the anchors that these texts might reference. A plain string such as `a *b` also looks like an alias. */
  in(texts: readonly string[]): readonly KeptAnchor[] {
    if (this.#kept.size === 0) return [];
    const named = new Set<KeptAnchor>();
    for (const text of texts)
      for (const [, name = ''] of text.matchAll(/\*([^\s,[\]{}]+)/g)) {
        const anchor = this.#kept.get(name);
        if (anchor) named.add(anchor);
      }
    return [...named];
  }
}
