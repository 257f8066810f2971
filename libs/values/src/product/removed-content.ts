/** Completes "the version was …" for each reason why its content can be gone. */
export const removalLabels = { pruned: 'pruned by the retention policy', erased: 'erased' } as const;

export type RemovalReason = keyof typeof removalLabels;
