// Validates the security contexts of Pods and containers: users, groups, profiles and sysctls.

import type { Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  type FieldPath,
  forbiddenField,
  invalidValue,
  notSupported,
  required,
  tooLong,
} from '../../../apimachinery/fieldErrors.ts';
import { isInRange } from '../../../apimachinery/names.ts';
import { type GoStruct, toGoStruct } from '../../support/goStructs.ts';
import { validateEach, validateIfSet } from '../../validation/each.ts';
import { validateDescendingPath } from '../../validation/paths.ts';
import { validateWindowsOptions } from './windows.ts';

/** Validates a UID or GID. */
const validateUnixId = (at: FieldPath, value: Json): FieldError[] =>
  isInRange(value, 0, 2147483647).map((text) => invalidValue(at, value, text));

const oneOf =
  (...supported: string[]) =>
  (at: FieldPath, value: Json): FieldError[] =>
    supported.includes(value) ? [] : [notSupported(at, value, supported)];

const profileTypes = ['Localhost', 'RuntimeDefault', 'Unconfined'];

function validateSeccomp(at: FieldPath, profile: Json): FieldError[] {
  const errors: FieldError[] = [];
  const { type, localhostProfile } = profile;
  if (!type) errors.push(required(at.child('type'), 'type is required when seccompProfile is set'));
  else errors.push(...oneOf(...profileTypes)(at.child('type'), type));
  if (type === 'Localhost') {
    if (localhostProfile === undefined)
      errors.push(required(at.child('localhostProfile'), 'must be set when seccomp type is Localhost'));
    else errors.push(...validateDescendingPath(at.child('localhostProfile'), localhostProfile));
  } else if (localhostProfile !== undefined)
    errors.push(
      invalidValue(
        at.child('localhostProfile'),
        toGoStruct(profile, profileShape),
        'can only be set when seccomp type is Localhost',
      ),
    );
  return errors;
}

const maxProfileLength = 4095;

function validateAppArmor(at: FieldPath, profile: Json): FieldError[] {
  const { type, localhostProfile } = profile;
  const where = at.child('localhostProfile');
  if (!type) return [required(at.child('type'), 'type is required when appArmorProfile is set')];
  if (!profileTypes.includes(type)) return [notSupported(at.child('type'), type, profileTypes)];
  if (type !== 'Localhost')
    return localhostProfile === undefined
      ? []
      : [invalidValue(where, localhostProfile, 'can only be set when AppArmor type is Localhost')];

  if (!localhostProfile) return [required(where, 'must be set when AppArmor type is Localhost')];
  const errors =
    localhostProfile.trim() === localhostProfile
      ? []
      : [invalidValue(where, localhostProfile, 'must not be padded with whitespace')];
  return localhostProfile.length > maxProfileLength ? [...errors, tooLong(where, maxProfileLength)] : errors;
}

const sysctlPattern = '([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const maxSysctlLength = 253;
const ipcSysctls = /^(kernel\.sem|kernel\.shm|kernel\.msg|fs\.mqueue\.)/;

function validateSysctls(at: FieldPath, sysctls: Json[], spec: Json): FieldError[] {
  const seen = new Set<string>();
  return validateEach(at, sysctls, (item, sysctl) => {
    const where = item.child('name');
    const name: string = sysctl.name ?? '';
    const errors: FieldError[] = [];
    if (!name) errors.push(required(where));
    else if (name.length > maxSysctlLength || !new RegExp(`^${sysctlPattern}$`).test(name))
      errors.push(
        invalidValue(where, name, `must have at most ${maxSysctlLength} characters and match regex ^${sysctlPattern}$`),
      );
    else if (seen.has(name)) errors.push(duplicate(where, name));

    const dotted = name.includes('/') ? name.replaceAll('/', '.') : name;
    if (spec.hostNetwork && dotted.startsWith('net.'))
      errors.push(invalidValue(where, name, "may not be specified when 'hostNetwork' is true"));
    else if (spec.hostIPC && ipcSysctls.test(dotted))
      errors.push(invalidValue(where, name, "may not be specified when 'hostIPC' is true"));

    seen.add(name);
    return errors;
  });
}

/**
 * Validates spec.securityContext. Host namespace settings belong to it in upstream's internal type, but to the spec in
 * JSON.
 */
export function validatePodSecurityContext(at: FieldPath, spec: Json): FieldError[] {
  const context = spec.securityContext;
  if (!context) return [];
  const field = (name: string, check: (at: FieldPath, value: Json) => FieldError[]): FieldError[] =>
    validateIfSet(at.child(name), context[name], check);
  const sharing = spec.shareProcessNamespace && spec.hostPID;
  return [
    ...field('fsGroup', validateUnixId),
    ...field('runAsUser', validateUnixId),
    ...field('runAsGroup', validateUnixId),
    ...validateEach(at.child('supplementalGroups'), context.supplementalGroups, validateUnixId),
    ...(sharing
      ? [
          invalidValue(
            at.child('shareProcessNamespace'),
            true,
            'ShareProcessNamespace and HostPID cannot both be enabled',
          ),
        ]
      : []),
    ...field('sysctls', (where, sysctls) => validateSysctls(where, sysctls, spec)),
    ...field('fsGroupChangePolicy', oneOf('Always', 'OnRootMismatch')),
    ...field('seccompProfile', validateSeccomp),
    ...field('windowsOptions', validateWindowsOptions),
    ...field('appArmorProfile', validateAppArmor),
    ...field('supplementalGroupsPolicy', oneOf('Merge', 'Strict')),
    ...field('seLinuxChangePolicy', oneOf('MountOption', 'Recursive')),
  ];
}

const profileShape: GoStruct = [
  ['Type', 'type', ''],
  ['LocalhostProfile', 'localhostProfile', null],
];

/** The Go struct layout of core.SecurityContext, for error messages. */
export const securityContextShape: GoStruct = [
  [
    'Capabilities',
    'capabilities',
    null,
    [
      ['Add', 'add', null],
      ['Drop', 'drop', null],
    ],
  ],
  ['Privileged', 'privileged', null],
  [
    'SELinuxOptions',
    'seLinuxOptions',
    null,
    [
      ['User', 'user', ''],
      ['Role', 'role', ''],
      ['Type', 'type', ''],
      ['Level', 'level', ''],
    ],
  ],
  [
    'WindowsOptions',
    'windowsOptions',
    null,
    [
      ['GMSACredentialSpecName', 'gmsaCredentialSpecName', null],
      ['GMSACredentialSpec', 'gmsaCredentialSpec', null],
      ['RunAsUserName', 'runAsUserName', null],
      ['HostProcess', 'hostProcess', null],
    ],
  ],
  ['RunAsUser', 'runAsUser', null],
  ['RunAsGroup', 'runAsGroup', null],
  ['RunAsNonRoot', 'runAsNonRoot', null],
  ['ReadOnlyRootFilesystem', 'readOnlyRootFilesystem', null],
  ['AllowPrivilegeEscalation', 'allowPrivilegeEscalation', null],
  ['ProcMount', 'procMount', null],
  ['SeccompProfile', 'seccompProfile', null, profileShape],
  ['AppArmorProfile', 'appArmorProfile', null, profileShape],
];

function validateEscalation(at: FieldPath, context: Json): FieldError[] {
  if (context.allowPrivilegeEscalation !== false) return [];
  const displayed = toGoStruct(context, securityContextShape);
  const errors = context.privileged
    ? [invalidValue(at, displayed, 'cannot set `allowPrivilegeEscalation` to false and `privileged` to true')]
    : [];
  if (context.capabilities?.add?.includes('CAP_SYS_ADMIN'))
    errors.push(
      invalidValue(
        at,
        displayed,
        'cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN',
      ),
    );
  return errors;
}

/** Validates containers[*].securityContext. */
export function validateContainerSecurityContext(at: FieldPath, context: Json, hostUsers: boolean): FieldError[] {
  if (!context) return [];
  const field = (name: string, check: (at: FieldPath, value: Json) => FieldError[]): FieldError[] =>
    validateIfSet(at.child(name), context[name], check);
  const unmasked = hostUsers && context.procMount === 'Unmasked';
  return [
    ...field('runAsUser', validateUnixId),
    ...field('runAsGroup', validateUnixId),
    ...field('procMount', oneOf('Default', 'Unmasked')),
    ...(unmasked
      ? [invalidValue(at.child('procMount'), context.procMount, '`hostUsers` must be false to use `Unmasked`')]
      : []),
    ...field('seccompProfile', validateSeccomp),
    ...validateEscalation(at, context),
    ...field('windowsOptions', validateWindowsOptions),
    ...field('appArmorProfile', validateAppArmor),
  ];
}

/** A Pod in a separate user namespace may not share the host's other namespaces. */
export function validateHostUsers(at: FieldPath, spec: Json): FieldError[] {
  if (spec.hostUsers !== false) return [];
  const reason = 'when `hostUsers` is false';
  return [
    ...(spec.hostNetwork ? [forbiddenField(at.child('hostNetwork'), reason)] : []),
    ...(spec.hostPID ? [forbiddenField(at.child('HostPID'), reason)] : []),
    ...(spec.hostIPC ? [forbiddenField(at.child('HostIPC'), reason)] : []),
    ...['initContainers', 'containers', 'ephemeralContainers'].flatMap((list) =>
      validateEach(at.child(list), spec[list], (item, container) =>
        container.volumeDevices?.length ? [forbiddenField(item.child('volumeDevices'), reason)] : [],
      ),
    ),
  ];
}
