// Checks for the restricted Pod Security Standard, which requires explicit hardening settings.
import type { Volume } from '../../../apis/types.ts';
import { checkSeccompBaseline } from './baseline.ts';
import {
  type AnyContainer,
  containerNamesWhere,
  containersOf,
  formatContainerNames,
  formatOffenders,
  isWindows,
  joinQuoted,
  type PodLike,
  type PodSecurityCheck,
  type PodSecurityViolation,
  plural,
  sortedSet,
  usesUserNamespace,
} from './checks.ts';

function allowPrivilegeEscalation(pod: PodLike, minor: number): PodSecurityViolation | undefined {
  if (minor >= 25 && isWindows(pod)) return undefined;
  const names = containerNamesWhere(pod, (c) => c.securityContext?.allowPrivilegeEscalation !== false);
  return names.length === 0
    ? undefined
    : {
        reason: 'allowPrivilegeEscalation != false',
        detail: `${formatContainerNames(names)} must set securityContext.allowPrivilegeEscalation=false`,
      };
}

function capabilities(pod: PodLike, minor: number): PodSecurityViolation | undefined {
  if (minor >= 25 && isWindows(pod)) return undefined;
  const added = (c: AnyContainer): string[] =>
    (c.securityContext?.capabilities?.add ?? []).filter((name) => name !== 'NET_BIND_SERVICE');
  const keeping = containerNamesWhere(pod, (c) => !c.securityContext?.capabilities?.drop?.includes('ALL'));
  const adding = containerNamesWhere(pod, (c) => added(c).length > 0);
  const details = [
    ...(keeping.length > 0
      ? [`${formatContainerNames(keeping)} must set securityContext.capabilities.drop=["ALL"]`]
      : []),
    ...(adding.length > 0
      ? [
          `${formatContainerNames(adding)} must not include ${joinQuoted(sortedSet(containersOf(pod).flatMap(added)))} in securityContext.capabilities.add`,
        ]
      : []),
  ];
  return details.length === 0 ? undefined : { reason: 'unrestricted capabilities', detail: details.join('; ') };
}

const volumeTypes = new Set([
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
]);

function volumes({ spec }: PodLike): PodSecurityViolation | undefined {
  const typeOf = (volume: Volume): string => Object.keys(volume).find((field) => field !== 'name') ?? 'unknown';
  const bad = (spec.volumes ?? []).filter((volume) => !volumeTypes.has(typeOf(volume)));
  if (bad.length === 0) return undefined;
  const types = sortedSet(bad.map(typeOf));
  const names = bad.map((volume) => volume.name);
  return {
    reason: 'restricted volume types',
    detail: `${plural('volume', 'volumes', names.length)} ${joinQuoted(names)} ${plural('uses', 'use', names.length)} ${plural('restricted volume type', 'restricted volume types', types.length)} ${joinQuoted(types)}`,
  };
}

function runAsNonRoot(pod: PodLike): PodSecurityViolation | undefined {
  if (usesUserNamespace(pod)) return undefined;
  const own = pod.spec.securityContext?.runAsNonRoot;
  const reason = 'runAsNonRoot != true';
  const offenders = formatOffenders(
    own === false,
    containerNamesWhere(pod, (c) => c.securityContext?.runAsNonRoot === false),
  );
  if (offenders) return { reason, detail: `${offenders} must not set securityContext.runAsNonRoot=false` };
  const names = own ? [] : containerNamesWhere(pod, (c) => c.securityContext?.runAsNonRoot === undefined);
  return names.length === 0
    ? undefined
    : { reason, detail: `pod or ${formatContainerNames(names)} must set securityContext.runAsNonRoot=true` };
}

function runAsUser(pod: PodLike): PodSecurityViolation | undefined {
  if (usesUserNamespace(pod)) return undefined;
  const offenders = formatOffenders(
    pod.spec.securityContext?.runAsUser === 0,
    containerNamesWhere(pod, (c) => c.securityContext?.runAsUser === 0),
  );
  return offenders ? { reason: 'runAsUser=0', detail: `${offenders} must not set runAsUser=0` } : undefined;
}

function seccompProfile(pod: PodLike, minor: number): PodSecurityViolation | undefined {
  if (minor >= 25 && isWindows(pod)) return undefined;
  const bad = checkSeccompBaseline(pod);
  if (bad) return bad;
  const names = pod.spec.securityContext?.seccompProfile
    ? []
    : containerNamesWhere(pod, (c) => !c.securityContext?.seccompProfile);
  return names.length === 0
    ? undefined
    : {
        reason: 'seccompProfile',
        detail: `pod or ${formatContainerNames(names)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
      };
}

/** Sorted by ID, the order in which violations are reported. */
export const restrictedChecks: readonly PodSecurityCheck[] = [
  { id: 'allowPrivilegeEscalation', since: 8, find: allowPrivilegeEscalation },
  {
    id: 'capabilities_restricted',
    since: 22,
    overrides: ['capabilities_baseline'],
    find: capabilities,
  },
  { id: 'restrictedVolumes', overrides: ['hostPathVolumes'], find: volumes },
  { id: 'runAsNonRoot', find: runAsNonRoot },
  { id: 'runAsUser', since: 23, find: runAsUser },
  {
    id: 'seccompProfile_restricted',
    since: 19,
    overrides: ['seccompProfile_baseline'],
    find: seccompProfile,
  },
];
