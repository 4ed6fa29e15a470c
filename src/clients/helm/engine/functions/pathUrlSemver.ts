// Sprig's functions for paths, URLs and semantic versions.
import { compareVersions } from '#lib/formats/versionOrder.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { goFunction } from '#lib/go/goFunctions.ts';
import { type GoFunction, GoInt, type GoType, goKindOf, withGoType } from '#lib/go/goValues.ts';
import type { Json } from '#lib/json.ts';
import { clean, directoryOf } from '../../../kubectl/kubeconfig/paths.ts';
import { formatSemanticVersion, parseVersion, type SemanticVersion, SemverRange } from '../../semver.ts';

const base = (path: string): string => (path === '' ? '.' : path.replace(/(?<=.)\/+$/, '').replace(/^.*\/(?=.)/s, ''));
const extension = (path: string): string => /\.[^./]*$/.exec(path)?.[0] ?? '';

const paths = {
  base: goFunction('string', base),
  clean: goFunction('string', clean),
  dir: goFunction('string', (path) => clean(directoryOf(path))),
  ext: goFunction('string', extension),
  isAbs: goFunction('string', (path) => path.startsWith('/')),
};

function parseUrl(text: string): Json {
  const match =
    /^(?:([a-zA-Z][a-zA-Z0-9+.-]*):)?(?:\/\/(?:([^/?#@]*)@)?([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s.exec(text);
  if (!match || /[\x00-\x1f\x7f]/.test(text))
    throw new Error(`unable to parse url: parse ${goQuote(text)}: net/url: invalid control character in URL`);
  const [, scheme = '', userinfo = '', host = '', path = '', query = '', fragment = ''] = match;
  const invalidChar = /[ <>"^`{|}\\]/.exec(host);
  if (invalidChar)
    throw new Error(
      `unable to parse url: parse ${goQuote(text)}: invalid character ${goQuote(invalidChar[0])} in host name`,
    );
  const isOpaque = scheme !== '' && host === '' && !text.includes('//') && !path.startsWith('/');
  return {
    scheme: scheme.toLowerCase(),
    host,
    hostname: host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1'),
    path: isOpaque ? '' : decodeURIComponent(path),
    query,
    opaque: isOpaque ? path : '',
    fragment,
    userinfo,
  };
}

function joinUrl(address: Record<string, Json>): string {
  const part = (name: string): string => {
    const value = address[name] ?? '';
    if (typeof value !== 'string')
      throw new Error(`unable to parse ${name} key, must be of type string, but ${goKindOf(value)} found`);
    return value;
  };
  const scheme = part('scheme');
  const host = part('host');
  const userinfo = part('userinfo');
  const path = part('path');
  const opaque = part('opaque');
  const authority = host || userinfo ? `//${userinfo && `${userinfo}@`}${host}` : '';
  const location = opaque || `${authority}${authority && path && !path.startsWith('/') ? '/' : ''}${encodeURI(path)}`;
  return `${scheme && `${scheme}:`}${location}${part('query') && `?${part('query')}`}${part('fragment') && `#${part('fragment')}`}`;
}

const number = (name: 'major' | 'minor' | 'patch'): GoFunction =>
  goFunction('', (version: SemanticVersion) => new GoInt(version[name], 'uint64'));

const createIncrementMethod = (change: (version: SemanticVersion) => Partial<SemanticVersion>): GoFunction =>
  goFunction('', (version: SemanticVersion) => {
    const updated = { ...version, pre: '', metadata: '', ...change(version) };
    return withGoType(
      { ...updated, original: `${version.original.startsWith('v') ? 'v' : ''}${formatSemanticVersion(updated)}` },
      versionType,
    );
  });

const createComparisonMethod = (holds: (order: number) => boolean): GoFunction =>
  goFunction('*semver.Version', (version: SemanticVersion, other: SemanticVersion) =>
    holds(compareVersions(version, other)),
  );

const versionType: GoType = {
  name: '*semver.Version',
  kind: 'ptr',
  text: formatSemanticVersion,
  methods: {
    Major: number('major'),
    Minor: number('minor'),
    Patch: number('patch'),
    Prerelease: goFunction('', (version: SemanticVersion) => version.pre),
    Metadata: goFunction('', (version: SemanticVersion) => version.metadata),
    Original: goFunction('', (version: SemanticVersion) => version.original),
    String: goFunction('', formatSemanticVersion),
    IncMajor: createIncrementMethod(({ major }) => ({ major: major + 1, minor: 0, patch: 0 })),
    IncMinor: createIncrementMethod(({ minor }) => ({ minor: minor + 1, patch: 0 })),
    IncPatch: createIncrementMethod(({ patch, pre }) => ({ patch: pre ? patch : patch + 1 })),
    Compare: goFunction(
      '*semver.Version',
      (version: SemanticVersion, other: SemanticVersion) => new GoInt(compareVersions(version, other)),
    ),
    Equal: createComparisonMethod((order) => order === 0),
    GreaterThan: createComparisonMethod((order) => order > 0),
    LessThan: createComparisonMethod((order) => order < 0),
  },
};

export const pathUrlSemverFunctions: Readonly<Record<string, GoFunction>> = {
  ...paths,
  ...Object.fromEntries(
    Object.entries(paths).map(([name, fn]) => [`os${name.charAt(0).toUpperCase()}${name.slice(1)}`, fn]),
  ),
  semver: goFunction('string', (text) => withGoType(parseVersion(text), versionType)),
  semverCompare: goFunction('string string', (range, version) => new SemverRange(range).has(parseVersion(version))),
  urlParse: goFunction('string', parseUrl),
  urlJoin: goFunction('map', joinUrl),
};
