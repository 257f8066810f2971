import { hostname } from 'node:os';

export const machineName = (): string => hostname().slice(0, 200).toWellFormed() || 'unnamed machine';

/** Names this machine in the user's list of sessions. Servers before 0.10.0 would reject a new field in the body. */
export const machineHeader = (): Record<string, string> => ({ 'X-Machine-Name': encodeURIComponent(machineName()) });
