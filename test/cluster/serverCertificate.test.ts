// Tests kubectl's verification of the API server certificate: issuer, names and expiry.
import { expect, it } from 'vitest';
import { baselineRelease } from '#releases/index.ts';
import { initialClusterState } from '../practice/labs/learner.ts';
import { TerminalDriver } from '../terminalUser.ts';

it('rejects a server with the wrong CA or name', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type(
    'openssl req -x509 -newkey rsa:1024 -nodes -keyout other.key -subj /CN=kubernetes -days 100 -out other.crt 2> /dev/null',
  );
  expect(await user.type('kubectl get ns --certificate-authority=other.crt')).toContain(
    'Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "kubernetes")\n',
  );
  expect(await user.type('kubectl version --tls-server-name=nope')).toContain(', localhost, not nope\n');
  expect(await user.type('kubectl get ns default --insecure-skip-tls-verify -o name')).toContain(
    '\nnamespace/default\n',
  );
});

it('rejects an expired certificate and one without SANs', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  await user.type('ssh controlplane');
  await user.type('sudo -i');
  await user.type(
    'cd /etc/kubernetes/pki; openssl req -new -key apiserver.key -subj /CN=kube-apiserver -out /tmp/new.csr',
  );
  await user.type(
    'openssl x509 -req -in /tmp/new.csr -CA ca.crt -CAkey ca.key -days 0 -out apiserver.crt 2> /dev/null; sleep 1',
  );
  expect(await user.type('kubectl get ns')).toMatch(
    /x509: certificate has expired or is not yet valid: current time \S+Z is after \S+Z\n$/,
  );
  await user.type(
    'openssl x509 -req -in /tmp/new.csr -CA ca.crt -CAkey ca.key -days 9 -out apiserver.crt 2> /dev/null',
  );
  expect(await user.type('kubectl get ns')).toMatch(
    /x509: cannot validate certificate for [\d.]+ because it doesn't contain any IP SANs\n$/,
  );
});

it('a kubelet with an expired certificate does not start', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  const pem = 'kubelet-client-current.pem';
  await user.session([
    'ssh node01',
    'sudo -i',
    'cd /var/lib/kubelet/pki',
    'openssl req -x509 -newkey rsa:2048 -nodes -keyout key -subj /CN=system:node:node01 -days 0 -out crt 2> /dev/null',
  ]);
  await user.type(`cat crt key > ${pem}; sleep 2; systemctl restart kubelet; sleep 1`);
  expect(await user.type('journalctl -u kubelet -o cat | grep -A 1 bootstrap.go | tail -n 2')).toMatch(
    /bootstrap.go:266\] "Unhandled Error" err="part of the existing bootstrap client certificate in \/etc\/kubernetes\/kubelet.conf is expired: [\d-]{10} [\d:]{8} \+0000 UTC" logger="UnhandledError"\n.* run.go:72\] "command failed" err="failed to run Kubelet: unable to load bootstrap kubeconfig: stat \/etc\/kubernetes\/bootstrap-kubelet.conf: no such file or directory"\n$/,
  );
});

it('--match-server-version accepts a server of the same build', async () => {
  const user = new TerminalDriver(initialClusterState('standard'));
  expect(await user.type('kubectl get ns default -o name --match-server-version')).toMatch(/\nnamespace\/default\n$/);
});

it('--match-server-version rejects another build', async () => {
  // In the recorded release, kubectl is two patch releases ahead of the server.
  const user = new TerminalDriver(initialClusterState('standard', baselineRelease));
  const output = await user.type('kubectl get ns --match-server-version');
  expect(output).toContain('\nerror: server version (&version.Info{Major:"1", Minor:"36", EmulationMajor:"1", ');
  expect(output).toContain('"}) differs from client version (version.Info{Major:"1", Minor:"36", EmulationMajor:"", ');
  expect(await user.type('kubectl config current-context --match-server-version')).not.toContain('error');
});
