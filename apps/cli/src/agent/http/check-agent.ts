import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { abortCommand } from '../../terminal/command-error';
import { parseListenAddress } from './listen-address';

const timeoutMs = 5_000;

/** Returns the health response of the agent at `listen`. Fails the command if the agent is not healthy. */
export async function checkAgent(listen: string): Promise<string> {
  const { status, body } = await fetchHealth(listen);
  if (status === 200) return body;
  if (status === 503 && body.includes('"unavailable"'))
    return abortCommand('failed', `The agent at ${listen} has configs that the cluster cannot serve: ${body}`);
  return abortCommand(
    'failed',
    status === 503
      ? `The agent at ${listen} has not loaded its configs yet.`
      : `The server at ${listen} is not an agent.`,
  );
}

async function fetchHealth(listen: string): Promise<{ readonly status: number | undefined; readonly body: string }> {
  const address = parseListenAddress(listen, true);
  const target = 'path' in address ? { socketPath: address.path } : address;
  const healthRequest = request({ ...target, path: '/health', agent: false, signal: AbortSignal.timeout(timeoutMs) });
  try {
    const [response] = (await once(healthRequest.end(), 'response')) as [IncomingMessage];
    return { status: response.statusCode, body: await text(response) };
  } catch (error) {
    const { name, message } = error as Error;
    const reason = name === 'AbortError' ? `no response within ${timeoutMs / 1_000} s` : message;
    return abortCommand('failed', `Cannot reach an agent at ${listen}: ${reason}.`);
  }
}
