// helm install: installs a chart as a new release.
import { parseGoTemplate } from '#lib/go/goTemplate.ts';
import { clientReleaseOf } from '../../kubectl/environment.ts';
import { atLeast, type HelmCall, type HelmCommand, type Program } from '../call.ts';
import { checkInstallable, loadChartAndValues } from '../chartAndValues.ts';
import { defaultCapabilitiesOf } from '../engine/capabilities.ts';
import { createHelmTemplateFunctions } from '../engine/functions/index.ts';
import { createRenderContext } from '../engine/render.ts';
import { formatHelmError, wrapHelmError } from '../errors.ts';
import { createLogger, log } from '../log.ts';
import { parseOutputFormat } from '../output.ts';
import { type HelmInstallOptions, install as installRelease } from '../releases/install.ts';
import { checkExclusiveFlags, parseDryRunFlag, parseLabelsFlag, parseRenderFlags } from '../releases/options.ts';
import { printRelease } from '../releases/printRelease.ts';
import type { HelmRelease } from '../releases/release.ts';
import {
  connectReleaseContext,
  createReleaseContext,
  parseWaitOptions,
  type ReleaseContext,
} from '../releases/releaseContext.ts';
import { noteInstalledStandIns } from '../standIns.ts';

/** Renders the release name from --name-template. */
function renderNameTemplate(template: string, call: HelmCall): string {
  const { now, zone } = call.environment;
  const capabilities = defaultCapabilitiesOf(clientReleaseOf(call.environment));
  const site = createRenderContext({ capabilities, log: createLogger(call), now, zone });
  return parseGoTemplate(template, { name: 'name-template', functions: createHelmTemplateFunctions(site) }).execute(
    undefined,
  );
}

/** Resolves the release name and chart reference from the arguments and flags. */
export function resolveNameAndChart(call: HelmCall): { name: string; reference: string } {
  const { args, flags, environment } = call;
  const [first = '', second, ...rest] = args;
  const template = flags.has('name-template') ? flags.string('name-template') : '';
  if (rest.length > 0) throw new Error(`expected at most two arguments, unexpected arguments: ${rest.join(', ')}`);
  if (second !== undefined) {
    if (flags.bool('generate-name')) throw new Error('cannot set --generate-name and also specify a name');
    if (template) throw new Error('cannot set --name-template and also specify a name');
    return { name: first, reference: second };
  }

  if (template) return { name: renderNameTemplate(template, call), reference: first };
  if (!flags.bool('generate-name')) throw new Error('must either provide a name or specify --generate-name');

  const base = (first.replace(/\/+$/, '').replace(/^.*\//, '') || 'chart')
    .replace(/^\.$/, 'chart')
    .replace(/\..*$/, '');
  return { name: `${base}-${Math.floor(environment.now() / 1000)}`, reference: first };
}

/** Reads the flags shared by `helm install` and `helm upgrade --install`. */
export function readInstallOptions(call: HelmCall): HelmInstallOptions {
  const { flags } = call;
  const dryRun = parseDryRunFlag(call);
  return {
    ...parseWaitOptions(call),
    ...parseRenderFlags(call, dryRun),
    serverSide: flags.string('server-side') !== 'false',
    forceConflicts: flags.bool('force-conflicts'),
    forceReplace: flags.bool('force-replace') || flags.bool('force'),
    createNamespace: flags.bool('create-namespace'),
    hooks: !flags.bool('no-hooks'),
    replace: flags.has('replace') && flags.bool('replace'),
    description: flags.string('description'),
    rollbackOnFailure: flags.bool('rollback-on-failure') || flags.bool('atomic'),
    crds: !flags.bool('skip-crds'),
    labels: parseLabelsFlag(call),
    takeOwnership: flags.bool('take-ownership'),
  };
}

export function* runInstall(
  call: HelmCall,
  name: string,
  reference: string,
  options: HelmInstallOptions,
): Program<HelmRelease> {
  const { chart, values } = yield* loadChartAndValues(call, reference);
  checkInstallable(chart);
  const release = yield* installRelease(
    options.dryRun === 'client' ? createReleaseContext(call) : connectOrLog(call),
    name,
    chart,
    values,
    options,
  );
  if (release.info.status === 'deployed') noteInstalledStandIns(call, chart);
  return release;
}

/** Connects to the cluster. Like Helm, logs the error before throwing if it is unreachable. */
function connectOrLog(call: HelmCall): ReleaseContext {
  try {
    return connectReleaseContext(call);
  } catch (error) {
    const message = `cluster reachability check failed: ${formatHelmError(error)}`;
    log(call, 'ERROR', message);
    throw new Error(message);
  }
}

export const install: HelmCommand = {
  path: 'install',
  takes: atLeast(1),
  *run(call) {
    parseOutputFormat(call);
    checkExclusiveFlags(call.flags);
    const options = readInstallOptions(call);
    let release: HelmRelease;
    try {
      const { name, reference } = resolveNameAndChart(call);
      release = yield* runInstall(call, name, reference, options);
    } catch (error) {
      throw wrapHelmError('INSTALLATION FAILED: ', error);
    }
    printRelease(call, release, { all: call.settings.debug, hideNotes: call.flags.bool('hide-notes') });
  },
};
