import { jsonText, type JsonValue, shorten } from '@config-guardian/values';
import { abortCommand } from '../../terminal/command-error';

/** The unvalidated value of an option, and its source. */
export interface RawOption {
  readonly value: JsonValue;
  /** For messages: `--mode`, `CG_AGENT_MODE` or `agent.yaml:7: mode`. */
  readonly source: string;
}

export type RawOptions = Readonly<Record<string, RawOption>>;

/** Fails with a message that names the source, the expected form and the actual value. */
export function rejectOption({ source, value }: RawOption, expected: string): never {
  const actual = jsonText(value);
  return abortCommand('failed', `${source} must be ${expected}, not ${shorten(actual, 101)}.`);
}
