import { eventually } from '../support/common/eventually';
import type { Namespace, ReadLines } from './namespace';
import { settings, timeoutSeconds } from './settings';

interface Target {
  readonly service: string;
  readonly path: string;
  readonly apiKey?: string;
}

interface Outcome {
  readonly index: number;
  readonly sentAt: string;
  /** Absent if no response arrived. The body then holds the error. */
  readonly status?: number;
  readonly body: string;
}

/** The rate of shop/send.go. */
const requestsPerSecond = 10;

/** A pod that sends requests without retries until its namespace is deleted. */
export class Load {
  readonly #outcomes: Outcome[] = [];
  /** The index of the first request that counts. */
  #firstIndex = 0;

  private constructor(private readonly readLines: ReadLines) {}

  /** Resolves once a request has succeeded, because kube-proxy needs a moment to route a new Service. */
  static async start(namespace: Namespace, { service, path, apiKey = '' }: Target): Promise<Load> {
    // The Service's name would cost a DNS lookup for each request.
    const output = '--output=jsonpath={.spec.clusterIP}:{.spec.ports[0].port}';
    const address = await namespace.kubectl('get', 'service', service, output);
    await namespace.create(describePod(`http://${address}${path}`, apiKey));
    await namespace.waitFor('pod/load', 'condition=Ready');
    const load = new Load(namespace.follow('logs', 'load', '--follow'));
    const first = await eventually((seen) => seen(load.outcomes).find(({ status }) => status === 200));
    load.#firstIndex = first.index;
    return load;
  }

  get outcomes(): readonly Outcome[] {
    for (const line of this.readLines().slice(this.#outcomes.length)) this.#outcomes.push(JSON.parse(line) as Outcome);
    return this.#outcomes.filter(({ index }) => index >= this.#firstIndex);
  }

  /** Forgets the requests that have ended so far. */
  reset(): void {
    this.#firstIndex = this.#nextIndex();
  }

  /** Waits for as many further requests as this time has at the full rate. A starved pod needs longer. */
  async continueFor(seconds: number): Promise<void> {
    const count = this.outcomes.length + seconds * requestsPerSecond;
    await eventually(`${count} requests have ended`, () => this.outcomes.length >= count, timeoutSeconds * 1_000);
  }

  /** Checks all requests so far. A request that hangs is reported only at its timeout, so this waits for it. */
  async expectNoFailure(minCount: number): Promise<void> {
    const endIndex = this.#nextIndex();
    const count = endIndex - this.#firstIndex;
    const outcomes = await eventually(`all ${count} requests have ended`, () => {
      const ended = this.outcomes.filter(({ index }) => index < endIndex);
      return ended.length === count && ended;
    });
    const failures = outcomes.filter(({ status }) => status !== 200);
    process.stderr.write(`${failures.length} of ${count} requests failed: ${expect.getState().currentTestName}\n`);
    for (const failure of failures.slice(0, 5)) process.stderr.write(`${JSON.stringify(failure)}\n`);
    expect(failures.length).toBe(0);
    expect(count).toBeGreaterThanOrEqual(minCount);
  }

  #nextIndex(): number {
    return Math.max(this.#firstIndex, ...this.outcomes.map(({ index }) => index + 1));
  }
}

function describePod(url: string, apiKey: string): object {
  const container = {
    name: 'load',
    image: settings.shopImage,
    args: ['--send-to', url],
    env: [{ name: 'API_KEY', value: apiKey }],
    resources: { requests: { cpu: '100m', memory: '64Mi' }, limits: { memory: '256Mi' } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'load', labels: { app: 'load' } },
    spec: {
      restartPolicy: 'Never',
      securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
      containers: [container],
    },
  };
}
