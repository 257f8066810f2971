import { join } from 'node:path';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { install } from '../tools/install';
import type { SdkService } from './running-service';
import { testServices } from './service-scenarios';

const installFrameworks = 'python3 -m venv venv; venv/bin/pip install --quiet -r requirements.txt';

const service = (name: string, commands: string): SdkService => ({
  name,
  build: () => install('python-services', installFrameworks, join(__dirname, 'python')),
  script: `export PATH="$BUILD/venv/bin:$PATH" PYTHONPATH="$BUILD:${join(process.cwd(), 'libs/python')}"\n${commands}`,
});

const gunicorn = (framework: string, flags: string): SdkService =>
  service(
    `${framework} under gunicorn ${flags}`.trim(),
    `exec gunicorn --bind "127.0.0.1:$PORT" --workers 2 ${flags} ${framework.toLowerCase()}_app:app`,
  );

const celery = (flags: string): SdkService =>
  service(
    `Celery ${flags}`.trim(),
    `export CELERY_BROKER_URL="redis+socket://$PWD/redis.sock" CELERY_RESULT_BACKEND="redis+socket://$PWD/redis.sock"
    redis-server --port 0 --unixsocket redis.sock --save '' &
    gunicorn --bind "127.0.0.1:$PORT" --threads 4 celery_gateway:app &
    exec celery --app celery_app worker --concurrency 2 --without-gossip --without-mingle ${flags}`,
  );

// A worker that is recycled after 20 units of work lives for less than the warm-up and less than a stage.
const gunicornModes = ['', '--preload', '--max-requests 20', '--threads 4', '--worker-class gevent'];

describeUnless(withoutTools('bash', 'flock', 'python3', 'redis-server'), 'changes to a Python service', () => {
  testServices([
    service(
      'FastAPI under uvicorn',
      'exec uvicorn --port "$PORT" --workers 2 --timeout-worker-healthcheck 60 --no-access-log fastapi_app:app',
    ),
    ...['', '--max-tasks-per-child 20'].map(celery),
    gunicorn('Flask', '--worker-class gevent --preload --max-requests 20 --config python:patch_early'),
    ...['Flask', 'Django'].flatMap((framework) => gunicornModes.map((flags) => gunicorn(framework, flags))),
  ]);
});
