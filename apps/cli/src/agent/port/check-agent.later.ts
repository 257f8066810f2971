import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { stop } from '../../command-line/stopped';
import { listenAddressFrom } from './listen-address';

const patienceMs = 5_000;

/** Returns the health response of the agent at `listen`. Fails the command if the agent is not healthy. */
export async function checkAgent(listen: string): Promise<string> {
  const { status, body } = await ask(listen);
  if (status === 200) return body;
  if (status === 503 && body.includes('"unavailable"'))
    return stop('failed', `The agent at ${listen} has configs that the cluster cannot serve: ${body}`);
  return stop(
    'failed',
    status === 503
      ? `The agent at ${listen} has not loaded its configs yet.`
      : `The server at ${listen} is not an agent.`,
  );
}

async function ask(listen: string): Promise<{ readonly status: number | undefined; readonly body: string }> {
  const address = listenAddressFrom(listen, true);
  const place = 'path' in address ? { socketPath: address.path } : address;
  const asking = request({ ...place, path: '/health', agent: false, signal: AbortSignal.timeout(patienceMs) });
  try {
    const [answer] = (await once(asking.end(), 'response')) as [IncomingMessage];
    return { status: answer.statusCode, body: await text(answer) };
  } catch (error) {
    const { name, message } = error as Error;
    const why = name === 'AbortError' ? `no response within ${patienceMs / 1_000} s` : message;
    return stop('failed', `Cannot reach an agent at ${listen}: ${why}.`);
  }
}
