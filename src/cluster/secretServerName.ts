// The server names with which `cka-lab serve` keeps out other accounts, if the system does not report who owns a socket. A
// client must send the one in its kubeconfig. The certificate has a wildcard, so it does not reveal that name.
import { addServingCertificateName } from './certificates.ts';
import type { ClusterState } from './state.ts';

const suffix = '.serve.cka-lab.invalid';

export const toSecretName = (secret: string): string => secret + suffix;

export const isSecretName = (name: string): boolean => name.endsWith(suffix);

/** Returns the API server's certificate, which is also valid for every secret name. */
export const getSecretNameCertificate = (state: ClusterState): string => addServingCertificateName(state, `*${suffix}`);
