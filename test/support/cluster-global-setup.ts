import setUpBuiltServer from './e2e-global-setup';
import setUpPostgres from './jest-global-setup';

/** If `CLUSTER_SERVER` names another build, there is nothing to build. */
export default async function setUp(): Promise<void> {
  await (process.env.CLUSTER_SERVER === undefined ? setUpBuiltServer() : setUpPostgres());
}
