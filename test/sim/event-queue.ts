export interface SimEvent {
  readonly at: number;
  /** Breaks ties: events at the same time run in the order they were scheduled. */
  readonly order: number;
  readonly run: () => void;
}

/** A binary heap: the earliest event first. */
export class EventQueue {
  private heap: SimEvent[] = [];
  private nextOrder = 0;

  get size(): number {
    return this.heap.length;
  }

  add(at: number, run: () => void): void {
    const event = { at, order: this.nextOrder++, run };
    const { heap } = this;
    let position = heap.length;
    heap.push(event);
    while (position > 0) {
      const parent = (position - 1) >> 1;
      if (isEarlier(heap[parent]!, event)) break;
      heap[position] = heap[parent]!;
      position = parent;
    }
    heap[position] = event;
  }

  removeFirst(): SimEvent | undefined {
    const { heap } = this;
    const first = heap[0];
    const last = heap.pop();
    if (heap.length === 0 || last === undefined) return first;
    let position = 0;
    for (;;) {
      let child = 2 * position + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && isEarlier(heap[child + 1]!, heap[child]!)) child++;
      if (isEarlier(last, heap[child]!)) break;
      heap[position] = heap[child]!;
      position = child;
    }
    heap[position] = last;
    return first;
  }
}

function isEarlier(one: SimEvent, other: SimEvent): boolean {
  return one.at < other.at || (one.at === other.at && one.order < other.order);
}
