import { jsonText, shorten } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { stop } from '../../command-line/stopped';

/** What somebody gave for an option, and where. */
export interface GivenOption {
  readonly value: JsonValue;
  /** For messages: `--mode`, `CG_AGENT_MODE` or `agent.yaml:7: mode`. */
  readonly place: string;
}

export type GivenOptions = Readonly<Record<string, GivenOption>>;

/** Says what was wrong, where, and what is accepted. */
export function refuse({ place, value }: GivenOption, accepted: string): never {
  const shown = jsonText(value);
  return stop('failed', `${place} takes ${accepted}, not ${shorten(shown, 101)}.`);
}
