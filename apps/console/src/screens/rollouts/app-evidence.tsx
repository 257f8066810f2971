import { formatCount, formatLevel, formatSample, levelOf, type MeasuredCounts } from '@config-guardian/values';
import type { EvidenceRow, Rollout } from '../../api/rollouts';
import { rewordForConsole } from '../../editing/publishing/stages/rollout-text';
import { JsonText } from '../../json/json-text';
import { StatusBadge } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import { EvidencePlot } from './evidence-plot';
import type { RolloutApp } from './rollout-apps';
import './evidence.css';

/** These name what is measured, so that they do not read as a verdict on a healthy app. */
const signalTitles: Readonly<Record<string, string>> = {
  responses: 'Error rate of responses',
  stalls: 'Time stalled',
  calls: 'Error rate of outgoing calls',
  probes: 'Time with failed probes',
  refusals: 'Share of refused requests',
  latency: 'Response time',
};
const titleOf = (signal: string): string => signalTitles[signal] ?? signal.replace(/^outcomes:/, 'Error rate of ');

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

/** The server bases its assessment of an app on one signal. */
const mainRowOf = ({ rows, assessment }: RolloutApp): EvidenceRow | undefined =>
  rows.find(({ signal }) => signal === assessment?.signal);

/** Returns `0 of 120 failed` for an app that is judged by its responses or jobs. */
export function describeFailures(app: RolloutApp): string | undefined {
  const row = mainRowOf(app);
  const counts = row && /^(responses|outcomes:)/.test(row.signal) ? toCounts(row.with) : null;
  return counts ? `${formatSample(counts)} failed` : undefined;
}

/** Plots an app's main signal, and lists the others in a table. */
export function AppEvidence({ rollout, app }: { readonly rollout: Rollout; readonly app: RolloutApp }) {
  if (!app.assessment) return null;
  const { code, message } = app.assessment;
  const main = mainRowOf(app);
  const others = app.rows.filter((row) => row !== main);
  const messageRepeatsTotals = main !== undefined && ['good', 'worse', 'failing-anyway'].includes(code);
  return (
    <>
      {!messageRepeatsTotals && (
        <p>
          <UserText>{rewordForConsole(message, rollout)}</UserText>
        </p>
      )}
      {main && (
        <figure className="evidence-main">
          <figcaption className="hint">
            <UserText>{titleOf(main.signal)}</UserText>
          </figcaption>
          <Totals row={main} />
          {main.series && <EvidencePlot rollout={rollout} signal={main.signal} series={main.series} />}
        </figure>
      )}
      {others.length > 0 && (
        <details open={others.some(({ finding }) => finding && finding !== 'ignored')}>
          <summary>{formatCount(others.length, main ? 'other signal' : 'signal')}</summary>
          <SignalTable rows={others} />
        </details>
      )}
    </>
  );
}
