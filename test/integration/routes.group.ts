import { runOnSharedNode } from '../support/shared-node';

/**
 * Route suites for features that have few other tests. The node runs in this process so that they count toward
 * coverage, which would be too slow for all end-to-end tests.
 */
runOnSharedNode(__filename);
