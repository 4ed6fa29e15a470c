// Validates Windows-specific Pod options and the fields that are not allowed for a Pod's OS.

import type { Json } from '#lib/json.ts';
import { hasLength } from '#lib/tuples.ts';
import { type FieldError, type FieldPath, forbiddenField, invalidValue } from '../../../apimachinery/fieldErrors.ts';
import { isDNS1123Subdomain } from '../../../apimachinery/names.ts';
import { validateWithNameRule } from '../../support/checks.ts';
import { containersOf } from './context.ts';

const limits = { specKiB: 64, domain: 256, user: 104 };
const netBios = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/;
const dnsDomain = /^[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?(?:\.[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?)*$/;
const invalidUserChars = /["/\\:;|=,+*?<>@[\]]/;

/** Validates a runAsUserName of the form `DOMAIN\user` or `user`. */
function userNameErrors(name: string): string[] {
  if (name === '') return ['runAsUserName cannot be an empty string'];
  if (/\p{Cc}/u.test(name)) return ['runAsUserName cannot contain control characters'];

  const parts = name.split('\\');
  if (parts.length > 2) return ['runAsUserName cannot contain more than one backslash'];

  const user = parts.at(-1) as string;
  const domain = hasLength(parts, 2) ? parts[0] : undefined;
  const faults: string[] = [];
  if (domain !== undefined && domain.length >= limits.domain)
    faults.push(`runAsUserName's Domain length must be under ${limits.domain} characters`);
  if (domain !== undefined && !netBios.test(domain) && !dnsDomain.test(domain))
    faults.push("runAsUserName's Domain doesn't match the NetBios nor the DNS format");
  if (user === '') faults.push("runAsUserName's User cannot be empty");
  if (user.length > limits.user)
    faults.push(`runAsUserName's User length must not be longer than ${limits.user} characters`);
  if (/^[. ]+$/.test(user)) faults.push("runAsUserName's User cannot contain only periods or spaces");
  if (invalidUserChars.test(user))
    faults.push(`runAsUserName's User cannot contain the following characters: "/\\:;|=,+*?<>@[]`);
  return faults;
}

function credentialSpecErrors(text: string): string[] {
  if (text === '') return ['gmsaCredentialSpec cannot be an empty string'];
  return Buffer.byteLength(text) > limits.specKiB * 1024
    ? [`gmsaCredentialSpec size must be under ${limits.specKiB} KiB`]
    : [];
}

/** Validates securityContext.windowsOptions of a Pod or container. */
export function validateWindowsOptions(at: FieldPath, options: Json): FieldError[] {
  const { gmsaCredentialSpecName: name, gmsaCredentialSpec: spec, runAsUserName: user } = options;
  return [
    ...(name === undefined ? [] : validateWithNameRule(isDNS1123Subdomain, at.child('gmsaCredentialSpecName'), name)),
    ...(spec === undefined
      ? []
      : credentialSpecErrors(spec).map((fault) => invalidValue(at.child('gmsaCredentialSpec'), spec, fault))),
    ...(user === undefined
      ? []
      : userNameErrors(user).map((fault) => invalidValue(at.child('runAsUserName'), user, fault))),
  ];
}

/** Either all or none of the containers must be HostProcess containers, and they require hostNetwork. */
export function validateHostProcess(at: FieldPath, spec: Json): FieldError[] {
  const ofPod: boolean | undefined = spec.securityContext?.windowsOptions?.hostProcess;
  const all = containersOf(spec).map(({ field, index, container }) => ({
    at: at.child(field).index(index),
    own: container.securityContext?.windowsOptions?.hostProcess as boolean | undefined,
  }));
  const errors = all
    .filter(({ own }) => ofPod !== undefined && own !== undefined && own !== ofPod)
    .map(({ at: where, own }) =>
      invalidValue(
        where.child('securityContext', 'windowsOptions', 'hostProcess'),
        own,
        `pod hostProcess value must be identical if both are specified, was ${ofPod}`,
      ),
    );
  const count = all.filter(({ own }) => own ?? ofPod).length;
  if (count > 0 && count !== all.length)
    errors.push(
      invalidValue(
        at,
        '',
        'If pod contains any hostProcess containers then all containers must be HostProcess containers',
      ),
    );
  if (count > 0 && !spec.hostNetwork)
    errors.push(
      invalidValue(
        at.child('hostNetwork'),
        false,
        'hostNetwork must be true if pod contains any hostProcess containers',
      ),
    );
  return errors;
}

/** The spec and securityContext fields that are forbidden for Windows Pods, in upstream's order. */
const podFields: readonly (readonly string[])[] = [
  ['securityContext', 'appArmorProfile'],
  ['securityContext', 'seLinuxOptions'],
  ['hostUsers'],
  ['hostPID'],
  ['hostIPC'],
  ['securityContext', 'seccompProfile'],
  ['securityContext', 'fsGroup'],
  ['securityContext', 'fsGroupChangePolicy'],
  ['securityContext', 'sysctls'],
  ['shareProcessNamespace'],
  ['securityContext', 'runAsUser'],
  ['securityContext', 'runAsGroup'],
  ['securityContext', 'supplementalGroups'],
  ['securityContext', 'supplementalGroupsPolicy'],
  ['securityContext', 'seLinuxChangePolicy'],
];
const containerFields = [
  'appArmorProfile',
  'seLinuxOptions',
  'seccompProfile',
  'capabilities',
  'readOnlyRootFilesystem',
  'privileged',
  'allowPrivilegeEscalation',
  'procMount',
  'runAsUser',
  'runAsGroup',
];
/** Unset and false are equivalent for these fields, because they are not pointers upstream. */
const nonPointerFields = new Set(['hostPID', 'hostIPC']);

const isSet = (value: Json, field: string): boolean =>
  nonPointerFields.has(field) ? Boolean(value) : value !== undefined && !(field === 'sysctls' && value.length === 0);

export function validateWindowsPod(at: FieldPath, spec: Json): FieldError[] {
  const forbidden = (where: FieldPath): FieldError => forbiddenField(where, 'cannot be set for a windows pod');
  return [
    ...podFields
      .filter((path) =>
        isSet(
          path.reduce((value, field) => value?.[field], spec),
          path.at(-1) as string,
        ),
      )
      .map((path) => forbidden(at.child(...path))),
    ...containersOf(spec).flatMap(({ field, index, container }) =>
      containerFields
        .filter((name) => container.securityContext?.[name] !== undefined)
        .map((name) => forbidden(at.child(field).index(index).child('securityContext', name))),
    ),
  ];
}

export function validateLinuxPod(at: FieldPath, spec: Json): FieldError[] {
  const forbidden = (where: FieldPath): FieldError =>
    forbiddenField(where.child('securityContext', 'windowsOptions'), 'windows options cannot be set for a linux pod');
  return [
    ...(spec.securityContext?.windowsOptions ? [forbidden(at)] : []),
    ...containersOf(spec)
      .filter(({ container }) => container.securityContext?.windowsOptions)
      .map(({ field, index }) => forbidden(at.child(field).index(index))),
  ];
}
