export { openDatabaseLog, prepareDatabaseLog } from './open-database-log';
export { LogHeadMoved, replaceDatabaseLog } from './replace-log';
export type { DatabaseLog } from './database-log';
export type { DatabaseLogOptions, DatabaseLogLimits, DatabaseLogTiming, ReplicaIdentity } from './options';
