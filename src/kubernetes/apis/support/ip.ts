// Strict validation of IP address and CIDR fields, as required for new values.

import {
  formatIpAddress,
  formatIpPrefix,
  isInPrefix,
  networkOf,
  parseIpAddress,
  parseIpPrefix,
} from '#lib/formats/ip.ts';
import { textBefore } from '#lib/strings.ts';
import { type FieldError, type FieldPath, invalidValue } from '../../apimachinery/fieldErrors.ts';

/** Strips the leading zeros that legacy parsers accept in IPv4 octets. */
const stripLeadingZeros = (text: string): string => text.replace(/(^|[.:])0+(?=\d+(\.|$|\/))/g, '$1');

const isMapped = (text: string): boolean => text.includes(':') && parseIpAddress(text)?.family === 4;

export function validateIpField(at: FieldPath, value: string): FieldError[] {
  if (parseIpAddress(value))
    return isMapped(value) ? [invalidValue(at, value, 'must not be an IPv4-mapped IPv6 address')] : [];
  const hasLeadingZeros = parseIpAddress(stripLeadingZeros(value)) !== undefined;
  return [
    invalidValue(
      at,
      value,
      hasLeadingZeros ? 'must not have leading 0s' : 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)',
    ),
  ];
}

export function validateCidrField(at: FieldPath, value: string): FieldError[] {
  const [address = '', length = ''] = value.split('/');
  const loose = `${stripLeadingZeros(address)}/${length.replace(/^0+(?=\d)/, '')}`;
  const prefix = parseIpPrefix(loose);
  if (!prefix) return [invalidValue(at, value, 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)')];
  if (loose !== value) return [invalidValue(at, value, 'must not have leading 0s in IP or prefix length')];
  if (isMapped(address)) return [invalidValue(at, value, 'must not have an IPv4-mapped IPv6 address')];
  return networkOf(prefix).bits === prefix.bits
    ? []
    : [invalidValue(at, value, 'must not have bits set beyond the prefix length')];
}

const specialRanges: readonly { networks: readonly string[]; detail: string }[] = [
  { networks: ['127.0.0.0/8', '::1/128'], detail: 'may not be in the loopback range (127.0.0.0/8, ::1/128)' },
  {
    networks: ['169.254.0.0/16', 'fe80::/10'],
    detail: 'may not be in the link-local range (169.254.0.0/16, fe80::/10)',
  },
  {
    networks: ['224.0.0.0/24', 'ff02::/16'],
    detail: 'may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)',
  },
];

/** Rejects addresses that endpoints and external IPs may not use: unspecified, loopback and link-local. */
export function validateNonSpecialIp(at: FieldPath, value: string): FieldError[] {
  const address = parseIpAddress(value);
  if (!address) return [invalidValue(at, value, 'must be a valid IP address')];
  const errors = address.bits === 0n ? [invalidValue(at, value, `may not be unspecified (${value})`)] : [];
  return [
    ...errors,
    ...specialRanges
      .filter(({ networks }) => networks.some((n) => isInPrefix(address, n)))
      .map(({ detail }) => invalidValue(at, value, detail)),
  ];
}

/** Warns about a valid IPv6 address that is not in canonical form. */
export function ipWarnings(at: string, value: string): string[] {
  const address = parseIpAddress(value);
  if (address?.family !== 6 || isMapped(value) || formatIpAddress(address) === value) return [];
  return [
    `${at}: IPv6 address ${JSON.stringify(value)} should be in RFC 5952 canonical format (${JSON.stringify(formatIpAddress(address))})`,
  ];
}

export function cidrWarnings(at: string, value: string): string[] {
  const prefix = parseIpPrefix(value);
  if (prefix?.family !== 6 || isMapped(textBefore(value, '/')) || formatIpPrefix(prefix) === value) return [];
  return [
    `${at}: IPv6 CIDR value ${JSON.stringify(value)} should be in RFC 5952 canonical format (${JSON.stringify(formatIpPrefix(prefix))})`,
  ];
}
