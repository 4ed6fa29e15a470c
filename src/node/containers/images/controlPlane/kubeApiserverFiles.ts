// The files that kube-apiserver loads at startup, in the order in which it reports errors.
import { checkAdmissionConfig } from '#kubernetes/componentconfig/admission.ts';
import { loadAuditPolicy } from '#kubernetes/componentconfig/audit.ts';
import { type ConfigKind, decodeConfig } from '#kubernetes/componentconfig/decode.ts';
import { loadEncryptionConfig } from '#kubernetes/componentconfig/encryption.ts';
import { ConfigFileError, type FileReader, readRequired, wrapError } from '#kubernetes/componentconfig/errors.ts';
import { loadKubeconfig } from '#kubernetes/componentconfig/kubeconfig.ts';
import { loadPrivateKey, loadPublicKeys } from '#kubernetes/componentconfig/pem.ts';
import type { DeclaredFlag } from '#lib/settings/index.ts';
import { caBundle, etcdKeyPair, type FileCheck, fileFlag, keyPair, readableFile, servingCertificate } from './files.ts';

type Flag = DeclaredFlag<'kube-apiserver'>;

const configOfKind = (kind: ConfigKind) => (path: string, read: FileReader) =>
  decodeConfig(readRequired(read, path), kind);

function loadTokenFile(path: string, read: FileReader): void {
  for (const line of readRequired(read, path).split(/\r?\n/).filter(Boolean)) {
    const columns = line.replace(/"[^"]*"/g, '').split(',').length;
    if (columns < 3)
      throw new ConfigFileError(
        `token file '${path}' must have at least 3 columns (token, user name, user uid), found ${columns}`,
      );
  }
}

const serviceAccountKeys: FileCheck<Flag> = (flags, read) => {
  for (const path of (flags.get('service-account-key-file') ?? '').split(',').filter(Boolean))
    wrapError(`failed to parse key file ${JSON.stringify(path)}`, () => loadPublicKeys(path, read));
};

const admission: FileCheck<Flag> = (flags, read) => {
  const list = (flag: Flag): string[] => (flags.get(flag) ?? '').split(',').filter(Boolean);
  const enabled = ['PodSecurity', 'ResourceQuota', ...list('enable-admission-plugins')].filter(
    (name) => !list('disable-admission-plugins').includes(name),
  );
  wrapError('failed to apply admission', () =>
    checkAdmissionConfig(flags.get('admission-control-config-file'), enabled, read),
  );
};

export const kubeApiserverFiles: readonly FileCheck<Flag>[] = [
  fileFlag('service-account-signing-key-file', loadPrivateKey, 'failed to parse service-account-issuer-key-file'),
  fileFlag(
    'authorization-config',
    configOfKind('AuthorizationConfiguration'),
    'failed to load AuthorizationConfiguration from file',
  ),
  servingCertificate,
  fileFlag(
    'egress-selector-config-file',
    configOfKind('EgressSelectorConfiguration'),
    'failed to read egress selector config',
  ),
  fileFlag(
    'tracing-config-file',
    configOfKind('TracingConfiguration'),
    'failed to read tracing config: unable to decode tracing configuration data',
  ),
  fileFlag('encryption-provider-config', loadEncryptionConfig),
  fileFlag(
    'authentication-config',
    configOfKind('AuthenticationConfiguration'),
    (path) => `failed to load authentication configuration from file ${JSON.stringify(path)}`,
  ),
  caBundle('client-ca-file', 'client-ca-bundle'),
  caBundle('requestheader-client-ca-file', 'request-header'),
  serviceAccountKeys,
  fileFlag('token-auth-file', loadTokenFile),
  readableFile('oidc-ca-file'),
  fileFlag('authentication-token-webhook-config-file', loadKubeconfig),
  readableFile('authorization-policy-file'),
  fileFlag('authorization-webhook-config-file', loadKubeconfig, 'invalid authorization config'),
  fileFlag('audit-policy-file', loadAuditPolicy),
  fileFlag('audit-webhook-config-file', loadKubeconfig, 'initializing audit webhook'),
  admission,
  keyPair('proxy-client-cert-file', 'proxy-client-key-file', 'aggregator-proxy-cert'),
  readableFile('etcd-cafile'),
  etcdKeyPair('etcd-certfile', 'etcd-keyfile'),
  readableFile('kubelet-certificate-authority'),
  keyPair('kubelet-client-certificate', 'kubelet-client-key'),
];
