// Authentication of the API server to aggregated API servers, which read the CA and the names that they accept from a
// ConfigMap. Mirrors pkg/controlplane/controller/clusterauthenticationtrust.
import { tryOr } from '#lib/errors.ts';
import { findSignatureError, splitPemCertificates } from '#lib/pki/certificateVerification.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { type Component, type ComponentContext, commandLineOf } from '../../client/index.ts';

const name = 'extension-apiserver-authentication';
const namespace = 'kube-system';
const clientCa = 'client-ca-file' as const;
const proxyCa = 'requestheader-client-ca-file' as const;
const allowedNames = 'requestheader-allowed-names' as const;
const listFlags = [
  allowedNames,
  'requestheader-extra-headers-prefix',
  'requestheader-group-headers',
  'requestheader-username-headers',
] as const;

export const isAuthenticationConfigMap = ({ metadata }: KubeObject): boolean =>
  metadata.name === name && metadata.namespace === namespace;

function parseList(text = '[]'): string[] {
  const value: unknown = tryOr(() => JSON.parse(text), []);
  return Array.isArray(value) ? value.map(String) : [];
}

/** The flags are added to what the ConfigMap has, so a name or a CA stays trusted until the ConfigMap is deleted. */
function mergeFlags(
  known: Readonly<Record<string, string>>,
  flags: ReturnType<typeof commandLineOf>,
): Record<string, string> {
  const data = { ...known };
  for (const flag of [clientCa, proxyCa]) {
    const added = splitPemCertificates(flags.file(flag) ?? '').filter((pem) => !known[flag]?.includes(pem));
    if (added.length > 0) data[flag] = `${known[flag] ?? ''}${added.join('\n')}\n`;
  }
  for (const flag of listFlags)
    data[flag] = JSON.stringify([...new Set([...parseList(known[flag]), ...flags.list(flag)])]);
  return data;
}

function publishAuthenticationTrust(context: ComponentContext): undefined {
  const { client } = context;
  const flags = commandLineOf(context);
  if (flags.text(proxyCa) === undefined) return;
  const known = client.find('configmaps', name, namespace);
  const data = mergeFlags(known?.data ?? {}, flags);
  if (known) client.update('configmaps', known, (draft) => Object.assign(draft, { data }));
  else client.create('configmaps', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data });
}

export const clusterAuthenticationTrustController: Component = {
  name: 'cluster-authentication-trust-controller',
  credential: { kind: 'component', user: 'system:apiserver', groups: ['system:masters'] },
  watches: [{ resource: 'configmaps', keys: ({ object }) => (isAuthenticationConfigMap(object) ? [name] : []) }],
  start: () => [name],
  reconcile: (_, context) => publishAuthenticationTrust(context),
};

/** Whether aggregated API servers reject the certificate in --proxy-client-cert-file. */
export function isProxyClientRejected(context: ComponentContext): boolean {
  const certificate = commandLineOf(context).file('proxy-client-cert-file');
  const data = context.client.find('configmaps', name, namespace)?.data;
  if (certificate === undefined || data?.[proxyCa] === undefined) return false;
  // Without its key, the certificate is not sent.
  if (!commandLineOf(context).text('proxy-client-key-file')) return true;
  const names = parseList(data[allowedNames]);
  const isAccepted = (): boolean =>
    findSignatureError(certificate, data[proxyCa] ?? '') === undefined &&
    (names.length === 0 || names.includes(parseCertificate(certificate).CN));
  return !tryOr(isAccepted, false);
}
