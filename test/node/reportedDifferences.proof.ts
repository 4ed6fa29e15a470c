// Tests behaviors that courses and the Kubernetes documentation rely on, in a cluster without a task.
import { expect, it } from 'vitest';
import { User } from '../damage/user.ts';

it('a shell with a terminal but no stdin keeps running', () => {
  const overrides = '{"spec":{"containers":[{"name":"shell","image":"ubuntu","tty":true}]}}';
  const status = 'kubectl get pod shell -o jsonpath="{..ready} {..restartCount}"';
  expect(new User().output(`kubectl run shell --image=ubuntu --overrides='${overrides}'; sleep 60; ${status}`)).toBe(
    'pod/shell created\ntrue 0',
  );
});

it('wget -S prints the status line and the headers', () => {
  const user = new User();
  user.succeed(
    'kubectl run web --image=nginx --port=80 --expose; kubectl run client --image=busybox -- sleep 3600; sleep 20',
  );
  const lines = [
    'kubectl exec client -- wget -S --spider web',
    'kubectl exec client -- wget -qS web/missing',
    'wget -S -O /dev/null $(kubectl get service web -o jsonpath={.spec.clusterIP}) 2>&1 | sed -n 3,5p',
  ];
  expect(
    user
      .output(lines.join('\n'))
      .replace(/Date: .*/g, 'Date')
      .replace(/10\.[\d.]+/g, 'IP')
      .replace(/nginx\/.*/g, 'nginx'),
  ).toMatchInlineSnapshot(`
    "Connecting to web (IP:80)
      HTTP/1.1 200 OK
      Server: nginx
      Date
      Content-Type: text/html
      Content-Length: 615
      Last-Modified: Mon, 02 Mar 2026 10:00:05 GMT
      Connection: close
      ETag: "69a55fa5-267"
      Accept-Ranges: bytes
      
    remote file exists
      HTTP/1.1 404 Not Found
    wget: server returned error: HTTP/1.1 404 Not Found
    command terminated with exit code 1
    HTTP request sent, awaiting response... 
      HTTP/1.1 200 OK
      Server: nginx
    "
  `);
});

it('/configz has the defaults and the flags', () => {
  const user = new User();
  const flags = '--max-pods=50 --kube-reserved=cpu=100m --v=4';
  user.succeed(
    `echo 'KUBELET_EXTRA_ARGS=${flags}' > /etc/default/kubelet; systemctl restart kubelet; sleep 20`,
    'node01',
  );
  const fields =
    '{maxPods, port, syncFrequency, evictionHard, kubeReserved, authorization, readOnlyPort, v: .logging.verbosity}';
  expect(
    user.output(`kubectl get --raw /api/v1/nodes/node01/proxy/configz | jq -c '.kubeletconfig | ${fields}'`),
  ).toMatchInlineSnapshot(`
    "{"maxPods":50,"port":10250,"syncFrequency":"1m0s","evictionHard":{"imagefs.available":"15%","imagefs.inodesFree":"5%","memory.available":"100Mi","nodefs.available":"10%","nodefs.inodesFree":"5%"},"kubeReserved":{"cpu":"100m"},"authorization":{"mode":"Webhook","webhook":{"cacheAuthorizedTTL":"5m0s","cacheUnauthorizedTTL":"30s"}},"readOnlyPort":null,"v":4}
    "
  `);
});

it('CoreDNS becomes unready when it reloads a Corefile without the ready plugin', () => {
  const user = new User();
  const edit = (script: string): string =>
    `kubectl -n kube-system get configmap coredns -o yaml | sed '${script}' | kubectl replace -f - >/dev/null; sleep 180`;
  const ready = 'kubectl -n kube-system get pods -l k8s-app=kube-dns -o jsonpath="{..ready} {..restartCount}"';
  expect(user.output(`${edit('s/^\\( *\\)ready$/\\1log/')}; ${ready}`)).toBe('false false 0 0');
  expect(
    user.output(
      "kubectl -n kube-system get events | grep -c 'Readiness probe failed.*8181: connect: connection refused'",
    ),
  ).toBe('2\n');
  expect(user.output(`${edit('s/^\\( *\\)log$/\\1ready/')}; ${ready}`)).toBe('true true 0 0');
});

it('a failed upgrade moves the old manifests back, so that a second attempt fails too', { tags: ['nightly'] }, () => {
  const user = new User();
  const manifests = '/etc/kubernetes/manifests';
  const read = `cat ${manifests}/kube-{apiserver,controller-manager,scheduler}.yaml`;
  const upgrade = 'kubeadm upgrade apply -y $(kubeadm version -o short) 2>&1 | grep -o "hash for component [a-z-]*"';
  // The edits make the manifests differ from the new ones, as an older version would.
  user.succeed(
    `cd ${manifests}; sed -i 's/^    - kube-[a-z-]*$/&\\n    - --v=1/' kube-*; cp kube-controller-manager.yaml{,.bak}; sleep 60`,
  );
  const before = user.succeed(read);
  for (const _ of [1, 2]) {
    expect(user.output(upgrade)).toBe('hash for component kube-controller-manager\n');
    expect(user.succeed(`sleep 60; ${read}`)).toBe(before);
  }
});
