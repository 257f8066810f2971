import { runGroup } from '../support/runner/run-group';

runGroup(__filename);
