import type { IncomingMessage } from 'node:http';
import { type JsonValue, jsonText, parseStored, valueAt } from '@config-guardian/values';
import type { AgentValues } from '../agent-values';
import type { FlagContext } from './flag-replies';
import { type OpenPort, type PortSettings, openListener, readBody } from './listener';
import { ParsedConfigs } from './parsed-configs';
import { type Reply, sendReply } from './reply';
import { RequestError } from './request-error';
import { errorReply, findRoute } from './routes';

const maxConnections = 1_000;
const maxBodyBytes = 262_144;
const maxFlagWarnings = 1_000;

interface PortListeners {
  readonly onSpringRead?: () => void;
  readonly warn?: (message: string) => void;
}

/** Serves the configs over HTTP to local programs. */
export function openPort(
  settings: PortSettings,
  values: AgentValues,
  { onSpringRead, warn }: PortListeners = {},
): Promise<OpenPort> {
  const warnedFlags = new Set<string>();
  const onMalformed = (flag: string): void => {
    if (warnedFlags.has(flag) || warnedFlags.size >= maxFlagWarnings) return;
    warnedFlags.add(flag);
    warn?.(`The flag ${JSON.stringify(flag)} is malformed, so it is off. Check it with cg flag check.`);
  };
  const flagContext = { onMalformed, parsedConfigs: new ParsedConfigs(values) };
  return openListener(settings, {
    maxConnections,
    respond: async (request, response) => {
      if (request.url?.startsWith('/spring/')) onSpringRead?.();
      await sendReply(request, response, await replyTo(request, values, flagContext));
    },
    errorReply: ({ url = '' }, error) => errorReply(url.split('?')[0] ?? '', error),
  });
}

async function replyTo(
  request: IncomingMessage,
  values: AgentValues,
  flagContext: Omit<FlagContext, 'targetingKey'>,
): Promise<Reply> {
  const [path = '', query] = (request.url ?? '').split('?');
  const { method, handle } = findRoute(path);
  if ((request.method === 'HEAD' ? 'GET' : request.method) !== method) rejectMethod(method);
  if (method === 'GET') return handle(values, new URLSearchParams(query), request.headers.accept);
  return handle(values, { ...flagContext, targetingKey: targetingKeyOf(await readJson(request)) });
}

function rejectMethod(method: 'GET' | 'POST'): never {
  const allowed = method === 'GET' ? 'GET, HEAD' : method;
  throw new RequestError(405, 'method-not-allowed', `This path only allows ${allowed}.`, { Allow: allowed });
}

function targetingKeyOf(body: JsonValue): string | undefined {
  const key = valueAt(body, ['context', 'targetingKey']) ?? '';
  if (typeof key === 'string') return key;
  // Providers in dynamic languages pass a numeric ID on as it is. A float may have lost digits.
  const text = jsonText(key);
  return /^-?\d+$/.test(text) ? text : undefined;
}

/** Returns null for an empty body. Numbers keep their digits, because `JSON.parse` would round a 64-bit ID. */
async function readJson(request: IncomingMessage): Promise<JsonValue> {
  const body = await readBody(request, maxBodyBytes);
  // Respond with 400 rather than 413, because OpenFeature providers only show the error message for status 400.
  if (!body) throw new RequestError(400, 'payload-too-large', `The context is larger than ${maxBodyBytes} bytes.`);
  if (body.length === 0) return null;
  try {
    return parseStored(body.toString());
  } catch (error) {
    throw new RequestError(400, 'malformed-json', `The request body is not valid JSON: ${(error as Error).message}`);
  }
}
