import { handleJobs } from '../../common/threads/thread-messages';
import { permanentContentOf } from './permanent-content';

handleJobs(permanentContentOf);
