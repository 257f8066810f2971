import { handleJobs } from '../../common/threads/thread-messages';
import { encodeReply } from './merge-reply';
import type { MergeRequest } from './merge-texts';
import { mergeTexts } from './merge-texts';

handleJobs((request: MergeRequest) => encodeReply(mergeTexts(request)));
