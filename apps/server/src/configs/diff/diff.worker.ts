import { handleJobs } from '../../common/threads/thread-messages';
import type { DiffRequest } from './diff-text';
import { diffTexts } from './diff-text';

const encoder = new TextEncoder();

/** Encode in the worker, so that the main thread only has to forward the bytes. */
handleJobs((request: DiffRequest) => encoder.encode(diffTexts(request)));
