// Parses kubeadm configuration files, which consist of YAML documents of known kinds.

import { CobraError } from '#clients/cobra/index.ts';
import { parseWith, tryLoad } from '#kubernetes/componentconfig/errors.ts';
import { strictDecodingError } from '#kubernetes/componentconfig/structs.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { jsonKind } from '#lib/go/goJson.ts';
import { getOwn, type Json, mapValues } from '#lib/json.ts';
import { parseYaml, splitYamlDocuments } from '#lib/yaml/yaml.ts';
import type { CommandCall } from '#linux/shell/index.ts';
import { filesOf, getKubeadmRelease, logKlogWarning } from './host.ts';
import { apiVersion as current } from './phases/configuration.ts';
import { unmarshalDocument, unmarshalV1beta3Document } from './phases/fields.ts';
import { wrapErrors } from './wrapErrors.ts';

const group = 'kubeadm.k8s.io';
const ownKinds = [
  'InitConfiguration',
  'ClusterConfiguration',
  'JoinConfiguration',
  'ResetConfiguration',
  'UpgradeConfiguration',
];
const componentKinds: Readonly<Record<string, string>> = {
  'kubelet.config.k8s.io': 'KubeletConfiguration',
  'kubeproxy.config.k8s.io': 'KubeProxyConfiguration',
};
export const kubeadmScheme = 'k8s.io/kubernetes/cmd/kubeadm/app/apis/kubeadm/scheme/scheme.go:31';

/** Documents by kind, with `apiVersion` and `kind` removed. */
export type KubeadmConfigDocuments = Partial<Record<string, Json>>;

/** Parsing strictness, and the kubeadm source location shown in warnings. */
export interface ConfigParseOptions {
  isStrict?: boolean;
  allowsDeprecated?: boolean;
  allowsExperimental?: boolean;
  source: string;
}

function parseGroupVersionKind(document: Json): { group: string; version: string; kind: string } {
  const apiVersion = String(document?.apiVersion ?? '');
  const slash = apiVersion.indexOf('/');
  return {
    group: slash < 0 ? '' : apiVersion.slice(0, slash),
    version: apiVersion.slice(slash + 1),
    kind: String(document?.kind ?? ''),
  };
}

const migrateHint =
  "'kubeadm config migrate --old-config old-config-file --new-config new-config-file', which will write the new, similar spec using a newer API version.";

function checkVersion(
  call: CommandCall,
  { version, kind }: ReturnType<typeof parseGroupVersionKind>,
  { allowsDeprecated, allowsExperimental }: ConfigParseOptions,
): void {
  const { deprecatedApi, experimentalApi, removedApis } = getKubeadmRelease(call).tools.kubeadm;
  const spec = `API spec: ${goQuote(`${group}/${version}`)} (kind: ${goQuote(kind)})`;
  if (getOwn(removedApis, version))
    throw new CobraError(
      `your configuration file uses an old ${spec}. Please use kubeadm ${getOwn(removedApis, version)} instead and run ${migrateHint}`,
    );
  if (version === deprecatedApi && !allowsDeprecated)
    logKlogWarning(
      call,
      'common.go:100',
      `your configuration file uses a deprecated ${spec}. Please use ${migrateHint}`,
    );
  if (version === experimentalApi && !allowsExperimental)
    throw new CobraError(
      `experimental ${spec} is not allowed. You can use the --allow-experimental-api flag if the command supports it`,
    );
  if (version !== deprecatedApi && version !== experimentalApi && `${group}/${version}` !== current)
    throw new CobraError(
      `no kind ${goQuote(kind)} is registered for version ${goQuote(`${group}/${version}`)} in scheme ${goQuote(kubeadmScheme)}`,
    );
}

/** Converts extra arguments from maps, as used before v1beta4, to lists. */
function migrateExtraArgs(value: Json): Json {
  if (Array.isArray(value)) return value.map(migrateExtraArgs);
  if (value === null || typeof value !== 'object') return value;
  const isMap = (name: string, inner: Json): boolean =>
    /ExtraArgs$|^extraArgs$/.test(name) && inner && !Array.isArray(inner);
  const argumentsOf = (map: Json): Json =>
    Object.keys(map)
      .sort()
      .map((name) => ({ name, value: String(map[name]) }));
  return mapValues(value, (inner, name) => (isMap(name, inner) ? argumentsOf(inner) : migrateExtraArgs(inner)));
}

const gvkText = ({ group, version, kind }: ReturnType<typeof parseGroupVersionKind>): string =>
  `schema.GroupVersionKind{Group:${goQuote(group)}, Version:${goQuote(version)}, Kind:${goQuote(kind)}}`;

/**
 * Returns the known fields of a document. A value of the wrong type is an error. An unknown field is a warning, unless
 * reading is strict.
 */
function checkFields(call: CommandCall, document: Json, { isStrict, source }: ConfigParseOptions): Json {
  const gvk = parseGroupVersionKind(document);
  const isDeprecated = gvk.group === group && gvk.version === getKubeadmRelease(call).tools.kubeadm.deprecatedApi;
  const unmarshal = isDeprecated ? unmarshalV1beta3Document : unmarshalDocument;
  const { value: decoded, error } = tryLoad(() => unmarshal(document, gvk.kind));

  // v1beta3 has a few fields that v1beta4 lacks, so its unknown fields are not reported.
  if (decoded && isDeprecated) return migrateExtraArgs(decoded.value);
  if (decoded?.unknownFields.length === 0) return decoded.value;

  const text = `error unmarshaling configuration ${gvkText(gvk)}: ${error ?? strictDecodingError(decoded.unknownFields)}`;
  if (isStrict) throw new CobraError(text);

  logKlogWarning(call, source, text);
  if (error !== undefined) throw new CobraError(error);

  return decoded.value;
}

function parseDocument(text: string): Json {
  const context = 'could not interpret GroupVersionKind; unmarshal error';
  const document = wrapErrors(`${context}: error converting YAML to JSON`, () => parseWith(parseYaml, text));
  const mismatch = (value: Json, target: string): CobraError =>
    new CobraError(
      `${context}: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonKind(value)} into Go ${target}`,
    );
  if (document !== null && jsonKind(document) !== 'object') throw mismatch(document, 'value of type runtime.TypeMeta');
  const field = ['apiVersion', 'kind'].find((name) => ['array', 'object'].includes(jsonKind(document?.[name])));
  if (field) throw mismatch(document[field], `struct field TypeMeta.${field} of type string`);
  return document;
}

/** Returns undefined for a document of a kind that kubeadm ignores. */
function decodeDocument(call: CommandCall, document: Json, reading: ConfigParseOptions): Json {
  const gvk = parseGroupVersionKind(document);
  if (gvk.group === group) checkVersion(call, gvk, reading);
  const isKnown = gvk.group === group ? ownKinds.includes(gvk.kind) : getOwn(componentKinds, gvk.group) === gvk.kind;
  if (isKnown) return checkFields(call, document, reading);
  if (reading.isStrict) throw new CobraError(`unknown configuration APIs: []schema.GroupVersionKind{${gvkText(gvk)}}`);
  logKlogWarning(
    call,
    'initconfiguration.go:363',
    `[config] WARNING: Ignored configuration document with GroupVersionKind ${gvk.group}/${gvk.version}, Kind=${gvk.kind}`,
  );
  return undefined;
}

export function parseConfigDocuments(
  call: CommandCall,
  text: string,
  reading: ConfigParseOptions,
): KubeadmConfigDocuments {
  const byKind = new Map<string, Json>();
  for (const document of parseWith(splitYamlDocuments, text).map(parseDocument)) {
    if (document === null) continue;
    const known = parseGroupVersionKind(document);
    if (!known.group || !known.version || !known.kind) {
      throw new CobraError(
        `invalid configuration for GroupVersionKind ${known.group}/${known.version}, Kind=${known.kind}: kind and apiVersion is mandatory information that must be specified`,
      );
    }
    if (byKind.has(known.kind))
      throw new CobraError(`invalid configuration: kind ${goQuote(known.kind)} is specified twice in YAML file`);
    byKind.set(known.kind, document);
  }
  return Object.fromEntries([...byKind].map(([kind, document]) => [kind, decodeDocument(call, document, reading)]));
}

export function readConfig(
  call: CommandCall,
  path: string,
  context = `unable to read config from ${goQuote(path)} `,
): string {
  return withErrorPrefix(`${context}: `, () => filesOf(call).readFile(path), CobraError);
}
