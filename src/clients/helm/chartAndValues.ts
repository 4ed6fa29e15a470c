// Loads the chart and values given on the command line of install, upgrade and template.
import { errorMessage } from '#lib/errors.ts';
import { join } from '../kubectl/kubeconfig/paths.ts';
import type { HelmCall, Program } from './call.ts';
import { detectChart } from './chart/chart.ts';
import type { Chart } from './chart/types.ts';
import { updateDependencies } from './dependencies/update.ts';
import { log } from './log.ts';
import { findLocalChartPath, locateChart } from './repositories/locate.ts';
import { noteStandInLimits } from './standIns.ts';
import { type HelmValues, readUserValues } from './values/index.ts';

/** Throws if a dependency listed in Chart.yaml is missing from charts/. */
export function checkDependencies({ metadata, dependencies }: Chart): void {
  const missing = (metadata.dependencies ?? [])
    .map(({ name }) => name)
    .filter((name) => !dependencies.some((each) => each.metadata.name === name));
  if (missing.length > 0)
    throw new Error(`found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`);
}

/** Checks the chart's dependencies. With --dependency-update, downloads missing ones and reloads the chart. */
function ensureDependencies(call: HelmCall, chart: Chart, reference: string): Chart {
  if (chart.metadata.deprecated) log(call, 'WARN', 'this chart is deprecated');
  try {
    checkDependencies(chart);
    return chart;
  } catch (error) {
    const path = call.flags.bool('dependency-update') ? findLocalChartPath(call, reference) : undefined;
    if (path !== undefined) {
      updateDependencies(call, join(call.environment.cwd, path));
      return locateChart(call, reference, detectChart);
    }
    throw new Error(
      `an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: ${errorMessage(error)}`,
    );
  }
}

/** Loads the chart and the user's values. Throws Helm's error if either is invalid. */
export function* loadChartAndValues(call: HelmCall, reference: string): Program<{ chart: Chart; values: HelmValues }> {
  const chart = locateChart(call, reference, detectChart);
  const values = yield* readUserValues(call.flags, call.environment);
  noteStandInLimits(call, chart, values);
  return { chart: ensureDependencies(call, chart, reference), values };
}

/** Throws unless the chart's type is `application` or unset. */
export function checkInstallable({ metadata: { type = '' } }: Chart): void {
  if (type !== '' && type !== 'application') throw new Error(`${type} charts are not installable`);
}
