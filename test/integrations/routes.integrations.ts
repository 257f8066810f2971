import { join } from 'node:path';
import { runSuites } from '../support/one-node';

/**
 * Route suites for features that have few other tests. The node runs in this process so that they count toward
 * coverage, which would be too slow for all end-to-end tests.
 */
runSuites(join(__dirname, 'routes'));
