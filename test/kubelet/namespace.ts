import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { createInterface } from 'node:readline';
import { waitForExit } from '../support/cli/command-line';
import { settings, timeoutSeconds } from './settings';

/** Returns the lines that a command has printed so far, and throws if the command has ended. */
export type ReadLines = () => readonly string[];

/** A new namespace that is as strict as a company's: it has the restricted Pod Security Standard, and a quota. */
export class Namespace {
  readonly name = `cg-test-${randomBytes(4).toString('hex')}`;
  readonly #followers: ChildProcess[] = [];

  static async create(): Promise<Namespace> {
    const namespace = new Namespace();
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    // A quota rejects every pod with a container that does not declare these resources.
    const hard = { 'requests.cpu': '16', 'requests.memory': '32Gi', 'limits.memory': '32Gi' };
    await namespace.create(
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace.name, labels } },
      { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'quota' }, spec: { hard } },
    );
    return namespace;
  }

  kubectl(...args: readonly string[]): Promise<string> {
    return this.#run('kubectl', args);
  }

  helm(...args: readonly string[]): Promise<string> {
    return this.#run('helm', [...args, `--timeout=${timeoutSeconds}s`]);
  }

  async create(...items: readonly object[]): Promise<void> {
    await this.#run('kubectl', ['create', '--filename=-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  }

  async waitFor(object: string, condition: string): Promise<void> {
    await this.kubectl('wait', object, `--for=${condition}`, `--timeout=${timeoutSeconds}s`);
  }

  /** Runs a kubectl command that does not end, such as `logs --follow`, until the namespace is deleted. */
  follow(...args: readonly string[]): ReadLines {
    const child = this.#spawn('kubectl', args);
    const lines: string[] = [];
    let errors = '';
    let hasEnded = false;
    createInterface(child.stdout).on('line', (line) => lines.push(line));
    child.stderr.on('data', (text: Buffer) => (errors += text.toString()));
    child.on('close', () => (hasEnded = true));
    this.#followers.push(child);
    return () => {
      if (hasEnded) throw new Error(`kubectl ${args.join(' ')} ended early: ${errors}`);
      return lines;
    };
  }

  /** Runs `test`. If it fails, prints the evidence that the deletion of the namespace would destroy. */
  async explainFailureOf<Result>(test: () => Promise<Result>): Promise<Result> {
    try {
      return await test();
    } catch (error) {
      process.stderr.write(`${String(error)}\n`);
      const logOptions = ['--all-containers', '--prefix', '--timestamps', '--ignore-errors', '--tail=80'];
      const commands = [
        ['get', 'pods'],
        ['events', '--types=Warning'],
        ['logs', '--selector=app!=load', ...logOptions],
      ];
      for (const args of commands) process.stderr.write(await this.kubectl(...args).catch(String));
      throw error;
    }
  }

  async delete(): Promise<void> {
    for (const child of this.#followers) child.kill();
    await this.kubectl('delete', 'namespace', this.name, `--timeout=${timeoutSeconds}s`);
  }

  async #run(program: string, args: readonly string[], input = ''): Promise<string> {
    const child = this.#spawn(program, args);
    child.stdin.end(input);
    const { code, out, err } = await waitForExit(child);
    if (code !== 0) throw new Error(`${program} ${args.join(' ')} exited with ${code}:\n${out}${err}`);
    return out;
  }

  /** The flag makes a missing file an error, whereas the variable would fall back to a default server. */
  #spawn(program: string, args: readonly string[]) {
    const target = [`--kubeconfig=${settings.kubeconfig}`, `--namespace=${this.name}`];
    return spawn(program, [...target, ...args], { env: process.env });
  }
}
