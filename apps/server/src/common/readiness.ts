import { Injectable } from '@nestjs/common';

/** Tracks whether this node may serve API requests, and if not, why. */
@Injectable()
export class Readiness {
  #startupReason: string | null = 'The node is starting.';
  #closedReason: string | null = null;
  #suspendedReason: string | null = null;
  #isDraining = false;
  readonly #listeners: (() => void)[] = [];

  /** Why the node is not serving, or null if it is. */
  get reason(): string | null {
    return this.#closedReason ?? this.#startupReason ?? this.#suspendedReason;
  }

  /** Why the node has stopped serving permanently, or null if it has not. */
  get closedReason(): string | null {
    return this.#closedReason;
  }

  /** A draining node still serves, but sends its clients elsewhere: `/ready` fails, and connections are not reused. */
  get isDraining(): boolean {
    return this.#isDraining;
  }

  setDraining(isDraining: boolean): void {
    this.#isDraining = isDraining;
    this.#notify();
  }

  /** Reports what startup is waiting for. */
  wait(reason: string): void {
    this.#startupReason = reason;
    this.#notify();
  }

  /** Marks startup as complete. */
  open(): void {
    this.#startupReason = null;
    this.#notify();
  }

  /** Suspends serving while this node's data may be wrong. Pass null to resume. */
  setSuspended(reason: string | null): void {
    if (reason === this.#suspendedReason) return;
    this.#suspendedReason = reason;
    this.#notify();
  }

  /**
   * Stops serving permanently, because the node was removed, its cluster was replaced, or its state is wrong. Returns
   * true on the first call.
   */
  close(reason: string): boolean {
    const isFirst = this.#closedReason === null;
    this.#closedReason ??= reason;
    this.#notify();
    return isFirst;
  }

  /** Calls the listener whenever `reason` or `isDraining` may have changed. The listener must not throw. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}
