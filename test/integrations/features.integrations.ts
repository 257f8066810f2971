import { filesIn, runTogether } from '../support/run-together';

/** These folders run in their own groups. */
const others = /^apps\/server\/src\/(consensus|database)\//;

runTogether(filesIn(['apps/server/src'], '.integration.spec.ts').filter((name) => !others.test(name)));
