// Tests the tools that the documentation uses to create keys and certificates, and mkswap.
import { expect, test } from 'vitest';
import { rootShell } from './rootShell.ts';

async function runLines(...lines: string[]): Promise<string> {
  const run = await rootShell('standard', 'controlplane');
  return run(lines.join('; '));
}

const showNames = (path: string): string =>
  `openssl x509 -in ${path} -noout -subject -issuer -ext subjectAltName,extendedKeyUsage`;

test('cfssl creates a CA and signs an ECDSA request', async () => {
  expect(
    await runLines(
      '(apt-get update && apt-get install -y golang-cfssl) >/dev/null',
      `echo '{"CN":"web","hosts":["web.example","192.0.2.24"],"names":[{"O":"dev","C":"US"}]}' | cfssl genkey - | cfssljson -bare server`,
      `echo '{"CN":"Signer","key":{"algo":"rsa","size":2048}}' | cfssl gencert -initca - | cfssljson -bare ca`,
      'curl -sO https://k8s.io/examples/tls/server-signing-config.json',
      'cfssl sign -ca ca.pem -ca-key ca-key.pem -config server-signing-config.json server.csr | cfssljson -bare server',
      'openssl req -in server.csr -noout -verify',
      'openssl verify -CAfile ca.pem server.pem',
      showNames('server.pem'),
      'kubectl create secret tls server --cert server.pem --key server-key.pem',
      'echo { | cfssl genkey - | cfssljson -bare x',
      'cfssl sign -ca server.csr -ca-key ca-key.pem server.csr',
      'cfssl gencert -bogus',
    ),
  ).toMatchInlineSnapshot(`
    "2026/03/02 10:00:05 [INFO] generate received request
    2026/03/02 10:00:05 [INFO] received CSR
    2026/03/02 10:00:05 [INFO] generating key: ecdsa-256
    2026/03/02 10:00:05 [INFO] encoded CSR
    2026/03/02 10:00:05 [INFO] generating a new CA key and certificate from CSR
    2026/03/02 10:00:05 [INFO] generate received request
    2026/03/02 10:00:05 [INFO] received CSR
    2026/03/02 10:00:05 [INFO] generating key: rsa-2048
    2026/03/02 10:00:05 [INFO] encoded CSR
    2026/03/02 10:00:05 [INFO] signed certificate with serial number 223107585834707242421369429668492173750678628502
    2026/03/02 10:00:05 [INFO] signed certificate with serial number 404222783210342953152049888233317107874857477224
    Certificate request self-signature verify OK
    server.pem: OK
    subject=C = US, O = dev, CN = web
    issuer=CN = Signer
    X509v3 Extended Key Usage: 
        TLS Web Server Authentication
    X509v3 Subject Alternative Name: 
        DNS:web.example, IP Address:192.0.2.24
    secret/server created
    unexpected end of JSON input
    Failed to parse input: unexpected end of JSON input
    {"code":1002,"message":"Failed to decode certificate or key"}
    flag provided but not defined: -bogus
    "
  `);
});

test('easyrsa builds a CA and a server certificate, which update-ca-certificates trusts', async () => {
  expect(
    await runLines(
      '(apt-get update && apt-get install -y easy-rsa) >/dev/null',
      'easyrsa build-ca nopass',
      'easyrsa init-pki',
      'easyrsa --batch --req-cn=lab build-ca nopass',
      'easyrsa --subject-alt-name=IP:10.96.0.1,DNS:kubernetes --days=10 build-server-full server nopass',
      showNames('pki/issued/server.crt'),
      'curl -so /dev/null https://controlplane:6443/livez || echo untrusted',
      'cp pki/ca.crt /usr/local/share/ca-certificates/lab.crt',
      'cp /etc/kubernetes/pki/ca.crt /usr/local/share/ca-certificates/kubernetes.crt',
      'update-ca-certificates',
      'curl https://controlplane:6443/livez',
    ),
  ).toMatchInlineSnapshot(`
    "
    Easy-RSA error:

    EASYRSA_PKI does not exist (perhaps you need to run init-pki)?
    Expected to find the EASYRSA_PKI at: /root/pki
    Run easyrsa without commands for usage and command help.

    init-pki complete; you may now create a CA or requests.
    Your newly created PKI dir is: /root/pki

    Signature ok
    The Subject's Distinguished Name is as follows
    commonName            :ASN.1 12:'server'
    Certificate is to be certified until Mar 12 10:00:05 2026 GMT (10 days)

    Write out database with 1 new entries
    Database updated
    subject=CN = server
    issuer=CN = lab
    X509v3 Extended Key Usage: 
        TLS Web Server Authentication
    X509v3 Subject Alternative Name: 
        DNS:kubernetes, IP Address:10.96.0.1
    untrusted
    Updating certificates in /etc/ssl/certs...
    2 added, 0 removed; done.
    Running hooks in /etc/ca-certificates/update.d...
    done.
    ok"
  `);
});

test('openssl reads extensions only from the selected section', async () => {
  const config =
    '[ req ]\\nreq_extensions = req_ext\\n[ req_ext ]\\nsubjectAltName = @alt\\n[ alt ]\\nDNS.1 = a\\nIP.1 = %s\\n[ v3_ext ]\\nextendedKeyUsage=serverAuth\\nsubjectAltName=@alt\\n';
  const request = 'openssl req -new -key a.key -subj /CN=a -config csr.conf -out a.csr';
  expect(
    await runLines(
      'openssl ecparam -name prime256v1 -genkey -out a.key',
      `printf '${config}' '<MASTER_IP>' > csr.conf`,
      request,
      `printf '${config}' 10.0.0.1 > csr.conf`,
      request,
      'openssl req -in a.csr -noout -text | grep DNS',
      'openssl x509 -req -in a.csr -key a.key -extensions v3_ext -extfile csr.conf -out a.crt',
      showNames('a.crt'),
    ),
  ).toMatchInlineSnapshot(`
    "Error checking request extension section req_ext
    40E62D21787F0000:error:11000076:X509 V3 routines:a2i_GENERAL_NAME:bad ip address:../crypto/x509/v3_san.c:556:value=<MASTER_IP>
                        DNS:a, IP Address:10.0.0.1
    Certificate request self-signature ok
    subject=CN = a
    subject=CN = a
    issuer=CN = a
    X509v3 Extended Key Usage: 
        TLS Web Server Authentication
    X509v3 Subject Alternative Name: 
        DNS:a, IP Address:10.0.0.1
    "
  `);
});

test('ssh-keygen creates a key that ssh uses once it is authorized', async () => {
  const run = await rootShell('standard', 'controlplane');
  expect(
    await run('ssh-keygen -t ed25519 -N "" -f ~/.ssh/id_ed25519; ssh-keygen -q -N "" -f rsa; ssh-keygen -lf rsa'),
  ).toMatchInlineSnapshot(`
    "Generating public/private ed25519 key pair.
    Created directory '/root/.ssh'.
    Your identification has been saved in /root/.ssh/id_ed25519
    Your public key has been saved in /root/.ssh/id_ed25519.pub
    The key fingerprint is:
    SHA256:GwN8DpCijIGN1SLqUizgNI38Hi55h/qT9FCcTiOeHuw root@controlplane
    The key's randomart image is:
    +--[ED25519 256]--+
    |o++...           |
    |*=+.oo           |
    |B=oo. = .        |
    |=oo+ * =         |
    |.o* O . S        |
    |.+ % o   +       |
    |. B *   .        |
    | . E .           |
    |  ...            |
    +----[SHA256]-----+
    2048 SHA256:TUnVsq6G8V1UIgf8zUEFQII0A7UQlBzqGsoOMlTCwZ8 root@controlplane (RSA)
    "
  `);
  expect(await run('ssh-keygen -yf rsa | cmp - rsa.pub; ssh 10.0.0.7 true; ssh node01 hostname')).toBe(
    'ssh: connect to host 10.0.0.7 port 22: No route to host\nroot@node01: Permission denied (publickey).\ncka-lab: as in the exam, connect only from base. Run "exit" to return there.\n',
  );
  const key = (await run('cat ~/.ssh/id_ed25519.pub')).trim();
  for (const line of [
    'exit',
    'exit',
    `ssh node01 "sudo sh -c 'mkdir -p /root/.ssh; echo ${key} >> /root/.ssh/authorized_keys'"`,
    'ssh controlplane',
    'sudo -i',
  ])
    await run(line);
  expect(await run('ssh node01 hostname')).toBe('node01\n');
});

test('a swap file has the size that it was created with', async () => {
  expect(
    await runLines(
      'mkswap /swapfile',
      'fallocate --length 4GiB /swapfile',
      'mkswap /swapfile',
      'swapon /swapfile',
      'swapon -s',
      'swapon --show',
      'free -h | tail -1',
    ),
  ).toMatchInlineSnapshot(`
    "mkswap: cannot open /swapfile: No such file or directory
    mkswap: /swapfile: insecure permissions 0644, fix with: chmod 0600 /swapfile
    Setting up swapspace version 1, size = 4 GiB (4294963200 bytes)
    no label, UUID=0cdef77b-f238-4931-a0b5-a058ed9dae1d
    Filename				Type		Size		Used		Priority
    /swapfile                               file		4194300		0		-2
    NAME      TYPE SIZE USED PRIO
    /swapfile file 4G   0B   -2
    Swap:          4.0Gi          0B       4.0Gi
    "
  `);
});
