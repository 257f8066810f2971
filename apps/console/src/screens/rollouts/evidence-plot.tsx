import { useElementSize } from '@mantine/hooks';
import { formatLevel } from '@config-guardian/values';
import type { EvidenceRow, Rollout } from '../../api/rollouts';

/** Each point has a signal's level with and without the change. A level is a share of failures, or a mean latency. */
type Series = NonNullable<EvidenceRow['series']>;
type Side = 'with' | 'without';
/** Converts seconds or a level to a pixel coordinate. */
type Scale = (value: number) => number;

interface Marker {
  readonly kind: 'stage' | 'halt' | 'recovery';
  readonly seconds: number;
  readonly label: string;
}

const height = 160;
const margin = { top: 26, right: 8, bottom: 22, left: 52 };
const labelCharWidth = 8;
const tenMinutesInSeconds = 600;
const halfDayInSeconds = 43_200;
/** The axes have a minimum range, so that a harmless difference does not fill the plot. */
const minRange = { share: 0.2, latencyMs: 50, seconds: 30 };

/** Rounds up to 1, 2 or 5 times a power of ten. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 2, 5].find((factor) => factor * power >= value) ?? 10);
}

function markersOf({ startedAt, events, stages, recovery }: Rollout): readonly Marker[] {
  // A halted rollout can be started again, and the plot shows only the latest attempt.
  const attemptEvents = events.filter(({ at }) => at >= startedAt);
  return attemptEvents.flatMap(({ type, at, stage }): readonly Marker[] => {
    const seconds = (Date.parse(at) - Date.parse(startedAt)) / 1_000;
    if (type === 'started' || type === 'advanced')
      return [{ kind: 'stage', seconds, label: `${stages[stage - 1]?.percent}% stage` }];
    if (type !== 'halted') return [];
    const halt: Marker = { kind: 'halt', seconds, label: 'Halted' };
    if (!recovery?.seconds) return [halt];
    return [halt, { kind: 'recovery', seconds: seconds + recovery.seconds, label: 'Recovered' }];
  });
}

/** A point describes the period since the previous one, so the line has steps. It breaks where nothing was counted. */
function pathsOf(series: Series, side: Side, xOf: Scale, yOf: Scale): { line: string; area: string } {
  let line = '';
  let area = '';
  for (const [index, point] of series.entries()) {
    const previous = series[index - 1];
    const level = point[side];
    if (!previous || level === null) continue;
    const left = xOf(previous.seconds);
    const step = `${left} ${yOf(level)}H${xOf(point.seconds)}`;
    const startsSegment = line === '' || previous[side] === null;
    line += startsSegment ? `M${step}` : `L${step}`;
    // The area gets a rectangle from the step down to the axis.
    area += `M${step}V${yOf(0)}H${left}Z`;
  }
  return { line, area };
}

function describeLevels(signal: string, series: Series, side: Side): string {
  const levels = series.flatMap((point) => point[side] ?? []);
  const last = levels.at(-1);
  if (last === undefined) return 'no data';
  return `at most ${formatLevel(signal, Math.max(...levels))}, last ${formatLevel(signal, last)}`;
}

/** Draws a line for each marker, and the labels that fit. The halt always has its label, to the left of its line. */
function Markers({ markers, xOf, width }: { markers: readonly Marker[]; xOf: Scale; width: number }) {
  const widthOf = ({ label }: Marker): number => label.length * labelCharWidth;
  const labelStartOf = (marker: Marker): number => xOf(marker.seconds) - (marker.kind === 'halt' ? widthOf(marker) : 0);
  return markers.map((marker, index) => {
    const { kind, seconds, label } = marker;
    const nextLabelStart = Math.min(width, ...markers.slice(index + 1).map(labelStartOf));
    const room = nextLabelStart - xOf(seconds);
    const hasLabel = kind === 'halt' || room >= widthOf(marker);
    if (kind === 'recovery' && !hasLabel) return null;
    return (
      <g key={index} className="marker" data-kind={kind} transform={`translate(${xOf(seconds)} 0)`}>
        <title>{label}</title>
        <path d={`M0 2V${height - margin.bottom}`} />
        {hasLabel && (
          <text x={kind === 'halt' ? -5 : 5} y={13}>
            {label}
          </text>
        )}
      </g>
    );
  });
}

interface EvidencePlotProps {
  readonly rollout: Rollout;
  readonly signal: string;
  readonly series: Series;
}

/** Plots one signal with and without the change. After a halt, the "with" line shows the former holders. */
export function EvidencePlot({ rollout, signal, series }: EvidencePlotProps) {
  const { ref, width } = useElementSize<HTMLDivElement>();
  const markers = markersOf(rollout);
  const levels = series.flatMap((point) => [point.with ?? 0, point.without ?? 0]);
  const maxLevel = roundUp(Math.max(signal === 'latency' ? minRange.latencyMs : minRange.share, ...levels));
  const maxSeconds = Math.max(minRange.seconds, ...[...series, ...markers].map(({ seconds }) => seconds));
  const xOf: Scale = (seconds) => margin.left + (seconds / maxSeconds) * (width - margin.left - margin.right);
  const yOf: Scale = (level) => margin.top + (1 - level / maxLevel) * (height - margin.top - margin.bottom);
  const timeAt = (seconds: number): string =>
    new Date(Date.parse(rollout.startedAt) + seconds * 1_000).toLocaleString(undefined, {
      timeStyle: maxSeconds < tenMinutesInSeconds ? 'medium' : 'short',
      dateStyle: maxSeconds < halfDayInSeconds ? undefined : 'medium',
      hourCycle: 'h23',
    });
  const withChange = pathsOf(series, 'with', xOf, yOf);
  const description =
    `With the change: ${describeLevels(signal, series, 'with')}. ` +
    `Without: ${describeLevels(signal, series, 'without')}.`;
  return (
    <div ref={ref}>
      <svg className="evidence-plot" height={height} role="img" aria-label={description}>
        {[0, maxLevel / 2, maxLevel].map((level) => (
          <g key={level}>
            <path className="grid" d={`M${xOf(0)} ${yOf(level)}H${xOf(maxSeconds)}`} />
            <text x={margin.left - 6} y={yOf(level) + 4} textAnchor="end">
              {formatLevel(signal, level)}
            </text>
          </g>
        ))}
        <text x={xOf(0)} y={height - 3}>
          {timeAt(0)}
        </text>
        <text x={xOf(maxSeconds)} y={height - 3} textAnchor="end">
          {timeAt(maxSeconds)}
        </text>
        <path className="area" d={withChange.area} />
        <Markers markers={markers} xOf={xOf} width={width} />
        <path data-side="with" d={withChange.line} />
        <path data-side="without" d={pathsOf(series, 'without', xOf, yOf).line} />
      </svg>
    </div>
  );
}
