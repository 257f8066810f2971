/** For each open dialog, whether closing it now would hide the result of a request, or a credential. */
export const dialogLocks = new Set<() => boolean>();

export const isAnyDialogLocked = (): boolean => [...dialogLocks].some((isLocked) => isLocked());
