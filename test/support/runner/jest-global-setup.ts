import { useTestServer } from '../postgres/postgres-server';

/** Starts one PostgreSQL for all workers. Each suite creates its own database in it. */
export default useTestServer;
