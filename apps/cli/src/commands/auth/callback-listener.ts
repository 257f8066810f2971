import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { finished } from 'node:stream/promises';
import { abortCommand } from '../../terminal/command-error';

/**
 * Exchanges the one-time code from the callback's `answer` parameter for a session. Returns undefined if the code
 * belongs to another login attempt.
 */
type ExchangeCode<Login> = (callbackCode: string) => Promise<Login | undefined>;

/** Listens on loopback for the browser's login callback until `signal` is aborted. */
export async function listenForCallback<Login>(
  exchange: ExchangeCode<Login>,
  signal: AbortSignal,
): Promise<{ readonly port: number; readonly login: Promise<Login> }> {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  signal.addEventListener('abort', () => {
    server.close();
    // Browsers open speculative connections and keep them alive.
    server.closeAllConnections();
  });
  const login = new Promise<Login>((resolve, reject) => {
    server.on('request', (request, response) => {
      handleCallback(request, response, exchange).then((result) => result && resolve(result), reject);
    });
  });
  return { port: (server.address() as AddressInfo).port, login };
}

async function handleCallback<Login>(
  { method, url = '' }: IncomingMessage,
  response: ServerResponse,
  exchange: ExchangeCode<Login>,
): Promise<Login | undefined> {
  const [path, query] = url.split('?');
  const params = new URLSearchParams(method === 'GET' && path === '/' ? query : '');
  if (params.has('refused')) {
    await sendPage(response, 200, 'Login was denied. You can close this tab.');
    abortCommand('failed', 'Login was denied in the browser.');
  }
  const callbackCode = params.get('answer');
  if (callbackCode === null) return void (await sendPage(response, 404, 'Not found.'));
  try {
    const login = await exchange(callbackCode);
    if (login) await sendPage(response, 200, 'You are logged in. You can close this tab.');
    else
      await sendPage(
        response,
        403,
        'This login attempt has expired or belongs to another terminal. Return to your terminal.',
      );
    return login;
  } catch (error) {
    await sendPage(response, 502, 'Login failed. See your terminal for details.');
    throw error;
  }
}

async function sendPage(response: ServerResponse, status: number, text: string): Promise<void> {
  response.writeHead(status, {
    'Content-Type': 'text/html; charset=utf-8',
    'Cache-Control': 'no-store',
    Connection: 'close',
  });
  response.end(`<!doctype html>
<html lang="en">
<meta name="viewport" content="width=device-width">
<title>Config Guardian</title>
<style>
  :root { color-scheme: light dark; font: 1.25rem system-ui, sans-serif }
  body { display: grid; place-items: center; min-height: 90vh; margin: 1rem }
</style>
<p>${text}</p>
`);
  // Ignore errors: the tab may already be closed.
  await finished(response).catch(() => undefined);
}
