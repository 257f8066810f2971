import { Title } from '@mantine/core';
import { isActive, type Rollout } from '../../api/rollouts';
import { JsonText } from '../../json/json-text';
import { formatBounds } from '../../editing/publishing/stages/rollout-plan';
import { RelativeTime } from '../../ui/relative-time';
import { UserText } from '../../ui/user-text';

type Check = Rollout['checks'][number];

const [width, height, margin] = [360, 84, 8];
/** A few results are not stretched over the whole width. */
const minSlots = 12;

/** The API client keeps every response field named `value` as text. */
const toNumber = (value: unknown): number | null =>
  (value instanceof JsonText ? JSON.parse(value.text) : value) as number | null;

/** Plots the results over time, and the bounds as dashed lines. A result without a value is drawn along the bottom. */
function Chart({ check }: { readonly check: Check }) {
  const { name, min, max } = check;
  const results = check.results.map((result) => ({ ...result, value: toNumber(result.value) }));
  const bounds = [min, max].filter((bound) => bound !== undefined);
  const values = [0, ...bounds, ...results.flatMap(({ value }) => value ?? [])];
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const xOf = (index: number): number =>
    margin + (index * (width - 2 * margin)) / (Math.max(results.length, minSlots) - 1);
  const yOf = (value: number): number => height - margin - ((value - low) / (high - low || 1)) * (height - 3 * margin);
  const line = results
    .map(({ value }, index) =>
      value === null ? '' : `${typeof results[index - 1]?.value === 'number' ? 'L' : 'M'}${xOf(index)} ${yOf(value)}`,
    )
    .join('');
  const count = (outcome: string): number => results.filter((result) => result.outcome === outcome).length;
  return (
    <svg
      className="check-chart"
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={`Results of ${name}: ${count('good')} good, ${count('bad')} bad, ${count('unknown')} unknown`}
    >
      {bounds.map((bound, index) => (
        <g key={index}>
          <path className="bound" d={`M0 ${yOf(bound)}H${width}`} />
          <text y={yOf(bound) - 4}>{bound}</text>
        </g>
      ))}
      <path className="line" d={line} />
      {results.map(({ at, outcome, value, detail }, index) => (
        <g key={at} data-outcome={outcome} transform={`translate(${xOf(index)} ${yOf(value ?? low)})`}>
          <title>{detail}</title>
          {outcome === 'bad' ? <path d="m-3-3 6 6m0-6-6 6" /> : <circle r={2.5} />}
        </g>
      ))}
    </svg>
  );
}

export function CheckCharts({ rollout }: { readonly rollout: Rollout }) {
  if (rollout.checks.length === 0) return null;
  return (
    <>
      <Title order={2}>Checks</Title>
      <div className="checks">
        {rollout.checks.map((check, index) => {
          const last = check.results.at(-1);
          return (
            <section key={index} className="rollout-card" aria-label={`Check ${check.name}`}>
              <header>
                <h3>
                  <UserText>{check.name}</UserText>
                </h3>
                <span className="hint">{formatBounds(check)}</span>
              </header>
              {last ? (
                <>
                  <Chart check={check} />
                  <p>
                    <span className="tag" data-is={last.outcome === 'bad' ? 'error' : undefined}>
                      {last.outcome}
                    </span>{' '}
                    <UserText>{last.detail}</UserText>{' '}
                    <span className="hint">
                      <RelativeTime time={last.at} />
                    </span>
                  </p>
                </>
              ) : (
                isActive(rollout) && <p className="hint">No result yet.</p>
              )}
              {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- Keyboard users scroll a long query. */}
              <pre tabIndex={0}>
                <UserText>{check.sentQuery ?? check.query}</UserText>
              </pre>
            </section>
          );
        })}
      </div>
    </>
  );
}
