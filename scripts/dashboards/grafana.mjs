const datasource = { type: 'prometheus', uid: '${datasource}' };
const gridColumns = 24;

/** Builds a dashboard's Grafana JSON. Each row's panels are laid out from left to right. */
export function buildDashboard({ uid, title, rows }) {
  const panels = [];
  let y = 0;
  for (const row of rows) {
    panels.push({
      id: panels.length + 1,
      type: 'row',
      title: row.title,
      collapsed: false,
      panels: [],
      gridPos: { x: 0, y, w: gridColumns, h: 1 },
    });
    y += 1;
    let x = 0;
    let rowHeight = 0;
    for (const definition of row.panels) {
      if (x + definition.width > gridColumns) [x, y, rowHeight] = [0, y + rowHeight, 0];
      panels.push(buildPanel(definition, panels.length + 1, { x, y, w: definition.width, h: definition.height }));
      x += definition.width;
      rowHeight = Math.max(rowHeight, definition.height);
    }
    y += rowHeight;
  }
  return {
    uid,
    title,
    tags: ['config-guardian'],
    timezone: 'browser',
    schemaVersion: 39,
    refresh: '30s',
    time: { from: 'now-3h', to: 'now' },
    templating: {
      list: [
        { name: 'datasource', type: 'datasource', query: 'prometheus' },
        buildVariable('namespace'),
        buildVariable('service', 'namespace="$namespace"'),
      ],
    },
    panels,
  };
}

function buildVariable(label, labelMatchers = '') {
  const query = `label_values(config_guardian_raft_term{${labelMatchers}}, ${label})`;
  return {
    name: label,
    type: 'query',
    datasource,
    definition: query,
    query: { query, refId: label },
    refresh: 2,
    sort: 1,
  };
}

/** Builds one panel. Its value turns red below `redWhen.below`, or from `redWhen.from` upward. */
function buildPanel({ title, type, unit = 'short', redWhen, queries }, id, gridPos) {
  const steps =
    redWhen?.below !== undefined
      ? [
          { color: 'red', value: null },
          { color: 'green', value: redWhen.below },
        ]
      : [{ color: 'green', value: null }, ...(redWhen ? [{ color: 'red', value: redWhen.from }] : [])];
  return {
    id,
    type,
    title,
    datasource,
    gridPos,
    fieldConfig: { defaults: { unit, min: 0, thresholds: { mode: 'absolute', steps } }, overrides: [] },
    options:
      type === 'stat'
        ? { reduceOptions: { calcs: ['lastNotNull'] }, colorMode: 'value' }
        : { legend: { displayMode: 'list', placement: 'bottom' }, tooltip: { mode: 'multi' } },
    targets: queries.map(({ expr, legend }, n) => ({
      refId: String.fromCharCode(65 + n),
      datasource,
      expr,
      legendFormat: legend ?? '',
    })),
  };
}
