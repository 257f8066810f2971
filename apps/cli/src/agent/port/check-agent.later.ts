import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { stop } from '../../command-line/stopped';
import { listenAddressFrom } from './listen-address';

const patienceMs = 5_000;

/** Asks the agent that listens there whether it has values, and returns what it says. Stops if it has none. */
export async function checkAgent(listen: string): Promise<string> {
  const { status, body } = await ask(listen);
  if (status === 200) return body;
  if (status === 503 && body.includes('"unavailable"'))
    return stop('failed', `The agent at ${listen} has configs that the nodes cannot serve: ${body}`);
  return stop('failed', status === 503 ? `The agent at ${listen} has no values yet.` : `No agent is at ${listen}.`);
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
    const why = name === 'AbortError' ? `it says nothing for ${patienceMs / 1_000} s` : message;
    return stop('failed', `No agent answers at ${listen}: ${why}.`);
  }
}
