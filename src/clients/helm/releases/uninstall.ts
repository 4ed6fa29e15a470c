// Uninstalls a release. Mirrors Helm's pkg/action/uninstall.go.

import { parseYaml, yamlDocuments } from '#kubernetes/apimachinery/index.ts';
import { errorMessage, ignoreErrors, toError } from '#lib/errors.ts';
import type { Program } from '../call.ts';
import { deleteAll, joinErrors } from '../kube/apply.ts';
import { waitUntilDeleted } from '../kube/wait.ts';
import { currentTimestamp } from '../timestamps.ts';
import { runHooks } from './hooks.ts';
import { type HelmRelease, sortNewestFirst } from './release.ts';
import { type HelmWaitOptions, type ReleaseContext, setReleaseStatus, validateReleaseName } from './releaseContext.ts';

export interface HelmUninstallOptions extends HelmWaitOptions {
  cascade: 'Background' | 'Foreground' | 'Orphan';
  keepHistory: boolean;
  hooks: boolean;
  description: string;
}

/** Kinds are deleted before the kinds that they depend on. */
const uninstallOrder =
  'ValidatingWebhookConfiguration MutatingWebhookConfiguration APIService Ingress IngressClass Service CronJob Job StatefulSet HorizontalPodAutoscaler Deployment ReplicaSet ReplicationController Pod DaemonSet RoleBindingList RoleBinding RoleList Role ClusterRoleBindingList ClusterRoleBinding ClusterRoleList ClusterRole CustomResourceDefinition PersistentVolumeClaim PersistentVolume StorageClass ConfigMap SecretList Secret ServiceAccount PodDisruptionBudget LimitRange ResourceQuota NetworkPolicy Namespace PriorityClass'.split(
    ' ',
  );

interface ManifestDocument {
  text: string;
  kind: string;
  name: string;
  kept: boolean;
}

function parseInUninstallOrder(manifest: string): ManifestDocument[] {
  const documents = [...yamlDocuments(manifest)].flatMap((text) => {
    const object = parseYaml(text);
    if (!object?.kind) return [];
    const { name = '', annotations } = object.metadata ?? {};
    return [
      {
        text,
        kind: object.kind,
        name,
        kept: String(annotations?.['helm.sh/resource-policy']).trim().toLowerCase() === 'keep',
      },
    ];
  });
  const rankOf = ({ kind }: ManifestDocument): number =>
    uninstallOrder.includes(kind) ? uninstallOrder.indexOf(kind) : uninstallOrder.length;
  return documents.sort((a, b) => rankOf(a) - rankOf(b));
}

function purge({ releases }: ReleaseContext, all: readonly HelmRelease[]): void {
  try {
    for (const release of all) releases.delete(release);
  } catch (error) {
    throw new Error(`uninstall: Failed to purge the release: ${errorMessage(error)}`);
  }
}

/**
 * Deletes the objects of a release. Returns a message listing those kept by their resource policy, or an empty string.
 */
function* deleteObjects(
  { cluster }: ReleaseContext,
  release: HelmRelease,
  { cascade, strategy, timeout }: HelmUninstallOptions,
  errors: Error[],
): Program<string> {
  const documents = parseInUninstallOrder(release.manifest ?? '');
  const infos = cluster.build(
    documents
      .filter(({ kept }) => !kept)
      .map(({ text }) => `---\n${text}`)
      .join('\n'),
  );
  if (deleteAll(cluster, infos, cascade).length > 0) throw new Error(`failed to delete release: ${release.name}`);
  try {
    yield* waitUntilDeleted(cluster, infos, { strategy, timeout });
  } catch (error) {
    errors.push(toError(error));
  }
  const kept = documents.filter((document) => document.kept).map(({ kind, name }) => `[${kind}] ${name}\n`);
  return kept.length > 0 ? `These resources were kept due to the resource policy:\n${kept.join('')}` : '';
}

/** Uninstalls a release. Returns a message listing the kept resources, or an empty string. */
export function* uninstall(context: ReleaseContext, name: string, options: HelmUninstallOptions): Program<string> {
  const { releases, call } = context;
  if (validateReleaseName(name)) throw new Error(`uninstall: Release name is invalid: ${name}`);

  const all = releases.history(name);
  const release = sortNewestFirst(all)[0] as HelmRelease;
  if (release.info.status === 'uninstalled') {
    if (options.keepHistory) throw new Error(`the release named ${JSON.stringify(name)} is already deleted`);
    purge(context, all);
    return '';
  }

  setReleaseStatus(release, 'uninstalling', 'Deletion in progress (or silently failed)');
  release.info.deleted = currentTimestamp(call.environment);
  if (options.hooks) yield* runHooks(context, release, 'pre-delete', options);
  ignoreErrors(() => releases.update(release));

  const errors: Error[] = [];
  const kept = yield* deleteObjects(context, release, options, errors);
  if (options.hooks) {
    try {
      yield* runHooks(context, release, 'post-delete', options);
    } catch (error) {
      errors.push(toError(error));
    }
  }

  setReleaseStatus(release, 'uninstalled', options.description || 'Uninstallation complete');
  if (!options.keepHistory) purge(context, all);
  else {
    ignoreErrors(() => releases.update(release));
    for (const each of releases.deployed(name)) {
      each.info.status = 'superseded';
      ignoreErrors(() => releases.update(each));
    }
  }

  if (errors.length > 0)
    throw new Error(`uninstallation completed with ${errors.length} error(s): ${joinErrors(errors, '; ')?.message}`);
  return kept;
}
