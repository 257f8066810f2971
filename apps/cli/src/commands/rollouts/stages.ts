// The text forms of stages and checks. Each `format` function returns what its `parse` function accepts.
import { InvalidArgumentError } from 'commander';
import { parseDuration } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';

export type Stage = ApiSchemas['StageDto'];
export type Check = ApiSchemas['PrometheusCheckDto'];

const unitSeconds: Readonly<Record<string, number>> = { h: 3_600, m: 60, s: 1 };

/** Parses `10%/10m,100%/1h`. The server checks the order and the limits. */
export const parseStages = (text: string): readonly Stage[] =>
  text.split(',').map((stage) => {
    const [, percent, duration = ''] = /^(\d{1,3})%\/(.*)$/.exec(stage.trim()) ?? [];
    const durationMs = parseDuration(duration);
    if (durationMs === undefined)
      throw new InvalidArgumentError('Expected PERCENT/DURATION for each stage, such as 10%/30s,50%/10m,100%/1h.');
    return { percent: Number(percent), seconds: durationMs / 1_000 };
  });

export function formatSeconds(seconds: number): string {
  const [unit, size] = Object.entries(unitSeconds).find(([, length]) => seconds % length === 0) ?? ['s', 1];
  return `${seconds / size}${unit}`;
}

export const formatStages = (stages: readonly Stage[]): string =>
  stages.map(({ percent, seconds }) => `${percent}%/${formatSeconds(seconds)}`).join();

const number = String.raw`[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?`;
// The name ends at a colon and a space, because the names of recording rules contain colons.
const checkPattern = new RegExp(String.raw`^(.+?):\s+(?:(${number})\s*<=\s*)?(\S.*?)\s*([<>])=\s*(${number})$`, 's');

/** Parses `NAME: QUERY <= MAX`, `NAME: QUERY >= MIN` or `NAME: MIN <= QUERY <= MAX`. */
export function parseCheck(text: string): Check {
  const [, name, min, query = '', comparison, bound] = checkPattern.exec(text.trim()) ?? [];
  if (
    name === undefined ||
    (min !== undefined && comparison === '>') ||
    !Number.isFinite(Number(bound) + Number(min ?? 0))
  )
    throw new InvalidArgumentError(
      "Expected 'NAME: QUERY <= MAX', 'NAME: QUERY >= MIN' or 'NAME: MIN <= QUERY <= MAX'.",
    );
  if (comparison === '>') return { name, query, min: Number(bound) };
  return { name, query, max: Number(bound), ...(min !== undefined && { min: Number(min) }) };
}

export const formatCheck = ({ name, query, min, max }: Check): string =>
  max === undefined
    ? `${name}: ${query} >= ${min}`
    : `${name}: ${min === undefined ? '' : `${min} <= `}${query} <= ${max}`;
