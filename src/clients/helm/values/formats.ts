// Validators for the JSON Schema `format` keyword, with the messages of santhosh-tekuri/jsonschema.
import { findErrorMessage } from '#lib/errors.ts';
import { parseIpAddress } from '#lib/formats/ip.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import { getOwn } from '#lib/json.ts';
import { parseVersion } from '../semver.ts';

function validateIpv4(text: string): string | undefined {
  const groups = text.split('.');
  if (groups.length !== 4) return 'expected four decimals';
  for (const group of groups) {
    if (/^0./.test(group)) return 'leading zeros';
    if (!/^[-+]?\d+$/.test(group)) return `strconv.Atoi: parsing ${goQuote(group)}: invalid syntax`;
    if (Number(group) > 255 || Number(group) < 0) return 'decimal must be between 0 and 255';
  }
  return undefined;
}

function validateIpv6(text: string): string | undefined {
  if (!text.includes(':')) return 'missing colon';
  return parseIpAddress(text)?.family === 6 ? undefined : `ParseAddr(${goQuote(text)}): unable to parse IP`;
}

function validateHostname(given: string): string | undefined {
  const text = given.replace(/\.$/, '');
  if (text.length > 253) return 'more than 253 characters long';
  for (const label of text.split('.')) {
    if (label.length < 1 || label.length > 63) return 'label must be 1 to 63 characters long';
    if (label.startsWith('-')) return 'label starts with hyphen';
    if (label.endsWith('-')) return 'label ends with hyphen';
    const invalidCharacter = /[^a-zA-Z0-9-]/u.exec(label);
    if (invalidCharacter) return `invalid character '${invalidCharacter[0]}'`;
  }
  return undefined;
}

function validateEmail(text: string): string | undefined {
  if (text.length > 254) return 'more than 255 characters long';
  const at = text.lastIndexOf('@');
  if (at < 0) return 'missing @';

  const local = text.slice(0, at);
  const domain = text.slice(at + 1);
  if (local.length > 64) return 'local part more than 64 characters long';
  if (local.startsWith('.')) return 'starts with dot';
  if (local.endsWith('.')) return 'ends with dot';
  if (local.includes('..')) return 'consecutive dots';

  const invalidCharacter = /[^a-zA-Z0-9.!#$%&'*+\-/=?^_`{|}~]/u.exec(local);
  if (invalidCharacter && !/^".*"$/.test(local)) return `invalid character '${invalidCharacter[0]}'`;

  const wrong = validateHostname(domain);
  return wrong && `invalid domain: ${wrong}`;
}

const isDate = (text: string): boolean =>
  /^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text)) && new Date(text).toISOString().startsWith(text);

const validateDate = (text: string): string | undefined =>
  isDate(text) ? undefined : `parsing time ${goQuote(text)} as "2006-01-02": cannot parse ${goQuote(text)} as "2006"`;

function validateDateTime(text: string): string | undefined {
  if (text.length < 20) return 'less than 20 characters long';
  if (!/^.{10}t/i.test(text)) return '11th character must be t or T';
  const wrong = validateDate(text.slice(0, 10));
  if (wrong) return `invalid date element: ${wrong}`;
  return /^([01]\d|2[0-3]):[0-5]\d:([0-5]\d|60)(\.\d+)?(z|[+-]\d\d:\d\d)$/i.test(text.slice(11))
    ? undefined
    : 'invalid time element: hour/min/sec out of range';
}

function validateUri(text: string): string | undefined {
  const invalidCharacter = /[\x00-\x1f\x7f]/.exec(text);
  if (invalidCharacter) return `parse ${goQuote(text)}: net/url: invalid control character in URL`;
  if (/^[^:/?#]*[^a-zA-Z0-9+.:/?#-][^:/?#]*:/.test(text) || text.startsWith(':'))
    return `parse ${goQuote(text)}: first path segment in URL cannot contain colon`;
  return /^[a-zA-Z][a-zA-Z0-9+.-]*:/.test(text) ? undefined : 'relative url';
}

function validateUuid(text: string): string | undefined {
  const groups = text.split('-');
  const lengths = [8, 4, 4, 4, 12];
  if (groups.length !== lengths.length) return `must have ${lengths.length} elements`;
  const wrong = groups.findIndex((group, i) => group.length !== lengths[i]);
  if (wrong >= 0) return `element ${wrong + 1} must be ${lengths[wrong]} characters long`;
  const invalidCharacter = /[^0-9a-fA-F-]/u.exec(text);
  return invalidCharacter ? `non-hex character '${invalidCharacter[0]}'` : undefined;
}

const formatValidators: Readonly<Record<string, (text: string) => string | undefined>> = {
  ipv4: validateIpv4,
  ipv6: validateIpv6,
  hostname: validateHostname,
  email: validateEmail,
  date: validateDate,
  'date-time': validateDateTime,
  uri: validateUri,
  uuid: validateUuid,
  semver: (text) => findErrorMessage(() => parseVersion(text)),
};

/** Returns the reason why a string does not match a format, or undefined if it matches or the format is unknown. */
export const validateFormat = (format: string, text: string): string | undefined =>
  getOwn(formatValidators, format)?.(text);
