// Tests a webhook implemented as an nginx configuration: the API server calls it and rejects invalid responses.
import { expect, it } from 'vitest';
import { openRootShell } from '../../node/commands/kubeadm/rootShell.ts';

const serverConf = `server { listen 443 ssl; ssl_certificate /tls/tls.crt; ssl_certificate_key /tls/tls.key;
  location / { return 404; }
  location /patch { return 200 "{\\"response\\":{\\"allowed\\":true,\\"patchType\\":\\"JSONPatch\\",\\"patch\\":\\"$(echo -n '[{"op":"add","path":"/data","value":{"by":"hook"}}]' | base64 -w0)\\"}}"; } }`;
const pod = {
  spec: {
    volumes: [
      { name: 'conf', configMap: { name: 'hook' } },
      { name: 'tls', secret: { secretName: 'hook' } },
    ],
    containers: [
      {
        name: 'hook',
        image: 'nginx',
        volumeMounts: [
          { name: 'conf', mountPath: '/etc/nginx/conf.d' },
          { name: 'tls', mountPath: '/tls' },
        ],
      },
    ],
  },
};
const webhook = `apiVersion: admissionregistration.k8s.io/v1
kind: $1WebhookConfiguration
metadata: {name: hook}
webhooks:
- name: w.example.com
  clientConfig: {$2, caBundle: $(base64 -w0 c)}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
  sideEffects: None
  admissionReviewVersions: [$3]`;

it('calls the configured URL and applies patches only from mutating webhooks', async () => {
  const driver = await openRootShell('controlplane');
  await driver.session([
    'openssl req -x509 -newkey rsa:2048 -nodes -keyout k -out c -subj /CN=hook -addext subjectAltName=DNS:hook.default.svc,DNS:hook,IP:10.96.0.77 2> /dev/null; kubectl create secret tls hook --cert c --key k',
    `cat > hook.conf <<E\n${serverConf}\nE\nkubectl create configmap hook --from-file hook.conf`,
    `kubectl create service clusterip hook --clusterip 10.96.0.77 --tcp 443; kubectl run hook --image nginx -l app=hook --overrides '${JSON.stringify(pod)}'; kubectl wait --for condition=Ready pod hook; sleep 1`,
    `hook() { kubectl apply -f - > /dev/null <<E\n${webhook}\nE\n}`,
  ]);
  const typed = async (line: string): Promise<string> =>
    (await driver.type(line)).slice(line.length + 'root@controlplane:~# \n'.length);
  const refused =
    'error: failed to create configmap: Internal error occurred: failed calling webhook "w.example.com": ';
  expect(
    await typed(
      `hook Mutating 'url: "https://10.96.0.77/patch/"' v1beta1; kubectl create configmap a; kubectl get configmap a -o jsonpath='{.data}'`,
    ),
  ).toBe('configmap/a created\n{"by":"hook"}');
  expect(await typed(`hook Mutating 'url: "https://10.96.0.77"' v1beta1; kubectl create configmap b`)).toBe(
    `${refused}failed to call webhook: the server could not find the requested resource\n`,
  );
  expect(await typed(`hook Mutating 'url: "https://hook.default.svc/patch"' v1beta1; kubectl create configmap b`)).toBe(
    `${refused}failed to call webhook: Post "https://hook.default.svc/patch?timeout=10s": dial tcp: lookup hook.default.svc on 1.1.1.1:53: no such host\n`,
  );
  expect(
    await typed(
      `echo 10.96.0.77 hook >> /etc/hosts; hook Mutating 'url: "https://hook/patch"' v1beta1; kubectl create configmap named -o jsonpath='{.data}'`,
    ),
  ).toBe('{"by":"hook"}');
  const service = "'service: {name: hook, namespace: default, path: /patch}'";
  expect(
    await typed(`hook Mutating ${service} v1; kubectl create configmap b 2>&1 | sed 's/uid="[^"]*"/uid=.../'`),
  ).toBe(`${refused}received invalid webhook response: expected response.uid=..., got ""\n`);
  await driver.type('kubectl delete mutatingwebhookconfiguration hook');
  expect(
    await typed(
      `hook Validating ${service} v1beta1; kubectl create configmap b; kubectl get configmap b -o jsonpath='{.data}'`,
    ),
  ).toBe('configmap/b created\n');
  expect(await typed("kubectl logs hook --tail 2 | cut -d ' ' -f 6-")).toBe(
    '"POST /patch?timeout=10s HTTP/1.1" 200 132 "-" "kube-apiserver-admission" "-"\n'.repeat(2),
  );
  expect(
    await typed(
      'wget -qO- --ca-certificate c https://10.96.0.77/patch | wc -c; wget --ca-certificate /etc/kubernetes/pki/ca.crt https://10.96.0.77/patch 2>&1 | tail -n +3',
    ),
  ).toBe(`132
ERROR: cannot verify 10.96.0.77's certificate, issued by ‘CN=hook’:
  Self-signed certificate encountered.
To connect to 10.96.0.77 insecurely, use \`--no-check-certificate'.
`);
});
