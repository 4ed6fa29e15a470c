// Warns about a TLS Secret whose certificate and key are not a valid pair.

import type { Json } from '#lib/json.ts';
import { validateKeyPair } from '#lib/pki/keyPair.ts';

const textOf = (data: string | undefined): string => Buffer.from(data ?? '', 'base64').toString('latin1');

export function secretWarnings({ type, data }: Json): string[] {
  const fault =
    type === 'kubernetes.io/tls' ? validateKeyPair(textOf(data?.['tls.crt']), textOf(data?.['tls.key'])) : undefined;
  return fault === undefined ? [] : [fault];
}
