// Chooses the API server and the credentials of a kubelet that is starting. Mirrors buildKubeletClientConfig.
import { hasValidCertificates } from '#kubernetes/componentconfig/pem.ts';
import { tryOr } from '#lib/errors.ts';
import { parseTime } from '#lib/json.ts';
import { type Certificate, parseCertificate } from '#lib/pki/x509.ts';
import type { Instant } from '#lib/sim/index.ts';
import { type HostState, type KubeletClient, readFile } from '#linux/host/index.ts';
import { readHostKubeconfig } from './kubeconfig.ts';
import { kubeletRootDir } from './rootDirectory.ts';
import { kubeletFlagsOf } from './settings.ts';

export const currentCertificatePath = `${kubeletRootDir}/pki/kubelet-client-current.pem`;

function parseUnexpired(pem: string | undefined, now: Instant): Certificate | undefined {
  const certificate = pem && hasValidCertificates(pem) ? tryOr(() => parseCertificate(pem), undefined) : undefined;
  return certificate && now <= parseTime(certificate.notAfter) ? certificate : undefined;
}

/** A certificate that the kubelet was issued earlier takes precedence over the one in its kubeconfig. */
export function loadKubeletClient(host: HostState, now: Instant): KubeletClient {
  if (host.runtime === 'hollow') return {};
  const flags = kubeletFlagsOf(host);
  if (!flags.get('kubeconfig')) return { isStandalone: true };

  const own = readHostKubeconfig(host, flags.get('kubeconfig'));
  const certificate =
    parseUnexpired(readFile(host, currentCertificatePath), now) ?? parseUnexpired(own?.certificate, now);
  const isUsable = Boolean(own?.server && (certificate || own.token));
  const bootstrap = isUsable ? undefined : readHostKubeconfig(host, flags.get('bootstrap-kubeconfig'));
  const config = bootstrap?.server ? bootstrap : own;
  if (!config?.server) return {};

  const { server, authority, isInsecure, token } = config;
  const pem = certificate?.pem ?? config.certificate;
  return {
    access: {
      server,
      ...(authority ? { authority } : {}),
      ...(isInsecure ? { isInsecure } : {}),
      ...(pem ? { certificate: pem } : token ? { token } : {}),
    },
    ...(certificate ? { user: { name: certificate.CN, groups: [...certificate.O, 'system:authenticated'] } } : {}),
    ...(config === bootstrap ? { isBootstrap: true } : {}),
  };
}
