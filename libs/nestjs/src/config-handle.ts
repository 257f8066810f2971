import type { ConfigChange, Frozen, LiveConfigs } from '@config-guardian/client';
import { Inject } from '@nestjs/common';

/** A live view of a single config. */
export class ConfigHandle<Value = unknown> {
  constructor(
    private readonly configs: LiveConfigs,
    readonly key: string,
  ) {}

  /**
   * The current value. Read it on each use instead of storing it. Throws `no-config` if there is neither a config nor a
   * default.
   */
  get value(): Frozen<Value> {
    return this.configs.get(this.key) as Frozen<Value>;
  }

  /** Whether `value` is the candidate of a rollout. */
  get isCandidate(): boolean {
    return this.configs.isCandidate(this.key);
  }

  /** Checks each candidate before it is used; see `LiveConfigs.validate`. Returns a function that removes the check. */
  validate(validator: (value: Frozen<Value>) => unknown): () => void {
    return this.configs.validate(this.key, validator as (value: unknown) => unknown);
  }

  /** Rejects the candidate, which halts its rollout. Returns false if there is none. */
  reject(reason: string): boolean {
    return this.configs.reject(this.key, reason);
  }

  /** Counts the result of a job for the rollouts of all configs; see `LiveConfigs.record`. */
  record(name: string, ok: boolean): void {
    this.configs.record(name, ok);
  }

  /** Calls the listener after each change. Returns a function that removes the listener. */
  onChange(listener: (change: ConfigChange<Frozen<Value>>) => unknown): () => void {
    return this.configs.on(this.key, listener as (change: ConfigChange) => unknown);
  }
}

/** Returns the injection token of a handle, so that tests can override it. */
export const configToken = (key: string): string => `config-guardian:${key}`;

/** Injects the `ConfigHandle` of a key that is registered with `ConfigGuardianModule.forFeature`. */
export const InjectConfig = (key: string): ParameterDecorator & PropertyDecorator => Inject(configToken(key));
