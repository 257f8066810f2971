import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../support/common/free-port';
import { Program } from '../../support/processes/program';
import { fastJvmStart } from '../tools/install';
import { installSpringBoot, type SpringVersion } from './spring-boot-service';

const properties = `spring.config.import=configserver:\${url}
spring.cloud.consul.enabled=false
spring.cloud.consul.config.enabled=false
spring.main.web-application-type=none
spring.main.banner-mode=off
logging.level.root=warn
`;

/** One JVM that starts many short-lived services, because a JVM for each would take seconds. */
export class SpringBootLauncher {
  private constructor(private readonly url: string) {}

  /** Creates its working directory in `parent`. */
  static async start(version: SpringVersion, parent: string): Promise<SpringBootLauncher> {
    const classPath = await installSpringBoot(version);
    const port = await freePort();
    const cwd = mkdtempSync(join(parent, 'launcher-'));
    writeFileSync(join(cwd, 'application.properties'), properties);
    const program = new Program('java', [...fastJvmStart, '-cp', classPath, 'interop.Launcher', String(port)], { cwd });
    await program.untilPrinted('Started Launcher');
    return new SpringBootLauncher(`http://127.0.0.1:${port}`);
  }

  /** Starts a service, and returns the properties below `shop` that it bound, as sorted `name=value` lines. */
  async bind(
    server: { readonly url: string; readonly password?: string },
    application: string,
    profiles: readonly string[],
    sendsOneRequest: boolean,
  ): Promise<readonly string[]> {
    const args = [
      `--url=${server.url}`,
      `--spring.application.name=${application}`,
      ...(server.password === undefined ? [] : [`--spring.cloud.config.password=${server.password}`]),
      ...(profiles.join() === 'default' ? [] : [`--spring.profiles.active=${profiles.join()}`]),
      ...(sendsOneRequest ? [`--spring.cloud.config.profile=${profiles.join()}`] : []),
    ];
    const response = await fetch(this.url, { method: 'POST', body: args.join('\n') });
    const text = await response.text();
    if (!response.ok) throw new Error(`${application}/${profiles.join()} did not start with ${server.url}:\n${text}`);
    return text.split('\n').filter(Boolean).sort();
  }
}
