// openssl s_client: connects to a server and prints its certificate and handshake details.
import {
  type CommandCall,
  checkServerCertificate,
  cipherOf,
  negotiateTls,
  networkEnvironmentOf,
  type ShellProgram,
  tlsAlerts,
  unknownHostMessage,
  write,
} from '#linux/shell/index.ts';
import { parseOpensslOptions, readOpensslInput } from './common.ts';
import { OpensslError } from './errors.ts';
import { formatOpensslName } from './names.ts';
import { readCertificate } from './x509Text.ts';

const connectErrors = {
  refused: '111:Connection refused',
  timeout: '110:Connection timed out',
  unreachable: '113:No route to host',
} as const;

type VerifiedChain = ReturnType<typeof checkServerCertificate>;

/** Formats the verification lines for stderr: the certificate's subject and any verification error. */
function formatVerification({ chain, problem }: VerifiedChain): string {
  const depth = `depth=0 ${formatOpensslName(readCertificate(chain[0] as string, '').subject)}\n`;
  return problem
    ? `${depth}verify error:num=${problem.code}:${problem.words}\nverify return:1\n${depth}verify return:1\n`
    : `${depth}verify return:1\n`;
}

function formatHandshake({ chain, problem }: VerifiedChain, version: string): string {
  const [own = ''] = chain;
  const { subject, issuer } = readCertificate(own, '');
  const links = chain.map((pem, i) => {
    const each = readCertificate(pem, '');
    return ` ${i} s:${formatOpensslName(each.subject)}\n   i:${formatOpensslName(each.issuer as typeof each.subject)}\n`;
  });
  const read = chain.reduce((sum, pem) => sum + Math.round(pem.length * 0.72), 600);
  return [
    `---\nCertificate chain\n${links.join('')}`,
    `---\nServer certificate\n${own}\nsubject=${formatOpensslName(subject)}\nissuer=${formatOpensslName(issuer as typeof subject)}\n`,
    `---\nNo client certificate CA names sent\nPeer signing digest: SHA256\nPeer signature type: RSA-PSS\nServer Temp Key: X25519, 253 bits\n`,
    `---\nSSL handshake has read ${read} bytes and written 382 bytes\n${problem ? `Verification error: ${problem.words}` : 'Verification: OK'}\n`,
    `---\nNew, TLSv${version}, Cipher is ${cipherOf(version)}\nServer public key is 2048 bit\nSecure Renegotiation IS NOT supported\nCompression: NONE\nExpansion: NONE\nNo ALPN negotiated\nEarly data was not sent\n`,
    `Verify return code: ${problem ? `${problem.code} (${problem.words})` : '0 (ok)'}\n---\n`,
  ].join('');
}

export function* sClient(call: CommandCall): ShellProgram<number> {
  const options = parseOpensslOptions(
    call,
    'connect servername CAfile host port cert key alpn verify',
    'showcerts quiet brief noservername tls1 tls1_1 tls1_2 tls1_3 ign_eof no_ign_eof help',
  );
  const to =
    options.value('connect') ??
    options.words[0] ??
    `${options.value('host') ?? 'localhost'}:${options.value('port') ?? 4433}`;
  const [, host = '', port = '443'] = /^\[?([^\]]*?)\]?(?::(\d+))?$/.exec(to) ?? [];
  const network = networkEnvironmentOf(call);
  const { address, isTemporary } = yield* network.lookUp(call, host);
  if (address === undefined)
    throw new OpensslError(
      `${'0'.repeat(16)}:error:10080002:BIO routines:BIO_lookup_ex:system lib:../crypto/bio/bio_addr.c:758:${unknownHostMessage(call, host, isTemporary)}\nconnect:errno=22`,
    );

  const reached = network.connect(call, { host, address, port: Number(port) });
  if (reached.outcome !== 'open')
    throw new OpensslError(
      `${'0'.repeat(16)}:error:8000006F:system library:BIO_connect:${connectErrors[reached.outcome].slice(4)}:../crypto/bio/bio_sock2.c:114:calling connect()\nconnect:errno=${connectErrors[reached.outcome].slice(0, 3)}`,
    );

  yield* write(call.out, 'CONNECTED(00000003)\n');
  const name = options.value('servername') ?? (/^[\d.]+$/.test(host) || options.has('noservername') ? '' : host);
  const hello = reached.converse?.({ method: 'tls', path: name, headers: {}, tls: true, client: network.address });
  const failWithAlert = (reason: keyof typeof tlsAlerts): OpensslError => {
    const { code, openssl } = tlsAlerts[reason];
    reached.abort?.({ reason });
    return new OpensslError(
      `${'0'.repeat(16)}:error:${openssl[0]}:SSL routines:ssl3_read_bytes:${openssl[1]}:../ssl/record/rec_layer_s3.c:1599:SSL alert number ${code}`,
    );
  };
  if (hello?.isNameRejected) throw failWithAlert('tlsName');
  if (!hello || hello.status === 0) {
    reached.abort?.({ reason: 'noTls' });
    throw new OpensslError(
      `${'0'.repeat(16)}:error:0A00010B:SSL routines:ssl3_get_record:wrong version number:../ssl/record/ssl3_record.c:354:`,
    );
  }

  const forced = ['tls1', 'tls1_1', 'tls1_2', 'tls1_3'].findIndex((flag) => options.has(flag));
  const version = negotiateTls(hello, forced < 0 ? undefined : [`1.${forced}`]);
  if (!version) throw failWithAlert('tlsVersion');

  const authorities = options.has('CAfile')
    ? yield* readOpensslInput(call, options.value('CAfile'), 'certificate')
    : '';
  const seen = checkServerCertificate(hello.body, { authorities, name }, call.shell.machine.now());
  call.err.push(formatVerification(seen));
  yield* write(call.out, formatHandshake(seen, version));
  call.err.push('DONE\n');
  return 0;
}
