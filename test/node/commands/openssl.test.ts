// Tests openssl against the behavior on Debian 12: prompts, errors and password hashing.
import { expect, it } from 'vitest';
import { openssl } from '#node/commands/openssl/index.ts';
import { Terminal } from '../../linux/shell/terminal.ts';

const terminal = (): Terminal => new Terminal({ hosts: '127.0.0.1 localhost\n' }, { openssl });

/** Runs a command and returns its output without OpenSSL's thread ID. */
const outputOf = async (line: string, stdin = '', at = terminal()): Promise<string> => {
  const { stdout, stderr } = await at.type(line, { stdin });
  return (stdout + stderr).replace(/^40[0-9A-F]{8}7F0000:/gm, '');
};

it('hashes passwords with every algorithm', async () => {
  expect(
    await outputOf(
      "openssl passwd -6 -salt ab pw; openssl passwd -5 -salt abcd 'longer password'; openssl passwd -1 -salt ab pw; openssl passwd -apr1 -salt ab pw",
    ),
  ).toBe(`$6$ab$td.Yv18i64fuHSCSFfhcg9cvGN/q.1N72dPYEBvvVyQIQbX2mVX2dRrHRg.vLlqSchKS1d4urAkRbfv.vYLNE1
$5$abcd$PYGp/dfUSYcmBv6LKq4EHuduhqEPLLwxg4MWbve4Kp2
$1$ab$b2XAKzcGJvTR.javvk3280
$apr1$ab$RieuZkC7MNZo71UI4mVva0
`);
});

it('reads passwords from files', async () => {
  const line =
    "printf 'a\\nb\\n' > pw; openssl passwd -salt ab -in pw; openssl passwd -salt ab -stdin -table < pw; openssl passwd -in pw x; openssl passwd -in nope 2>&1 | head -1; openssl passwd -x";
  expect(await outputOf(line)).toBe(`$1$ab$NM4FR4Dl/CzoTSJTd3YJ3.
$1$ab$8NnOxVcTuHUw1sps.X7/Q1
a	$1$ab$NM4FR4Dl/CzoTSJTd3YJ3.
b	$1$ab$8NnOxVcTuHUw1sps.X7/Q1
Can't open "nope" for reading, No such file or directory
passwd: Use -help for summary.
passwd: Unknown option: -x
passwd: Use -help for summary.
`);
});

it('prompts for the subject when none is given', async () => {
  const at = terminal();
  await at.type('openssl genrsa -out k');
  const asked = await outputOf('openssl req -new -key k -out r', 'DE\n\n\n.\n\nmy cn\n\n\n\n', at);
  expect(asked).toContain(
    'Country Name (2 letter code) [AU]:State or Province Name (full name) [Some-State]:Locality Name (eg, city) []:',
  );
  expect(asked).toMatch(/A challenge password \[\]:An optional company name \[\]:$/);
  expect(await outputOf('openssl req -in r -noout -subject', '', at)).toBe(
    'subject=C = DE, ST = Some-State, CN = my cn\n',
  );
});

it('refuses to sign with a key that does not match the CA', async () => {
  const at = terminal();
  await at.type(
    'openssl genrsa -out ca.key; openssl genrsa -out own.key; openssl req -x509 -key ca.key -subj /CN=ca -out ca.crt; openssl req -new -key own.key -subj /CN=srv -out r',
  );
  expect(
    await outputOf('openssl x509 -req -in r -CA ca.crt -CAkey own.key', '', at),
  ).toBe(`Certificate request self-signature ok
subject=CN = srv
CA certificate and CA private key do not match
error:05800074:x509 certificate routines:X509_check_private_key:key values mismatch:../crypto/x509/x509_cmp.c:403:
`);
});

it('reports missing and invalid files', async () => {
  expect(
    await outputOf(
      'openssl x509 -in nope -noout; openssl rsa -in hosts; openssl req -in hosts; openssl verify -CAfile hosts hosts',
    ),
  ).toBe(`Could not open file or uri for loading certificate from nope
error:16000069:STORE routines:ossl_store_get0_loader_int:unregistered scheme:../crypto/store/store_register.c:237:scheme=file
error:80000002:system library:file_open:No such file or directory:../providers/implementations/storemgmt/file_store.c:266:calling stat(nope)
Unable to load certificate
Could not read private key from hosts
error:1608010C:STORE routines:ossl_store_handle_load_result:unsupported:../crypto/store/store_result.c:149:
Unable to load X509 request
error:0480006C:PEM routines:get_name:no start line:../crypto/pem/pem_lib.c:760:Expecting: CERTIFICATE REQUEST
Error loading file hosts
error:05800088:x509 certificate routines:X509_load_cert_crl_file_ex:no certificate or crl found:../crypto/x509/by_file.c:252:
`);
});

it.each(['genpkey -algorithm ed25519', 'ecparam -name secp384r1', 'req -newkey ed448', 'req -newkey ec'])(
  'reports that the key type of "%s" is not simulated',
  async (args) => {
    expect(await outputOf(`openssl ${args}`)).toBe(
      `cka-lab: "openssl ${args}" is not simulated. This is a limit of the lab.\n`,
    );
  },
);

it('creates no key on another curve than the requested one', async () => {
  expect(
    await outputOf('openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-384; openssl ecparam -name p256'),
  ).toBe(
    'cka-lab: "openssl genpkey -pkeyopt ec_paramgen_curve:P-384" is not simulated. This is a limit of the lab.\n' +
      'ecparam: unknown curve name (p256)\n',
  );
});
