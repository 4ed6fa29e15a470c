// Extracts the subject and the subject alternative names from a certificate signing request.

import { formatIpBytes } from '#lib/formats/ip.ts';
import { groupPairs } from '#lib/groupPairs.ts';
import {
  type DerValue,
  decodeNameAttributes,
  decodeOid,
  readDer,
  readDerChildren,
  readDerFields,
  readPem,
} from '#lib/pki/der.ts';

const extensionRequest = '1.2.840.113549.1.9.14';
const subjectAltName = '2.5.29.17';

/** Values grouped by type: an OID such as `2.5.4.10` for the subject, or a DER tag for alternative names. */
type CsrNamesByType<Key> = ReadonlyMap<Key, readonly string[]>;

export interface CsrNames {
  subject: CsrNamesByType<string>;
  alternative: CsrNamesByType<number>;
}

/** The DER tags of subject alternative names. */
export const nameTags = { email: 0x81, dns: 0x82, uri: 0x86, ip: 0x87 } as const;

const alternativeText = ({ tag, content }: DerValue): string =>
  tag === nameTags.ip ? formatIpBytes(content) : content.toString('latin1');

const typeOf = (value: DerValue): string => decodeOid(readDerFields(value, 1)[0].content);

function alternativeNames(attributes: DerValue | undefined): DerValue[] {
  const extensionAttribute = (attributes ? readDerChildren(attributes) : []).find(
    (attribute) => typeOf(attribute) === extensionRequest,
  );
  if (!extensionAttribute) return [];
  const extensions = readDerFields(readDerFields(extensionAttribute, 2)[1], 1)[0];
  const names = readDerChildren(extensions).find((extension) => typeOf(extension) === subjectAltName);
  return names ? readDerChildren(readDer((readDerChildren(names).at(-1) as DerValue).content)) : [];
}

/** Parses a PEM-encoded request. Throws if the text is not one. */
export function parseCsrNames(text: string): CsrNames {
  const bytes = readPem(text, 'CERTIFICATE REQUEST');
  if (!bytes) throw new Error('PEM block type must be CERTIFICATE REQUEST');
  const [body] = readDerFields(readDer(bytes), 1);
  const [, name, , attributes] = readDerFields(body, 3);
  return {
    subject: groupPairs(decodeNameAttributes(name)),
    alternative: groupPairs(alternativeNames(attributes).map((each) => [each.tag, alternativeText(each)] as const)),
  };
}
