// Defaults and validation for the device requests of a ResourceClaim. ResourceClaimTemplates use the same spec.

import type { Json } from '#lib/json.ts';
import {
  duplicate,
  type FieldError,
  type FieldPath,
  invalidValue,
  notSupported,
  required,
  tooMany,
} from '../../apimachinery/fieldErrors.ts';
import { validateDns1123Label, validateDns1123Subdomain } from '../support/checks.ts';
import { validateEach } from '../validation/each.ts';
import {
  validateBoundedList,
  validateDeviceConfigs,
  validateDeviceSelectors,
  validateDeviceToleration,
  validateQualifiedAttributeName,
} from './selectors.ts';

const maxRequests = 32;
const maxSubrequests = 8;
const modes = ['All', 'ExactCount'];

/** An exact request defaults to one device. */
function applyExactDefaults(request: Json): void {
  request.allocationMode ||= 'ExactCount';
  if (request.allocationMode === 'ExactCount') request.count ||= 1;
}

export function applyClaimSpecDefaults(spec: Json): void {
  for (const request of spec?.devices?.requests ?? []) {
    if (request.exactly) applyExactDefaults(request.exactly);
    for (const alternative of request.firstAvailable ?? []) applyExactDefaults(alternative);
  }
}

function modeErrors(at: FieldPath, { allocationMode = '', count = 0 }: Json): FieldError[] {
  const countAt = at.child('count');
  if (allocationMode === 'All')
    return count ? [invalidValue(countAt, count, "must not be specified when allocationMode is 'All'")] : [];
  if (allocationMode === 'ExactCount')
    return count > 0 ? [] : [invalidValue(countAt, count, 'must be greater than zero')];
  return [notSupported(at.child('allocationMode'), allocationMode, modes)];
}

function deviceErrors(at: FieldPath, request: Json): FieldError[] {
  const { deviceClassName, selectors, tolerations } = request;
  const classAt = at.child('deviceClassName');
  return [
    ...(deviceClassName ? validateDns1123Subdomain(classAt, deviceClassName) : [required(classAt)]),
    ...validateDeviceSelectors(at.child('selectors'), selectors),
    ...modeErrors(at, request),
    ...validateEach(at.child('tolerations'), tolerations, validateDeviceToleration),
  ];
}

const nameErrors = (at: FieldPath, name: string | undefined): FieldError[] =>
  name ? validateDns1123Label(at.child('name'), name) : [required(at.child('name'))];

/** Reports duplicate names. These errors come after the errors of the individual items. */
function validateUniqueNames(at: FieldPath, names: readonly Json[]): FieldError[] {
  return names.flatMap((name, i) => (names.indexOf(name) < i ? [duplicate(at.index(i), name)] : []));
}

function requestErrors(at: FieldPath, request: Json): FieldError[] {
  const errors = nameErrors(at, request.name);
  const { exactly, firstAvailable = [] } = request;
  const either = 'exactly one of `exactly` or `firstAvailable` is required';
  if (!exactly && firstAvailable.length === 0) return [...errors, required(at, either)];
  if (exactly && firstAvailable.length > 0)
    return [...errors, invalidValue(at, null, `${either}, but multiple fields are set`)];
  if (exactly) return [...errors, ...deviceErrors(at.child('exactly'), exactly)];

  const firstAt = at.child('firstAvailable');
  if (firstAvailable.length > maxSubrequests)
    return [...errors, tooMany(firstAt, firstAvailable.length, maxSubrequests)];

  const names = firstAvailable.map((one: Json) => one.name);
  return [
    ...errors,
    ...validateEach(firstAt, firstAvailable, (item, one) => [
      ...nameErrors(item, one.name),
      ...deviceErrors(item, one),
    ]),
    ...validateUniqueNames(firstAt, names),
  ];
}

/** The names that constraints and configs may reference: `request` or `request/subrequest`. */
function requestNames(requests: readonly Json[]): Set<string> {
  return new Set(
    requests.flatMap(({ name, firstAvailable = [] }) => [
      name,
      ...firstAvailable.map((one: Json) => `${name}/${one.name}`),
    ]),
  );
}

function validateRequestReferences(
  at: FieldPath,
  list: string[] | undefined,
  known: ReadonlySet<string>,
): FieldError[] {
  const detail =
    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'";
  const errors = validateBoundedList(at, list, maxRequests, (item, name) => {
    const parts: string[] = name.split('/');
    if (parts.length > 2) return [invalidValue(item, name, detail)];
    return [
      ...parts.flatMap((part) => validateDns1123Label(item, part)),
      ...(known.has(name) ? [] : [invalidValue(item, name, detail)]),
    ];
  });
  return (list?.length ?? 0) > maxRequests ? errors : [...errors, ...validateUniqueNames(at, list ?? [])];
}

function constraintErrors(
  at: FieldPath,
  { requests, matchAttribute, distinctAttribute }: Json,
  known: ReadonlySet<string>,
): FieldError[] {
  const errors = validateRequestReferences(at.child('requests'), requests, known);
  if (matchAttribute !== undefined)
    return [...errors, ...validateQualifiedAttributeName(at.child('matchAttribute'), matchAttribute)];
  if (distinctAttribute !== undefined)
    return [...errors, ...validateQualifiedAttributeName(at.child('distinctAttribute'), distinctAttribute)];
  return [
    ...errors,
    required(at, 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'),
  ];
}

export function validateResourceClaimSpec(at: FieldPath, spec: Json): FieldError[] {
  const { constraints, config } = spec?.devices ?? {};
  const requests = spec?.devices?.requests ?? [];
  const devicesAt = at.child('devices');
  const requestsAt = devicesAt.child('requests');
  const known = requestNames(requests);
  const wrong = validateBoundedList(requestsAt, requests, maxRequests, requestErrors);
  const names = requests.map((request: Json) => request.name);
  return [
    ...wrong,
    ...(requests.length > maxRequests ? [] : validateUniqueNames(requestsAt, names)),
    ...validateBoundedList(devicesAt.child('constraints'), constraints, maxRequests, (item, one) =>
      constraintErrors(item, one, known),
    ),
    ...validateDeviceConfigs(devicesAt.child('config'), config, (item, one) =>
      validateRequestReferences(item.child('requests'), one.requests, known),
    ),
  ];
}
