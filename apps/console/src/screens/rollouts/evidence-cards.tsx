import { formatApp, formatCount, formatLevel, formatSample, levelOf } from '@config-guardian/values';
import type { MeasuredCounts } from '@config-guardian/values';
import type { Assessment, EvidenceRow, Rollout } from '../../api/rollouts';
import { JsonText } from '../../json/json-text';
import { StatusBadge } from '../../ui/status-badge';
import type { Tone } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import { EvidencePlot } from './evidence-plot';
import { useFailingApps } from './use-failing-apps';
import './evidence.css';

/**
 * The badge for each of the server's assessments of an app. Missing evidence is gray, so that it never looks like
 * success.
 */
const badges: Readonly<Record<Assessment['code'], readonly [label: string, tone: Tone]>> = {
  worse: ['Worse with the change', 'orange'],
  lost: ['Instances failed', 'orange'],
  'failing-anyway': ['Also failing without the change', 'orange'],
  'not-measured': ['Not measured', 'gray'],
  'few-responses': ['Too little data', 'gray'],
  good: ['Working well', 'green'],
  unread: ['Change not read', 'gray'],
  pending: ['No data', 'gray'],
};

const signalTitles: Readonly<Record<string, string>> = {
  responses: 'Failed responses',
  stalls: 'Stalled seconds',
  calls: 'Failed outgoing calls',
  probes: 'Seconds with failed probes',
  refusals: 'Refused requests',
  latency: 'Response time',
};
const titleOf = (signal: string): string => signalTitles[signal] ?? signal.replace(/^outcomes:/, 'Failed: ');

/** Each signal is counted for the holders, for the controls, and for the time before the rollout. */
const sides = ['with', 'without', 'before'] as const;
const sideLabels = { with: 'With the change', without: 'Without', before: 'Before' };

/**
 * The API client leaves every field named `before` unparsed, because in diffs it is config content. Here it has counts.
 */
const toCounts = (value: unknown): MeasuredCounts | null =>
  (value instanceof JsonText ? JSON.parse(value.text) : value) as MeasuredCounts | null;

function Counts({ row, side }: { readonly row: EvidenceRow; readonly side: (typeof sides)[number] }) {
  const counts = toCounts(row[side]);
  if (!counts) return <span className="hint">no data</span>;
  return (
    <>
      <b>{formatLevel(row.signal, levelOf(counts))}</b> <span className="hint">{formatSample(counts)}</span>
    </>
  );
}

/** The totals of the plotted signal, which are also the plot's legend. */
const Totals = ({ row }: { readonly row: EvidenceRow }) => (
  <dl className="evidence-totals">
    {sides.map((side) => (
      <div key={side} data-side={side}>
        <dt>{sideLabels[side]}</dt>
        <dd>
          <Counts row={row} side={side} />
        </dd>
      </div>
    ))}
  </dl>
);

const SignalTable = ({ rows }: { readonly rows: readonly EvidenceRow[] }) => (
  <table className="evidence-table">
    <thead>
      <tr>
        <th>Signal</th>
        {sides.map((side) => (
          <th key={side}>{sideLabels[side]}</th>
        ))}
      </tr>
    </thead>
    <tbody>
      {rows.map((row) => (
        <tr key={row.signal}>
          <th scope="row">
            <UserText>{titleOf(row.signal)}</UserText>{' '}
            {row.finding && (
              <StatusBadge tone={row.finding === 'ignored' ? 'gray' : 'orange'}>
                {row.finding === 'failing-anyway' ? 'failing' : row.finding}
              </StatusBadge>
            )}
          </th>
          {sides.map((side) => (
            <td key={side}>
              <Counts row={row} side={side} />
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

interface AppCardProps {
  readonly rollout: Rollout;
  readonly assessment: Assessment;
  /** An app can begin to fail after the rollout has collected its evidence. */
  readonly isFailingNow: boolean;
}

/** Plots the main signal, on which the server based its assessment of the app, and lists the others in a table. */
function AppCard({ rollout, assessment, isFailingNow }: AppCardProps) {
  const { code, signal, message } = assessment;
  const app = formatApp(assessment);
  const rows = rollout.evidence.filter((row) => formatApp(row) === app);
  const main = rows.find((row) => row.signal === signal);
  const others = rows.filter((row) => row !== main);
  const [label, defaultTone] = isFailingNow && code === 'good' ? (['Failing now', 'red'] as const) : badges[code];
  const showsHarm = code === 'worse' || code === 'lost';
  const tone = rollout.state === 'halted' && showsHarm ? 'red' : defaultTone;
  const messageRepeatsTotals = main !== undefined && ['good', 'worse', 'failing-anyway'].includes(code);
  const isOnlyApp = rollout.assessments.length === 1;
  const hasFindingInOthers = others.some(({ finding }) => finding);
  // The table starts open if it needs attention, or if the page has room for it below a single app's main signal.
  const isTableOpen = hasFindingInOthers || (isOnlyApp && main !== undefined);
  return (
    <section className="rollout-card" data-tone={tone} aria-label={`Evidence for ${app}`}>
      <header>
        <h3>
          <UserText>{app}</UserText>
        </h3>
        {main && <UserText>{titleOf(main.signal)}</UserText>}
        <StatusBadge tone={tone}>{label}</StatusBadge>
      </header>
      {!messageRepeatsTotals && (
        <p>
          <UserText>{message}</UserText>
        </p>
      )}
      {main && <Totals row={main} />}
      {main?.series && <EvidencePlot rollout={rollout} signal={main.signal} series={main.series} />}
      {others.length > 0 && (
        <details open={isTableOpen}>
          <summary>{formatCount(others.length, main ? 'other signal' : 'signal')}</summary>
          <SignalTable rows={others} />
        </details>
      )}
    </section>
  );
}

/** A card for each app, in the server's order: the most urgent first. */
export function EvidenceCards({ rollout }: { readonly rollout: Rollout }) {
  // Nodes before 0.6.0 send no evidence.
  const { assessments = [] } = rollout;
  const failingApps = useFailingApps(rollout);
  if (assessments.length === 0) return null;
  return (
    <div className="evidence">
      <h2 className="sr-only">Evidence</h2>
      {assessments.map((assessment) => (
        <AppCard
          key={formatApp(assessment)}
          rollout={rollout}
          assessment={assessment}
          isFailingNow={failingApps.includes(formatApp(assessment))}
        />
      ))}
    </div>
  );
}
