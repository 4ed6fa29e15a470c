// The checks that control plane components run at startup on the files that their flags name.
import { ConfigFileError, type FileReader, readRequired, wrapError } from '#kubernetes/componentconfig/errors.ts';
import { loadKubeconfig } from '#kubernetes/componentconfig/kubeconfig.ts';
import { loadCABundle, loadKeyPair } from '#kubernetes/componentconfig/pem.ts';
import type { FlagReader, LeaderElectedFlag } from '#lib/settings/index.ts';
import type { Release } from '#releases/index.ts';

/** Throws a ConfigFileError with the message that the component logs before it exits. */
export type FileCheck<Flag extends string> = (flags: FlagReader<Flag>, read: FileReader, release: Release) => void;

/** Loads the file that a flag names, if the flag is set. `context` is the prefix of the error message. */
export const fileFlag =
  <Flag extends string>(
    flag: Flag,
    load: (path: string, read: FileReader, release: Release) => unknown,
    context?: string | ((path: string) => string),
  ): FileCheck<Flag> =>
  (flags, read, release) => {
    const path = flags.get(flag);
    if (!path) return;
    if (context === undefined) load(path, read, release);
    else wrapError(typeof context === 'string' ? context : context(path), () => load(path, read, release));
  };

export const readableFile = <Flag extends string>(flag: Flag): FileCheck<Flag> =>
  fileFlag(flag, (path, read) => readRequired(read, path));

export const caBundle = <Flag extends string>(flag: Flag, purpose: string, context?: string): FileCheck<Flag> =>
  fileFlag(flag, (path, read) => loadCABundle(purpose, path, read), context);

export const keyPair =
  <Flag extends string>(certificateFlag: Flag, keyFlag: Flag, purpose?: string): FileCheck<Flag> =>
  (flags, read) => {
    const certificate = flags.get(certificateFlag);
    const key = flags.get(keyFlag);
    if (certificate && key) loadKeyPair(certificate, key, read, purpose);
    else if (certificate) readRequired(read, certificate);
    else if (key) readRequired(read, key);
  };

/** A pair that etcd's transport package loads, which needs both files or neither. */
export const etcdKeyPair =
  <Flag extends string>(certificateFlag: Flag, keyFlag: Flag): FileCheck<Flag> =>
  (flags, read, release) => {
    const certificate = flags.get(certificateFlag) ?? '';
    const key = flags.get(keyFlag) ?? '';
    if (!certificate !== !key)
      throw new ConfigFileError(`KeyFile and CertFile must both be present[key: ${key}, cert: ${certificate}]`);
    keyPair(certificateFlag, keyFlag)(flags, read, release);
  };

export const servingCertificate: FileCheck<'tls-cert-file' | 'tls-private-key-file'> = (flags, read, release) => {
  if (!flags.get('tls-cert-file') !== !flags.get('tls-private-key-file'))
    throw new ConfigFileError('missing filename for serving cert');
  keyPair('tls-cert-file', 'tls-private-key-file', 'serving-cert')(flags, read, release);
};

/** The files of a component that delegates authentication and authorization to the API server. */
export const delegatedFiles: readonly FileCheck<LeaderElectedFlag>[] = [
  servingCertificate,
  fileFlag(
    'authentication-kubeconfig',
    loadKubeconfig,
    'failed to get delegated authentication kubeconfig: failed to get delegated authentication kubeconfig',
  ),
  caBundle('client-ca-file', 'client-ca-bundle', 'unable to load client CA provider'),
  caBundle('requestheader-client-ca-file', 'request-header', 'unable to create request header authentication config'),
  fileFlag('authorization-kubeconfig', loadKubeconfig, 'failed to get delegated authorization kubeconfig'),
];
