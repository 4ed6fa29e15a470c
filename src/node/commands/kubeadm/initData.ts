// State shared by the phases of kubeadm init: the configuration, the flags and the lazily created API client.

import { CobraError, type ParsedFlags } from '#clients/cobra/index.ts';
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { isReason } from '#kubernetes/apimachinery/status.ts';
import type { Client } from '#kubernetes/client/index.ts';
import type { Json } from '#lib/json.ts';
import { findSignatureError } from '#lib/pki/certificateVerification.ts';
import { parseCertificate } from '#lib/pki/x509.ts';
import { formatLimitNotice } from '#lib/unsimulated/index.ts';
import { findCommandLine, type HostState, readFile } from '#linux/host/index.ts';
import type { CommandCall, ShellProgram } from '#linux/shell/index.ts';
import { machineOf } from '../commandEnvironment.ts';
import { createKubeadmClient, loadKubeconfig } from './client.ts';
import { DryRunClient } from './dryRun.ts';
import { adminConfPath, kubernetesDir, pathExists } from './host.ts';
import { getStringFlag } from './loadConfig.ts';
import { type InitConfiguration, localApiServerUrl } from './phases/configuration.ts';
import { adminBinding } from './phases/objects.ts';
import { loadPkiCertificate, loadPkiKey } from './pki.ts';
import { retryUntilTimeout } from './polling.ts';
import { wrapErrors } from './wrapErrors.ts';
import type { KubeadmWriteContext } from './writeContext.ts';

export interface InitData extends KubeadmWriteContext {
  config: InitConfiguration;
  flags: ParsedFlags;
  ignored: ReadonlySet<string>;
  /** External CA mode: the CA key is not on this host, so all certificates must already exist. */
  isExternal: boolean;
  client?: Client;
}

const resourceOf = ({ apiVersion, kind }: KubeObject): string =>
  `${kind.toLowerCase()}s${apiVersion.includes('/') ? `.${apiVersion.replace(/\/.*$/, '')}` : ''}`;

/** Creates an object, or updates it if it already exists. */
export function createOrUpdate(client: Client, object: KubeObject): void {
  const resource = resourceOf(object);
  const { name, namespace } = object.metadata;
  try {
    client.create(resource, object);
    return;
  } catch (error) {
    // Recreating a Service fails as Invalid, because the existing Service holds its cluster IP.
    const old =
      isReason(error, 'AlreadyExists') || isReason(error, 'Invalid')
        ? client.find(resource, name, namespace)
        : undefined;
    if (!old) throw error;
    client.update(resource, old, (draft) => {
      const { metadata, ...rest } = object as Json;
      Object.assign(draft, rest);
      if (metadata.labels) draft.metadata.labels = { ...draft.metadata.labels, ...metadata.labels };
      draft.metadata.annotations = { ...draft.metadata.annotations, ...metadata.annotations };
      if (Object.keys(draft.metadata.annotations ?? {}).length === 0) delete draft.metadata.annotations;
    });
  }
}

/**
 * Returns the admin.conf client, after ensuring the ClusterRoleBinding that grants its permissions. Initially only
 * super-admin.conf can create that binding.
 */
function* bootstrapAdminClient({ call, config }: InitData): ShellProgram<Client> {
  const as = (path: string): Client =>
    createKubeadmClient(call, { ...loadKubeconfig(call, path), server: localApiServerUrl(config.localAPIEndpoint) });
  const admin = as(adminConfPath);
  const superAdmin = pathExists(call, `${kubernetesDir}/super-admin.conf`)
    ? as(`${kubernetesDir}/super-admin.conf`)
    : undefined;
  const binding = adminBinding();
  const bind = (): Client => {
    for (const client of [admin, ...(superAdmin ? [superAdmin] : [])]) {
      try {
        client.create('clusterrolebindings.rbac.authorization.k8s.io', binding);
        return admin;
      } catch (error) {
        if (isReason(error, 'AlreadyExists')) return admin;
        if (!isReason(error, 'Forbidden')) throw error;
      }
    }
    throw new CobraError(
      `the ClusterRoleBinding for the ${binding.metadata.name} Group is missing but there is no super-admin.conf to create it`,
    );
  };
  const words = (reason: string): string =>
    `could not bootstrap the admin user in file admin.conf: unable to create ClusterRoleBinding: ${reason}`;
  try {
    return yield* retryUntilTimeout(call, bind, { timeoutMs: 60_000, formatError: words });
  } catch (error) {
    explainSecondCluster(call);
    throw error;
  }
}

/** A control plane with another CA would be a second cluster, which cannot start. */
function explainSecondCluster(call: CommandCall): void {
  const { host, environment } = machineOf(call);
  const caOf = (each: HostState): string | undefined => readFile(each, '/etc/kubernetes/pki/ca.crt');
  const other = environment
    .hosts()
    .find((each) => findCommandLine(each, 'kube-apiserver') && caOf(each) !== caOf(host));
  if (other)
    call.err.push(
      formatLimitNotice('a second cluster', `Use kubeadm join, or run kubeadm reset on ${other.name} first.`),
    );
}

export function* getInitClient(data: InitData): ShellProgram<Client> {
  data.client ??= yield* createInitClient(data);
  return data.client;
}

function* createInitClient(data: InitData): ShellProgram<Client> {
  const { call, config, flags, isDry, directories } = data;
  if (isDry)
    return new DryRunClient(
      call,
      createKubeadmClient(call, {
        ...loadKubeconfig(call, `${directories.kubeconfigs}/admin.conf`),
        server: localApiServerUrl(config.localAPIEndpoint),
      }),
      true,
    );
  const path = getStringFlag(flags, 'kubeconfig') || adminConfPath;
  return path === adminConfPath
    ? yield* bootstrapAdminClient(data)
    : createKubeadmClient(call, loadKubeconfig(call, path));
}

/** Detects external CA mode. Without the CA key, the certificates that it would sign must already exist. */
export function usesExternalCa(call: CommandCall, directory: string): boolean {
  if (
    !pathExists(call, `${directory}/ca.crt`) ||
    !parseCertificate(loadPkiCertificate(call, directory, 'ca')).isCA ||
    pathExists(call, `${directory}/ca.key`)
  )
    return false;
  for (const [name, description] of [
    ['apiserver', 'API server'],
    ['apiserver-kubelet-client', 'API server kubelet client'],
  ] as const) {
    const start = 'invalid or incomplete external CA:';
    wrapErrors(`${start} failure loading key for ${name}`, () => loadPkiKey(call, directory, name));
    const reason = findSignatureError(
      loadPkiCertificate(call, directory, name),
      loadPkiCertificate(call, directory, 'ca'),
    );
    if (reason)
      throw new CobraError(`${start} certificate ${description} is not signed by corresponding CA: ${reason}`);
  }
  return true;
}
