// Pulls charts from OCI registries (oci://...) through the registry API.

import { errorMessage } from '#lib/errors.ts';
import { compareVersions } from '#lib/formats/versionOrder.ts';
import type { Json } from '#lib/json.ts';
import type { HelmCall } from '../call.ts';
import { formatSemanticVersion, isStrictVersion, parseVersion, SemverRange } from '../semver.ts';
import { fetchBytes, fetchText } from './http.ts';

export const isOciReference = (reference: string): boolean => reference.startsWith('oci://');

interface OciReference {
  host: string;
  name: string;
  tag: string;
}

function parseOciReference(text: string): OciReference {
  const [, host = '', name = '', tag = ''] = /^oci:\/\/([^/]+)\/(.+?)(?::([^/:]+))?$/.exec(text) ?? [];
  if (name === '') throw new Error(`invalid reference: missing registry or repository`);
  return { host, name, tag };
}

/** Returns the API base URL of a repository. --plain-http selects HTTP instead of HTTPS. */
const apiUrlOf = ({ flags }: Pick<HelmCall, 'flags'>, { host, name }: OciReference): string =>
  `${flags.has('plain-http') && flags.bool('plain-http') ? 'http' : 'https'}://${host}/v2/${name}`;

/** Lists the tags that are valid semantic versions, newest first. */
function listVersionTags(call: HelmCall, reference: OciReference): string[] {
  const { tags = [] } = JSON.parse(fetchText(call.environment, `${apiUrlOf(call, reference)}/tags/list`)) as {
    tags?: string[];
  };
  const versions = tags.map((tag) => tag.replaceAll('_', '+')).filter(isStrictVersion);
  return versions
    .map(parseVersion)
    .sort((a, b) => compareVersions(b, a))
    .map(formatSemanticVersion);
}

function resolveTag(call: HelmCall, reference: OciReference, rawReference: string, version: string): string {
  try {
    parseVersion(version);
    return version;
  } catch (error) {
    if (errorMessage(error) !== 'invalid semantic version') throw error;
    return selectMatchingTag(call, reference, rawReference, version);
  }
}

function selectMatchingTag(call: HelmCall, reference: OciReference, rawReference: string, version: string): string {
  const versions = listVersionTags(call, reference);
  if (versions.length === 0) throw new Error(`unable to locate any tags in provided repository: ${rawReference}`);
  const range = new SemverRange(version || '*');
  const found = versions.find((each) => each === version) ?? versions.find((each) => range.has(parseVersion(each)));
  if (!found) throw new Error(`could not locate a version matching provided version string ${version}`);
  return found;
}

/** Downloads a chart archive and prints the pulled reference and digest. */
export function pullFromRegistry(
  call: HelmCall,
  rawReference: string,
  version: string,
): { name: string; archive: Uint8Array } {
  const reference = parseOciReference(rawReference);
  if (version && reference.tag && reference.tag !== version)
    throw new Error(`chart reference and version mismatch: ${version} is not ${reference.tag}`);

  const tag = resolveTag(call, reference, rawReference, version || reference.tag);
  const api = apiUrlOf(call, reference);
  const manifest = JSON.parse(fetchText(call.environment, `${api}/manifests/${tag.replaceAll('+', '_')}`)) as {
    config: Json;
    layers: Json[];
  };
  const layer = manifest.layers.find(
    ({ mediaType }) => mediaType === 'application/vnd.cncf.helm.chart.content.v1.tar+gzip',
  );
  if (!layer)
    throw new Error(
      'manifest does not contain a layer with mediatype application/vnd.cncf.helm.chart.content.v1.tar+gzip',
    );

  const archive = fetchBytes(call.environment, `${api}/blobs/${layer.digest}`);
  call.print(`Pulled: ${reference.host}/${reference.name}:${tag}\nDigest: ${layer.digest}\n`);
  return { name: `${reference.name.replace(/^.*\//, '')}-${tag}.tgz`, archive };
}
