import { runGroup } from '../support/runner/run-group';

// React's development checks would take a third of the time in forms with many fields.
process.env['NODE_ENV'] = 'production';
runGroup(__filename);
