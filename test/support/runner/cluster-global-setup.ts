import setUpBuiltServer from './e2e-global-setup';
import setUpPostgres from './jest-global-setup';

/** Builds the server and starts PostgreSQL. Skips the build if `CLUSTER_SERVER` points to an existing one. */
export default async function setUp(): Promise<void> {
  await (process.env.CLUSTER_SERVER === undefined ? setUpBuiltServer() : setUpPostgres());
}
