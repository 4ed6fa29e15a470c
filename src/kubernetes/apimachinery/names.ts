// Validators for names, label values, ports and addresses, with the messages of
// k8s.io/apimachinery/pkg/util/validation. Each returns a list of errors, which is empty for a valid value.
import { hasLength } from '#lib/tuples.ts';

export type NameRule = (value: string) => string[];

const whole = (source: string): RegExp => new RegExp(`^(?:${source})$`);
const byteLength = (text: string): number => Buffer.byteLength(text);

const emptyError = 'must be non-empty';
/** The limit is always in bytes, but only the newer messages for label keys and values call it that. */
const maxLengthError = (length: number, unit: 'characters' | 'bytes' = 'characters'): string =>
  `must be no more than ${length} ${unit}`;
export const inclusiveRangeError = (low: number, high: number): string =>
  `must be between ${low} and ${high}, inclusive`;

/** Formats `<message> (e.g. 'a', or 'b', regex used for validation is 'x')`, including upstream's double space. */
export function regexError(message: string, format: string, ...examples: string[]): string {
  if (examples.length === 0) return `${message} (regex used for validation is '${format}')`;
  return `${message} (e.g. ${examples.map((example) => `'${example}', `).join(' or ')}regex used for validation is '${format}')`;
}

const qualifiedFormat = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]';
const qualifiedPattern = whole(qualifiedFormat);
const qualifiedMessage = regexError(
  "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
  qualifiedFormat,
  'MyName',
  'my.name',
  '123-abc',
);
const prefixed = (prefix: string, messages: string[]): string[] => messages.map((message) => prefix + message);

/**
 * Validates label and annotation keys, taint keys and finalizers: a name with an optional DNS subdomain prefix and
 * slash.
 */
export function isQualifiedName(value: string): string[] {
  const parts = value.split('/');
  if (parts.length > 2)
    return [
      `a valid label key ${qualifiedMessage} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ];

  const errors: string[] = [];
  const name = parts[parts.length - 1] as string;
  if (hasLength(parts, 2)) {
    if (parts[0] === '') errors.push(`prefix part ${emptyError}`);
    else errors.push(...prefixed('prefix part ', isKeyPrefix(parts[0])));
  }

  if (name === '') errors.push(`name part ${emptyError}`);
  else if (byteLength(name) > 63) errors.push(`name part ${maxLengthError(63, 'bytes')}`);
  if (!qualifiedPattern.test(name)) errors.push(`name part ${qualifiedMessage}`);
  return errors;
}

interface PatternRuleOptions {
  format: string;
  message: string;
  examples: string[];
  max?: number;
  unit?: 'bytes';
}

function ruleOf({ format, message, examples, max, unit }: PatternRuleOptions): NameRule {
  const pattern = whole(format);
  const patternError = regexError(message, format, ...examples);
  return (value) => {
    const errors = max !== undefined && byteLength(value) > max ? [maxLengthError(max, unit)] : [];
    return pattern.test(value) ? errors : [...errors, patternError];
  };
}

export const isValidLabelValue = ruleOf({
  format: `(${qualifiedFormat})?`,
  message:
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
  examples: ['MyValue', 'my_value', '12345'],
  max: 63,
  unit: 'bytes',
});

const labelFormat = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const subdomainFormat = `${labelFormat}(\\.${labelFormat})*`;
const subdomainPattern = whole(subdomainFormat);
const validateLabelFormat = ruleOf({
  format: labelFormat,
  message:
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character",
  examples: ['my-name', '123-abc'],
  max: 63,
});

export function isDNS1123Label(value: string): string[] {
  const errors = validateLabelFormat(value);
  const last = errors[errors.length - 1];
  if (last?.startsWith('a lowercase') && subdomainPattern.test(value))
    return [...errors.slice(0, -1), 'must not contain dots'];
  return errors;
}

const subdomain: PatternRuleOptions = {
  format: subdomainFormat,
  message:
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character",
  examples: ['example.com'],
  max: 253,
};
export const isDNS1123Subdomain = ruleOf(subdomain);
const isKeyPrefix = ruleOf({ ...subdomain, unit: 'bytes' });

export const isDNS1035Label = ruleOf({
  format: '[a-z]([-a-z0-9]*[a-z0-9])?',
  message:
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character",
  examples: ['my-name', 'abc-123'],
  max: 63,
});

export const isWildcardDNS1123Subdomain = ruleOf({
  format: `\\*\\.${subdomainFormat}`,
  message:
    "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character",
  examples: ['*.example.com'],
  max: 253,
});

export const isHTTPHeaderName = ruleOf({
  format: '[-A-Za-z0-9]+',
  message: "a valid HTTP header must consist of alphanumeric characters or '-'",
  examples: ['X-Header-Name'],
});

export const isValidPercent = ruleOf({
  format: '[0-9]+%',
  message: "a valid percent string must be a numeric string followed by an ending '%'",
  examples: ['1%', '93%'],
});

function leadingDots(value: string): string[] {
  if (value === '.') return ["must not be '.'"];
  if (value === '..') return ["must not be '..'"];
  return value.startsWith('..') ? ["must not start with '..'"] : [];
}

const validateEnvVarFormat = ruleOf({
  format: '[-._a-zA-Z][-._a-zA-Z0-9]*',
  message:
    "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit",
  examples: ['my.env-name', 'MY_ENV.NAME', 'MyEnvName1'],
});
/** The strict rule, which kubectl applies to --from-env-file and the like. */
export const isEnvVarName: NameRule = (value) => [...validateEnvVarFormat(value), ...leadingDots(value)];

const validateConfigKeyFormat = ruleOf({
  format: '[-._a-zA-Z0-9]+',
  message: "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
  examples: ['key.name', 'KEY_NAME', 'key-name'],
  max: 253,
});
/** Validates a ConfigMap or Secret key. */
export const isConfigMapKey: NameRule = (value) => [...validateConfigKeyFormat(value), ...leadingDots(value)];

export const isInRange = (value: number, low: number, high: number): string[] =>
  value >= low && value <= high ? [] : [inclusiveRangeError(low, high)];
export const isValidPortNum = (port: number): string[] => isInRange(port, 1, 65535);

export function isValidPortName(port: string): string[] {
  const errors: string[] = [];
  if (byteLength(port) > 15) errors.push(maxLengthError(15));
  if (!/^[-a-z0-9]+$/.test(port)) errors.push('must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)');
  if (!/[a-z]/.test(port)) errors.push('must contain at least one letter (a-z)');
  if (port.includes('--')) errors.push('must not contain consecutive hyphens');
  if (port !== '' && (port.startsWith('-') || port.endsWith('-'))) errors.push('must not begin or end with a hyphen');
  return errors;
}

/** Validates a name that is used as a URL path segment, such as an RBAC role name. */
export function isPathSegmentName(name: string): string[] {
  if (name === '.' || name === '..') return [`may not be '${name}'`];
  return ['/', '%'].filter((illegal) => name.includes(illegal)).map((illegal) => `may not contain '${illegal}'`);
}

/** The quota resources that count objects and have no `count/` prefix. */
export const countedQuotaResources = [
  'pods',
  'resourcequotas',
  'services',
  'replicationcontrollers',
  'secrets',
  'configmaps',
  'persistentvolumeclaims',
  'services.nodeports',
  'services.loadbalancers',
];
