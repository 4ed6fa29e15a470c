// helm template: renders a chart's manifests locally without installing them.

import { compilePathPattern } from '#lib/go/goGlob.ts';
import { hasLength } from '#lib/tuples.ts';
import { clientReleaseOf } from '../../kubectl/environment.ts';
import { directoryOf } from '../../kubectl/kubeconfig/paths.ts';
import { atLeast, CobraError, type HelmCall, type HelmCommand } from '../call.ts';
import { checkInstallable, loadChartAndValues } from '../chartAndValues.ts';
import { defaultCapabilitiesOf, type HelmCapabilities, parseKubeVersion } from '../engine/capabilities.ts';
import { addSourceHeader, splitManifests } from '../engine/manifests.ts';
import { RenderError, type RenderedChart, renderChart, type TemplateLookup } from '../engine/render.ts';
import { resolveNamespace } from '../kube/factory.ts';
import { lookupResource } from '../kube/templateQueries.ts';
import { createLogger, log } from '../log.ts';
import { parseDryRunFlag, rejectPostRenderer } from '../releases/options.ts';
import { connectReleaseContext, validateReleaseName } from '../releases/releaseContext.ts';
import { discoverCapabilities } from '../releases/rendering.ts';
import { resolveNameAndChart } from './install.ts';

/**
 * Returns the capabilities from the flags. With --validate or --dry-run=server, queries the cluster instead and enables
 * `lookup`.
 */
function resolveCapabilities(call: HelmCall): { capabilities: HelmCapabilities; lookup?: TemplateLookup } {
  const { flags } = call;
  const version = flags.string('kube-version');
  const defaults = defaultCapabilitiesOf(clientReleaseOf(call.environment));
  const kubeVersion = version ? parseKubeVersion(version) : defaults.kubeVersion;
  if (!flags.bool('validate') && parseDryRunFlag(call, true) === 'client')
    return {
      capabilities: { ...defaults, kubeVersion, apiVersions: [...defaults.apiVersions, ...flags.list('api-versions')] },
    };
  const releaseContext = connectReleaseContext(call);
  return {
    capabilities: discoverCapabilities(releaseContext),
    lookup: (...lookupArgs) => lookupResource(releaseContext.cluster, ...lookupArgs),
  };
}

interface RenderedDocument {
  source: string;
  text: string;
}

/** Returns the documents to print: CRDs if requested, then manifests, then hooks. */
function selectDocuments(
  { flags }: HelmCall,
  { crds, manifests, hooks }: RenderedChart,
): { objects: RenderedDocument[]; hooks: RenderedDocument[] } {
  const selected = hooks.filter(({ events }) => !flags.bool('skip-tests') || !events.includes('test'));
  return {
    objects: [...(flags.bool('include-crds') ? crds : []), ...manifests],
    hooks: flags.bool('no-hooks') ? [] : selected,
  };
}

const joinDocuments = (pieces: readonly RenderedDocument[]): string =>
  pieces.map(({ source, text }) => addSourceHeader(source, text)).join('');

/** Implements --show-only: keeps the documents from matching templates, in the order of the patterns. */
function filterByTemplate(text: string, patterns: readonly string[]): string {
  const documents = splitManifests(text).map((document) => ({
    document,
    name: /# Source: [^/]+\/(.+)/.exec(document)?.[1],
  }));
  return patterns
    .flatMap((pattern) => {
      const fits = compilePathPattern(pattern);
      const found = documents.filter(({ name }) => name !== undefined && fits(name));
      if (found.length === 0) throw new Error(`could not find template ${pattern} in chart`);
      return found.map(({ document }) => `---\n${document}\n`);
    })
    .join('');
}

/** Implements --output-dir: writes one file per template. */
function writeOutputDirectory(
  { environment: { files }, print }: HelmCall,
  directory: string,
  pieces: readonly RenderedDocument[],
): void {
  const written = new Map<string, string>();
  for (const { source, text } of pieces) {
    const path = `${directory}/${source}`;
    written.set(path, (written.get(path) ?? '') + addSourceHeader(source, text));
    files.mkdir(directoryOf(path));
    files.writeFile(path, written.get(path) as string);
    print(`wrote ${path}\n`);
  }
}

function checkName(call: HelmCall, name: string): void {
  const problem = validateReleaseName(name);
  if (!problem) return;
  const message = 'release name check failed';
  const error = `release name ${JSON.stringify(name)}: ${problem}`;
  log(call, 'ERROR', message, { error });
  throw new Error(`${message}: ${error}`);
}

/** A single argument is the chart, and the release name defaults to `release-name`. */
const resolveTemplateArgs = (call: HelmCall): { name: string; reference: string } =>
  hasLength(call.args, 1) && !call.flags.string('name-template')
    ? { name: 'release-name', reference: call.args[0] }
    : resolveNameAndChart(call);

export const template: HelmCommand = {
  path: 'template',
  takes: atLeast(1),
  *run(call) {
    const { flags, environment, print } = call;
    rejectPostRenderer(call);

    const cluster = resolveCapabilities(call);
    const { name, reference } = resolveTemplateArgs(call);
    const isUpgrade = flags.bool('is-upgrade');
    const { chart, values } = yield* loadChartAndValues(call, reference);
    checkInstallable(chart);
    checkName(call, name);

    let rendered: RenderedChart;
    try {
      rendered = renderChart(chart, values, {
        release: { name, namespace: resolveNamespace(call), revision: 1, isInstall: !isUpgrade, isUpgrade },
        ...cluster,
        log: createLogger(call),
        now: environment.now,
        zone: environment.zone,
        skipsSchema: flags.bool('skip-schema-validation'),
      });
    } catch (error) {
      if (!(error instanceof RenderError)) throw error;
      if (flags.bool('debug')) print(`${error.printed.trim()}\n`);
      throw new CobraError(
        flags.bool('debug') ? error.message : `${error.message}\n\nUse --debug flag to render out invalid YAML`,
      );
    }

    const { objects, hooks } = selectDocuments(call, rendered);
    const directory = flags.string('output-dir');
    if (directory) {
      writeOutputDirectory(call, flags.bool('release-name') ? `${directory}/${name}` : directory, [
        ...objects,
        ...hooks,
      ]);
      return print('\n');
    }

    const text = `${joinDocuments(objects).trim()}\n${joinDocuments(hooks)}`;
    const patterns = flags.list('show-only');
    print(patterns.length > 0 ? filterByTemplate(text, patterns) : text);
  },
};
