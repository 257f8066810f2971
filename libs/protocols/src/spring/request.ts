import type { SpringQuery } from './environment';
import { maxProfiles, splitList } from './profiles';
import { SpringError } from './spring-error';

export interface SpringRequest extends SpringQuery {
  /** Set for a text resource. */
  readonly resource?: { readonly path: string; readonly resolvesPlaceholders: boolean };
}

/** The parts of a request that matter only for text resources. */
export interface ResourceOptions {
  readonly query?: Pick<URLSearchParams, 'get' | 'has'>;
  readonly accept?: string | undefined;
}

const maxNames = 16;
const currentLabels: ReadonlySet<string> = new Set(['main', 'master']);
const profilePattern = /^[\p{L}\p{N}._+@-]+$/u;
const mergedDocumentPattern = /\.(?:ya?ml|properties|json)$/;

/** Parses the path after `/spring/`, which is still percent-encoded. */
export function parseSpringRequest(path: string, options: ResourceOptions = {}): SpringRequest {
  const segments = path.split('/').map(decodeSegment);
  if (segments.length <= 2 && mergedDocumentPattern.test(segments.at(-1) ?? ''))
    rejectPath('Merged .yml, .properties and .json documents are not supported. Request /spring/NAME/PROFILES.');
  const [names = '', profiles = '', label, ...folders] = segments;
  if (segments.length < 2 || segments.includes(''))
    rejectPath('Request /spring/NAME/PROFILES, optionally followed by /LABEL or /LABEL/FILE.');
  const application = { names: parseNames(names), profiles: parseProfiles(profiles) };
  if (label === undefined) return application;
  const withResource = (file: string): SpringRequest => ({
    ...application,
    resource: { path: file, resolvesPlaceholders: resolvesPlaceholders(options) },
  });
  // In `/NAME/PROFILES/FILE?useDefaultLabel`, the file takes the place of the label.
  if (folders.length === 0 && options.query?.has('useDefaultLabel') === true) return withResource(label);
  if (!currentLabels.has(label))
    throw new SpringError(
      'label-not-found',
      'The only labels are main and master, which both mean the current values. Use an environment instead of a branch.',
    );
  return folders.length === 0 ? { ...application, label } : withResource(folders.join('/'));
}

function resolvesPlaceholders({ query, accept }: ResourceOptions): boolean {
  const isTurnedOff = /^(?:false|off|no|0)$/i.test(query?.get('resolvePlaceholders') ?? '');
  // Spring Cloud Config Server returns the unchanged file to a client that asks for binary data.
  return !isTurnedOff && accept !== 'application/octet-stream';
}

function parseNames(text: string): string[] {
  const names = splitList(text.replaceAll('(_)', '/'));
  if (names.length > maxNames) rejectPath(`A request can have at most ${maxNames} application names.`);
  return names;
}

function parseProfiles(text: string): string[] {
  const profiles = text.split(',');
  if (profiles.length > maxProfiles) rejectPath(`A request can have at most ${maxProfiles} profiles.`);
  if (!profiles.every((profile) => profilePattern.test(profile)))
    rejectPath('A profile may contain only letters, digits and the characters . _ + @ -');
  return profiles;
}

function decodeSegment(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return rejectPath('The path is not valid percent-encoded UTF-8.');
  }
}

function rejectPath(message: string): never {
  throw new SpringError('route-not-found', message);
}
