// Loads the API server's client CA and ServiceAccount keys from the files that its flags reference.
import type { ApiServerDeps } from '#kubernetes/apiserver/context.ts';
import type { HostState } from '#linux/host/index.ts';
import { findRunningInstance, getProgramCommandLine } from './profiles/programs.ts';
import type { ClusterState } from './state.ts';

type TrustConfig = ReturnType<ApiServerDeps['pki']>;

/** Cached per process, because the API server reads these files at startup. */
const trustCache = new WeakMap<readonly string[], TrustConfig>();

export function readApiServerTrust({
  hosts,
  pki,
}: Pick<ClusterState, 'pki'> & { hosts: readonly HostState[] }): TrustConfig {
  const running = findRunningInstance('kube-apiserver', hosts);
  const known = running && trustCache.get(running.arguments);
  if (known) return known;
  const flags = getProgramCommandLine<'kube-apiserver'>(running);
  const trusted = {
    ca: flags.file('client-ca-file') ?? pki.ca,
    caKey: pki.caKey,
    serviceAccountKey: flags.file('service-account-signing-key-file') ?? pki.serviceAccountKey,
    serviceAccountPublicKey: flags.files('service-account-key-file').join('\n') || pki.serviceAccountPublicKey,
    issuer: flags.list('service-account-issuer')[0] ?? pki.issuer,
  };
  if (running) trustCache.set(running.arguments, trusted);
  return trusted;
}
