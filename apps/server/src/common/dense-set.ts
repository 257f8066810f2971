/** An item and its index, which can change when another item is removed. */
export interface Slot<T> {
  readonly item: T;
  index: number;
}

/**
 * An unordered set for items that are added and removed with every request. V8's `Set` would retain them until the next
 * full garbage collection: it allocates a new table every few changes, and each old table keeps the next one alive.
 * This set removes an item by moving the last one into its slot.
 */
export class DenseSet<T> {
  readonly #slots: Slot<T>[] = [];

  get size(): number {
    return this.#slots.length;
  }

  add(item: T): Slot<T> {
    const slot: Slot<T> = { item, index: this.#slots.length };
    this.#slots.push(slot);
    return slot;
  }

  /** Does nothing if the slot was already removed. */
  remove(slot: Slot<T>): void {
    if (this.#slots[slot.index] !== slot) return;
    const last = this.#slots.pop();
    if (last === undefined || last === slot) return;
    this.#slots[slot.index] = last;
    last.index = slot.index;
  }

  /** Returns a copy, so items can be removed during iteration. */
  all(): readonly T[] {
    return this.#slots.map(({ item }) => item);
  }
}
