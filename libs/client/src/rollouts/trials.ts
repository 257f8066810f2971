// Decides which candidates this instance uses. A candidate is a new value that a rollout tries on some instances.
//
// - A holder is an instance that gets the candidates. A control gets none, and only reports its health for comparison.
// - An offer is a node's request to take part in a rollout. It has the JSON text of each candidate (`texts`), or none
//   for a control.
// - An attempt is one run of a rollout, until it finishes or halts. It has one number for holders and another for
//   controls.
// - A trial is this instance's part in a rollout under one attempt number. It keeps the latest offer with that number.
//
// A trial takes the candidates once the service's validators have passed them. It returns to the published values when
// it is:
//
// - withdrawn: the node no longer offers it, because the rollout has finished or was halted
// - rejected: a validator or listener has failed, or the service has rejected a candidate. This halts the rollout
// - dropped: no node has confirmed the offer for too long
//
// `CandidateFeed` passes on the offers from the node's event stream, and trial-reporter.ts reports on each trial.
// Everything runs on the service's event loop. Only validators can be asynchronous.
import { ConfigValue } from '../common/config-value';
import type { Candidate, LiveValues } from '../values/live-values';
import type { RolloutOffer, RolloutOffers } from './rollout-offer';

export type Validator = (value: unknown) => unknown;

export interface Trial {
  offer: RolloutOffer;
  /** The candidates in use. Empty until they have passed validation, and after the trial has ended. */
  candidates: ReadonlyMap<string, Candidate>;
  /** The log index of the values when the candidates were taken. The service confirms it with `reportApplied`. */
  index: number;
  /** Whether the service has read one of the candidates. */
  isRead: boolean;
  /** Whether all candidates equal the published values. The service then has nothing new to read or confirm. */
  isUnchanged?: boolean;
  /** Set once the trial is rejected or dropped. The instance does not take this attempt again. */
  end?: { readonly status: 'rejected' | 'dropped'; readonly reason: string };
}

/** Ended trials are remembered, because a node that lags behind may offer one again. */
const maxEndedTrials = 100;

const trialIdOf = ({ id, attempt }: RolloutOffer): string => `${id}/${attempt}`;
const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export class Trials {
  /** The trials of the latest offers, by `trialIdOf`. */
  #current = new Map<string, Trial>();
  /** The trials that were rejected or dropped, by `trialIdOf`, oldest first. Some may still be in `#current`. */
  readonly #ended = new Map<string, Trial>();
  readonly #validators = new Map<string, Set<Validator>>();
  #onChange: () => void = () => undefined;

  constructor(
    private readonly values: LiveValues,
    private readonly warn: (message: string) => void,
  ) {}

  /** The trials of all current offers, including those that were rejected or dropped. */
  get all(): readonly Trial[] {
    return [...this.#current.values()];
  }

  /** Whether any of the offer's candidates differs from the published value. */
  hasUnpublishedCandidate({ offer }: Trial): boolean {
    return [...offer.texts].some(([key, text]) => text !== this.values.find(key)?.text);
  }

  /** Registers a callback that runs when a trial may have something new to report. */
  onChange(callback: () => void): void {
    this.#onChange = callback;
  }

  /** Replaces all offers. A trial whose offer is missing from the list is withdrawn. */
  setOffers({ index, offers }: RolloutOffers): void {
    if (offers.length === 0 && this.#current.size === 0) return;
    // A service can confirm the values that it has applied by their log index (`reportApplied`). The candidates need a
    // later index than the previous change, or a confirmation of that change would count for them too.
    this.values.advanceTo(index);
    const previous = this.#current;
    const changed: Trial[] = [];
    this.#current = new Map();
    for (const offer of offers) {
      const known = previous.get(trialIdOf(offer)) ?? this.#ended.get(trialIdOf(offer));
      const trial: Trial = known ?? { offer, candidates: new Map(), index, isRead: false };
      // Within one trial, only the rotation of a secret changes a candidate. None is ever removed, because an offer
      // without candidates (to a control, or after a halt) has a different attempt number.
      const hasSameCandidates = known && [...offer.texts].every(([key, text]) => known.offer.texts.get(key) === text);
      // An unchanged offer keeps its `texts` object, because `#validateAndTake` detects a replacement by identity.
      trial.offer = hasSameCandidates ? { ...offer, texts: known.offer.texts } : offer;
      this.#current.set(trialIdOf(offer), trial);
      if (!hasSameCandidates && !trial.end) changed.push(trial);
    }
    for (const trial of changed) this.#validateAndTake(trial);
    this.#apply();
  }

  withdrawAll(): void {
    // Index 0 leaves the log index as it is.
    this.setOffers({ index: 0, offers: [] });
  }

  /** Returns false if the key has no candidate. */
  reject(key: string, reason: string): boolean {
    const trial = this.all.find(({ offer, end }) => !end && offer.texts.has(key));
    if (trial) this.#reject(trial, key, reason);
    return trial !== undefined;
  }

  /** Drops every trial that has candidates. A control's trial has none, and keeps reporting. */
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
    const asyncValidations = this.#validateAll(trial, candidates);
    const take = (): void => {
      const wasReplaced = trial.offer.texts !== texts;
      if (trial.end || wasReplaced) return;
      trial.candidates = candidates;
      trial.index = this.values.index;
      trial.isUnchanged = texts.size > 0 && !this.hasUnpublishedCandidate(trial);
      // There is nothing new to read, so the rollout must not wait for a read.
      if (trial.isUnchanged) trial.isRead = true;
    };
    if (asyncValidations.length === 0) return take();
    void Promise.all(asyncValidations)
      .then(take)
      .then(() => this.#apply());
  }

  /** Runs every validator, and returns the promises of the asynchronous ones. A failure rejects the trial. */
  #validateAll(trial: Trial, candidates: ReadonlyMap<string, Candidate>): readonly Promise<void>[] {
    return [...candidates].flatMap(([key, { value }]) => {
      const validators = [...(this.#validators.get(key) ?? [])];
      const results = validators.map((validator) => this.#validate(trial, key, value, validator));
      return results.filter((result) => result !== undefined);
    });
  }

  #toCandidate(trial: Trial, key: string, text: string): Candidate {
    return {
      // A candidate has no version of its own, so it gets that of the published value, if there is one.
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
    const onResult = (result: unknown): void => {
      if (result === false) onError('the validator returned false');
    };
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
    // An asynchronous validator or listener can fail after the offer was withdrawn.
    if (!this.all.includes(trial)) return;
    this.#end(trial, { status: 'rejected', reason: `${key}: ${reason}` });
    this.#apply();
  }

  #end(trial: Trial, end: NonNullable<Trial['end']>): void {
    if (trial.end) return;
    trial.end = end;
    trial.candidates = new Map();
    this.#ended.set(trialIdOf(trial.offer), trial);
    const oldestIds = [...this.#ended.keys()].slice(0, -maxEndedTrials);
    for (const id of oldestIds) this.#ended.delete(id);
    // The reason of a rejection is logged, because the server withholds it if it may quote a secret.
    const keys = [...trial.offer.texts.keys()].join(', ');
    this.warn(
      end.status === 'rejected'
        ? `Rejected the candidate for ${keys}, which halts its rollout. Using the published value. Reason: ${end.reason}`
        : `Dropped the candidate for ${keys}: ${end.reason} Using the published value.`,
    );
  }

  /** Makes reads return the candidates that the current trials have taken. */
  #apply(): void {
    this.values.setCandidates(new Map(this.all.flatMap(({ candidates }) => [...candidates])));
    this.#onChange();
  }
}
