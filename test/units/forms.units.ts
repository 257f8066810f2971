import { runGroup } from './run-group';

// Use React's production build, as browsers do. Its development checks on the many form fields would take a third of
// the time.
process.env['NODE_ENV'] = 'production';
runGroup('forms');
