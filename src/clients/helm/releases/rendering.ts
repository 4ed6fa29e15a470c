// Renders the manifest, hooks and notes of a release revision.

import { clientReleaseOf } from '../../kubectl/environment.ts';
import type { Chart } from '../chart/types.ts';
import { defaultCapabilitiesOf, type HelmCapabilities } from '../engine/capabilities.ts';
import { addSourceHeader, type HelmManifest } from '../engine/manifests.ts';
import { type HelmHook, type ReleaseOptions, renderChart } from '../engine/render.ts';
import { discoverApiVersions, lookupResource } from '../kube/templateQueries.ts';
import { createLogger } from '../log.ts';
import type { HelmValues } from '../values/index.ts';
import type { ReleaseHook } from './release.ts';
import type { ReleaseContext } from './releaseContext.ts';

export type HelmDryRunMode = 'none' | 'client' | 'server';

export interface ReleaseRenderOptions {
  dryRun: HelmDryRunMode;
  subNotes: boolean;
  skipSchema: boolean;
  /** Whether to omit the contents of Secrets from the output. */
  hideSecret: boolean;
}

/** Discovers the cluster's current capabilities, bypassing the discovery cache. */
export function discoverCapabilities({ call, cluster }: ReleaseContext): HelmCapabilities {
  cluster.factory.forgetDiscovery();
  const { gitVersion, major, minor } = cluster.version();
  return {
    helmVersion: clientReleaseOf(call.environment).tools.helm.build,
    kubeVersion: { Version: gitVersion, Major: major, Minor: minor },
    apiVersions: discoverApiVersions(cluster),
  };
}

const toReleaseHook = ({
  name,
  kind,
  source,
  text,
  events,
  weight,
  deletePolicies,
  outputLogPolicies,
}: HelmHook): ReleaseHook => ({
  name,
  kind,
  path: source,
  manifest: text,
  events,
  last_run: { phase: '' },
  ...(weight === 0 ? {} : { weight }),
  ...(deletePolicies.length > 0 ? { delete_policies: deletePolicies } : {}),
  ...(outputLogPolicies.length > 0 ? { output_log_policies: outputLogPolicies } : {}),
});

const hiddenSecretComment = '# HIDDEN: The Secret output has been suppressed';

export function renderRelease(
  context: ReleaseContext,
  chart: Chart,
  values: HelmValues,
  release: ReleaseOptions,
  options: ReleaseRenderOptions,
): { manifest: string; hooks: ReleaseHook[]; notes: string } {
  const { call, cluster } = context;
  const isOffline = options.dryRun === 'client';
  const rendered = renderChart(chart, values, {
    release,
    capabilities: isOffline ? defaultCapabilitiesOf(clientReleaseOf(call.environment)) : discoverCapabilities(context),
    ...(isOffline ? {} : { lookup: (...args) => lookupResource(cluster, ...args) }),
    log: createLogger(call),
    now: call.environment.now,
    zone: call.environment.zone,
    skipsSchema: options.skipSchema,
    hasSubNotes: options.subNotes,
  });
  const visibleText = ({ kind, apiVersion, text }: HelmManifest): string =>
    options.hideSecret && kind === 'Secret' && apiVersion === 'v1' ? hiddenSecretComment : text;
  return {
    manifest: rendered.manifests.map((each) => addSourceHeader(each.source, visibleText(each))).join(''),
    hooks: rendered.hooks.map(toReleaseHook),
    notes: rendered.notes,
  };
}
