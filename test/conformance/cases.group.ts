import { runGroup } from '../support/runner/run-group';
import { setUpSdk } from './scenario';

setUpSdk();
runGroup(__filename);
