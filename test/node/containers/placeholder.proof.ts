// Tests the placeholder that the sandbox can run instead of an image that is not simulated.
import { expect, it } from 'vitest';
import { setPlaceholders } from '#cluster/placeholders.ts';
import { User } from '../../damage/user.ts';

function openSandbox(isOn: boolean): User {
  const user = new User();
  user.cluster.state.isSandbox = true;
  setPlaceholders(user.cluster, isOn);
  return user;
}

const states = "kubectl get pods --no-headers | awk '{print $1, $2, $3, $4}' | sed s/ErrImagePull/ImagePullBackOff/";
const run = (name: string, image: string, container: object = {}, spec: object = {}): string =>
  `kubectl run ${name} --image=${image} --overrides='${JSON.stringify({ spec: { containers: [{ name, image, ...container }], ...spec } })}' >/dev/null`;

it('names the command, starts a waiting Pod, and fails again once it is off', () => {
  const user = openSandbox(false);
  const event = (reason: string): string =>
    `kubectl get events --field-selector reason=${reason} -o jsonpath='{.items[*].message}'; echo`;
  expect(
    user.output(`${run('shop', 'acme/shop:2')}; sleep 200; ${states}; ${event('NotSimulated')}`),
  ).toMatchInlineSnapshot(`
    "shop 0/1 ImagePullBackOff 0
    cka-lab: the image acme/shop is not simulated. This is a limit of the lab. Run "cka-lab cluster placeholders on" to run a placeholder instead.
    "
  `);
  setPlaceholders(user.cluster, true);
  expect(
    user.output(
      `sleep 3; ${states}; ${event('Placeholder')}; kubectl logs shop; curl -s $(kubectl get pod shop -o jsonpath={.status.podIP})`,
    ),
  ).toMatchInlineSnapshot(`
    "shop 1/1 Running 0
    cka-lab: this is a placeholder for the image docker.io/acme/shop:2, which is not simulated.
    cka-lab: this is a placeholder for the image docker.io/acme/shop:2, which is not simulated.
    Listening on ports 80, 8080
    cka-lab: this is a placeholder for the image docker.io/acme/shop:2, which is not simulated.
    Pod: shop
    "
  `);
  setPlaceholders(user.cluster, false);
  const node = user.succeed('kubectl get pod shop -o jsonpath={.spec.nodeName}');
  expect(
    user.output(`${run('later', 'acme/shop:2', {}, { nodeName: node })}; sleep 20; ${states}`),
  ).toMatchInlineSnapshot(`
    "later 0/1 ImagePullBackOff 0
    shop 1/1 Running 0
    "
  `);
});

it('passes every kind of probe, with any user, command and registry', () => {
  const user = openSandbox(true);
  const probes = (probe: object) => ({ startupProbe: probe, readinessProbe: probe, livenessProbe: probe });
  const securityContext = { runAsNonRoot: true, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } };
  const pods = [
    run('exec', 'acme/a', probes({ exec: { command: ['/bin/grpc_health_probe', '-addr=:50051'] } })),
    run('grpc', 'europe.registry.example/acme/a:v1', probes({ grpc: { port: 50051 } })),
    run('https', 'acme/a', probes({ httpGet: { port: 8443, path: '/healthz', scheme: 'HTTPS' } })),
    run('init', 'acme/a', {}, { initContainers: [{ name: 'migrate', image: 'acme/a', command: ['migrate', 'up'] }] }),
    run('local', 'my-app:1', { imagePullPolicy: 'Never', command: ['python', 'app.py'] }),
    run('named', 'acme/a', {
      securityContext,
      ports: [{ name: 'web', containerPort: 80 }],
      ...probes({ httpGet: { port: 'web' } }),
    }),
    run('script', 'acme/a', {
      command: ['sh', '-c', 'echo starting; npm start'],
      ...probes({ tcpSocket: { port: 3000 } }),
    }),
    run('short', 'acme/a', { command: ['sh', '-c', 'echo done'] }, { restartPolicy: 'Never' }),
  ];
  expect(
    user.output(
      `${pods.join('\n')}\nsleep 90; ${states}; kubectl logs script; kubectl exec named -- id -u; kubectl exec script -- sh -c sl`,
    ),
  ).toMatchInlineSnapshot(`
    "exec 1/1 Running 0
    grpc 1/1 Running 0
    https 1/1 Running 0
    init 1/1 Running 0
    local 1/1 Running 0
    named 1/1 Running 0
    script 1/1 Running 0
    short 0/1 Completed 0
    starting
    cka-lab: this is a placeholder for the image docker.io/acme/a:latest, which is not simulated.
    Listening on port 3000
    65532
    sh: sl: not found
    command terminated with exit code 127
    "
  `);
});

it('replaces no misspelled name, no wrong tag and no private image', () => {
  const pods = [run('private', 'registry.lab/shop/app'), run('tag', 'nginx:nope'), run('typo', 'ngnix')];
  expect(openSandbox(true).output(`${pods.join('\n')}\nsleep 20; ${states}`)).toMatchInlineSnapshot(`
    "private 0/1 ImagePullBackOff 0
    tag 0/1 ImagePullBackOff 0
    typo 0/1 ImagePullBackOff 0
    "
  `);
});

it('is not used while a task or a tutorial has the cluster', () => {
  const user = openSandbox(true);
  delete user.cluster.state.isSandbox;
  expect(user.output(`${run('shop', 'acme/shop')}; sleep 20; ${states}`)).toBe('shop 0/1 ImagePullBackOff 0\n');
});

it('completes a Job', () => {
  const script =
    'kubectl create job report --image=acme/report:1; sleep 20; kubectl get job report -o jsonpath={.status.succeeded}';
  expect(openSandbox(true).output(script)).toBe('job.batch/report created\n1');
});
