import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import type { Command } from 'commander';
import { parseStored } from '@config-guardian/values';
import { readInput } from '../../files/input-file';
import { abortCommand } from '../../terminal/command-error';
import { inputLimits } from '../../terminal/input-limit';
import { type Context, defineCommand, withContext } from '../shared/command';

type Options = Readonly<Partial<Record<'method' | 'input', string>>>;

export const apiCommand = (): Command =>
  defineCommand('api', 'Send one request to the HTTP API with your login, and print the response', [
    'cg api /v1/cluster/leader/transfer -X POST',
    'cg api /v1/cluster/restore --input backup.gz',
  ])
    .argument('<path>', 'Path and query. A node lists its routes at /docs')
    .option('-X, --method <method>', 'HTTP method; defaults to GET, or to POST with --input')
    .option('--input <file>', 'Request body, either JSON or a backup; - reads standard input')
    .action(withContext(callApi));

async function callApi({ api, out }: Context, path: string, { method, input }: Options): Promise<void> {
  // Any other text could extend the server's host name, and send the token elsewhere.
  if (!path.startsWith('/v1/')) abortCommand('failed', 'The path must start with /v1/, for example /v1/cluster.');
  const body = input === undefined ? undefined : await readInput(input, inputLimits.requestBody);
  const isGzip = body?.[0] === 0x1f && body[1] === 0x8b;
  const headers = { Accept: '*/*', ...(isGzip && { 'Content-Type': 'application/gzip' }) };
  const response = await api.open({ method: method ?? (body ? 'POST' : 'GET'), path, headers, body });
  const type = response.headers['content-type'] ?? '';
  if (type === 'application/gzip' && process.stdout.isTTY === true) {
    response.destroy();
    abortCommand('failed', 'The response is binary. Redirect it to a file with > FILE.');
  }
  if (type.startsWith('application/json')) out.value(parseStored(await text(response)));
  else if (process.stdout.isTTY === true) out.print((await text(response)).split('\n'));
  else await pipeline(response, process.stdout, { end: false });
}
