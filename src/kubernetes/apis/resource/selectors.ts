// Validation shared by ResourceClaims and DeviceClasses: CEL device selectors and opaque driver parameters.

import type { Json } from '#lib/json.ts';
import { compileCel } from '../../apimachinery/cel/cel.ts';
import { boolType, dynType, mapType, objectType, opaqueType, stringType } from '../../apimachinery/cel/celTypes.ts';
import {
  type FieldError,
  type FieldPath,
  invalidValue,
  notSupported,
  required,
  tooLong,
  tooMany,
} from '../../apimachinery/fieldErrors.ts';
import { isValidLabelValue } from '../../apimachinery/names.ts';
import { validateDns1123Subdomain, validateQualifiedName, validateWithNameRule } from '../support/checks.ts';
import { validateEach } from '../validation/each.ts';

const maxCounts = { selectors: 32, config: 32 };
const maxLengths = { expression: 10 * 1024, parameters: 10 * 1024, driver: 63 };

const device = objectType('DRADevice', {
  driver: stringType,
  attributes: mapType(stringType, mapType(stringType, dynType)),
  capacity: mapType(stringType, mapType(stringType, opaqueType('kubernetes.Quantity'))),
  allowMultipleAllocations: boolType,
});

function expressionErrors(at: FieldPath, expression: string): FieldError[] {
  if (expression.length > maxLengths.expression) return [tooLong(at, maxLengths.expression)];
  const { fault, type } = compileCel(expression, { device });
  if (fault) return [invalidValue(at, expression, `compilation failed: ${fault}`)];
  return type === 'bool' || type === 'dyn'
    ? []
    : [invalidValue(at, expression, `must evaluate to bool or the unknown type, not ${type}`)];
}

/** Validates each item of a list, or reports only TooMany if the list exceeds `limit`. */
export const validateBoundedList = (
  at: FieldPath,
  list: readonly Json[] | undefined,
  limit: number,
  check: (at: FieldPath, item: Json, i: number) => FieldError[],
): FieldError[] =>
  (list?.length ?? 0) > limit ? [tooMany(at, list?.length ?? 0, limit)] : validateEach(at, list, check);

export const validateDeviceSelectors = (at: FieldPath, selectors: Json[] | undefined): FieldError[] =>
  validateBoundedList(at, selectors, maxCounts.selectors, (item, { cel }) =>
    cel ? expressionErrors(item.child('cel', 'expression'), cel.expression ?? '') : [required(item.child('cel'))],
  );

export function validateDeviceDriverName(at: FieldPath, name: string | undefined): FieldError[] {
  if (!name) return [required(at)];
  return [
    ...(name.length > maxLengths.driver ? [tooLong(at, maxLengths.driver)] : []),
    ...validateDns1123Subdomain(at, name.toLowerCase()),
  ];
}

function configurationErrors(at: FieldPath, { opaque }: Json): FieldError[] {
  if (!opaque) return [required(at.child('opaque'))];
  const { driver, parameters } = opaque;
  const parametersAt = at.child('opaque', 'parameters');
  const errors = validateDeviceDriverName(at.child('opaque', 'driver'), driver);
  if (parameters === undefined || parameters === null) return [...errors, required(parametersAt)];
  if (JSON.stringify(parameters).length > maxLengths.parameters)
    return [...errors, tooLong(parametersAt, maxLengths.parameters)];
  return typeof parameters === 'object' && !Array.isArray(parameters)
    ? errors
    : [...errors, invalidValue(parametersAt, '<value omitted>', 'must be a valid JSON object')];
}

export const validateDeviceConfigs = (
  at: FieldPath,
  config: Json[] | undefined,
  others: (at: FieldPath, item: Json) => FieldError[] = () => [],
): FieldError[] =>
  validateBoundedList(at, config, maxCounts.config, (item, one) => [
    ...others(item, one),
    ...configurationErrors(item, one),
  ]);

const operators = ['Equal', 'Exists'];
const effects = ['NoExecute', 'NoSchedule', 'None'];

export const validateTaintEffect = (at: FieldPath, effect: string): FieldError[] =>
  effects.includes(effect) ? [] : [notSupported(at, effect, effects)];

export function validateDeviceToleration(at: FieldPath, { key, operator, value, effect }: Json): FieldError[] {
  const errors = key ? validateQualifiedName(at.child('key'), key) : [];
  if (!operator) errors.push(required(at.child('operator')));
  else if (!operators.includes(operator)) errors.push(notSupported(at.child('operator'), operator, operators));
  else if (operator === 'Exists' && value)
    errors.push(invalidValue(at.child('value'), value, 'must be empty for operator `Exists`'));
  else if (operator === 'Equal')
    errors.push(...validateWithNameRule(isValidLabelValue, at.child('value'), value ?? ''));
  if (effect) errors.push(...validateTaintEffect(at.child('effect'), effect));
  return errors;
}

const identifier = /^[A-Za-z_][A-Za-z0-9_]*$/;
const maxIdentifierLength = 32;

function identifierErrors(at: FieldPath, id: string): FieldError[] {
  const detail =
    "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')";
  return [
    ...(id.length > maxIdentifierLength ? [tooLong(at, maxIdentifierLength)] : []),
    ...(identifier.test(id) ? [] : [invalidValue(at, id, detail)]),
  ];
}

/** Validates an attribute name: `domain/name` or a bare name. */
export function validateAttributeName(at: FieldPath, name: string): FieldError[] {
  const parts = name.split('/');
  if (parts.length === 1) return identifierErrors(at, name);
  const [domain = '', id = ''] = parts;
  return [
    ...(domain === '' ? [invalidValue(at, '', 'the domain must not be empty')] : validateDeviceDriverName(at, domain)),
    ...(id === '' ? [invalidValue(at, '', 'the name must not be empty')] : identifierErrors(at, id)),
  ];
}

export const validateQualifiedAttributeName = (at: FieldPath, name: string): FieldError[] => [
  ...validateAttributeName(at, name),
  ...(name.includes('/')
    ? []
    : [invalidValue(at, name, 'a fully qualified name must be a domain and a name separated by a slash')]),
];
