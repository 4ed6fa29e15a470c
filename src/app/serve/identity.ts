// Extracts the credential of a TLS request: a client certificate, a bearer token or none. The API server validates it.
import type { IncomingMessage } from 'node:http';
import type { TLSSocket } from 'node:tls';
import type { Credential } from '#kubernetes/client/index.ts';
import { pem } from '#lib/pki/der.ts';

/** Client certificates by socket, cached because every request on a connection needs one. */
const certificates = new WeakMap<object, string | undefined>();

function certificateOf(socket: TLSSocket): string | undefined {
  return certificates.getOrInsertComputed(socket, () => {
    const { raw } = socket.getPeerCertificate();
    return raw ? pem('CERTIFICATE', raw) : undefined;
  });
}

export function extractRequestCredential({ headers, socket }: IncomingMessage): Credential {
  const certificate = certificateOf(socket as TLSSocket);
  if (certificate) return { kind: 'certificate', certificate };
  const [, scheme, token = ''] = /^(\S+)(?:\s+(.*))?$/.exec(headers.authorization ?? '') ?? [];
  // Other schemes count as no credential, because authenticators ignore schemes that they do not recognize.
  return scheme?.toLowerCase() === 'bearer' && token.trim() !== ''
    ? { kind: 'token', token: token.trim() }
    : { kind: 'none' };
}
