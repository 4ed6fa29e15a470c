// External clusters for tests, each served over HTTPS by separate processes: `cka-lab serve` with another home
// directory, and a real API server.
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { node, programs } from '../../shipped/package.ts';
import { waitUntil } from '../../until.ts';

export interface ExternalTestCluster {
  kubeconfig: string;
  /** Runs kubectl as that cluster's administrator. */
  kubectl(line: string): string;
  stop(): Promise<void>;
}

function stopProcess(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return Promise.resolve();
  return new Promise((resolve) => {
    child.once('exit', () => resolve());
    child.kill();
  });
}

export async function startServedCluster(): Promise<ExternalTestCluster> {
  const home = mkdtempSync(join(tmpdir(), 'served-'));
  const kubeconfig = join(home, 'config');
  const env = { ...process.env, CKA_LAB_HOME: join(home, 'lab'), CKA_LAB_PROFILE: 'plain', HOME: home };
  const server = spawn(node, [programs['cka-lab'], 'serve', '--port', '0', '--kubeconfig', kubeconfig], {
    env,
    stdio: 'ignore',
  });
  await waitUntil(() => existsSync(kubeconfig));
  return {
    kubeconfig,
    kubectl: (line) => spawnSync(node, [programs.kubectl, ...line.split(' ')], { env, encoding: 'utf8' }).stdout,
    async stop() {
      await stopProcess(server);
      rmSync(home, { recursive: true, force: true });
    },
  };
}

const needed = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kubectl', 'openssl'];

export const hasRealControlPlane = needed.every((program) => spawnSync(program, ['version']).error === undefined);

const freePort = (): Promise<number> =>
  new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as { port: number };
      server.close(() => resolve(port));
    });
  });

/** Generates the keys and certificates for a control plane, signed by a new CA. */
function generateCertificates(folder: string): void {
  const openssl = (line: string): unknown => spawnSync('openssl', line.split(' '), { cwd: folder });
  openssl('req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -days 2 -subj /CN=kubernetes');
  openssl('genrsa -out accounts.key 2048');
  for (const [name, subject, extension] of [
    ['server', '/CN=kube-apiserver', 'subjectAltName=IP:127.0.0.1'],
    ['admin', '/O=system:masters/CN=kubernetes-admin', 'extendedKeyUsage=clientAuth'],
  ] as const) {
    writeFileSync(join(folder, `${name}.ext`), extension);
    openssl(`req -newkey rsa:2048 -nodes -keyout ${name}.key -out ${name}.csr -subj ${subject}`);
    openssl(
      `x509 -req -in ${name}.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -out ${name}.crt -extfile ${name}.ext`,
    );
  }
}

/** Starts a real etcd, API server and controller manager, with no nodes. */
export async function startRealCluster(): Promise<ExternalTestCluster> {
  const folder = mkdtempSync(join(tmpdir(), 'real-'));
  generateCertificates(folder);
  const client = await freePort();
  const peer = await freePort();
  const port = await freePort();
  const healthz = await freePort();
  const kubeconfig = join(folder, 'config');
  writeFileSync(
    kubeconfig,
    `apiVersion: v1
kind: Config
current-context: kubernetes-admin@kubernetes
clusters: [{name: real, cluster: {server: "https://127.0.0.1:${port}", certificate-authority: ca.crt}}]
users: [{name: admin, user: {client-certificate: admin.crt, client-key: admin.key}}]
contexts: [{name: kubernetes-admin@kubernetes, context: {cluster: real, user: admin}}]
`,
  );
  const start = (program: string, flags: string): ChildProcess =>
    spawn(program, flags.split(/\s+/), { cwd: folder, stdio: 'ignore' });
  const urls = `--listen-client-urls http://127.0.0.1:${client} --advertise-client-urls http://127.0.0.1:${client}`;
  const peers = `--listen-peer-urls http://127.0.0.1:${peer} --initial-advertise-peer-urls http://127.0.0.1:${peer} --initial-cluster default=http://127.0.0.1:${peer}`;
  const accounts =
    '--service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key --service-account-issuer=https://kubernetes.default.svc';
  const identity =
    '--client-ca-file=ca.crt --tls-cert-file=server.crt --tls-private-key-file=server.key --authorization-mode=RBAC';
  const kubectl = (line: string): string =>
    spawnSync('kubectl', ['--kubeconfig', kubeconfig, ...line.split(' ')], { encoding: 'utf8' }).stdout;
  const running = [
    start('etcd', `--data-dir etcd ${urls} ${peers}`),
    start(
      'kube-apiserver',
      `--bind-address=127.0.0.1 --advertise-address=127.0.0.1 --secure-port=${port} --etcd-servers=http://127.0.0.1:${client} --service-cluster-ip-range=10.96.0.0/16 --cert-dir=. ${identity} ${accounts}`,
    ),
  ];
  await waitUntil(() => kubectl('get --raw /readyz') === 'ok');
  running.push(
    start(
      'kube-controller-manager',
      `--kubeconfig=config --service-account-private-key-file=accounts.key --root-ca-file=ca.crt --leader-elect=false --bind-address=127.0.0.1 --secure-port=${healthz} --cert-dir=.`,
    ),
  );
  await waitUntil(() => kubectl('get serviceaccount default -o name') !== '');
  return {
    kubeconfig,
    kubectl,
    async stop() {
      for (const program of running.reverse()) await stopProcess(program);
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
