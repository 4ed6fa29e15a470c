// helm get: prints the hooks, manifest, metadata, notes or values of a release.

import { toYaml } from '#kubernetes/apimachinery/index.ts';
import { formatLabels } from '#kubernetes/apimachinery/labels.ts';
import { parseGoTemplate } from '#lib/go/goTemplate.ts';
import type { Json } from '#lib/json.ts';
import { sortedKeys } from '../../kubectl/printers/index.ts';
import { exactly, type HelmCall, type HelmCommand } from '../call.ts';
import { toTemplateMetadata } from '../chart/metadata.ts';
import { parseOutputFormat, printOutput } from '../output.ts';
import { computeValues, formatHooks, printRelease } from '../releases/printRelease.ts';
import type { HelmRelease } from '../releases/release.ts';
import { connectReleaseContext, findRelease } from '../releases/releaseContext.ts';
import { truncateToSeconds } from '../timestamps.ts';

/** Creates a `helm get` subcommand that looks up the named release and prints part of it. */
const createGetCommand = (subcommand: string, print: (call: HelmCall, release: HelmRelease) => void): HelmCommand => ({
  path: `get ${subcommand}`,
  takes: exactly(1),
  run(call) {
    if (call.flags.has('output')) parseOutputFormat(call);
    print(call, findRelease(connectReleaseContext(call), call.args[0] ?? '', call.flags.int('revision')));
  },
});

/** Converts a release for use in --template, with Go field names. */
function toTemplateRelease({ name, namespace, version, manifest, config, info, chart, hooks = [] }: HelmRelease): Json {
  return {
    Name: name,
    Namespace: namespace,
    Version: version,
    Manifest: manifest ?? '',
    Config: config ?? {},
    Info: {
      FirstDeployed: info.first_deployed,
      LastDeployed: info.last_deployed,
      Description: info.description ?? '',
      Status: info.status,
      Notes: info.notes ?? '',
    },
    Chart: chart && { Metadata: toTemplateMetadata(chart.metadata), Values: chart.values },
    Hooks: hooks.map(
      ({ name: Name, kind: Kind, path: Path, manifest: Manifest, events: Events, weight: Weight = 0 }) => ({
        Name,
        Kind,
        Path,
        Manifest,
        Events,
        Weight,
      }),
    ),
  };
}

/** Returns the computed values: the user-supplied values merged over the chart's defaults. */
const applyMethods: Readonly<Record<string, string>> = {
  '': 'client-side apply (defaulted)',
  csa: 'client-side apply',
  ssa: 'server-side apply',
};

function metadataOf({
  name,
  chart,
  namespace,
  version,
  info,
  apply_method,
  labels,
}: HelmRelease): Record<string, Json> {
  const { metadata = {} } = chart ?? {};
  return {
    name,
    chart: metadata.name ?? '',
    version: metadata.version ?? '',
    appVersion: metadata.appVersion ?? '',
    annotations: metadata.annotations,
    labels: Object.keys(labels).length > 0 ? labels : undefined,
    dependencies: metadata.dependencies?.length ? metadata.dependencies : undefined,
    namespace,
    revision: version,
    status: info.status,
    deployedAt: truncateToSeconds(info.last_deployed ?? '0001-01-01T00:00:00Z'),
    applyMethod: apply_method,
  };
}

function formatMetadata(metadata: Record<string, Json>): string {
  const { annotations, labels, dependencies = [], applyMethod = '' } = metadata;
  const setText = (set: Json): string => (set ? formatLabels(set) : '');
  const lines = {
    NAME: metadata.name,
    CHART: metadata.chart,
    VERSION: metadata.version,
    APP_VERSION: metadata.appVersion,
    ANNOTATIONS: setText(annotations),
    LABELS: setText(labels),
    DEPENDENCIES: dependencies
      .map(({ name }: Json) => name)
      .sort()
      .join(','),
    NAMESPACE: metadata.namespace,
    REVISION: metadata.revision,
    STATUS: metadata.status,
    DEPLOYED_AT: metadata.deployedAt,
    APPLY_METHOD: applyMethods[applyMethod] ?? `unknown (${JSON.stringify(applyMethod)})`,
  };
  return Object.entries(lines)
    .map(([name, value]) => `${name}: ${value}\n`)
    .join('');
}

export const get: readonly HelmCommand[] = [
  createGetCommand('all', (call, release) => {
    const template = call.flags.string('template');
    if (template) call.print(parseGoTemplate(template, { name: '_' }).execute({ Release: toTemplateRelease(release) }));
    else printRelease(call, release, { metadata: true, all: true });
  }),
  createGetCommand('hooks', ({ print }, { hooks = [] }) => print(formatHooks(hooks))),
  createGetCommand('manifest', ({ print }, { manifest = '' }) => print(`${manifest}\n`)),
  createGetCommand('metadata', (call, release) => {
    const metadata = metadataOf(release);
    printOutput(call, metadata, () => formatMetadata(metadata));
  }),
  createGetCommand('notes', ({ print }, { info }) => info.notes && print(`NOTES:\n${info.notes}\n`)),
  createGetCommand('values', (call, release) => {
    const isAll = call.flags.bool('all');
    const values = sortedKeys(isAll ? computeValues(call, release) : (release.config ?? null));
    printOutput(call, values, () => `${isAll ? 'COMPUTED' : 'USER-SUPPLIED'} VALUES:\n${toYaml(values)}`);
  }),
];
