import { ConfigValue } from '../common/config-value';
import type { Candidate, LiveValues } from '../values/live-values';
import type { RolloutOffer, RolloutOffers } from './rollout-offer';

export type Validator = (value: unknown) => unknown;

/** This instance's part in one attempt of a rollout. */
export interface Trial {
  offer: RolloutOffer;
  /** The candidates in use. Empty until they have passed validation, and after the trial has ended. */
  candidates: ReadonlyMap<string, Candidate>;
  /** The index of the values when the candidates were taken. */
  index: number;
  isRead: boolean;
  /** Whether all candidates equal the published values. No listener is called, so there is nothing to read or confirm. */
  isUnchanged?: boolean;
  /** Set once this instance has returned to the values by itself. It does not take this attempt again. */
  end?: { readonly status: 'rejected' | 'dropped'; readonly reason: string };
}

/** Ended trials are remembered, because a node that lags behind may offer one again. */
const maxEndedTrials = 100;

const attemptOf = ({ id, attempt }: RolloutOffer): string => `${id}/${attempt}`;
const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Decides which candidates this instance uses: those that it is offered, unless it has rejected or dropped them. */
export class Trials {
  #offered = new Map<string, Trial>();
  readonly #ended = new Map<string, Trial>();
  readonly #validators = new Map<string, Set<Validator>>();
  #onChange: () => void = () => undefined;

  constructor(
    private readonly values: LiveValues,
    private readonly warn: (message: string) => void,
  ) {}

  /** The trials of all rollouts that have picked this instance, including ended ones. */
  get all(): readonly Trial[] {
    return [...this.#offered.values()];
  }

  hasUnpublishedCandidate({ offer }: Trial): boolean {
    return [...offer.texts].some(([key, text]) => text !== this.values.find(key)?.text);
  }

  /** Registers a callback that runs when a trial may have something new to report. */
  onChange(callback: () => void): void {
    this.#onChange = callback;
  }

  /** Replaces all offers. */
  offer({ index, offers }: RolloutOffers): void {
    if (offers.length === 0 && this.#offered.size === 0) return;
    // This gives the candidates a later index than the previous change, so that `reportApplied` can tell them apart.
    this.values.advanceTo(index);
    const previous = this.#offered;
    const changed: Trial[] = [];
    this.#offered = new Map();
    for (const offer of offers) {
      const known = previous.get(attemptOf(offer)) ?? this.#ended.get(attemptOf(offer));
      const trial: Trial = known ?? { offer, candidates: new Map(), index, isRead: false };
      // Within one attempt, only the rotation of a secret changes a candidate.
      const isSame = known && [...offer.texts].every(([key, text]) => known.offer.texts.get(key) === text);
      trial.offer = isSame ? { ...offer, texts: known.offer.texts } : offer;
      this.#offered.set(attemptOf(offer), trial);
      if (!isSame && !trial.end) changed.push(trial);
    }
    for (const trial of changed) this.#validateAndTake(trial);
    this.#apply();
  }

  /** Returns false if the key has no candidate. */
  reject(key: string, reason: string): boolean {
    const trial = this.all.find(({ offer, end }) => !end && offer.texts.has(key));
    if (trial) this.#reject(trial, key, reason);
    return trial !== undefined;
  }

  /** A control has nothing to drop, and goes on reporting. */
  dropAll(reason: string): void {
    for (const trial of this.all) if (trial.offer.texts.size > 0) this.#end(trial, { status: 'dropped', reason });
    this.#apply();
  }

  /** Also checks a candidate that is already in use. Returns a function that removes the validator. */
  addValidator(key: string, validator: Validator): () => void {
    const validators = this.#validators.get(key) ?? new Set();
    this.#validators.set(key, validators.add(validator));
    for (const trial of this.all) {
      const text = trial.offer.texts.get(key);
      if (text !== undefined && !trial.end) void this.#validate(trial, key, new ConfigValue(text, null), validator);
    }
    return () => void validators.delete(validator);
  }

  #validateAndTake(trial: Trial): void {
    const { texts } = trial.offer;
    const candidates = new Map([...texts].map(([key, text]) => [key, this.#toCandidate(trial, key, text)]));
    const pending = [...candidates].flatMap(([key, { value }]) =>
      [...(this.#validators.get(key) ?? [])].flatMap((validator) => this.#validate(trial, key, value, validator) ?? []),
    );
    const take = (): void => {
      if (trial.end || trial.offer.texts !== texts) return;
      trial.candidates = candidates;
      trial.index = this.values.index;
      trial.isUnchanged = texts.size > 0 && [...texts].every(([key, text]) => this.values.find(key)?.text === text);
      trial.isRead ||= trial.isUnchanged;
    };
    if (pending.length === 0) return take();
    void Promise.all(pending)
      .then(take)
      .then(() => this.#apply());
  }

  #toCandidate(trial: Trial, key: string, text: string): Candidate {
    return {
      value: new ConfigValue(text, this.values.find(key)?.version ?? null),
      onRead: () => {
        if (trial.isRead) return;
        trial.isRead = true;
        this.#onChange();
      },
      onListenerFailed: (error) => this.#reject(trial, key, `A listener failed: ${messageOf(error)}`),
    };
  }

  /** Returns a promise if the validator is asynchronous. */
  #validate(trial: Trial, key: string, { value }: ConfigValue, validator: Validator): Promise<void> | undefined {
    const onError = (error: unknown): void => this.#reject(trial, key, `Validation failed: ${messageOf(error)}`);
    const onResult = (result: unknown): void =>
      result === false ? onError('the validator returned false') : undefined;
    try {
      const result = validator(value);
      if (result instanceof Promise) return result.then(onResult, onError);
      onResult(result);
    } catch (error) {
      onError(error);
    }
    return undefined;
  }

  #reject(trial: Trial, key: string, reason: string): void {
    if (!this.all.includes(trial)) return;
    this.#end(trial, { status: 'rejected', reason: `${key}: ${reason}` });
    this.#apply();
  }

  #end(trial: Trial, end: NonNullable<Trial['end']>): void {
    if (trial.end) return;
    trial.end = end;
    trial.candidates = new Map();
    this.#ended.set(attemptOf(trial.offer), trial);
    for (const attempt of [...this.#ended.keys()].slice(0, -maxEndedTrials)) this.#ended.delete(attempt);
    // The reason of a rejection is logged, because the server withholds it if it may quote a secret.
    const keys = [...trial.offer.texts.keys()].join(', ');
    this.warn(
      end.status === 'rejected'
        ? `Rejected the candidate for ${keys}, which halts its rollout. Using the published value. Reason: ${end.reason}`
        : `Dropped the candidate for ${keys}: ${end.reason} Using the published value.`,
    );
  }

  #apply(): void {
    this.values.setCandidates(new Map(this.all.flatMap(({ candidates }) => [...candidates])));
    this.#onChange();
  }
}
