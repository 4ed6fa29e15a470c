// Detects that the API server no longer trusts the CA of the administrator's certificate. Nodes and Pods then keep their
// last status, so the cluster looks healthy to a client that needs no certificate.

import { isSignedByClientCa } from '#kubernetes/apiserver/authentication.ts';
import { loadCurrentContext } from '#kubernetes/client/kubeconfig.ts';
import { tryOr } from '#lib/errors.ts';
import { readFile } from '#linux/host/index.ts';
import type { Cluster } from './index.ts';

/** The path where kubeadm writes the administrator's kubeconfig. */
export const adminConf = '/etc/kubernetes/admin.conf';

/** Returns the administrator's certificate if the client CA was replaced, and has signed no host's `admin.conf`. */
export function findLockedOutCertificate({ state, server }: Cluster): string | undefined {
  if (server.options.pki().ca === state.pki.ca) return undefined;
  const certificates = state.hosts.flatMap(
    (host) => loadCurrentContext(adminConf, (path) => readFile(host, path))?.certificate ?? [],
  );
  const isTrusted = certificates.some((certificate) => tryOr(() => isSignedByClientCa(certificate, server), false));
  return isTrusted ? undefined : certificates[0];
}
