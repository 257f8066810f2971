export type { ConfigSet } from './config-set';
