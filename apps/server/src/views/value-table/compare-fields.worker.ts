import { handleJobs } from '../../common/threads/thread-messages';
import { compareFields } from './compare-fields';

handleJobs(compareFields);
