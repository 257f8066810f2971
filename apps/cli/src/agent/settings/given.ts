import { jsonText, shorten } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { stop } from '../../command-line/stopped';

/** The unvalidated value of an option, and its source. */
export interface GivenOption {
  readonly value: JsonValue;
  /** For messages: `--mode`, `CG_AGENT_MODE` or `agent.yaml:7: mode`. */
  readonly place: string;
}

export type GivenOptions = Readonly<Record<string, GivenOption>>;

/** Fails with a message that names the source, the expected form and the actual value. */
export function refuse({ place, value }: GivenOption, accepted: string): never {
  const shown = jsonText(value);
  return stop('failed', `${place} must be ${accepted}, not ${shorten(shown, 101)}.`);
}
