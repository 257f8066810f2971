import { join } from 'node:path';
import { readGuide } from '../../support/docs/guide-reader';
import { springVersions, type SpringVersion } from '../clients/spring-boot-service';
import { install } from '../tools/install';

/** A real service that reads `text`, `delayMs` and `failPercent` from the config `greeting`. */
export interface Service {
  readonly name: string;
  readonly protocol: 'http' | 'grpc';
  /** Builds the service, and returns the folder that `script` finds in `$BUILD`. */
  build(): Promise<string>;
  /** Starts the agent in an empty folder. The service listens on port 3000, and may also use port 8016. */
  readonly script: string;
}

const installPython = 'python3 -m venv venv; venv/bin/pip install --quiet -r requirements.txt';
const buildGo = 'go vet .; go build -o greeter .';
const restartingAgent =
  'cg agent --url http://127.0.0.1:8080 --api-key-file api.key --app greeter --keys greeting --restart';

/** Returns the page's `cg agent` command, to run in the foreground. */
function documentedCommand(path: string): string {
  const [command] = /^cg agent (?:.*\\\n)*.*/m.exec(readGuide(path)) ?? [];
  if (command === undefined) throw new Error(`${path} does not start an agent`);
  return command.replace(/ 2?> agent\.log.*/, '');
}

function springServices({ boot, cloud }: SpringVersion): readonly Service[] {
  const steps = [
    `sed -i -e '/starter-parent/{n;s/>.*</>${boot}</}' -e '/cloud-dependencies/{n;s/>.*</>${cloud}</}' pom.xml`,
    'MAVEN_OPTS=-XX:TieredStopAtLevel=1 mvn -q -B package -Dmaven.compiler.failOnWarning',
    `jar tf target/greeter.jar | grep spring-boot-${boot}.jar`,
  ];
  const build = (): Promise<string> =>
    install('spring-example', steps.join('; '), join(process.cwd(), 'examples/spring-agent'));
  const script = `
    cp api.key orders.key; ln -sf "$BUILD/target/greeter.jar" orders.jar
    export SERVER_PORT=3000 AGENT_URL=http://127.0.0.1:8016 JAVA_TOOL_OPTIONS=-Xmx256m
    ${documentedCommand('docs/migrate/spring.md').replaceAll(':9000', ':3000')}`;
  // Several JVMs start at once on a small machine.
  const restart = '--keys greeting --restart --health-timeout 10m';
  return [
    { name: `Spring Boot ${boot}, refresh`, protocol: 'http', build, script },
    {
      name: `Spring Boot ${boot}, restart`,
      protocol: 'http',
      build,
      script: script.replace(/--reload '.*?'/, restart),
    },
  ];
}

export const services: readonly Service[] = [
  ...springVersions.flatMap(springServices),
  {
    name: 'Go with OpenTelemetry, SIGHUP',
    protocol: 'http',
    build: () => install('otel-service', buildGo, join(__dirname, 'otel')),
    // --signal finds processes by name, so each instance needs its own.
    script: `
      cp "$BUILD/greeter" greeter-3000
      cg agent --url http://127.0.0.1:8080 --api-key-file api.key --app greeter --write greeting=greeting.json \
        --validate './greeter-3000 -check' --signal HUP:greeter-3000 \
        --health http://127.0.0.1:3000/health --metrics http://127.0.0.1:3000/metrics \
        -- ./greeter-3000 -listen 127.0.0.1:3000`,
  },
  {
    name: 'Go with gRPC, restart',
    protocol: 'grpc',
    build: () => install('grpc-service', buildGo, join(__dirname, 'grpc')),
    script: `${restartingAgent} --write greeting=greeting.json --metrics http://127.0.0.1:8016/metrics \
      -- "$BUILD/greeter" 127.0.0.1:3000 127.0.0.1:8016`,
  },
  {
    name: 'Flask under gunicorn, SIGHUP',
    protocol: 'http',
    build: () => install('flask-service', installPython, join(__dirname, 'flask')),
    script: `
      cp "$BUILD"/*.py .; . "$BUILD/venv/bin/activate"
      export PROMETHEUS_MULTIPROC_DIR=$(mktemp -d)
      cg agent --url http://127.0.0.1:8080 --api-key-file api.key --app greeter --write greeting=greeting.json \
        --validate 'python3 settings.py' --reload 'kill -HUP $(cat gunicorn.pid)' \
        --health http://127.0.0.1:3000/health --metrics http://127.0.0.1:3000/metrics \
        -- gunicorn --bind 127.0.0.1:3000 --workers 3 --pid gunicorn.pid app:app`,
  },
  {
    name: 'FastAPI, restart',
    protocol: 'http',
    build: () => install('fastapi-service', installPython, join(__dirname, 'fastapi')),
    script: `${restartingAgent} --write greeting=greeting.json \
      --health http://127.0.0.1:3000/health --metrics http://127.0.0.1:3000/metrics \
      -- "$BUILD/venv/bin/uvicorn" --app-dir "$BUILD" --port 3000 --no-access-log app:app`,
  },
];
