export { createRegistry } from '../../../apps/server/src/node/app/features';
