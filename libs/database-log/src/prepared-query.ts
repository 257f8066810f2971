import { type Connection, Query } from 'pg';

/** A statement that is prepared once per connection. */
export interface Statement {
  readonly name: string;
  readonly text: string;
}

/** Column values as text, exactly as the server sends them. */
export type Row = readonly (string | null)[];

/** `Connection` methods that the driver uses internally but omits from its types. */
interface ConnectionInternals {
  readonly stream: { cork(): void; uncork(): void };
  parse(query: { readonly name: string; readonly text: string; readonly types: readonly number[] }): void;
  bind(config: { readonly statement: string; readonly values: readonly (string | Buffer | null)[] }): void;
  execute(config: null): void;
  sync(): void;
}

/**
 * A minimal query that skips the `pg` driver features that this library does not need: column descriptions, type
 * parsing and events. On a busy replica those features account for half the cost of a query.
 */
export class PreparedQuery extends Query {
  readonly #rows: Row[] = [];

  constructor(
    private readonly statement: Statement,
    private readonly parameters: readonly (string | number | Buffer | null)[],
    private readonly needsParse: boolean,
    private readonly settle: { resolve(rows: readonly Row[]): void; reject(error: Error): void },
  ) {
    super(statement);
  }

  override readonly submit = (connection: Connection): void => {
    const wire = connection as unknown as ConnectionInternals;
    const { name } = this.statement;
    wire.stream.cork();
    try {
      if (this.needsParse) wire.parse({ ...this.statement, types: [] });
      const values = this.parameters.map((value) => (typeof value === 'number' ? String(value) : value));
      wire.bind({ statement: name, values });
      wire.execute(null);
      wire.sync();
    } finally {
      wire.stream.uncork();
    }
  };

  handleDataRow({ fields }: { readonly fields: Row }): void {
    this.#rows.push(fields);
  }

  handleCommandComplete(): void {
    // Wait for ReadyForQuery instead, because the commit happens between the two messages.
  }

  handleReadyForQuery(): void {
    this.settle.resolve(this.#rows);
  }

  handleError(error: Error): void {
    this.settle.reject(error);
  }
}
