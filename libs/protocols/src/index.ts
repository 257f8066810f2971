export type { ConfigSet } from './config-set';
export { parseProfileDocumentKey, profileDocumentKey, resourceKey } from './spring/config-keys';
export { effectiveProperties, springEnvironment } from './spring/environment';
export type { SpringEnvironment, SpringPropertySource, SpringQuery } from './spring/environment';
export { flattenProperties } from './spring/flatten';
export type { SpringProperties } from './spring/flatten';
