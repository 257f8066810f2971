import type { AgentValues } from '../agent-values';
import type { Answer } from './answer';
import { etagOf } from './answer';
import type { HeldConfig } from './held-configs';
import { allConfigs, hasValues, requireConfig } from './held-configs';

/** The content of a config. */
export function configAnswer(values: AgentValues, key: string): Answer {
  const { text } = requireConfig(values, key);
  return { etag: etagOf([text]), body: text };
}

/** An object with the content of each config by its key. */
export function configsAnswer(values: AgentValues): Answer {
  const configs = allConfigs(values);
  return { etag: etagOf(configs.flatMap(({ key, text }) => [key, text])), body: membersOf(configs) };
}

function* membersOf(configs: readonly HeldConfig[]): Generator<string> {
  let before = '{';
  for (const { key, text } of configs) {
    yield `${before}${JSON.stringify(key)}:${text}`;
    before = ',';
  }
  yield before === '{' ? '{}' : '}';
}

/** Whether there are values, where they are from, and how old they may be. Status 200 or 503, for probes. */
export function healthAnswer(values: AgentValues): Answer {
  const { index, ageMs, unavailable } = values.status;
  const source = unavailable ? 'partial' : values.status.source;
  // The age of defaults is infinite, for which JSON has null.
  const body = JSON.stringify({ source, index, ageMs: Math.round(ageMs), unavailable });
  return { status: hasValues(values) && !unavailable ? 200 : 503, body };
}
