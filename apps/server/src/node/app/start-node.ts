import { once } from 'node:events';
import type { Server } from 'node:http';
import { type AddressInfo, createServer } from 'node:net';
import { join, resolve } from 'node:path';
import { DirectoryInUse, lockDirectory, LogMismatch } from '@config-guardian/raft-node';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { stat } from 'node:fs/promises';
import { enforceConnectionLimits, connectionLimitsOf } from '../../common/http/server/connection-limits';
import { OpenRequests } from '../../common/http/server/open-requests';
import { setServerTimeouts } from '../../common/http/server/server-limits';
import { containsNode } from '../../common/node-directory';
import { printText } from '../../common/print';
import { settingDefinitions, type Settings } from '../../common/settings/settings';
import { InvalidSettingError } from '../../common/settings/setting';
import { requireValidPeerCertificate } from '../../common/tls/certificates';
import { ConsensusNode } from '../../storage/consensus/consensus-node';
import { createApp } from './create-app';
import { generateMissingKey } from '../../storage/encryption/node-keys';
import { ReadWorkers } from '../../delivery/read/workers/read-workers';
import { stopNode } from './stop-node';
import type { StopSignals } from './stop-signals';
import { LoginHint } from '../../access/users/login-hint';

const invalidHostCodes: ReadonlySet<string> = new Set([
  'EADDRNOTAVAIL',
  'EAFNOSUPPORT',
  'EAI_AGAIN',
  'EINVAL',
  'ENOTFOUND',
]);

/** Browsers refuse to open an address that stands for all interfaces. */
const loopbackByWildcard: ReadonlyMap<string, string> = new Map([
  ['0.0.0.0', '127.0.0.1'],
  ['::', '::1'],
]);

/** Starts the node and its HTTP server, and arranges a graceful shutdown on a stop signal. */
export async function startNode(settings: Settings, signals: StopSignals): Promise<void> {
  await requireValidPeerCertificate(settings);
  await requireFreeAddress(settings);
  const isNew = !containsNode(settings.dataDir);
  const newKeyPath = generateMissingKey(settings);
  if (newKeyPath !== undefined) announceKey(newKeyPath);
  const app = await createApp({ settings, onFatal: exitOnFatalError });
  const server: Server = app.getHttpServer();
  const requests = OpenRequests.of(server);
  signals.onStop((signal) => stopNode(app, requests, signal));
  setServerTimeouts(server, settings.keepAliveMs);
  // Read workers enforce their own connection limits.
  if (settings.readWorkers === 0) enforceConnectionLimits(server, connectionLimitsOf(settings));
  let port = settings.port;
  try {
    if (!signals.stopping) await app.init();
    if (!signals.stopping) port = await listen(app, settings);
    // The node already responds during startup, to report what it is waiting for.
    await app.get(ConsensusNode).started;
  } catch (error) {
    // If the node is being stopped, a startup error is just a consequence of that.
    if (!signals.stopping) throw error;
  }
  if (signals.stopping) return;
  const { consensus, dataDir } = settings;
  if (consensus !== 'database') watchLogDirectory(resolve(dataDir, 'log'), exitImmediately);
  const loginHint = await app.get(LoginHint, { strict: false }).text();
  if (!signals.stopping) printBanner(settings, port, loginHint, isNew);
}

/** Checks the port before starting the database, so that a mistake is reported immediately and changes nothing. */
async function requireFreeAddress({ port, host, dataDir }: Settings): Promise<void> {
  const probe = createServer();
  try {
    await once(probe.listen(port, host), 'listening');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') await requireNotRunning(dataDir);
    throw explainListenError(error, port, host);
  }
  await new Promise((resolve) => probe.close(resolve));
}

/** Reports that this node is already running, which is more helpful than "port in use". */
async function requireNotRunning(dataDir: string): Promise<void> {
  if (!containsNode(dataDir)) return;
  try {
    const unlock = await lockDirectory(join(dataDir, 'log'));
    unlock();
  } catch (error) {
    if (!(error instanceof DirectoryInUse)) throw error;
    const processSuffix = error.pid === undefined ? '' : ` (process ${error.pid})`;
    throw new Error(`this node is already running${processSuffix}, with its data in ${resolve(dataDir)}.`, {
      cause: error,
    });
  }
}

/** Returns the port, which the system chooses if PORT is 0. */
async function listen(app: NestExpressApplication, { port, host, readWorkers }: Settings): Promise<number> {
  const server: Server = app.getHttpServer();
  try {
    if (readWorkers > 0) return await app.get(ReadWorkers, { strict: false }).listen(server);
    await app.listen(port, host);
    return (server.address() as AddressInfo).port;
  } catch (error) {
    await app.close();
    throw explainListenError(error, port, host);
  }
}

function explainListenError(error: unknown, port: number, host: string): unknown {
  const { code = '' } = error as NodeJS.ErrnoException;
  const invalidPort = (expected: string) => new InvalidSettingError('PORT', JSON.stringify(String(port)), expected);
  if (code === 'EADDRINUSE') {
    const defaultNote = String(port) === settingDefinitions.port.fallback ? `${port} is the default; ` : '';
    const suggestedPort = port === 9000 ? 9001 : 9000;
    return invalidPort(`a free port on ${host} (${defaultNote}try PORT=${suggestedPort})`);
  }
  if (code === 'EACCES') return invalidPort('a port that this user is allowed to listen on');
  return invalidHostCodes.has(code)
    ? new InvalidSettingError('HOST', JSON.stringify(host), 'an address of this machine')
    : error;
}

/**
 * Reports a newly generated encryption key. It is printed before startup continues, because the key is announced only
 * once and a later failure must not hide that notice.
 */
function announceKey(path: string): void {
  const advice = 'Back up this file: backups do not contain it, and their secrets cannot be decrypted without it.';
  printText(process.stdout, `Created the encryption key for secrets in ${path}\n${advice}\n`);
}

function printBanner(settings: Settings, port: number, login: string, isNew: boolean): void {
  const { tlsCert, dataDir, consensus } = settings;
  const host = loopbackByWildcard.get(settings.host) ?? settings.host;
  const url = `${tlsCert === null ? 'http' : 'https'}://${host.includes(':') ? `[${host}]` : host}:${port}`;
  const data =
    consensus === 'database' ? 'the database in DATABASE_URL' : `${resolve(dataDir)}${isNew ? ' (new)' : ''}`;
  printText(
    process.stdout,
    `\nConfig Guardian  ${url}\nAPI docs         ${url}/docs\nData in          ${data}\nLog in as        ${login}\n\n`,
  );
}

/**
 * The disk or the state can no longer be trusted, so exit without flushing. Recovery starts from what is known to be
 * durable.
 */
function exitOnFatalError(error: Error): void {
  // Some settings can be judged only once the node knows the cluster's state.
  if (error instanceof InvalidSettingError) {
    printText(process.stderr, `${error.message}\n`);
    process.exit(2);
  }
  // For a log mismatch, the message says what to do and the stack would not help.
  exitImmediately(error instanceof LogMismatch ? error.message : (error.stack ?? error.message));
}

function exitImmediately(err: string): never {
  printText(process.stderr, `${JSON.stringify({ level: 60, time: Date.now(), msg: 'the node must stop', err })}\n`);
  process.exit(1);
}

const checkIntervalMs = 1_000;

/**
 * Calls back if the log directory is removed while the node runs, because Linux would let the node keep writing to the
 * deleted files. A restore moves the directory briefly, so it must be missing in two consecutive checks.
 */
function watchLogDirectory(directory: string, onRemoved: (message: string) => void): void {
  let wasMissing = false;
  const checkDirectory = async (): Promise<void> => {
    const isMissing = await stat(directory).then(
      () => false,
      ({ code }: NodeJS.ErrnoException) => code === 'ENOENT',
    );
    if (isMissing && wasMissing) {
      clearInterval(timer);
      onRemoved(
        `${directory} was removed while the node was running. Exiting, because new writes would be lost. If the ` +
          'directory was moved, move it back. Otherwise replace this node, or restore a backup if it is the only ' +
          'node.',
      );
    }
    wasMissing = isMissing;
  };
  const timer = setInterval(() => void checkDirectory(), checkIntervalMs);
  timer.unref();
}
