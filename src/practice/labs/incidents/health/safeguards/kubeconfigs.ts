// Finds kubeconfigs that skip the verification of the API server, or that give a component an administrator's identity.

import { quoteWord } from '#lib/formats/stringFormat.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { readFile } from '#linux/host/index.ts';
import type { Finding } from '../../../checks/kind.ts';
import { type LabCluster, listLabHosts } from '../../../labCluster.ts';

export interface SafeguardFinding extends Finding {
  /** Shows the setting. */
  command: string;
}

export const skipsVerification = (kubeconfig = ''): string | false =>
  /^[^#\n]*insecure-skip-tls-verify"?: *true/m.test(kubeconfig) && 'insecure-skip-tls-verify is true';

export function isAdminCertificate(pem = ''): boolean {
  try {
    return parseCertificate(pem).O.some((group) => group === 'system:masters' || group === 'kubeadm:cluster-admins');
  } catch {
    // A component cannot authenticate with an invalid certificate.
    return false;
  }
}

/** `read` returns the file of a certificate that is not embedded. */
export function usesAdminCertificate(
  kubeconfig: string | undefined,
  read: (path: string) => string | undefined,
): boolean {
  return [...(kubeconfig ?? '').matchAll(/client-certificate(-data)?: *(\S+)/g)].some(([, isEmbedded, value = '']) =>
    isAdminCertificate(isEmbedded ? Buffer.from(value, 'base64').toString() : read(value)),
  );
}

const administratorPaths = /^\/etc\/kubernetes\/(super-)?admin\.conf$|\/\.kube\/config$/;

/** Covers the kubeconfigs of the administrators and of kube-proxy. The rules for components cover the others. */
export function checkKubeconfigs(world: LabCluster): SafeguardFinding[] {
  const files = listLabHosts(world).flatMap((host) =>
    Object.keys(host.files)
      .filter((path) => administratorPaths.test(path))
      .map((path) => ({
        title: `${path} on ${host.name}`,
        text: readFile(host, path),
        command: `ssh ${host.name} sudo grep insecure ${quoteWord(path)}`,
      })),
  );
  const proxy = Object.values(world.client.find('configmaps', 'kube-proxy', 'kube-system')?.data ?? {}).join('\n');
  const showProxy = 'kubectl describe configmap kube-proxy -n kube-system';
  const findings = [...files, { title: 'kube-proxy', text: proxy, command: showProxy }].flatMap(
    ({ title, text, command }) => {
      const found = skipsVerification(text);
      return found ? [{ expected: `${title} verifies the certificate of the API server`, found, command }] : [];
    },
  );
  if (!usesAdminCertificate(proxy, () => undefined)) return findings;
  return [
    ...findings,
    {
      expected: 'kube-proxy uses its own credentials',
      found: "it uses an administrator's certificate",
      command: showProxy,
    },
  ];
}
