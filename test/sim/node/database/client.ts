import type { DataSource } from 'typeorm';
import type { Backend, DisconnectOutcome, Listener, Reply, PendingQuery } from './backend';
import type { SimulatedServer } from './server';

/** The process that owns the connection. */
export interface ProcessState {
  readonly hasExited: boolean;
}

type ErrorListener = (error: Error) => void;

/** A fake of the subset of the driver's client that a node's database sessions use. */
class SimulatedClient implements Listener {
  private backend: Backend | undefined;
  private readonly errorListeners: ErrorListener[] = [];
  private pending = new Set<PendingQuery>();
  private isEnded = false;

  constructor(
    private readonly server: SimulatedServer,
    private readonly nodeProcess: ProcessState,
    private readonly application: string,
  ) {}

  on(event: 'error' | 'end', listener: ErrorListener): void {
    if (event === 'error') this.errorListeners.push(listener);
  }

  connect(): Promise<void> {
    const { context, random } = this.server.options;
    return new Promise((resolve, reject) => {
      context.time.later(random.below(4), () => {
        if (this.nodeProcess.hasExited) return;
        if (this.server.isDown) return reject(unreachable(random.happens(0.5)));
        this.backend = this.server.accept(this.application, this);
        if (this.isEnded) this.backend.cut('rolled back', terminated());
        resolve();
      });
    });
  }

  query(text: string, values: readonly unknown[] = []): Promise<Reply> {
    return new Promise((resolve, reject) => {
      const { backend } = this;
      if (!backend?.isConnected) return reject(new Error('Client was closed and is not queryable'));
      const query: PendingQuery = {
        text,
        values,
        resolve: (reply) => (this.pending.delete(query), resolve(reply)),
        reject: (error) => (this.pending.delete(query), reject(error)),
      };
      this.pending.add(query);
      backend.send(query);
    });
  }

  end(): Promise<void> {
    this.isEnded = true;
    if (this.backend?.isConnected) this.backend.cut(pickDisconnectOutcome(this.server), terminated());
    return Promise.resolve();
  }

  lost(error: Error): void {
    const { pending } = this;
    this.pending = new Set();
    for (const query of pending) query.reject(error);
    if (!this.isEnded && !this.nodeProcess.hasExited) for (const listener of this.errorListeners) listener(error);
  }
}

const terminated = (): Error => new Error('Connection terminated');

function unreachable(isStarting: boolean): Error {
  return isStarting
    ? Object.assign(new Error('the database system is starting up'), { code: '57P03' })
    : Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' });
}

/** Picks what the server does with a connection that drops in the middle of its work. */
export function pickDisconnectOutcome({ options: { random } }: SimulatedServer): DisconnectOutcome {
  return random.pick(['rolled back', 'lingers', 'finished'])!;
}

/** The data source for one run of the process: real table metadata with connections to the simulated server. */
export function createSimulatedDataSource(
  layouts: DataSource,
  server: SimulatedServer,
  nodeProcess: ProcessState,
): DataSource {
  const Client = class {
    constructor({ application_name: application }: { readonly application_name: string }) {
      return new SimulatedClient(server, nodeProcess, application);
    }
  };
  const driver = Object.create(layouts.driver, { master: { value: { options: {}, Client } } }) as object;
  return Object.create(layouts, { driver: { value: driver } }) as DataSource;
}
