// Reads every attribute of the subject of a certificate or a certificate request.
import { type DerValue, decodeNameAttributes, readDer, readDerChildren, readDerFields, readPem } from './der.ts';
import type { DistinguishedNameAttributes } from './x509.ts';

/** The PEM text must be valid. */
export function readSubjectAttributes(text: string): DistinguishedNameAttributes {
  const request = readPem(text, '(?:NEW )?CERTIFICATE REQUEST');
  const [body] = readDerFields(readDer(request ?? (readPem(text, 'CERTIFICATE') as Buffer)), 1);
  const fields = readDerChildren(body);
  const subject = fields[request ? 1 : fields[0]?.tag === 0xa0 ? 5 : 4] as DerValue;
  return decodeNameAttributes(subject);
}
