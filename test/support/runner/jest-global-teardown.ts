import { releaseTestServer } from '../postgres/postgres-server';

export default async function tearDown(): Promise<void> {
  await releaseTestServer();
}
