import { handleJobs } from '../../common/threads/thread-messages';
import { runJob } from './content-jobs';
import type { ContentJob } from './content-jobs';

handleJobs((job: ContentJob) => runJob(job));
