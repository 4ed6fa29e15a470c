// Creates Helm's cluster connection by translating its flags to kubectl's.
import type { ParsedFlags } from '../../cobra/index.ts';
import { createFactory } from '../../kubectl/factory.ts';
import type { KubectlFactory } from '../../kubectl/factoryTypes.ts';
import { rootCommand } from '../../kubectl/grammar/commands.ts';
import { FlagSet } from '../../kubectl/grammar/flagTypes.ts';
import { parseFlags } from '../../kubectl/grammar/parse.ts';
import type { KubectlEnvironment } from '../../kubectl/index.ts';
import type { HelmCall } from '../call.ts';

/** Maps Helm's flag names to kubectl's. */
const kubectlFlagNames: Readonly<Record<string, string>> = {
  namespace: 'namespace',
  kubeconfig: 'kubeconfig',
  'kube-context': 'context',
  'kube-token': 'token',
  'kube-as-user': 'as',
  'kube-apiserver': 'server',
  'kube-ca-file': 'certificate-authority',
  'kube-tls-server-name': 'tls-server-name',
};

export function createKubectlFactory(flags: ParsedFlags, environment: KubectlEnvironment): KubectlFactory {
  const connectionFlags = Object.entries(kubectlFlagNames).flatMap(([ours, theirs]) =>
    flags.string(ours) ? [`--${theirs}=${flags.string(ours)}`] : [],
  );
  const groups = flags.list('kube-as-group').map((group) => `--as-group=${group}`);
  const insecureFlags = flags.bool('kube-insecure-skip-tls-verify') ? ['--insecure-skip-tls-verify'] : [];
  return createFactory(
    parseFlags([...connectionFlags, ...groups, ...insecureFlags], new FlagSet(rootCommand)).flags,
    environment,
  );
}

/** Returns the namespace from the flag or else the kubeconfig. An unusable kubeconfig is ignored. */
export function resolveNamespace({ environment, flags }: Pick<HelmCall, 'environment' | 'flags'>): string {
  try {
    return createKubectlFactory(flags, environment).namespace().namespace;
  } catch {
    return flags.string('namespace') || 'default';
  }
}
