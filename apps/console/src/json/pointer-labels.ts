import { unescapeToken } from '@config-guardian/values';

export interface ChangeLocation {
  readonly pointer: string;
  /** Which segments of the pointer are array indexes. */
  readonly positions?: readonly number[] | undefined;
}

/** The end of a pointer into a reference or a template, which means nothing to users. */
export const referenceSuffix = /\/\$(secret|template)$/;

/** Formats `/pool/max` as `pool › max`. */
export const formatPointer = (pointer: string): string => formatChangePath({ pointer });

/** Formats `/rules/16/share` as `rules › entry 17 › share`, because forms number list entries from 1. */
export const formatChangePath = ({ pointer, positions = [] }: ChangeLocation): string =>
  pointer
    .split('/')
    .slice(1)
    .map((segment, position) =>
      positions.includes(position) ? `entry ${Number(segment) + 1}` : unescapeToken(segment),
    )
    .join(' › ') || 'the whole value';
