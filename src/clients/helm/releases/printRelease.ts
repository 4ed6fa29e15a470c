// Prints a release for `helm install`, `upgrade`, `status` and similar commands.

import { formatSelector, selectorFromSet, toYaml } from '#kubernetes/apimachinery/index.ts';
import { errorMessage } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { alignColumns } from '../../kubectl/printers/index.ts';
import { tablePrinter } from '../../kubectl/printers/table.ts';
import type { HelmCall } from '../call.ts';
import type { HelmKubeClient, ResourceInfo } from '../kube/client.ts';
import { createLogger, log } from '../log.ts';
import { colorizeStatus, createColorizer, printOutput } from '../output.ts';
import { formatAnsic } from '../timestamps.ts';
import { coalesceValues } from '../values/index.ts';
import { fromChartRecord } from './chartRecord.ts';
import { appVersionOf, type HelmRelease, type ReleaseHook, releaseToJson } from './release.ts';

/** Objects grouped by version and kind, such as `v1/Service` or `v1/Pod(related)`. */
export type ReleaseResources = Record<string, Json[]>;

export interface ReleasePrintOptions {
  /** Whether to include the chart's name and version. */
  metadata?: boolean;
  /** Whether to include the values, the hooks and the manifest. */
  all?: boolean;
  hideNotes?: boolean;
  resources?: ReleaseResources;
}

/** Returns the labels that select the Pods of a workload. */
function selectorOf({ kind, spec }: Json): Json | undefined {
  if (['ReplicaSet', 'Deployment', 'StatefulSet', 'DaemonSet', 'Job'].includes(kind))
    return spec?.selector?.matchLabels;
  return kind === 'ReplicationController' ? spec?.selector : undefined;
}

/** Fetches the live objects of a release and their related Pods. */
export function fetchReleaseResources(
  call: HelmCall,
  cluster: HelmKubeClient,
  infos: readonly ResourceInfo[],
  accept: 'json' | 'table',
): ReleaseResources {
  const found: ReleaseResources = {};
  const add = (key: string, objects: readonly Json[]): void => {
    if (objects.length > 0) found[key] = [...(found[key] ?? []), ...objects];
  };
  const selectors = new Set<string>();
  for (const info of infos) {
    const object = cluster.find(info, accept);
    if (!object) continue;
    add(`${info.mapping.version}/${info.mapping.kind}`, [object]);
    const selector = formatSelector(selectorFromSet(selectorOf(info.object) ?? {}));
    if (selector === '' || selectors.has(selector)) continue;
    selectors.add(selector);
    try {
      const pods = cluster.pods(info.namespace, selector, accept);
      const tables = pods.rows?.length ? [pods] : [];
      add('v1/Pod(related)', accept === 'table' ? tables : pods.items);
    } catch (error) {
      log(call, 'WARN', 'get the relation pod is failed', { error: errorMessage(error) });
    }
  }
  return found;
}

/** Formats the RESOURCES section. Each table is aligned separately, and repeated column headers are omitted. */
function formatResources(resources: ReleaseResources, now: number): string {
  const printer = tablePrinter({
    noHeaders: false,
    wide: false,
    showLabels: false,
    labelColumns: [],
    withNamespace: false,
    now,
  });
  const sections = Object.entries(resources).map(([key, objects]) => {
    const tables = objects.map((object) => {
      let text = '';
      printer.print(object, (part) => {
        text += part;
      });
      return alignColumns(text);
    });
    return `==> ${key}\n${tables.join('')}\n`;
  });
  return sections.length > 0 ? `RESOURCES:\n${sections.join('')}\n` : '';
}

function formatTestSuites(hooks: readonly ReleaseHook[]): string {
  const tests = hooks.flatMap((hook) => hook.events.filter((event) => event === 'test').map(() => hook));
  if (tests.length === 0) return 'TEST SUITE: None\n';
  return tests
    .filter(({ last_run }) => last_run.started_at)
    .map(
      ({ name, last_run: { started_at = '', completed_at = '', phase } }) =>
        `TEST SUITE:     ${name}\nLast Started:   ${formatAnsic(started_at)}\nLast Completed: ${formatAnsic(completed_at)}\nPhase:          ${phase}\n`,
    )
    .join('');
}

const formatHooks = (hooks: readonly ReleaseHook[]): string =>
  hooks.map(({ path, manifest }) => `---\n# Source: ${path}\n${manifest}\n`).join('');

/** Merges the user's values with the chart's defaults. */
export const computeValues = (call: HelmCall, { chart, config = {} }: HelmRelease): Json =>
  chart ? coalesceValues(fromChartRecord(chart), config, createLogger(call)) : config;

function formatRelease(
  call: HelmCall,
  release: HelmRelease,
  { metadata, all, hideNotes, resources = {} }: ReleasePrintOptions,
): string {
  const colorize = createColorizer(call);
  const { info, hooks = [], chart } = release;
  const isDryRun = info.description?.toLowerCase() === 'dry run complete';
  return [
    `NAME: ${release.name}\n`,
    info.last_deployed ? `LAST DEPLOYED: ${formatAnsic(info.last_deployed)}\n` : '',
    `NAMESPACE: ${colorize(release.namespace, 'cyan')}\nSTATUS: ${colorizeStatus(colorize, info.status)}\nREVISION: ${release.version}\n`,
    metadata
      ? `CHART: ${chart?.metadata.name}\nVERSION: ${chart?.metadata.version}\nAPP_VERSION: ${appVersionOf(release)}\n`
      : '',
    `DESCRIPTION: ${info.description ?? ''}\n`,
    formatResources(resources, call.environment.now()),
    formatTestSuites(hooks),
    all
      ? `USER-SUPPLIED VALUES:\n${toYaml(release.config ?? null)}\nCOMPUTED VALUES:\n${toYaml(computeValues(call, release))}\n`
      : '',
    isDryRun || all ? `HOOKS:\n${formatHooks(hooks)}MANIFEST:\n${release.manifest ?? ''}\n` : '',
    !hideNotes && info.notes ? `NOTES:\n${info.notes.trim()}\n` : '',
  ].join('');
}

/** Prints a release in the format selected by --output. */
export function printRelease(call: HelmCall, release: HelmRelease, options: ReleasePrintOptions = {}): void {
  const record = releaseToJson(release);
  if (options.resources) record.info.resources = options.resources;
  const text = (): string => formatRelease(call, release, options);
  if (call.flags.has('output')) printOutput(call, record, text);
  else call.print(text());
}

export { formatHooks };
