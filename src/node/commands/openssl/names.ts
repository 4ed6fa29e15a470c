// Parses distinguished names such as `/C=DE/CN=anna` and formats them as openssl does.
import { getOwn } from '#lib/json.ts';
import { type DerValue, decodeNameAttributes } from '#lib/pki/der.ts';
import type { DistinguishedNameAttributes } from '#lib/pki/x509.ts';
import { OpensslError } from './errors.ts';

const types: Readonly<Record<string, string>> = {
  CN: '2.5.4.3',
  SN: '2.5.4.4',
  serialNumber: '2.5.4.5',
  C: '2.5.4.6',
  L: '2.5.4.7',
  ST: '2.5.4.8',
  street: '2.5.4.9',
  O: '2.5.4.10',
  OU: '2.5.4.11',
  title: '2.5.4.12',
  GN: '2.5.4.42',
  emailAddress: '1.2.840.113549.1.9.1',
  DC: '0.9.2342.19200300.100.1.25',
  UID: '0.9.2342.19200300.100.1.1',
};
const longNames: Readonly<Record<string, string>> = {
  commonName: 'CN',
  countryName: 'C',
  localityName: 'L',
  stateOrProvinceName: 'ST',
  organizationName: 'O',
  organizationalUnitName: 'OU',
  userId: 'UID',
};

export interface OpensslSubject {
  CN: string;
  O: string[];
  parts: DistinguishedNameAttributes;
}

export const subjectFromAttributes = (parts: DistinguishedNameAttributes): OpensslSubject => ({
  CN: parts.findLast(([type]) => type === types.CN)?.[1] ?? '',
  O: parts.filter(([type]) => type === types.O).map(([, value]) => value),
  parts,
});

/** Parses a subject such as `/CN=anna/O=dev/O=ops`. Throws OpensslError. */
export function parseSubjectString(text: string): OpensslSubject {
  if (!text.startsWith('/'))
    throw new OpensslError(
      `req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${text}'`,
    );
  const parts = (text.slice(1).match(/(?:\\.|[^/\\])+/g) ?? []).flatMap((part) => {
    const equals = part.indexOf('=');
    const name = part.slice(0, equals);
    const type = getOwn(types, getOwn(longNames, name) ?? name);
    if (equals < 0) throw new OpensslError(`req: Missing '=' after RDN type string '${part}' in subject name string`);
    if (type === undefined) throw new OpensslError(`req: Skipping unknown subject name attribute "${name}"`);
    const value = part.slice(equals + 1).replace(/\\(.)/g, '$1');
    return value === '' ? [] : [[type, value] as const];
  });
  return subjectFromAttributes(parts);
}

export const decodeDerSubject = (name: DerValue): OpensslSubject => subjectFromAttributes(decodeNameAttributes(name));

/** Formats a name as `O = dev, CN = anna`; `style` is the value of -nameopt. */
export function formatOpensslName({ parts }: OpensslSubject, style = ''): string {
  const named = parts.map(
    ([type, value]) => [Object.keys(types).find((name) => types[name] === type) ?? type, value] as const,
  );
  if (/rfc2253/i.test(style))
    return named
      .map(([name, value]) => `${name}=${value.replace(/[,+"\\<>;]/g, '\\$&')}`)
      .reverse()
      .join(',');
  if (/compat|oneline/.test(style) && style.includes('compat'))
    return named.map(([name, value]) => `/${name}=${value}`).join('');
  if (style.includes('multiline'))
    return named
      .map(
        ([name, value]) =>
          `\n    ${(Object.keys(longNames).find((one) => longNames[one] === name) ?? name).padEnd(26)}= ${value}`,
      )
      .join('');
  return named
    .map(([name, value]) => `${name} = ${/[,+"<>;]/.test(value) ? `"${value.replace(/"/g, '\\"')}"` : value}`)
    .join(', ');
}
