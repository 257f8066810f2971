import { connect } from 'node:http2';
import { join } from 'node:path';
import { documentedUrl } from '../../support/docs/documented-session';
import { freePort } from '../../support/common/free-port';
import { tryGet } from '../../support/processes/program';
import type { WorkResult } from '../../support/processes/traffic';
import { RunningService } from '../sdks/running-service';
import type { Service } from './services';

export interface InstanceOptions {
  readonly parent: string;
  readonly nodeUrl: string;
  readonly apiKey: string;
}

const cg = join(process.cwd(), 'dist', 'apps', 'cli', 'cg.js');
const startTimeoutMs = 10 * 60_000;
/** A service that fails 40% of its requests passes this many in a row about once in five million tries. */
const requiredResponses = 30;

/** Starts an agent and its service, under steady traffic. */
export async function startInstance(
  service: Service,
  { parent, nodeUrl, apiKey }: InstanceOptions,
): Promise<RunningService> {
  const port = await freePort();
  const commands = service.script
    .replace(/\b3000\b/g, String(port))
    .replace(/\b8016\b/g, String(await freePort()))
    .replace(documentedUrl, nodeUrl);
  // The shell becomes the agent, so that an interrupted test leaves no process behind.
  const script = `cg() { exec '${process.execPath}' '${cg}' "$@"; }\necho "$API_KEY" > api.key\n${commands}`;
  const env = { BUILD: await service.build(), API_KEY: apiKey, CG_AGENT_INSTANCE: `pod-${port}` };
  const call = service.protocol === 'grpc' ? tryGrpcCall : tryGet;
  const work = (): Promise<string | undefined> => call(`http://127.0.0.1:${port}`);
  return RunningService.start({ script, work }, { parent, env, port, workIntervalMs: 250 });
}

/** Waits for an unbroken run of new responses with this text, most of which are fast. */
export function untilServesQuickly(instance: RunningService, text: string, maxDurationMs: number): Promise<void> {
  const areExpected = (results: readonly WorkResult[]): boolean =>
    results.every(({ body }) => body?.includes(text)) &&
    results.filter(({ durationMs }) => durationMs < maxDurationMs).length > requiredResponses / 2;
  return instance.untilResults(`it serves ${text}`, requiredResponses, areExpected, startTimeoutMs);
}

/** The agent exits when its service crashes. Only the last change may cause that, so no supervisor hides other crashes. */
export async function restartIfCrashed({ program }: RunningService): Promise<void> {
  if (!program.current.output.includes(' exited with code ')) return;
  await program.current.exited;
  program.start();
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
