// Reads registry credentials from a Pod's imagePullSecrets.

import type { Secret } from '#kubernetes/apis/types.ts';
import { decodeBase64 } from '#lib/formats/base64.ts';
import type { Json } from '#lib/json.ts';
import type { RegistryCredentials } from '../containers/index.ts';
import { ifReachable, type PodSyncContext, recordPodEvent } from './podSyncContext.ts';

/** Where each Secret type stores its credentials. */
const secretFormats: Readonly<Record<string, { key: string; in: (file: Json) => Json }>> = {
  'kubernetes.io/dockerconfigjson': { key: '.dockerconfigjson', in: (file) => file?.auths },
  'kubernetes.io/dockercfg': { key: '.dockercfg', in: (file) => file },
};

function loginOf(server: string, { username, password, auth }: Json): RegistryCredentials {
  const [user, ...rest] = auth ? decodeBase64(auth).split(':') : [username ?? '', password ?? ''];
  return { server, user, password: rest.join(':') };
}

/** A Secret of any other type yields no credentials, regardless of its contents. */
function loginsIn({ type, data }: Secret): RegistryCredentials[] {
  const format = secretFormats[type ?? ''];
  const text = format && data?.[format.key];
  if (!text) return [];
  const entries = Object.entries<Json>(format.in(JSON.parse(decodeBase64(text))) ?? {});
  return entries.map(([server, entry]) => loginOf(server, entry));
}

/** The names of the imagePullSecrets. Entries without a name are skipped. */
const namesOf = ({ spec }: PodSyncContext): string[] => (spec.imagePullSecrets ?? []).flatMap(({ name }) => name || []);

export function registryCredentialsFor(sync: PodSyncContext): RegistryCredentials[] {
  const found = namesOf(sync).map((name) =>
    ifReachable(() => sync.context.client.find('secrets', name, sync.pod.metadata.namespace)),
  );
  return found.flatMap((secret) => (secret ? loginsIn(secret) : []));
}

/** Records a warning Event that lists the pull Secrets that do not exist. */
export function reportMissingPullSecrets(sync: PodSyncContext): void {
  const missing = namesOf(sync).filter(
    (name) => !ifReachable(() => sync.context.client.find('secrets', name, sync.pod.metadata.namespace)),
  );
  if (missing.length > 0)
    recordPodEvent(sync, {
      type: 'Warning',
      reason: 'FailedToRetrieveImagePullSecret',
      message: `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`,
    });
}
