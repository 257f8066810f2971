import type { AgentValues } from '../agent-values';
import { etagOf, type Reply } from './reply';
import { RequestError } from './request-error';
import { allConfigs, hasValues, requireConfig, type ServedConfig } from './served-configs';

/** Responds with the content of one config, as JSON or as the bytes of a text config. */
export function configReply(values: AgentValues, key: string, query?: URLSearchParams): Reply {
  const { text } = requireConfig(values, key);
  if (query?.get('format') !== 'text') return jsonReply(key, text);
  const content: unknown = JSON.parse(text);
  if (typeof content !== 'string' || !content.isWellFormed())
    throw new RequestError(422, 'config-not-text', `The content of ${key} is not text. Read it without format=text.`);
  return textReply(content);
}

const maxRememberedReplies = 1_000;
/** The last reply for each key, so that a config is hashed once and not for every request. */
const lastReplies = new Map<string, Reply>();

function jsonReply(key: string, text: string): Reply {
  const last = lastReplies.get(key);
  if (last?.body === text) return last;
  const reply = { etag: etagOf([text]), body: text };
  if (lastReplies.size >= maxRememberedReplies) lastReplies.clear();
  lastReplies.set(key, reply);
  return reply;
}

export const textReply = (text: string): Reply => ({
  etag: etagOf(['text', JSON.stringify(text)]),
  type: 'text/plain; charset=utf-8',
  // An editor can store HTML or a script as a text config.
  headers: { 'Content-Security-Policy': "default-src 'none'; sandbox" },
  body: text,
});

/** Responds with an object that maps each key to its content. */
export function configsReply(values: AgentValues): Reply {
  const configs = allConfigs(values);
  return { etag: etagOf(configs.flatMap(({ key, text }) => [key, text])), body: serializeConfigs(configs) };
}

function* serializeConfigs(configs: readonly ServedConfig[]): Generator<string> {
  let separator = '{';
  for (const { key, text } of configs) {
    yield `${separator}${JSON.stringify(key)}:${text}`;
    separator = ',';
  }
  yield separator === '{' ? '{}' : '}';
}

/** Reports the source and age of the values. The status code is 200 or 503, for health probes. */
export function healthReply(values: AgentValues): Reply {
  const { index, ageMs, unavailable, missing } = values.status;
  const source = unavailable ? 'partial' : values.status.source;
  // The age of defaults is Infinity, which JSON serializes as null.
  const body = JSON.stringify({ source, index, ageMs: Math.round(ageMs), unavailable, missing });
  return { status: hasValues(values) && !unavailable && !missing ? 200 : 503, body };
}
