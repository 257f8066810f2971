/** The Node SDK: typed, live configs that remain available during outages. */
export { connect } from './connect';
export { fromValues } from './from-values';
export type { SettableConfigs } from './from-values';
export { ConfigError } from './common/config-error';
export type { ConfigErrorCode } from './common/config-error';
export type { FlagReason, FlagResult } from './common/flag-rule';
export { LiveConfigs } from './live-configs';
export type { Frozen, GetOptions, ListenOptions, Status } from './live-configs';
export type { ConfigChange } from './values/listeners';
export type { Source } from './values/live-values';
export type { AnyConfigs, ConnectOptions } from './options/options';
