import { handleJobs } from '../../../common/threads/thread-messages';
import type { DiffJob } from './diff-text';
import { runDiffJob } from './diff-text';

const encoder = new TextEncoder();

/** Encode in the worker, so that the main thread only has to forward the bytes. */
handleJobs((job: DiffJob) => encoder.encode(runDiffJob(job)));
