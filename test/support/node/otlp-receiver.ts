import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { eventually, waitTimeoutMs } from '../common/eventually';

type Value = { stringValue?: string; intValue?: number | string; doubleValue?: number; boolValue?: boolean };
interface Attribute {
  readonly key: string;
  readonly value: Value;
}
interface OtlpSpan {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
  readonly kind: number;
  readonly startTimeUnixNano: string;
  readonly endTimeUnixNano: string;
  readonly attributes: readonly Attribute[];
}
export interface OtlpPoint {
  readonly attributes: readonly Attribute[];
  readonly asDouble?: number;
  readonly count?: string;
  readonly sum?: number;
  readonly bucketCounts?: readonly string[];
  readonly explicitBounds?: readonly number[];
}
interface OtlpMetric {
  readonly name: string;
  readonly gauge?: { readonly dataPoints: readonly OtlpPoint[] };
  readonly sum?: {
    readonly dataPoints: readonly OtlpPoint[];
    readonly isMonotonic: boolean;
    readonly aggregationTemporality: number;
  };
  readonly histogram?: { readonly dataPoints: readonly OtlpPoint[]; readonly aggregationTemporality: number };
}
interface OtlpBody {
  readonly resourceSpans?: readonly {
    readonly resource: { readonly attributes: readonly Attribute[] };
    readonly scopeSpans: readonly { readonly spans: readonly OtlpSpan[] }[];
  }[];
  readonly resourceMetrics?: readonly {
    readonly resource: { readonly attributes: readonly Attribute[] };
    readonly scopeMetrics: readonly { readonly metrics: readonly OtlpMetric[] }[];
  }[];
}

export interface ReceivedSpan {
  readonly node: string;
  readonly trace: string;
  readonly id: string;
  readonly parent: string | undefined;
  readonly name: string;
  readonly durationMs: number;
  readonly attributes: Readonly<Record<string, unknown>>;
}

const valuesOf = (attributes: readonly Attribute[]): Readonly<Record<string, unknown>> =>
  Object.fromEntries(attributes.map(({ key, value }) => [key, Object.values(value)[0]]));

/** A fake collector that receives OTLP/HTTP JSON. */
export class OtlpReceiver {
  readonly spans: ReceivedSpan[] = [];
  readonly metrics: OtlpMetric[][] = [];
  readonly resources: Readonly<Record<string, unknown>>[] = [];
  readonly headers: NodeJS.Dict<string | string[]>[] = [];
  /** The bodies of all requests. */
  text = '';
  status = 200;
  /** Whether responses never end. */
  isEndless = false;
  /** The bytes written to endless responses. */
  endlessBytes = 0;
  readonly #server: Server;

  private constructor() {
    this.#server = createServer((request, response) => {
      let body = '';
      request.setEncoding('utf8');
      request.on('data', (part: string) => (body += part));
      request.on('end', () => {
        this.headers.push(request.headers);
        if (this.status === 200) this.#readBody(body);
        response.writeHead(this.status, { 'Content-Type': 'application/json' });
        if (this.isEndless) this.#writeForever(response);
        else response.end('{}');
      });
    });
  }

  #writeForever(response: ServerResponse): void {
    const part = Buffer.alloc(64 * 1024, ' ');
    const writeUntilFull = (): void => {
      while (!response.destroyed) {
        this.endlessBytes += part.length;
        if (!response.write(part)) return void response.once('drain', writeUntilFull);
      }
    };
    writeUntilFull();
  }

  static async start(): Promise<OtlpReceiver> {
    const receiver = new OtlpReceiver();
    await new Promise<void>((resolve) => receiver.#server.listen(0, '127.0.0.1', resolve));
    return receiver;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Resolves with the trace's spans once all of `names` have arrived. Each is either `name` or `node name`. */
  async trace(id: string, names: readonly string[], timeoutMs = waitTimeoutMs): Promise<readonly ReceivedSpan[]> {
    const findSpans = (seen: (names: ReadonlySet<string>) => ReadonlySet<string>): false | readonly ReceivedSpan[] => {
      const spans = this.spans.filter(({ trace }) => trace === id);
      const arrived = seen(new Set(spans.flatMap(({ node, name }) => [name, `${node} ${name}`])));
      return names.every((name) => arrived.has(name)) && spans;
    };
    return eventually(`the trace has ${names.join(', ')}`, findSpans, timeoutMs);
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #readBody(body: string): void {
    this.text += body;
    const { resourceSpans = [], resourceMetrics = [] } = JSON.parse(body) as OtlpBody;
    for (const { resource, scopeSpans } of resourceSpans) {
      const attributes = valuesOf(resource.attributes);
      this.resources.push(attributes);
      const node = String(attributes['service.instance.id']);
      for (const span of scopeSpans.flatMap(({ spans }) => spans)) this.spans.push(toReceivedSpan(node, span));
    }
    for (const { resource, scopeMetrics } of resourceMetrics) {
      this.resources.push(valuesOf(resource.attributes));
      this.metrics.push(scopeMetrics.flatMap(({ metrics }) => metrics));
    }
  }
}

function toReceivedSpan(node: string, span: OtlpSpan): ReceivedSpan {
  return {
    node,
    trace: span.traceId,
    id: span.spanId,
    parent: span.parentSpanId || undefined,
    name: span.name,
    durationMs: Number(BigInt(span.endTimeUnixNano) - BigInt(span.startTimeUnixNano)) / 1e6,
    attributes: valuesOf(span.attributes),
  };
}
