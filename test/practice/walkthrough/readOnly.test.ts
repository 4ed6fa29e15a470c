// Tests which command lines count as only reading.
import { expect, it } from 'vitest';
import { isReadOnly } from '#practice/walkthrough/readOnly.ts';

it.each([
  ['k -n shop get pods | grep web', 'certainly'],
  ['ssh node01 "sudo journalctl -u kubelet -n 5" 2>&1', 'certainly'],
  ["k get pods | grep -E 'web|db' >/dev/null", 'certainly'],
  ['k describe $(k get pods -o name)', 'certainly'],
  ['ssh node01', 'certainly'],
  ['sudo -i', 'certainly'],
  ['k exec web -- cat /etc/hosts', 'probably'],
  ['k run t --rm -it --image=busybox -- nslookup web', 'probably'],
  ["k get pods | awk '{print $1}'", 'probably'],
  ['curl -s node01:30080', 'probably'],
  ['k get pods > pods.txt', 'not'],
  ['k get pods >& pods.txt', 'not'],
  ['for n in a b; do echo $n; done >> names.txt', 'not'],
  ['k get pods && k delete pod web', 'not'],
  ['echo $(k delete pod web)', 'not'],
  ['env KUBECONFIG=admin.conf kubectl delete pod web', 'not'],
  ['cat fix.sh | ssh node01', 'not'],
  ['sudo -i <<EOF\nswapoff -a\nEOF', 'not'],
  ['ssh node01 sudo systemctl restart kubelet', 'not'],
  ['sudo journalctl --vacuum-time=1s', 'not'],
])('%s is %s read-only', (line, answer) => {
  expect([isReadOnly(line, { isCertain: true }), isReadOnly(line)]).toEqual([answer === 'certainly', answer !== 'not']);
});
