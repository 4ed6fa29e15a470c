// Finds kubeconfigs that skip the verification of the API server, or that give a component an administrator's identity.

import type { FileAccess, ObjectTarget } from '#lib/effects.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { readFile } from '#linux/host/index.ts';
import type { Finding } from '../../../checks/kind.ts';
import { type LabCluster, listLabHosts } from '../../../labCluster.ts';

export interface SafeguardFinding extends Finding {
  /** The files and objects that can have the setting. */
  files?: readonly FileAccess[];
  objects?: readonly ObjectTarget[];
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

const verifiesServer = 'verifies the certificate of the API server';

export const checkAdminKubeconfigs = (world: LabCluster): SafeguardFinding[] =>
  listLabHosts(world).flatMap((host) =>
    Object.keys(host.files)
      .filter((path) => administratorPaths.test(path))
      .flatMap((path) => {
        const found = skipsVerification(readFile(host, path));
        const files = [{ host: host.name, path }];
        return found ? [{ expected: `${path} on ${host.name} ${verifiesServer}`, found, files }] : [];
      }),
  );

/** The rules for components cover the other kubeconfigs, which are files. */
export function checkProxyKubeconfig({ client }: LabCluster): SafeguardFinding[] {
  const text = Object.values(client.find('configmaps', 'kube-proxy', 'kube-system')?.data ?? {}).join('\n');
  const objects = [{ kind: 'ConfigMap', namespace: 'kube-system', name: 'kube-proxy' }];
  const problems = {
    [verifiesServer]: skipsVerification(text),
    'uses its own credentials': usesAdminCertificate(text, () => undefined) && "it uses an administrator's certificate",
  };

  return Object.entries(problems).flatMap(([property, found]) =>
    found ? [{ expected: `kube-proxy ${property}`, found, objects }] : [],
  );
}
