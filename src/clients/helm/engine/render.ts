// Renders a chart with the user's values into manifests, hooks, notes and CRDs.

import { errorMessage } from '#lib/errors.ts';
import type { TimeZone } from '#lib/go/timeZone.ts';
import { seededBytes } from '#lib/sim/index.ts';
import { chartFileText, chartFullPath, crdsOf, type HelmLogger } from '../chart/chart.ts';
import { processDependencies } from '../chart/dependencies.ts';
import type { Chart } from '../chart/types.ts';
import { satisfiesRange } from '../semver.ts';
import { checkValues } from '../values/check.ts';
import { coalesceValues } from '../values/coalesce.ts';
import type { HelmValues } from '../values/documents.ts';
import { type HelmCapabilities, normalizeKubeVersion } from './capabilities.ts';
import { addSourceHeader, type HelmHook, type HelmManifest, sortManifests } from './manifests.ts';
import { type ChartRenderContext, type ReleaseOptions, renderTemplates, type TemplateLookup } from './templates.ts';

export type { HelmHook } from './manifests.ts';
export type { ReleaseOptions, TemplateLookup } from './templates.ts';

export interface ChartRenderOptions {
  release: ReleaseOptions;
  capabilities: HelmCapabilities;
  /** Implements the `lookup` template function against the cluster. */
  lookup?: TemplateLookup;
  log: HelmLogger;
  now(): number;
  /** The time zone in which dates are formatted. */
  zone?: TimeZone | undefined;
  skipsSchema?: boolean;
  /** Whether to include the notes of subcharts. */
  hasSubNotes?: boolean;
}

export interface RenderedChart {
  /** Sorted in install order. */
  manifests: HelmManifest[];
  hooks: HelmHook[];
  notes: string;
  /** The files in crds/. */
  crds: { source: string; text: string }[];
}

/** A rendering failure. `printed` holds the output that the templates produced before the failure. */
export class RenderError extends Error {
  constructor(
    message: string,
    readonly printed: string,
  ) {
    super(message);
  }
}

/** Creates a deterministic source of random bytes, seeded with the current time and a call counter. */
function createRandomSource(now: () => number): (length: number) => Uint8Array {
  let callCount = 0;
  return (length) => seededBytes(length, now(), callCount++);
}

export const createRenderContext = ({
  capabilities,
  lookup,
  log,
  now,
  zone = 'UTC',
}: Omit<ChartRenderOptions, 'release'>): ChartRenderContext => ({
  capabilities,
  lookup,
  log,
  now,
  zone,
  random: createRandomSource(now),
});

function extractNotes(files: Map<string, string>, chart: Chart, hasSubNotes = false): string {
  const notes: string[] = [];
  for (const [name, text] of [...files]) {
    if (!name.endsWith('NOTES.txt')) continue;
    files.delete(name);
    if (hasSubNotes || name === `${chartFullPath(chart)}/templates/NOTES.txt`) notes.push(text);
  }
  return notes.join('\n');
}

/**
 * Renders a chart. Mutates it: subcharts that the values disable are removed, and the chart's own values are updated by
 * dependency processing.
 */
export function renderChart(chart: Chart, values: HelmValues, options: ChartRenderOptions): RenderedChart {
  const { capabilities, release, log } = options;
  try {
    processDependencies(chart, values, log);
  } catch (error) {
    const summary = 'chart dependencies processing failed';
    log('ERROR', summary, { error: errorMessage(error) });
    throw new Error(`${summary}: ${errorMessage(error)}`);
  }

  const all = coalesceValues(chart, values, log);
  if (!options.skipsSchema) checkValues(chart, all);

  const { kubeVersion } = chart.metadata;
  if (kubeVersion && !satisfiesRange(kubeVersion, normalizeKubeVersion(capabilities.kubeVersion))) {
    throw new RenderError(
      `chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${capabilities.kubeVersion.Version}`,
      '',
    );
  }

  let printed = '';
  try {
    const files = renderTemplates(chart, all, release, createRenderContext(options));
    const notes = extractNotes(files, chart, options.hasSubNotes);
    printed = [...files].map(([source, text]) => (text.trim() === '' ? '' : addSourceHeader(source, text))).join('');
    const crds = crdsOf(chart).map((crd) => ({
      source: `${chartFullPath(crd.chart)}/${crd.file.name}`,
      text: chartFileText(crd.file),
    }));
    return { ...sortManifests(files, log), notes, crds };
  } catch (error) {
    throw error instanceof Error && error.constructor === Error ? new RenderError(error.message, printed) : error;
  }
}
