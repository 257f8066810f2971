import { createReadStream } from 'node:fs';
import { access, open, rename, rm, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { describeProxyResponse, isNodeProblem } from '@config-guardian/values';
import { InvalidBackupError } from './backup-format';
import { type KnownTables, type UnpackedBackup, verifyBackup } from './unpack-backup';

interface Login {
  readonly email: string;
  readonly password: string;
  /** The source of the password, for the error message if the login fails. */
  readonly from: string;
}

export interface BackupRequest {
  /** The nodes to try, in order. */
  readonly urls: readonly string[];
  readonly credentials: Login | { readonly token: string };
  /** Whether to ask for a stale backup if no node can provide a current one. */
  readonly allowStale: boolean;
  readonly file: string;
  /** Whether an existing file may be overwritten. */
  readonly overwrite: boolean;
  readonly registry: KnownTables;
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

type SavedBackup = UnpackedBackup & { readonly bytes: number };

interface Attempt {
  readonly url: string;
  readonly isStale: boolean;
}

/** Saves a backup from the first node that provides one. `failures` describes the attempts before that. */
export async function fetchBackup(
  request: BackupRequest,
): Promise<SavedBackup & Attempt & { readonly failures: readonly string[] }> {
  const file = resolve(request.file);
  await validateOutputPath(request, file);
  const attempts = request.urls.map((url): Attempt => ({ url, isStale: false }));
  const failures: string[] = [];
  // The loop also visits the stale attempts that it appends.
  for (const attempt of attempts) {
    try {
      const body = await openBackup(attempt, request.credentials);
      return { ...(await saveVerified(body, file, request.registry)), ...attempt, failures };
    } catch (error) {
      if (!(error instanceof BackupFailed || error instanceof InvalidBackupError)) throw error;
      failures.push(error.message.includes(attempt.url) ? error.message : `${attempt.url}: ${error.message}`);
      const status = error instanceof BackupFailed ? error.status : undefined;
      // Repeating a wrong password on every node would use up the user's login attempts.
      if (status === 401 && 'password' in request.credentials) break;
      // Stale attempts go last, because a later node may still provide a current backup.
      if (status === 503 && request.allowStale && !attempt.isStale) attempts.push({ ...attempt, isStale: true });
    }
  }
  throw new BackupFailed(failures.join('\n'));
}

/** Streams a backup into a temporary file, and renames it only once it is complete, verified and synced to disk. */
async function saveVerified(
  body: ReadableStream<Uint8Array>,
  file: string,
  registry: KnownTables,
): Promise<SavedBackup> {
  const partialFile = `${file}.part`;
  try {
    await saveToFile(body, partialFile);
    const verifiedBackup = await verifyBackup(createReadStream(partialFile), registry);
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

async function openBackup(
  { url, isStale }: Attempt,
  credentials: BackupRequest['credentials'],
): Promise<ReadableStream<Uint8Array>> {
  const token = 'token' in credentials ? credentials.token : await logIn(url, credentials);
  const init = { headers: { Authorization: `Bearer ${token}` } };
  const { body } = await send(url, `/v1/cluster/backup${isStale ? '?consistency=local' : ''}`, init);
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
  const tokens = (await response.json().catch(() => null)) as { readonly accessToken?: string } | null;
  if (tokens?.accessToken === undefined) throw new BackupFailed(describeProxyResponse(url, response.status));
  return tokens.accessToken;
}

async function send(url: string, path: string, init: RequestInit): Promise<Response> {
  let response: Response;
  try {
    // A proxy may serve the node under a path, and other applications on the rest of the host.
    const target = new URL(`.${path}`, withTrailingSlash(url));
    // Following a redirect could send the credentials to another host.
    response = await fetch(target, { ...init, redirect: 'manual' });
  } catch (error) {
    const { cause } = error as Error;
    if (url.startsWith('https:') && cause instanceof Error && /wrong version number|packet length/.test(cause.message))
      throw new BackupFailed(`The node at ${url} does not support HTTPS. Use ${url.replace('https:', 'http:')}.`);
    throw new BackupFailed(
      `The node at ${url} cannot be reached: ${cause instanceof Error ? cause.message : String(error)}`,
    );
  }
  const { ok, status, headers } = response;
  if (ok && !headers.get('Content-Type')?.startsWith('text/html')) return response;
  const problem = (await response.json().catch(() => ({}))) as { code?: string; detail?: string };
  if (isNodeProblem(problem))
    throw new BackupFailed(`The node returned ${status} ${problem.code} for ${path}: ${problem.detail}`, status);
  // A proxy's 401 says nothing about the password.
  const message = describeProxyResponse(url, status, headers.get('Location') ?? undefined);
  throw new BackupFailed(message, status === 401 ? undefined : status);
}

function withTrailingSlash(text: string): URL {
  const url = new URL(text);
  url.pathname = url.pathname.replace(/\/*$/, '/');
  return url;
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
