import type { Namespace, ReadLines } from './namespace';

interface PodEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'ERROR';
  readonly object: {
    readonly metadata: { readonly name: string };
    readonly status: {
      readonly conditions?: readonly { readonly type: string; readonly status: string }[];
      readonly initContainerStatuses?: readonly { readonly restartCount: number }[];
      readonly containerStatuses?: readonly { readonly restartCount: number }[];
    };
  };
}

interface PodState {
  readonly name: string;
  readonly exists: boolean;
  readonly isReady: boolean;
  readonly restartCount: number;
}

/** Records every state of an app's pods, so that a test misses no short outage, as polling could. */
export class PodWatch {
  readonly #readLines: ReadLines;
  #history: PodState[] = [];
  #parsedCount = 0;

  constructor(namespace: Namespace, app: string) {
    // With version 0, the watch begins with the pods that exist.
    const query = new URLSearchParams({ watch: 'true', resourceVersion: '0', labelSelector: `app=${app}` });
    const path = `/api/v1/namespaces/${namespace.name}/pods?${query.toString()}`;
    this.#readLines = namespace.follow('get', `--raw=${path}`);
  }

  get names(): readonly string[] {
    return this.#current().map(({ name }) => name);
  }

  get unready(): readonly string[] {
    return this.#current()
      .filter(({ isReady }) => !isReady)
      .map(({ name }) => name);
  }

  /** The pods that have been unready since the watch began or was reset, in that order. */
  get everUnready(): readonly string[] {
    const states = this.#update().filter(({ isReady }) => !isReady);
    return [...new Set(states.map(({ name }) => name))];
  }

  get maxUnreadyCount(): number {
    const unready = new Set<string>();
    let maxCount = 0;
    for (const { name, exists, isReady } of this.#update()) {
      if (exists && !isReady) unready.add(name);
      else unready.delete(name);
      maxCount = Math.max(maxCount, unready.size);
    }
    return maxCount;
  }

  /** The pods in which the kubelet has restarted a container. */
  get restarted(): readonly string[] {
    const states = this.#update().filter(({ restartCount }) => restartCount > 0);
    return [...new Set(states.map(({ name }) => name))];
  }

  /** Forgets all but the current state. */
  reset(): void {
    this.#history = this.#current();
  }

  #current(): PodState[] {
    const latest = new Map(this.#update().map((state) => [state.name, state]));
    return [...latest.values()].filter(({ exists }) => exists);
  }

  #update(): readonly PodState[] {
    const lines = this.#readLines();
    for (const line of lines.slice(this.#parsedCount)) this.#history.push(toState(JSON.parse(line) as PodEvent));
    this.#parsedCount = lines.length;
    return this.#history;
  }
}

function toState({ type, object }: PodEvent): PodState {
  if (type === 'ERROR') throw new Error(`The watch of the pods failed: ${JSON.stringify(object)}`);
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = object.status;
  const containers = [...initContainerStatuses, ...containerStatuses];
  return {
    name: object.metadata.name,
    exists: type !== 'DELETED',
    isReady: conditions.some((condition) => condition.type === 'Ready' && condition.status === 'True'),
    restartCount: containers.reduce((sum, { restartCount }) => sum + restartCount, 0),
  };
}
