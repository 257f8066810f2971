import { handleJobs } from '../../common/threads/thread-messages';
import { handleYamlRequest } from './yaml-messages';

handleJobs(handleYamlRequest);
