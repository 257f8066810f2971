import { hash } from 'node:crypto';

/** 12 hex digits, so two fingerprints collide with a probability of 1 in 2^48. */
export const markLength = 12;

/** Returns a short, stable hash of the text. */
export const markOf = (text: string): string => hash('sha256', text, 'hex').slice(0, markLength);

/**
 * Identifies a project without revealing its ID. It is embedded in the project's API keys, and clients store it with
 * their cached values.
 */
export const projectMark = (projectId: string): string => markOf(`project ${projectId}`);
