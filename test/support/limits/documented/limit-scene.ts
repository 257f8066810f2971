import { randomUUID } from 'node:crypto';
import { cpuTime } from '../../../bench/cpu-time';
import type { CommandLine } from '../../cli/command-line';
import { acceptingRisks } from '../../http/accepted-risks';
import type { RawRequest, RawResponse } from '../raw-client';
import type { SmallHeapNode } from '../small-heap-node';

/** A refusal takes far less. A busy machine slows down the clock, but adds little CPU time. */
const maxRefusalCpuSeconds = 5;
const maxCgCpuSeconds = 10;
const maxCgHeapMb = 128;
const concurrentWrites = 10;

export interface Project {
  readonly id: string;
  readonly apiKey: string;
  /** `/v1/projects/ID` */
  readonly path: string;
}

export const times = <Item>(count: number, create: (n: number) => Item): Item[] =>
  Array.from({ length: count }, (_, n) => create(n));

export const fieldsOf = <Value>(count: number, create: (n: number) => Value): Record<string, Value> =>
  Object.fromEntries(times(count, (n) => [`f${n}`, create(n)]));

export const text = (length: number): string => 'x'.repeat(length);

export const tooManyItems = (limit: number): string => `no more than ${limit} elements`;

export const tomorrow = (): string => new Date(Date.now() + 86_400_000).toISOString();

const requestOf =
  (method: string) =>
  (path: string, body: object = {}): RawRequest => ({ method, path, body: JSON.stringify(body) });

export const post = requestOf('POST');
export const put = requestOf('PUT');
export const get = (path: string): RawRequest => ({ method: 'GET', path });

/** A write that may be risky, such as one of a long list. */
export const risky = (path: string): string => `${path}?accept=${acceptingRisks.accept}`;

/** Creates a project on the node. */
export async function createProject({ client }: SmallHeapNode): Promise<Project> {
  const { id, apiKey } = await client.ok<Project>('POST', '/v1/projects', { name: randomUUID() });
  return { id, apiKey, path: `/v1/projects/${id}` };
}

/** The fixture of one case: a node, an empty project, a schema that accepts everything, and `cg`. */
export class LimitScene {
  constructor(
    readonly node: SmallHeapNode,
    readonly project: Project,
    readonly schema: { readonly id: string; readonly name: string },
    readonly commandLine: CommandLine,
    /** A webhook receiver on this machine. */
    readonly receiverUrl: string,
  ) {}

  async accepts<Body = { readonly id: string }>(request: RawRequest): Promise<Body> {
    const { status, text: body } = await this.node.client.sendUntilServed(request);
    if (status >= 300) throw new Error(`${request.method} ${request.path}: ${status} ${body.slice(0, 1_000)}`);
    return JSON.parse(body || '{}') as Body;
  }

  /** Expects a refusal whose body contains `reason`, within the cap on CPU time. */
  async refuses(request: RawRequest, status: number, reason: string, maxCpuSeconds?: number): Promise<void> {
    const response = await this.sendCapped(request, maxCpuSeconds);
    expect({ status: response.status, body: response.text.slice(0, 1_000) }).toEqual({
      status,
      body: expect.stringContaining(reason),
    });
  }

  async sendCapped(request: RawRequest, maxCpuSeconds = maxRefusalCpuSeconds): Promise<RawResponse> {
    const before = cpuTime(this.node.pid).own;
    const response = await this.node.client.send(request);
    const cpuSeconds = (cpuTime(this.node.pid).own - before) / 1e6;
    expect(cpuSeconds).not.toBeGreaterThan(maxCpuSeconds);
    return response;
  }

  /** Expects that a request of this size succeeds, and that one more unit is refused. */
  async allowsSize(limit: number, create: (size: number) => RawRequest, status: number, reason: string): Promise<void> {
    await this.refuses(create(limit + 1), status, reason);
    await this.accepts(create(limit));
  }

  /** Expects that this many requests succeed, and that the next one is refused. */
  async allowsCount(limit: number, create: (n: number) => RawRequest, status: number, reason: string): Promise<void> {
    await this.acceptsAll(times(limit, create));
    await this.refuses(create(limit), status, reason);
  }

  async acceptsAll<Body = { readonly id: string }>(requests: readonly RawRequest[]): Promise<readonly Body[]> {
    const bodies: Body[] = [];
    for (let start = 0; start < requests.length; start += concurrentWrites) {
      const batch = requests.slice(start, start + concurrentWrites);
      bodies.push(...(await Promise.all(batch.map((request) => this.accepts<Body>(request)))));
    }
    return bodies;
  }

  /** Runs a shell command, and expects `cg` to fail with this reason. Exceeding a cap would kill it instead. */
  async cgRefuses(command: string, reason: string, exitCode = 1): Promise<void> {
    const script = `set +o pipefail; ulimit -t ${maxCgCpuSeconds}; ${command}`;
    const { code, err } = await this.commandLine.bash(script, { NODE_OPTIONS: `--max-old-space-size=${maxCgHeapMb}` });
    expect({ command, code, lines: err.trim().split('\n') }).toEqual({
      command,
      code: exitCode,
      lines: expect.arrayContaining([expect.stringContaining(reason)]),
    });
    expect(err).not.toMatch(/^\s+at /m);
  }

  createConfig(key: string, content: unknown, project = this.project): RawRequest {
    return post(risky(`${project.path}/configs`), { key, schemaId: this.schema.id, content });
  }

  /** An item of a changeset or change request that creates a config. */
  createItem(key: string, content: unknown = 1, project = this.project): object {
    return { projectId: project.id, key, operation: 'create', schemaId: this.schema.id, content };
  }

  createSchema(content: unknown): RawRequest {
    return post('/v1/schemas', { name: randomUUID(), content });
  }

  createProjects(count: number): Promise<readonly Project[]> {
    return Promise.all(times(count, () => createProject(this.node)));
  }

  createUsers(count: number): Promise<readonly { readonly id: string; readonly email: string }[]> {
    return this.acceptsAll(times(count, () => post('/v1/users', { email: `${randomUUID()}@example.com`, password })));
  }
}

export const password = 'correct horse battery';
