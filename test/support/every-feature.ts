export { createRegistry } from '../../apps/server/src/features';
