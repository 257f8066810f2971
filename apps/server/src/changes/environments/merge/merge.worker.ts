import { handleJobs } from '../../../common/threads/thread-messages';
import { mergeToReply } from './merge-reply';

handleJobs(mergeToReply);
