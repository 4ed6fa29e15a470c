// Tests behavior that troubleshooting relies on: dry runs of evictions, old Events and nginx's resolver.
import { expect, it } from 'vitest';
import { Cluster } from '#cluster/index.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { settledClusterState } from '../initialClusters.ts';

function createShell(): (script: string) => Promise<string> {
  const cluster = new Cluster(settledClusterState('standard', '2026-11-21T01:00:00Z'));
  return async (script) => (await runScript(cluster, `{\n${script}\n} 2>&1`)).stdout;
}

it('a dry run in the body of an Eviction keeps the Pod and its disruption budget', async () => {
  const run = createShell();
  await run(`kubectl create deployment web --image=nginx --replicas=2
    kubectl create pdb web --selector=app=web --min-available=1; sleep 30`);
  const evict = (options: string): string => `pod=$(kubectl get pods -o jsonpath={.items[0].metadata.name})
    echo '{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "'$pod'"}, "deleteOptions": ${options}}' |
      kubectl create --raw /api/v1/namespaces/default/pods/$pod/eviction -f - | jq -r .status
    kubectl get pdb web -o jsonpath='{.status.disruptionsAllowed} {.status.currentHealthy}'`;
  expect(await run(evict('{"dryRun": ["All"]}'))).toBe('Success\n1 2');
  expect(await run(evict('{}'))).toBe('Success\n0 1');
});

it('an unschedulable Pod of a Deployment still has its FailedScheduling Event after hours', async () => {
  const run = createShell();
  await run(`kubectl create deployment web --image=nginx --replicas=0
    kubectl set resources deployment web --requests=cpu=20
    kubectl scale deployment web --replicas=1`);
  const reasons = 'kubectl get events --no-headers -o custom-columns=:.reason | sort -u';
  for (const minutes of [70, 45, 65]) expect(await run(`sleep ${minutes}m; ${reasons}`)).toBe('FailedScheduling\n');
});

/** Runs the Pod `proxy`, an nginx server that looks up the Service `web` for each request. */
const runProxy = (resolver: string): string => `
  kubectl create configmap site --from-literal=default.conf.template='server {
    resolver ${resolver};
    location / { set $backend web.default.svc.cluster.local; proxy_pass http://$backend; }
  }'
  kubectl create -f - <<'EOF'
apiVersion: v1
kind: Pod
metadata: {name: proxy}
spec:
  containers:
    - name: proxy
      image: nginx:1.29
      env: [{name: NGINX_ENTRYPOINT_LOCAL_RESOLVERS, value: "true"}]
      volumeMounts: [{name: site, mountPath: /etc/nginx/templates}]
  volumes: [{name: site, configMap: {name: site}}]
EOF
  kubectl run web --image=nginx --port=80 --expose; sleep 30`;

it('nginx does not start if the name of its resolver is unknown', async () => {
  const run = createShell();
  await run(runProxy('dns.example.internal'));
  expect(await run('kubectl logs proxy --tail=1')).toBe(
    'nginx: [emerg] host not found in resolver "dns.example.internal" in /etc/nginx/conf.d/default.conf:2\n',
  );
});

it.each([
  ['kube-dns.kube-system.svc.cluster.local', 'kube-dns.kube-system.svc.cluster.local'],
  ['$NGINX_LOCAL_RESOLVERS', '10.96.0.10'],
])('nginx looks up a backend through the resolver %s', async (resolver, rendered) => {
  const run = createShell();
  await run(runProxy(resolver));
  expect(
    await run(`kubectl exec proxy -- grep -o 'resolver.*' /etc/nginx/conf.d/default.conf
      kubectl exec proxy -- curl -s -o /dev/null -w '%{http_code}' localhost`),
  ).toBe(`resolver ${rendered};\n200`);
});
