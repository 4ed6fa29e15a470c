// The clusterTrustBundle and podCertificate sources of projected volumes. Mirrors pkg/kubelet/clustertrustbundle.
import { fromLabelSelector } from '#kubernetes/apimachinery/labels.ts';
import type { ClusterTrustBundle, ClusterTrustBundleProjection, Volume } from '#kubernetes/apis/types.ts';
import { ifReachable, type PodSyncContext } from './podSyncContext.ts';

function findBundles(
  { context }: PodSyncContext,
  { name, signerName, labelSelector }: ClusterTrustBundleProjection,
): ClusterTrustBundle[] {
  const all = ifReachable(() => context.client.list('clustertrustbundles.certificates.k8s.io')) ?? [];
  if (name) return all.filter(({ metadata }) => metadata.name === name);
  // An unset selector matches nothing, and an empty one matches everything.
  const selector = labelSelector && fromLabelSelector(labelSelector);
  return all.filter(({ metadata, spec }) => spec.signerName === signerName && selector?.matches(metadata.labels));
}

/** Returns the distinct certificates of the selected bundles, without the text between them. */
export function readTrustAnchors(sync: PodSyncContext, source: ClusterTrustBundleProjection): string {
  const blocks = findBundles(sync, source).flatMap(
    ({ spec }) => spec.trustBundle.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [],
  );
  return [...new Set(blocks)].map((block) => `${block}\n`).join('');
}

/** Returns why a projected volume cannot be set up yet. No signer for Pod certificates is simulated or built in. */
export function findCertificateSourceError(sync: PodSyncContext, volume: Volume): string | undefined {
  for (const { clusterTrustBundle: source, podCertificate } of volume.projected?.sources ?? []) {
    if (podCertificate) return 'credential bundle is not issued yet';
    if (!source || source.optional || findBundles(sync, source).length > 0) continue;
    return source.name
      ? `while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io "${source.name}" not found`
      : 'combination of signerName and labelSelector matched zero ClusterTrustBundles';
  }
  return undefined;
}
