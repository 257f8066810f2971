export { openDatabaseLog } from './open-database-log';
export { LogHeadMoved, replaceDatabaseLog } from './replace-log';
export type { DatabaseLog } from './database-log';
