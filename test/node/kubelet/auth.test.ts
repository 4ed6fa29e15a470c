// Tests that a kubelet without a client CA rejects requests from the API server.
import { expect, test } from 'vitest';
import { runScriptOnHost } from '#practice/runner/scripts/run.ts';
import { createKubectlTerminal } from '../containers/clusterSession.ts';

const { cluster, type, pass, apply } = createKubectlTerminal();
const file = '/var/lib/kubelet/config.yaml';

function editKubeletConfig(edit: string): void {
  expect(runScriptOnHost(cluster, 'node01', `sed -i ${edit} ${file} && systemctl restart kubelet`)).toMatchObject({
    status: 0,
  });
  pass(5);
}

apply(`
apiVersion: v1
kind: Pod
metadata: {name: p}
spec: {nodeName: node01, containers: [{name: c, image: busybox, command: [sh, -c, 'echo hello; sleep 1d']}]}
`);

test('logs and exec report the reason', () => {
  expect(type('logs p')).toBe('hello\n');
  editKubeletConfig('-e /x509:/d -e /clientCAFile/d');
  expect(type('logs p')).toBe(
    'error: You must be logged in to the server (the server has asked for the client to provide credentials ( pods/log p))\n[1]\n',
  );
  expect(type('exec p -- hostname')).toBe('error: unable to upgrade connection: Unauthorized\n[1]\n');
  editKubeletConfig("'/anonymous:/{n;s/false/true/}'");
  expect(type('logs p')).toBe(
    'Error from server (Forbidden): Forbidden (user=system:anonymous, verb=get, resource=nodes, subresource(s)=[proxy]) ( pods/log p)\n[1]\n',
  );
});
