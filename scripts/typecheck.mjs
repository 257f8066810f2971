// `npm run typecheck`: type-checks each project with its own tsconfig, incrementally.
import { spawnSync } from 'node:child_process';
import './write-api-types.mjs';

const projects = {
  all: 'tsconfig.json',
  console: 'apps/console/tsconfig.json',
  raft: 'libs/raft/tsconfig.json',
  values: 'libs/values/tsconfig.json',
};
const runs = Object.entries(projects).map(([name, project]) => {
  const buildInfo = `node_modules/.cache/types/${name}.tsbuildinfo`;
  const options = ['--noEmit', '--incremental', '--tsBuildInfoFile', buildInfo, '-p', project];
  return spawnSync(process.execPath, ['node_modules/typescript-7/bin/tsc', ...options], { stdio: 'inherit' }).status;
});
process.exitCode = runs.every((status) => status === 0) ? 0 : 1;
