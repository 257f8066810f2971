// One node of the local cluster: a separate process with its own data, database and ports.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

// ANSI colour codes for the node name that prefixes each line of output.
const colours = [36, 33, 35, 32, 34, 31];
const levels = { 10: 'trace', 20: 'debug', 30: 'info', 40: 'warn', 50: 'error', 60: 'fatal' };
const isColoured = process.stdout.isTTY && !process.env.NO_COLOR;
const colourize = (code, text) => (isColoured ? `\x1b[${code}m${text}\x1b[0m` : text);

function formatNodeLabel(number) {
  return colourize(colours[(number - 1) % colours.length], `node-${number} |`);
}

/** Formats a JSON log line as plain text. Other lines are returned unchanged. */
function formatLine(line) {
  let entry;
  try {
    entry = JSON.parse(line);
  } catch {
    return line;
  }
  if (typeof entry?.msg !== 'string') return line;
  const { level, msg, req, res, responseTime, err } = entry;
  const request = req ? ` ${req.method} ${req.path} ${res?.status} in ${responseTime} ms` : '';
  const reason = err ? ` ${typeof err === 'string' ? err : (err.message ?? JSON.stringify(err))}` : '';
  const text = `${levels[level] ?? level} ${msg}${request}${reason}`;
  return level >= 40 ? colourize(level >= 50 ? 31 : 33, text) : text;
}

/** Calls back with each complete line of the stream. */
function forEachLine(stream, onLine) {
  let rest = '';
  stream.setEncoding('utf8').on('data', (text) => {
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) if (line !== '') onLine(line);
  });
}

/** Per-node variables, which must not be inherited from the shell. */
const nodeVariables = ['NODE_ID', 'PORT', 'HOST', 'DATA_DIR', 'DATABASE_URL', 'CLUSTER_PEERS', 'CLUSTER_JOIN'];
const clusterVariables = ['CONSENSUS', 'RAFT_LISTEN', 'RAFT_ADVERTISE', 'API_ADVERTISE', 'CLUSTER_SECRET'];

/** Each node's startup banner is suppressed, because the cluster prints one for all. */
const banner = /^(Config Guardian|API docs|Data in|Log in as) {2}/;

const apiPort = (number) => 8080 + number;

export class LocalNode {
  #child;

  /** `topology` holds the settings that all nodes share, for either Raft members or shared-database replicas. */
  constructor(number, entry, topology) {
    this.number = number;
    this.url = `http://127.0.0.1:${apiPort(number)}`;
    this.dataDir = join(topology.directory, `node-${number}`);
    this.entry = entry;
    this.topology = topology;
  }

  get isRunning() {
    return this.#child !== undefined && this.#child.exitCode === null && this.#child.signalCode === null;
  }

  start() {
    if (this.isRunning) return this.log('already running');
    mkdirSync(this.dataDir, { recursive: true });
    const child = spawn(process.execPath, [this.entry], {
      env: this.#environment(),
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#child = child;
    this.log(`starting at ${this.url} (process ${child.pid})`);
    for (const stream of [child.stdout, child.stderr])
      forEachLine(stream, (line) => banner.test(line) || this.log(formatLine(line)));
    child.once('exit', (code, signal) => this.log(`exited (${signal ?? `exit code ${code}`})`));
  }

  /** Resolves when the process has exited. */
  async end(signal) {
    if (!this.isRunning) return this.log('not running');
    const exited = once(this.#child, 'exit');
    this.#child.kill(signal);
    await exited;
  }

  /** Returns a one-line status. */
  async status() {
    if (!this.isRunning) return 'not running';
    try {
      const response = await fetch(`${this.url}/ready`, { signal: AbortSignal.timeout(2_000) });
      const { status, checks } = await response.json();
      return `${status === 'ok' ? 'ready' : 'not ready'}: ${checks.raft.detail}`;
    } catch {
      return 'running, but not responding yet';
    }
  }

  log(text) {
    console.log(`${formatNodeLabel(this.number)} ${text}`);
  }

  #environment() {
    const inherited = Object.entries(process.env).filter(
      ([name]) =>
        ![...nodeVariables, ...clusterVariables].some((reserved) => name === reserved || name === `${reserved}_FILE`),
    );
    return {
      ...Object.fromEntries(inherited),
      NODE_ID: `node-${this.number}`,
      PORT: String(apiPort(this.number)),
      DATA_DIR: this.dataDir,
      ...this.topology.variablesOf(this.number),
    };
  }
}
