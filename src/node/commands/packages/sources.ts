// Reads a host's apt sources, in the one-line and the deb822 format, and decides how each repository responds.
import { isKnownSite } from '#lib/unsimulated/index.ts';
import { releases } from '#releases/index.ts';
import type { HostMachine } from '../commandEnvironment.ts';

export interface AptSource {
  /** Without a trailing slash. */
  uri: string;
  /** A distribution such as `bookworm`, or the directory of a flat repository, which ends with a slash. */
  suite: string;
  signedBy: string | undefined;
}

/** A source that apt cannot parse. It then reads none of them. */
export class SourceListError extends Error {}

const sourcesDirectory = '/etc/apt/sources.list.d';
const splitWords = (text: string): string[] => text.split(/\s+/).filter(Boolean);

function findMalformedPart([uri, suite, component]: readonly (string | undefined)[]): string | undefined {
  if (uri === undefined) return 'URI';
  if (uri.startsWith('[')) return '[option] unparseable';
  if (!uri.includes(':')) return 'URI parse';
  if (suite === undefined) return 'Suite';
  if (suite.endsWith('/')) return component === undefined ? undefined : 'absolute Suite Component';
  return component === undefined ? 'Component' : undefined;
}

const parseListFile = (path: string, text: string): AptSource[] =>
  text.split('\n').flatMap((line, i) => {
    const [, type, options = '', rest = ''] = /^\s*(\S+)\s*(?:\[([^\]]*)\])?(.*)/.exec(line.replace(/#.*/, '')) ?? [];
    if (type === undefined) return [];
    if (type !== 'deb' && type !== 'deb-src')
      throw new SourceListError(`Type '${type}' is not known on line ${i + 1} in source list ${path}`);

    const words = splitWords(rest);
    const part = findMalformedPart(words);
    if (part) throw new SourceListError(`Malformed entry ${i + 1} in list file ${path} (${part})`);

    const [uri = '', suite = ''] = words;
    return { uri: uri.replace(/\/$/, ''), suite, signedBy: /signed-by=(\S+)/.exec(options)?.[1] };
  });

const parseSourcesFile = (path: string, text: string): AptSource[] =>
  text
    .replace(/^#.*\n?/gm, '')
    .split(/\n{2,}/)
    .filter((stanza) => stanza.trim() !== '')
    .flatMap((stanza, i) => {
      const field = (name: string): string[] => splitWords(new RegExp(`^${name}:(.*)`, 'im').exec(stanza)?.[1] ?? '');
      if (field('Types').length === 0)
        throw new SourceListError(`Malformed stanza ${i + 1} in source list ${path} (type)`);
      if (field('Enabled')[0] === 'no') return [];
      const part = findMalformedPart(['URIs', 'Suites', 'Components'].map((name) => field(name)[0]));
      if (part) throw new SourceListError(`Malformed entry ${i + 1} in sources file ${path} (${part})`);
      const [signedBy] = field('Signed-By');
      return field('URIs').flatMap((uri) =>
        field('Suites').map((suite) => ({ uri: uri.replace(/\/$/, ''), suite, signedBy })),
      );
    });

/** Returns each repository once. Throws SourceListError. */
export function readAptSources({ files }: HostMachine): AptSource[] {
  const names = (files.names(sourcesDirectory) ?? []).filter((name) => /\.(list|sources)$/.test(name));
  const sources = ['/etc/apt/sources.list', ...names.map((name) => `${sourcesDirectory}/${name}`)]
    .filter((path) => files.stat(path)?.directory === false)
    .flatMap((path) => (path.endsWith('.list') ? parseListFile : parseSourcesFile)(path, files.read(path)));
  return sources.filter(
    (one, i) => sources.findIndex(({ uri, suite }) => uri === one.uri && suite === one.suite) === i,
  );
}

export interface RepositoryResponse {
  status: 'served' | 'forbidden' | 'not-found' | 'unresolved';
  /** The minor version of a Kubernetes repository that is served. */
  minor?: string;
  /** The ID of the signing key of a repository that is served, unless Debian's keyring has it. */
  keyId?: string;
  /** The repository fails only because it is not simulated. */
  isUnsimulated?: boolean;
}

export const hostOfSource = ({ uri }: AptSource): string => /^\w+:\/\/([^/:]*)/.exec(uri)?.[1] ?? '';

/** The first minor version that pkgs.k8s.io has. */
const oldestPublishedMinor = 24;
/** Two years of releases after the newest simulated one. A higher version is more likely a typo. */
const laterMinorCount = 6;

function requestKubernetesRepository({ uri, suite }: AptSource): RepositoryResponse {
  const [, minor = '', number] =
    /^https?:\/\/[^/]+\/core:\/stable:\/v(1\.(\d+))\/deb(\/\.?)*\/$/.exec(`${uri}/${suite}`) ?? [];
  if (releases.some(({ name }) => name === minor)) return { status: 'served', minor, keyId: '234654DA9A296436' };
  const mayBePublished = releases.some(({ name }) => Number(number) <= Number(name.split('.')[1]) + laterMinorCount);
  return {
    status: 'forbidden',
    isUnsimulated: (mayBePublished && Number(number) >= oldestPublishedMinor) || uri.includes('/addons:/'),
  };
}

export function requestRepository(source: AptSource): RepositoryResponse {
  const { uri, suite } = source;
  const host = hostOfSource(source);
  if (host === 'pkgs.k8s.io') return requestKubernetesRepository(source);
  if (/^(deb|security|ftp(\.\w\w)?)\.debian\.org$/.test(host))
    return /\/debian(-security)?$/.test(uri) && /^bookworm(-(updates|security|backports))?$/.test(suite)
      ? { status: 'served' }
      : { status: 'not-found', isUnsimulated: /^(bullseye|trixie|sid|(old|un)?stable|testing)\b/.test(suite) };

  if (host === 'download.docker.com')
    return /\/linux\/(debian (bullseye|bookworm|trixie)|ubuntu (focal|jammy|noble))$/.test(`${uri} ${suite}`)
      ? { status: 'served', keyId: '7EA0A9C3F273FCD8' }
      : { status: 'not-found' };

  // The legacy Kubernetes repository was removed in 2024.
  if (host === 'apt.kubernetes.io' || suite === 'kubernetes-xenial') return { status: 'not-found' };
  const isReal = host === '' || host === 'download.opensuse.org' || (isKnownSite(host) && !host.endsWith('k8s.io'));
  return isReal ? { status: 'not-found', isUnsimulated: true } : { status: 'unresolved' };
}
