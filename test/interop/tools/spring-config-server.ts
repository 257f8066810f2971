import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { freePort } from '../../support/common/free-port';
import { Program } from '../../support/processes/program';
import { withoutTools } from '../../support/runner/skip-reasons';
import { fastJvmStart, installJava } from './install';

export const withoutJava = withoutTools('java', 'javac', 'mvn', 'flock');

const dependencyVersions = {
  '4.3.0': ['-Dboot=3.5.16', '-Dcloud=2025.0.0'],
  '4.3.1': ['-Dboot=3.5.16', '-Dcloud=2025.0.0'],
  '5.1.1': ['-Dboot=4.2.1', '-Dcloud=2026.0.1'],
} as const;

export interface SpringConfigServerOptions {
  /** Defaults to 4.3.0. */
  readonly version?: keyof typeof dependencyVersions;
  readonly directory: string;
  /**
   * `native`, the default, reads the directory's files on each request. `git` needs a checkout with everything
   * committed, and checks out the requested label in it.
   */
  readonly backend?: 'native' | 'git';
  /** The symmetric key for `{cipher}` values, `POST /encrypt` and `POST /decrypt`. */
  readonly encryptKey?: string;
  readonly basicAuth?: { readonly user: string; readonly password: string };
  /** Further Spring properties, such as `spring.cloud.config.server.git.search-paths`. */
  readonly properties?: Readonly<Record<string, string>>;
  /** Benchmarks pass an empty list, to get the optimizing compiler. */
  readonly jvmFlags?: readonly string[];
}

export interface SpringConfigServer {
  readonly url: string;
  readonly program: Program;
  stop(): Promise<void>;
}

const securityConfigurations = [
  'org.springframework.boot.autoconfigure.security.servlet.SecurityAutoConfiguration',
  'org.springframework.boot.autoconfigure.security.servlet.SecurityFilterAutoConfiguration',
  'org.springframework.boot.actuate.autoconfigure.security.servlet.ManagementWebSecurityAutoConfiguration',
  // Spring Boot 4 moved them.
  'org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration',
  'org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterAutoConfiguration',
  'org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration',
];

/** Starts Spring Cloud Config Server on a free loopback port. */
export async function startSpringConfigServer(options: SpringConfigServerOptions): Promise<SpringConfigServer> {
  const { version = '4.3.0', directory, backend, encryptKey, basicAuth, jvmFlags = fastJvmStart } = options;
  const sources = resolve('test/interop/tools/spring-config-server');
  const classPath = await installJava(
    'spring-config-server',
    sources,
    `-Dserver=${version}`,
    ...dependencyVersions[version],
  );
  const port = await freePort();
  const location = pathToFileURL(directory).href;
  const properties = {
    'server.address': '127.0.0.1',
    'server.port': port,
    // The server logs each file that it reads, on every request.
    'logging.level.org.springframework.cloud.config': 'warn',
    ...(backend === 'git'
      ? { 'spring.cloud.config.server.git.uri': location }
      : { 'spring.profiles.active': 'native', 'spring.cloud.config.server.native.search-locations': `${location}/` }),
    ...(basicAuth
      ? { 'spring.security.user.name': basicAuth.user, 'spring.security.user.password': basicAuth.password }
      : { 'spring.autoconfigure.exclude': securityConfigurations.join() }),
    ...options.properties,
  };
  const args = Object.entries(properties).map(([name, value]) => `--${name}=${value}`);
  const program = new Program('java', [...jvmFlags, '-cp', classPath, 'interop.ConfigServer', ...args], {
    cwd: tmpdir(),
    env: { ENCRYPT_KEY: encryptKey, LC_ALL: 'C.UTF-8' },
  });
  await program.untilPrinted('Started ConfigServer');
  return { url: `http://127.0.0.1:${port}`, program, stop: () => program.stop() };
}
