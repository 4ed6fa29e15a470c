// The files that the kubelet creates on its first start: its root directory and a serving certificate.
import { formatTime } from '#kubernetes/apimachinery/object.ts';
import { keyCount, rsaKeyPairAt } from '#lib/pki/rsaKeys.ts';
import { issueCertificate, type KeyPair, type KeyUsage } from '#lib/pki/x509.ts';
import { type Instant, seededInt } from '#lib/sim/index.ts';
import { exists, type HostFile, type HostState, nodeNameOf, writeFile } from '#linux/host/index.ts';

export const kubeletRootDir = '/var/lib/kubelet';

const directory = (mode: number): HostFile => ({ text: '', mode, owner: 'root', directory: true });
const secret = (text: string): HostFile => ({ text, mode: 0o600, owner: 'root' });

const claims = JSON.stringify({
  kind: 'DRACheckpoint',
  apiVersion: 'checkpoint.dra.kubelet.k8s.io/v1',
  ClaimInfoStateList: [],
});

const initialFiles: Readonly<Record<string, () => HostFile>> = {
  checkpoints: () => directory(0o700),
  'device-plugins': () => directory(0o755),
  image_manager: () => directory(0o700),
  'image_manager/pulled': () => directory(0o700),
  'image_manager/pulling': () => directory(0o700),
  plugins: () => directory(0o750),
  plugins_registry: () => directory(0o750),
  'pod-resources': () => directory(0o750),
  pods: () => directory(0o750),
  allocated_pods_state: () => secret('{"data":"{}","checksum":1119985641}'),
  cpu_manager_state: () => secret('{"policyName":"none","defaultCpuSet":"","checksum":1353318690}'),
  dra_manager_state: () => secret(JSON.stringify({ Data: claims, Checksum: 2361995144 })),
  memory_manager_state: () => secret('{"policyName":"None","machineState":{},"checksum":4236770233}'),
};

export const filesOfKubelet = (): HostState['files'] => ({
  [kubeletRootDir]: directory(0o700),
  ...Object.fromEntries(Object.entries(initialFiles).map(([name, make]) => [`${kubeletRootDir}/${name}`, make()])),
});

/** The timestamp in certificate file names, such as `2026-12-18-22-53-13`. */
export const formatCertificateTimestamp = (now: Instant): string =>
  formatTime(now).replace(/[T:]/g, '-').replace('Z', '');

interface CertificateWithKey {
  certificate: string;
  key: string;
}

const year = 365 * 86_400_000;
const backdate = 5 * 60_000;

/**
 * The default serving certificate, used until another one is provided. It is signed by a CA generated for this purpose
 * only.
 */
export function generateServingCertificate(
  node: string,
  now: Instant,
  { keys, serial }: { keys: KeyPair; serial: bigint },
): { authority: CertificateWithKey; own: CertificateWithKey } {
  const seconds = Math.floor(now / 1000);
  const issuer = { CN: `${node}-ca@${seconds}` };
  const common = { issuer, serial, notBefore: now - backdate, publicKey: keys.publicKey, signKey: keys.privateKey };
  const usages: readonly KeyUsage[] = ['digital signature', 'key encipherment'];
  const authority = issueCertificate({
    ...common,
    subject: issuer,
    notAfter: now + 10 * year,
    isCA: true,
    dnsNames: [issuer.CN],
    usages: [...usages, 'cert sign'],
  });
  const own = issueCertificate({
    ...common,
    subject: { CN: `${node}@${seconds}` },
    notAfter: now + year,
    dnsNames: [node],
    usages: [...usages, 'server auth'],
  });
  return {
    authority: { certificate: authority, key: keys.privateKey },
    own: { certificate: own, key: keys.privateKey },
  };
}

/** Recreates any missing files when the kubelet starts. */
export function ensureKubeletFiles(host: HostState, now: Instant): void {
  for (const [path, made] of Object.entries(filesOfKubelet())) if (!exists(host, path)) host.files[path] = made;
  const directory = `${kubeletRootDir}/pki`;
  if (exists(host, `${directory}/kubelet.crt`) && exists(host, `${directory}/kubelet.key`)) return;
  const choice = seededInt(keyCount, host.facts.machineID, 'kubelet serving', now);
  const { authority, own } = generateServingCertificate(nodeNameOf(host), now, {
    keys: rsaKeyPairAt(choice),
    serial: BigInt(choice + 2),
  });
  writeFile(host, `${directory}/kubelet.crt`, own.certificate + authority.certificate, { at: now });
  writeFile(host, `${directory}/kubelet.key`, own.key, { mode: 0o600, at: now });
}
