let lastIndex: string | undefined;
let hasMoved = false;

/** Every response counts, so that a change is also noticed if it overtakes a slow response. */
export function recordLogIndex(index: string): void {
  if (lastIndex !== undefined && index !== lastIndex) hasMoved = true;
  lastIndex = index;
}

/** Whether the server's state has changed since the previous call. */
export function takeIndexChange(): boolean {
  const result = hasMoved;
  hasMoved = false;
  return result;
}
