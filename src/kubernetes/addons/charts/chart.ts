// Generates a complete Helm chart from a short description. Each component gets a workload, a Service and values, named
// as in the real chart.
import type { Json } from '#lib/json.ts';
import { textAfterLast } from '#lib/strings.ts';
import { resolveStandInVersion, type StandInVersion, standInAnnotations } from '#lib/unsimulated/standIns.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { type ChartComponent, type ChartSource, servicePortsOf, valuesKeyOf } from './source.ts';
import { account, helpers, roles, service, workload, wrapInCondition } from './templates.ts';

/** Shallow-merges `values` into the mapping at `path`, creating it if necessary. */
function mergeAtPath(all: Record<string, Json>, path: readonly string[], values: Json): void {
  const [first, ...rest] = path;
  if (first === undefined) return void Object.assign(all, values);
  all[first] ??= {};
  mergeAtPath(all[first], rest, values);
}

function serviceValues(part: ChartComponent): Json {
  const ports = servicePortsOf(part);
  if (ports.length === 0) return {};
  const values: Record<string, Json> = { type: part.serviceType ?? 'ClusterIP', annotations: {} };
  const set = (path: string, value: Json): void => {
    const keys = path.split('.');
    mergeAtPath(values, keys.slice(0, -1), { [textAfterLast(path, '.')]: value });
  };
  for (const { port, portKey, nodePortKey } of ports) {
    set(portKey, port);
    set(nodePortKey, '');
  }
  return { service: values };
}

function partValues(part: ChartComponent): Json {
  const [, registry, repository] = /^(?:([^/]+\.[^/]+)\/)?(.*)$/.exec(part.image) ?? [];
  return {
    ...(part.enabled === undefined ? {} : { enabled: part.enabled }),
    ...(part.kind === 'DaemonSet' ? {} : { [part.replicasKey ?? 'replicaCount']: part.replicas ?? 1 }),
    image: { registry: registry ?? 'docker.io', repository, tag: part.tag ?? '', pullPolicy: 'IfNotPresent' },
    ...(part.hasKindValue ? { kind: 'Deployment' } : {}),
    ...(part.extraEnvKey ? { [part.extraEnvKey]: [] } : {}),
    ...(part.args ? { extraArgs: [] } : {}),
    ...serviceValues(part),
    resources: {},
    nodeSelector: {},
    tolerations: [],
    affinity: {},
    podAnnotations: {},
    podLabels: {},
    ...part.values,
  };
}

function valuesOf({ parts = [], values = {}, manifest }: ChartSource): Json {
  const all: Record<string, Json> = manifest
    ? {}
    : {
        nameOverride: '',
        fullnameOverride: '',
        serviceAccount: { create: true, name: '', annotations: {} },
      };
  for (const part of parts) mergeAtPath(all, valuesKeyOf(part).split('.').filter(Boolean), partValues(part));
  for (const { at, size } of parts.flatMap(({ persistence }) => persistence ?? []))
    mergeAtPath(all, at.split('.'), {
      enabled: true,
      existingClaim: '',
      storageClass: '',
      accessModes: ['ReadWriteOnce'],
      size,
    });
  for (const [key, value] of Object.entries(values))
    mergeAtPath(
      all,
      value !== null && typeof value === 'object' && !Array.isArray(value) && all[key] ? [key] : [],
      all[key] && typeof value === 'object' ? value : { [key]: value },
    );
  return all;
}

/** Builds a template that contains the CRDs only if the value `when` is true. Helm keeps them on uninstallation. */
function definitionsTemplate(documents: readonly Json[], when: string, keepWhen: string | undefined): string {
  const annotations = '  annotations:\n    helm.sh/resource-policy: keep\n';
  const keep = wrapInCondition(keepWhen && `.Values.${keepWhen}`, annotations);
  const texts = documents.map((each) => toYaml(each).replace(/^metadata:\n/m, `metadata:\n${keep}`));
  return wrapInCondition(`.Values.${when}`, texts.join('---\n'));
}

/**
 * Splits a manifest into chart files: one per CRD and one template per other kind. Objects move to the release's
 * namespace.
 */
function manifestFiles(objects: readonly KubeObject[]): Record<string, string> {
  const own = objects.find(({ kind }) => kind === 'Namespace')?.metadata.name;
  const files: Record<string, string> = {};
  for (const object of objects) {
    if (object.kind === 'Namespace') continue;
    const isDefinition = object.kind === 'CustomResourceDefinition';
    const file = isDefinition ? `crds/${object.metadata.name}.yaml` : `templates/${object.kind.toLowerCase()}.yaml`;
    const text = isDefinition
      ? toYaml(object)
      : toYaml(object).replaceAll(`namespace: ${own}\n`, 'namespace: {{ .Release.Namespace }}\n');
    files[file] = files[file] === undefined ? text : `${files[file]}---\n${text}`;
  }
  return files;
}

/** Returns the files of a chart version, keyed by path in the chart. */
export function buildChartFiles(source: ChartSource, version: string): Record<string, string> {
  const { name, parts = [], rules, definitions, manifest, templates = {}, notes } = source;
  const note = source.isOriginal
    ? ''
    : `# cka-lab: this is a small stand-in for the ${name} chart. The real chart's values, images and objects differ.\n`;
  const files: Record<string, string> = {
    'Chart.yaml': toYaml(chartMetadataOf(source, version)),
    'values.yaml': note + toYaml(valuesOf(source)),
    'README.md': `# ${name}\n\n${source.description}\n`,
    'templates/_helpers.tpl': helpers(name),
    ...(manifest
      ? manifestFiles(manifest(appVersionOf(source, version)))
      : { 'templates/serviceaccount.yaml': account(name) }),
  };
  if (rules) files['templates/clusterrole.yaml'] = roles(name, rules);
  for (const part of parts) {
    const file = part.name ? `${part.name}-` : '';
    files[`templates/${file}${(part.kind ?? 'Deployment').toLowerCase()}.yaml`] = workload(name, part);
    if (part.port !== undefined) files[`templates/${file}service.yaml`] = service(name, part);
  }

  for (const [kind, edit] of Object.entries(source.edits ?? {})) {
    const file = `templates/${kind.toLowerCase()}.yaml`;
    files[file] = edit(files[file] as string);
  }

  const { documents = [] } = definitions ?? {};
  const crds = typeof documents === 'function' ? documents(appVersionOf(source, version)) : documents;
  if (definitions?.when)
    files['templates/crds.yaml'] = definitionsTemplate(crds, definitions.when, definitions.keepWhen);
  else for (const each of crds) files[`crds/${each.metadata.name}.yaml`] = toYaml(each);

  for (const [file, text] of Object.entries(templates)) files[`templates/${file}`] = text;
  files['templates/NOTES.txt'] =
    notes ?? `${name} {{ .Chart.AppVersion }} has been installed in namespace {{ .Release.Namespace }}.\n`;
  return files;
}

export const listedVersionsOf = ({ versions }: ChartSource): StandInVersion[] =>
  versions.map((pair) => {
    const [version = '', appVersion] = pair.split(' ');
    return { version, appVersion };
  });

/** Returns undefined if the chart has no version with exactly this name. */
export function findChartVersion(source: ChartSource, version: string): StandInVersion | undefined {
  const listed = listedVersionsOf(source);
  const found =
    listed.find((each) => each.version === version) ??
    (source.isOriginal ? undefined : resolveStandInVersion(listed, version));
  return found?.version === version ? found : undefined;
}

const appVersionOf = (source: ChartSource, version: string): string =>
  findChartVersion(source, version)?.appVersion ?? '';

const annotationsOf = ({ limit, freeFormValues }: ChartSource): Json => ({
  [standInAnnotations.marker]: 'true',
  ...(limit ? { [standInAnnotations.limit]: limit.trimEnd() } : {}),
  ...(freeFormValues ? { [standInAnnotations.freeForm]: freeFormValues.join(',') } : {}),
});

/** Returns the contents of Chart.yaml. */
export function chartMetadataOf(source: ChartSource, version: string): Record<string, Json> {
  const { name, description, keywords } = source;
  return {
    ...(source.isOriginal ? {} : { annotations: annotationsOf(source) }),
    apiVersion: 'v2',
    appVersion: appVersionOf(source, version),
    description,
    ...(keywords ? { keywords: [...keywords] } : {}),
    name,
    type: 'application',
    version,
  };
}
