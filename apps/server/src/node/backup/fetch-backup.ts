import { createReadStream } from 'node:fs';
import { access, open, rename, rm, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { TableDefinition } from '../../storage/consensus/state/table-definition';
import { verifyBackup } from './unpack-backup';
import type { UnpackedBackup } from './unpack-backup';

interface Login {
  readonly email: string;
  readonly password: string;
  /** The source of the password, for the error message if the login fails. */
  readonly from: string;
}

export interface BackupRequest {
  readonly url: string;
  readonly credentials: Login | { readonly token: string };
  /** If set, a node that cannot provide a current backup is asked for a stale one, and this is called with the reason. */
  readonly onStale?: (reason: string) => void;
  readonly file: string;
  /** Whether an existing file may be overwritten. */
  readonly overwrite: boolean;
  readonly tables: readonly TableDefinition<object, string>[];
}

/** The backup could not be downloaded or written. */
export class BackupFailed extends Error {
  override readonly name = 'BackupFailed';

  constructor(
    message: string,
    readonly status?: number,
  ) {
    super(message);
  }
}

/** Streams a backup into a temporary file, and renames it only once it is complete, verified and synced to disk. */
export async function fetchBackup(request: BackupRequest): Promise<UnpackedBackup & { readonly bytes: number }> {
  const file = resolve(request.file);
  const partialFile = `${file}.part`;
  await validateOutputPath(request, file);
  const body = await openBackup(request);
  try {
    await saveToFile(body, partialFile);
    const verifiedBackup = await verifyBackup(createReadStream(partialFile), request.tables);
    const { size: bytes } = await stat(partialFile);
    await rename(partialFile, file);
    const directory = await open(dirname(file), 'r');
    await directory.sync().finally(() => directory.close());
    return { ...verifiedBackup, bytes };
  } catch (error) {
    await rm(partialFile, { force: true });
    throw error;
  }
}

/** Validates the output path before any request is made. */
async function validateOutputPath({ file: requestedPath, overwrite }: BackupRequest, file: string): Promise<void> {
  const folder = dirname(file);
  if (!(await isDirectory(folder)))
    throw new BackupFailed(`Cannot write ${requestedPath}: the directory ${folder} does not exist.`);
  if (await isDirectory(file)) throw new BackupFailed(`${requestedPath} is a directory. Specify a file name.`);
  if (!overwrite && (await exists(file)))
    throw new BackupFailed(`${requestedPath} already exists. Choose another name, or use --force to overwrite it.`);
}

async function openBackup({ url, credentials, onStale }: BackupRequest): Promise<ReadableStream<Uint8Array>> {
  const token = 'token' in credentials ? credentials.token : await logIn(url, credentials);
  const init = { headers: { Authorization: `Bearer ${token}` } };
  const { body } = await send(url, '/v1/cluster/backup', init).catch(async (error: unknown) => {
    if (!onStale || !(error instanceof BackupFailed) || error.status !== 503) throw error;
    const response = await send(url, '/v1/cluster/backup?consistency=local', init);
    onStale(error.message);
    return response;
  });
  if (!body) throw new BackupFailed('The node returned an empty response.');
  return body;
}

async function logIn(url: string, { email, password, from }: Login): Promise<string> {
  const init = {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ email, password }),
  };
  const response = await send(url, '/v1/auth/login', init).catch((error: unknown) => {
    if (!(error instanceof BackupFailed) || error.status !== 401) throw error;
    throw new BackupFailed(
      `${error.message} Tried to log in as ${email} (ADMIN_EMAIL) with the password from ${from}. Check that the ` +
        'password is current.',
      error.status,
    );
  });
  return ((await response.json()) as { readonly accessToken: string }).accessToken;
}

async function send(url: string, path: string, init: RequestInit): Promise<Response> {
  let response: Response;
  try {
    // Following a redirect could send the credentials to another host.
    response = await fetch(new URL(path, url), { ...init, redirect: 'error' });
  } catch (error) {
    const { cause } = error as Error;
    if (url.startsWith('https:') && cause instanceof Error && /wrong version number|packet length/.test(cause.message))
      throw new BackupFailed(`The node at ${url} does not support HTTPS. Use ${url.replace('https:', 'http:')}.`);
    throw new BackupFailed(
      `The node at ${url} cannot be reached: ${cause instanceof Error ? cause.message : String(error)}`,
    );
  }
  if (response.ok) return response;
  const { code, detail } = (await response.json().catch(() => ({}))) as { code?: string; detail?: string };
  throw new BackupFailed(
    `The node returned ${response.status} ${code ?? ''} for ${path}: ${detail ?? ''}`,
    response.status,
  );
}

async function saveToFile(body: ReadableStream<Uint8Array>, path: string): Promise<void> {
  const file = await open(path, 'w', 0o600);
  try {
    for await (const chunk of body) await file.appendFile(chunk);
    await file.sync();
  } catch (error) {
    const { cause } = error as Error;
    throw new BackupFailed(`The backup was interrupted: ${cause instanceof Error ? cause.message : String(error)}`);
  } finally {
    await file.close();
  }
}

const exists = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );

const isDirectory = (path: string): Promise<boolean> =>
  stat(path).then(
    (stats) => stats.isDirectory(),
    () => false,
  );
