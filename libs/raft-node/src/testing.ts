/** File systems for tests, imported from `@config-guardian/raft-node/testing`. Product code must not import them. */
export { SimulatedDisk } from './disk/simulated-disk';
export type { SimulatedDiskOptions } from './disk/simulated-disk';
export { StallableFileSystem } from './disk/stallable-file-system';
