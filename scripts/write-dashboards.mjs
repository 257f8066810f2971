// Writes the chart's Grafana dashboards, which docker-compose.yml also mounts, into the given folder or the chart.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildDashboard } from './dashboards/grafana.mjs';
import { owners } from './dashboards/owners.mjs';
import { operators } from './dashboards/operators.mjs';

const folder = process.argv[2] ?? join(import.meta.dirname, '..', 'helm', 'config-guardian', 'dashboards');
mkdirSync(folder, { recursive: true });
for (const [name, dashboard] of Object.entries({ operators, owners }))
  writeFileSync(join(folder, `${name}.json`), `${JSON.stringify(buildDashboard(dashboard), null, 2)}\n`);
