import type { AgentValues } from '../agent-values';
import type { Answer } from './answer';
import { etagOf } from './answer';
import type { HeldConfig } from './held-configs';
import { allConfigs, hasValues, requireConfig } from './held-configs';

/** Responds with the content of one config. */
export function configAnswer(values: AgentValues, key: string): Answer {
  const { text } = requireConfig(values, key);
  return { etag: etagOf([text]), body: text };
}

/** Responds with an object that maps each key to its content. */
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

/** Reports the source and age of the values. The status code is 200 or 503, for health probes. */
export function healthAnswer(values: AgentValues): Answer {
  const { index, ageMs, unavailable } = values.status;
  const source = unavailable ? 'partial' : values.status.source;
  // The age of defaults is Infinity, which JSON serializes as null.
  const body = JSON.stringify({ source, index, ageMs: Math.round(ageMs), unavailable });
  return { status: hasValues(values) && !unavailable ? 200 : 503, body };
}
