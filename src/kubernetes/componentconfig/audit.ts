// Loads and validates an audit Policy (upstream: apiserver/pkg/audit/policy/reader.go).

import type { Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { type FieldError, FieldPath, invalidValue, notSupported, required } from '../apimachinery/fieldErrors.ts';
import { isDNS1123Subdomain } from '../apimachinery/names.ts';
import { decodeConfig, readTypeMeta } from './decode.ts';
import {
  ConfigFileError,
  type FileReader,
  parseWith,
  readRequired,
  throwIfInvalid,
  tryLoad,
  wrapError,
} from './errors.ts';

const levels = ['None', 'Metadata', 'Request', 'RequestResponse'];
const stages = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic'];

const validateStages = (omitted: readonly string[] = [], at: FieldPath): FieldError[] =>
  omitted.flatMap((stage, i) =>
    stages.includes(stage) ? [] : [invalidValue(at.index(i), stage, `allowed stages are ${stages.join(',')}`)],
  );

function validateUrl(url: string, at: FieldPath): FieldError[] {
  if (url === '*') return [];
  return [
    ...(url.startsWith('/') ? [] : [invalidValue(at, url, "non-resource URL rules must begin with a '/' character")]),
    ...(url.slice(0, -1).includes('*')
      ? [invalidValue(at, url, "non-resource URL wildcards '*' must be the final character of the rule")]
      : []),
  ];
}

function validateGroup({ group, resources = [], resourceNames = [] }: Json, at: FieldPath): FieldError[] {
  const problems = group && group !== '*' ? isDNS1123Subdomain(group) : [];
  return [
    ...(problems.length > 0 ? [invalidValue(at.child('group'), group, problems.join(','))] : []),
    ...(resourceNames.length > 0 && resources.length === 0
      ? [invalidValue(at.child('resourceNames'), resourceNames, 'using resourceNames requires at least one resource')]
      : []),
  ];
}

function validateRule(
  { level, nonResourceURLs = [], resources = [], namespaces = [], omitStages }: Json,
  at: FieldPath,
): FieldError[] {
  const urls = at.child('nonResourceURLs');
  const isMixed = nonResourceURLs.length > 0 && resources.length + namespaces.length > 0;
  return [
    ...(levels.includes(level)
      ? []
      : [level ? notSupported(at.child('level'), level, levels) : required(at.child('level'))]),
    ...nonResourceURLs.flatMap((url: string, i: number) => validateUrl(url, urls.index(i))),
    ...resources.flatMap((group: Json) => validateGroup(group, at.child('resources'))),
    ...validateStages(omitStages, at.child('omitStages')),
    ...(isMixed
      ? [invalidValue(urls, nonResourceURLs, 'rules cannot apply to both regular resources and non-resource URLs')]
      : []),
  ];
}

function decodePolicy(text: string): Json {
  const document = wrapError('failed decoding', () => parseWith(parseYaml, text));
  const { apiVersion, kind } = wrapError('failed decoding', () => readTypeMeta(document));

  // The decoder fills in missing type information from its target, which is the internal Policy type.
  if (!apiVersion)
    throw new ConfigFileError('unknown group version field audit.k8s.io/__internal, Kind=Policy in policy');
  const policy = wrapError('failed decoding', () =>
    decodeConfig(kind ? text : JSON.stringify({ ...document, kind: 'Policy' }), 'Policy'),
  );
  const { rules = [], omitStages } = policy;
  throwIfInvalid([
    ...validateStages(omitStages, FieldPath.root('omitStages')),
    ...rules.flatMap((rule: Json, i: number) => validateRule(rule, FieldPath.root('rules').index(i))),
  ]);

  if (rules.length === 0) throw new ConfigFileError('loaded illegal policy with 0 rules');
  return policy;
}

export function loadAuditPolicy(path: string, read: FileReader): Json {
  const text = wrapError(`loading audit policy file: failed to read file path ${JSON.stringify(path)}`, () =>
    readRequired(read, path),
  );
  return wrapError(
    (message) => `loading audit policy file: ${message}: from file ${path}`,
    () => decodePolicy(text),
  );
}

/** Returns the policy in a text, or undefined if the API server would reject it. */
export const parseAuditPolicy = (text: string): Json | undefined => tryLoad(() => decodePolicy(text)).value;
