import { join, resolve } from 'node:path';
import type { Command } from 'commander';
import { formatCount } from '@config-guardian/values';
import { type Context, defineCommand } from '../../shared/command';
import { abortCommand } from '../../../terminal/command-error';
import { ciphersName, parseCiphers } from '../../gitops/checks/cipher-secrets';
import { importFolderName } from '../../gitops/plan/proposed-schemas';
import { type ImportOptions, withImporter } from '../define-importer';
import { readIfExists } from '../write-folder';
import { ConfigServer } from './config-server';
import { convertRepository, type SpringImport } from './convert-repository';
import { addPendingSecrets, putSecrets } from './put-secrets';
import { readReservedNames } from './secret-names';
import { verifySpring } from './verify';

interface Options extends ImportOptions {
  readonly searchPaths?: readonly string[];
  readonly profiles?: readonly (readonly string[])[];
  readonly putSecrets?: string | true;
}

const credentialsHelp = `
For an old server with Basic authentication, set SPRING_CLOUD_CONFIG_USERNAME and SPRING_CLOUD_CONFIG_PASSWORD.`;

const parseList = (text: string): readonly string[] => text.split(',').flatMap((item) => item.trim() || []);

export const importSpringCommand = (): Command =>
  withImporter<Options, SpringImport>(
    defineCommand('spring', 'Convert a Spring Cloud Config repository', [
      'cg import spring config-repo --out configs',
      '# Copy the plain text of {cipher} values from the old server to secrets',
      'cg import spring config-repo --out configs --put-secrets http://localhost:8888 -p shop',
      '# After cg apply: compare every application and profile',
      'cg import spring config-repo --out configs --verify http://localhost:8888 -p shop',
    ])
      .argument('<dir>', 'A checkout of the config repository')
      .option('--search-paths <paths>', "The server's search-paths, such as 'shared,{application}'", parseList)
      .option('--put-secrets [url]', 'Create secrets from the {cipher} values, as the old server decrypts them')
      .option('--verify <url>', 'Compare the values with those of the old server, and exit with 1 if any differ')
      .option(
        '--profiles <list>',
        'Also verify this list of profiles, such as docker,mysql. Repeatable',
        (text: string, earlier: Options['profiles']) => [...(earlier ?? []), parseList(text)],
      )
      .addHelpText('after', credentialsHelp),
    {
      read(context, directory, options) {
        requireValidOptions(context, directory, options);
        const ciphers = readIfExists(join(options.out, importFolderName, ciphersName))?.toString() ?? '';
        return convertRepository(directory, options.searchPaths, ciphers, readReservedNames(options.out, ciphers));
      },
      async afterWrite(context, { encryptedValues }, options, earlier) {
        const earlierNames = new Set(parseCiphers(earlier.get(ciphersName) ?? '').map(({ secretName }) => secretName));
        const created = encryptedValues.filter(({ secretName }) => !earlierNames.has(secretName));
        if (earlierNames.size > 0)
          for (const { key, propertyName, secretName } of created)
            context.out.message(
              `${key}: ${propertyName} has a new {cipher} value, and references the secret ${secretName}. ` +
                'Each environment needs this secret before you promote the config.',
            );
        addPendingSecrets(options.out, created);
        const server = secretsServerOf(context, options);
        if (server) await putSecrets(context, server, encryptedValues, options.out);
        else if (created.length > 0 && options.verify === undefined)
          context.out.message(
            `The configs need ${formatCount(created.length, 'secret')} for their {cipher} values. ` +
              'Create them before you apply the configs: add --put-secrets URL --project NAME.',
          );
      },
      verify: (context, url, target, result, { profiles = [] }) =>
        verifySpring(context.out, ConfigServer.ofOption('--verify', url, context.env), target, result, profiles),
    },
  );

function requireValidOptions(context: Context, directory: string, options: Options): void {
  if (resolve(options.out) === resolve(directory))
    abortCommand('failed', '--out must not be the repository itself. Choose another directory.');
  if (options.verify !== undefined) ConfigServer.ofOption('--verify', options.verify, context.env);
  else if (options.profiles) abortCommand('failed', '--profiles only applies to --verify. Add --verify URL.');
  secretsServerOf(context, options);
}

function secretsServerOf({ env }: Context, { putSecrets: url, verify = '' }: Options): ConfigServer | undefined {
  return url === undefined ? undefined : ConfigServer.ofOption('--put-secrets', url === true ? verify : url, env);
}
