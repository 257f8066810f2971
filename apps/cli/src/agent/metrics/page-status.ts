import type { MetricsPage } from '../../../../../libs/client/src/signals/signal-source';

/** Tracks whether the `--metrics` page is usable, so that a rollout can warn if it is not. */
export class PageStatus implements MetricsPage {
  readonly #listeners: (() => void)[] = [];
  #isUnusable = false;

  get isUnusable(): boolean {
    return this.#isUnusable;
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  update({ isUnusable }: { readonly isUnusable: boolean }): void {
    if (isUnusable === this.#isUnusable) return;
    this.#isUnusable = isUnusable;
    for (const listener of this.#listeners) listener();
  }
}
