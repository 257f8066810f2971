import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { superuser } from '../../../apps/server/src/storage/database/embedded-postgres/postgres-cluster';
import { queryOnce } from './postgres-directory';

/** The embedded PostgreSQL of a node in another process, located through its files as an operator would. */
export class EmbeddedServer {
  constructor(private readonly dataDir: string) {}

  /** The PID of the running or most recent postmaster. */
  get processId(): number {
    return Number(this.#readPidFileLine(0));
  }

  get url(): string {
    const [port, socket] = [this.#readPidFileLine(3), this.#readPidFileLine(4)];
    return `postgresql://${superuser}@/${superuser}?host=${encodeURIComponent(socket)}&port=${port}`;
  }

  query(text: string): Promise<Record<string, unknown>[]> {
    return queryOnce(this.url, text);
  }

  /** The backend PIDs of the node's own connections. */
  async backends(): Promise<readonly number[]> {
    const rows = await this.query(
      `SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend' AND application_name LIKE 'config-guardian%' ORDER BY pid`,
    );
    return rows.map(({ pid }) => Number(pid));
  }

  #readPidFileLine(number: number): string {
    const file = join(this.dataDir, 'postgres', 'cluster', 'postmaster.pid');
    return readFileSync(file, 'utf8').split('\n')[number] ?? '';
  }
}
