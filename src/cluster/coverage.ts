// Answers whether the lab simulates a URL, chart, package, program or image, without needing a cluster.
import { kustomizationUrlOf } from '#clients/kubectl/kustomize/remote.ts';
import { registries, repositories } from '#kubernetes/addons/charts/repositories.ts';
import { download } from '#kubernetes/addons/published.ts';
import {
  explainMissingChart,
  explainMissingImage,
  explainMissingPackage,
  explainMissingProgram,
} from '#lib/unsimulated/index.ts';
import { tools } from '#linux/shell/index.ts';
import { createHostCommands, type TerminalLogins } from '#node/commands/index.ts';
import { isPlaceholderProgram } from '#node/commands/packages/programs.ts';
import { packageDescriptions } from '#node/commands/packages/repositories.ts';
import { lookUpImage } from '#node/containers/index.ts';

/** `not-simulated` is a known real name. `unknown` may be a misspelling, or something private such as a script. */
export type Coverage = 'simulated' | 'not-simulated' | 'unknown';

const toCoverage = (isSimulated: boolean, notice: string | undefined): Coverage =>
  isSimulated ? 'simulated' : notice ? 'not-simulated' : 'unknown';

/** The URL of a chart repository counts as served, although only the files below it can be downloaded. */
export function getUrlCoverage(url: string): Coverage {
  const response = download(url);
  const isServed = response?.code === 200 || download(`${url.replace(/\/$/, '')}/index.yaml`)?.code === 200;
  return toCoverage(isServed, response?.notice);
}

/** Accepts the remote target of `kubectl kustomize` or `kubectl apply -k`. */
export const getKustomizationCoverage = (target: string): Coverage =>
  getUrlCoverage(kustomizationUrlOf(target) ?? target);

/** Accepts a chart name or a reference, such as `bitnami/nginx` or `oci://ghcr.io/traefik/helm/traefik`. */
export function getChartCoverage(reference: string): Coverage {
  const name = reference.replace(/^.*\//, '').replace(/:.*$/, '');
  const charts = [...Object.values(repositories), ...Object.values(registries)].flat();
  return toCoverage(
    charts.some((chart) => chart.name === name),
    explainMissingChart(name),
  );
}

/** Whether apt can install a package. The programs in it may still be missing: see `getProgramCoverage`. */
export const getPackageCoverage = (name: string): Coverage =>
  toCoverage(Object.hasOwn(packageDescriptions, name), explainMissingPackage(name));

/** Whether a program runs on a host, if necessary after its package is installed. Shell builtins are `unknown`. */
export function getProgramCoverage(name: string): Coverage {
  if (isPlaceholderProgram(name)) return 'not-simulated';
  // The commands are only listed, so they never use the login sessions.
  const commands = createHostCommands({} as TerminalLogins);
  return toCoverage(Object.hasOwn(commands, name) || Object.hasOwn(tools, name), explainMissingProgram(name));
}

export const getImageCoverage = (reference: string): Coverage =>
  toCoverage('repository' in lookUpImage(reference), explainMissingImage(reference));
