import { connect, type Socket } from 'node:net';

export interface RawResponse {
  readonly status: number;
  readonly head: string;
  readonly body: string;
}

/**
 * Sends raw bytes, for requests that no client library would send. Resolves with everything that the server sent before
 * closing the connection.
 */
export async function sendRaw(url: string, ...parts: readonly (string | Uint8Array)[]): Promise<RawResponse> {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname);
  for (const part of parts) socket.write(part);
  return readResponse(socket);
}

export async function readResponse(socket: Socket): Promise<RawResponse> {
  const text = await readUntilClosed(socket);
  const end = text.indexOf('\r\n\r\n');
  const head = text.slice(0, end);
  return { status: Number(/^HTTP\/1\.1 (\d{3})/.exec(head)?.[1]), head, body: text.slice(end + 4) };
}

function readUntilClosed(socket: Socket): Promise<string> {
  const chunks: Buffer[] = [];
  let failure: Error | undefined;
  return new Promise((resolve, reject) => {
    socket.on('data', (chunk: Buffer) => chunks.push(chunk));
    socket.once('error', (error) => (failure = error));
    // If the server responds before the request is fully sent, a connection reset may follow the response.
    socket.once('close', () =>
      failure && chunks.length === 0 ? reject(failure) : resolve(Buffer.concat(chunks).toString('utf8')),
    );
  });
}
