import { mkdtempSync, writeFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { join } from 'node:path';
import { documentedUrl } from '../../support/docs/documented-session';
import { freePort } from '../../support/common/free-port';
import { Program, tryGet } from '../tools/program';
import type { Service } from './services';

export interface InstanceOptions {
  readonly parent: string;
  readonly nodeUrl: string;
  readonly apiKey: string;
}

const cg = join(process.cwd(), 'dist', 'apps', 'cli', 'cg.js');
const startTimeoutMs = 10 * 60_000;
const requestIntervalMs = 250;
/** A service that fails 40% of its requests passes this many in a row about once in five million tries. */
const requiredResponses = 30;

/** An agent and its service, under steady traffic. */
export class ServiceInstance {
  #responses: { readonly body: string | undefined; readonly durationMs: number }[] = [];
  #agent: Program;
  readonly #traffic: NodeJS.Timeout;

  private constructor(
    private readonly launch: () => Program,
    call: () => Promise<string | undefined>,
  ) {
    this.#agent = launch();
    this.#traffic = setInterval(() => {
      const startedAt = performance.now();
      void call().then((body) => this.#responses.push({ body, durationMs: performance.now() - startedAt }));
    }, requestIntervalMs);
  }

  static async start(service: Service, { parent, nodeUrl, apiKey }: InstanceOptions): Promise<ServiceInstance> {
    const build = await service.build();
    const port = String(await freePort());
    const cwd = mkdtempSync(join(parent, 'instance-'));
    writeFileSync(join(cwd, 'api.key'), apiKey);
    const script = service.script
      .replace(/\b3000\b/g, port)
      .replace(/\b8016\b/g, String(await freePort()))
      .replace(documentedUrl, nodeUrl);
    // The shell becomes the agent, so that an interrupted test leaves no process behind.
    const command = `cg() { exec '${process.execPath}' '${cg}' "$@"; }\n${script}`;
    const env = { BUILD: build, CG_AGENT_INSTANCE: `pod-${port}`, HOME: cwd, TMPDIR: cwd };
    const call = service.protocol === 'grpc' ? tryGrpcCall : tryGet;
    return new ServiceInstance(
      () => new Program('bash', ['-c', command], { cwd, env }),
      () => call(`http://127.0.0.1:${port}`),
    );
  }

  /** Waits for an unbroken run of new responses with this text, most of which are fast. */
  async untilServes(text: string, maxDurationMs: number): Promise<void> {
    this.#responses = [];
    await this.#agent.until(
      `it serves ${text}`,
      () => {
        const good = this.#responses.slice(-requiredResponses).filter(({ body }) => body?.includes(text));
        const fast = good.filter(({ durationMs }) => durationMs < maxDurationMs);
        return good.length === requiredResponses && fast.length > requiredResponses / 2;
      },
      startTimeoutMs,
    );
  }

  /** The agent exits when its service crashes. This starts it again, as a supervisor would. */
  async restartIfCrashed(): Promise<void> {
    if (!this.#agent.output.includes(' exited with code ')) return;
    await this.#agent.exited;
    this.#agent = this.launch();
  }

  async stop(): Promise<void> {
    clearInterval(this.#traffic);
    await this.#agent.stop('SIGTERM');
  }
}

/** Returns the encoded response, which a failed call does not have. */
async function tryGrpcCall(url: string): Promise<string | undefined> {
  const emptyMessage = Buffer.alloc(5);
  const session = connect(url).on('error', () => undefined);
  const headers = {
    ':method': 'POST',
    ':path': '/grpc.testing.TestService/UnaryCall',
    'content-type': 'application/grpc',
  };
  try {
    const chunks = await session.request(headers).end(emptyMessage).toArray();
    return chunks.join('');
  } catch {
    return undefined;
  } finally {
    session.close();
  }
}
