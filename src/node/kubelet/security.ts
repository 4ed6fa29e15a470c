// Applies a Pod's security context to its containers: the user that they run as and their privileges.

import type { Container, PodSecurityContext, PodSpec, SecurityContext } from '#kubernetes/apis/types.ts';
import {
  capabilityMask,
  capabilityNames,
  exists,
  hasCapability,
  listDirectory,
  type ProcessPrivileges,
  readFile,
} from '#linux/host/index.ts';
import { getImageUid, getImageUserName, type ProgramUser } from '../containers/index.ts';
import { defaultContainerCapabilities } from '../runtime/index.ts';
import { hasPlaceholderImage } from './placeholders.ts';
import { ContainerConfigError, ContainerCreateError, type PodSyncContext } from './podSyncContext.ts';
import { sysctlsOf } from './sysctls.ts';

const nonRootUid = 65_532;

/** The security context fields that can be set on both the Pod and the container. */
type SharedSetting = keyof PodSecurityContext & keyof SecurityContext;

const settingOf = <K extends SharedSetting>(
  { securityContext: pod = {} }: PodSpec,
  { securityContext: own = {} }: Container,
  name: K,
): SecurityContext[K] | PodSecurityContext[K] => own[name] ?? pod[name];

/** Enforces runAsNonRoot: throws if the container would run as root, or if that cannot be verified. */
export function verifyRunAsNonRoot({ spec, pod, record, host }: PodSyncContext, container: Container): void {
  if (settingOf(spec, container, 'runAsNonRoot') !== true) return;
  const user = settingOf(spec, container, 'runAsUser');
  const location = `(pod: "${pod.metadata.name}_${pod.metadata.namespace}(${record.uid})", container: ${container.name})`;
  if (user === 0) throw new ContainerConfigError(`container's runAsUser breaks non-root policy ${location}`);
  if (user !== undefined) return;

  const name = getImageUserName(container.image!);
  if (name !== undefined)
    throw new ContainerConfigError(
      `container has runAsNonRoot and image has non-numeric user (${name}), cannot verify user is non-root ${location}`,
    );

  if (getImageUid(container.image!) === 0 && !hasPlaceholderImage(host, container.image!))
    throw new ContainerConfigError(`container has runAsNonRoot and image will run as root ${location}`);
}

/** Throws if a Localhost AppArmor or seccomp profile that the container references is missing on the node. */
export function verifySecurityProfiles({ spec, host }: PodSyncContext, container: Container): void {
  if (container.securityContext?.privileged || host.runtime === 'hollow') return;
  const own = (name: 'appArmorProfile' | 'seccompProfile'): string | undefined => {
    const profile = settingOf(spec, container, name);
    return profile?.type === 'Localhost' ? profile.localhostProfile : undefined;
  };
  const appArmor = own('appArmorProfile');
  const directory = '/etc/apparmor.d';
  const isLoaded = (name: string): boolean =>
    (listDirectory(host, directory) ?? []).some((file) =>
      `${readFile(host, `${directory}/${file}`)}`.includes(`profile ${name} `),
    );
  if (appArmor !== undefined && !isLoaded(appArmor))
    throw new ContainerCreateError(
      `failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found ${appArmor}`,
    );

  const seccomp = own('seccompProfile');
  const path = `/var/lib/kubelet/seccomp/${seccomp}`;
  if (seccomp !== undefined && !exists(host, path))
    throw new ContainerCreateError(
      `failed to create containerd container: cannot load seccomp profile ${JSON.stringify(path)}: open ${path}: no such file or directory`,
    );
}

/** The user that a container runs as. Defaults to the image's user. */
export function containerUserOf(
  { securityContext: pod = {} }: PodSpec,
  { securityContext: own = {}, image = '' }: Container,
): ProgramUser {
  const given = own.runAsUser ?? pod.runAsUser;
  // Only a placeholder starts with `runAsNonRoot` although its image has no user.
  const uid = given ?? (getImageUid(image) || ((own.runAsNonRoot ?? pod.runAsNonRoot) ? nonRootUid : 0));
  const gid = own.runAsGroup ?? pod.runAsGroup ?? (given === undefined ? uid : 0);
  const groups = new Set<number>([
    gid,
    ...(pod.fsGroup === undefined ? [] : [pod.fsGroup]),
    ...(pod.supplementalGroups ?? []),
  ]);
  return {
    uid,
    gid,
    groups: [...groups].sort((a, b) => a - b),
    ...(pod.supplementalGroupsPolicy === 'Strict' ? { isStrict: true } : {}),
  };
}

const bare = (name: string): string => name.toUpperCase().replace(/^CAP_/, '');

function capabilitiesOf({ securityContext: { privileged, capabilities: asked = {} } = {} }: Container): bigint {
  const add = (asked.add ?? []).map(bare);
  const drop = (asked.drop ?? []).map(bare);
  const given =
    privileged || add.includes('ALL')
      ? capabilityNames
      : drop.includes('ALL')
        ? []
        : defaultContainerCapabilities.filter((name) => !drop.includes(name));
  return capabilityMask([...given, ...add]);
}

/** The lowest port that the container can bind. Lower ports require root with NET_BIND_SERVICE. */
export const lowestBindablePort = (spec: PodSpec, container: Container): number =>
  containerUserOf(spec, container).uid === 0 &&
  hasCapability(containerPrivilegesOf(spec, container).capabilities, 'NET_BIND_SERVICE')
    ? 0
    : Number(sysctlsOf(spec)['net.ipv4.ip_unprivileged_port_start'] ?? 1024);

/** The privileges of a container's processes, derived from its security context. */
export const containerPrivilegesOf = (spec: PodSpec, container: Container): ProcessPrivileges => ({
  capabilities: capabilitiesOf(container),
  noNewPrivileges: container.securityContext?.allowPrivilegeEscalation === false,
  isFiltered: settingOf(spec, container, 'seccompProfile')?.type === 'RuntimeDefault',
});
