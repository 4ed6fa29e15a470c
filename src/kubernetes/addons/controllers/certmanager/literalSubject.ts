// Parses a Certificate's `literalSubject`, which is a distinguished name in the string format of RFC 4514.
import { getOwn } from '#lib/json.ts';
import type { DistinguishedNameAttributes } from '#lib/pki/x509.ts';

const attributeTypes: Readonly<Record<string, string>> = {
  C: '2.5.4.6',
  CN: '2.5.4.3',
  DC: '0.9.2342.19200300.100.1.25',
  L: '2.5.4.7',
  O: '2.5.4.10',
  OU: '2.5.4.11',
  SERIALNUMBER: '2.5.4.5',
  ST: '2.5.4.8',
  STREET: '2.5.4.9',
  UID: '0.9.2342.19200300.100.1.1',
};

/** `TYPE=VALUE` and its separator. A backslash escapes one character, or introduces one byte in hexadecimal. */
const attributePattern = / *([^=, ]+) *= *((?:\\.|[^\\,+;])*?) *(?:[,+;](?!$)|$)/gy;

const unescapeValue = (value: string): string =>
  value.replace(/((?:\\[\da-f]{2})+)|\\(.)/gi, (_match, bytes: string | undefined, character: string) =>
    bytes ? Buffer.from(bytes.replaceAll('\\', ''), 'hex').toString() : character,
  );

/** Returns the attributes in the order of the certificate, which is the reverse, or undefined if the text is invalid. */
export function parseLiteralSubject(text: string): DistinguishedNameAttributes | undefined {
  const attributes: [string, string][] = [];
  let length = 0;
  for (const [whole, name = '', value = ''] of text.matchAll(attributePattern)) {
    const type = /^[0-2](\.\d{1,9})+$/.test(name) ? name : getOwn(attributeTypes, name);
    if (type === undefined) return undefined;
    attributes.unshift([type, unescapeValue(value)]);
    length += whole.length;
  }
  return length === text.length ? attributes : undefined;
}
