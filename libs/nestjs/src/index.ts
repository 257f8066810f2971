/** Live configs for NestJS applications. */
export { ConfigGuardianModule } from './config-guardian.module';
export type { AsyncConnectOptions } from './config-guardian.module';
export { ConfigGuardianHealth } from './config-guardian.health';
export type { ConfigsHealth } from './config-guardian.health';
export { ConfigHandle, configToken, InjectConfig } from './config-handle';
