import { useSyncExternalStore } from 'react';

/** An observable value outside of React. */
export class Subject<T> {
  readonly #listeners = new Set<() => void>();

  constructor(private current: T) {}

  readonly get = (): T => this.current;

  set(next: T): void {
    if (Object.is(next, this.current)) return;
    this.current = next;
    for (const listener of [...this.#listeners]) listener();
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Resolves with the first value that matches the predicate, starting with the current one. */
  until<Match extends T>(predicate: (value: T) => value is Match): Promise<Match> {
    const { current } = this;
    if (predicate(current)) return Promise.resolve(current);
    return new Promise((resolve) => {
      const stop = this.subscribe(() => {
        const value = this.current;
        if (!predicate(value)) return;
        stop();
        resolve(value);
      });
    });
  }
}

export const useSubject = <T>(subject: Subject<T>): T => useSyncExternalStore(subject.subscribe, subject.get);
