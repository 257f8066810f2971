import { type Clock, systemClock } from './common/clock';
import { LiveConfigs } from './live-configs';
import { LiveValues } from './values/live-values';
import { type AnyConfigs, toJsonText } from './options/options';
import type { ReceivedConfig } from './values/received-config';
import { Outcomes } from './signals/outcomes';
import { Trials } from './rollouts/trials';

/** A frozen clock, so that test values never become stale, even with fake timers. */
const frozenClock: Clock = { ...systemClock, now: () => 0 };

/** Configs whose values a test can set. Everything else behaves as it does with a real cluster. */
export class SettableConfigs<Configs extends object = AnyConfigs> extends LiveConfigs<Configs> {
  readonly #liveValues: LiveValues;
  readonly #versions = new Map<string, number>();

  constructor(initial: Partial<Configs>) {
    const warn = (message: string): void => process.emitWarning(message);
    const values = new LiveValues(frozenClock, new Map(), warn);
    super(values, {
      trials: new Trials(values, warn),
      outcomes: new Outcomes(warn),
      confirm: () => Promise.resolve(),
      reportApplied: () => undefined,
      reportFailed: () => undefined,
      close: () => Promise.resolve(),
    });
    this.#liveValues = values;
    values.initialize({ index: 1, configs: this.#toReceived(initial), ageMs: 0, project: '' });
  }

  /**
   * Changes one config, or several atomically. Listeners are called before this returns. `undefined` deletes a config.
   */
  set<K extends keyof Configs & string>(key: K, value: Configs[K] | undefined): void;
  set(values: Partial<Configs>): void;
  set(keyOrValues: string | Partial<Configs>, value?: unknown): void {
    const changed = typeof keyOrValues === 'string' ? { [keyOrValues]: value } : keyOrValues;
    this.#liveValues.applyChange(this.#liveValues.index + 1, this.#toReceived(changed));
    this.#liveValues.markCurrent(0);
  }

  #toReceived(values: object): readonly ReceivedConfig[] {
    return Object.entries(values).map(([key, value]) => {
      const version = (this.#versions.get(key) ?? 0) + 1;
      this.#versions.set(key, version);
      return { key, version, text: value === undefined ? null : toJsonText(key, value) };
    });
  }
}

/** Creates configs for a test, without connecting to a node. */
export const fromValues = <Configs extends object = AnyConfigs>(
  values: Partial<Configs> = {},
): SettableConfigs<Configs> => new SettableConfigs(values);
