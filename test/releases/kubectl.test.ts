// Tests what kubectl v1.37 does differently.
import { expect, it } from 'vitest';
import { compareReleases, createPod, createStatefulSet, logIn } from './transcript.ts';

it('validates and prints `run` differently', async () => {
  expect(
    await compareReleases(
      'kubectl run web --image=nginx --port=80 --expose',
      'kubectl run a --image=nginx --port=80 --expose --dry-run=client -o yaml | grep -E "^(kind|---)"',
      'kubectl run a --image=nginx --restart=never',
      'kubectl run a --image=nginx --image-pull-policy=always',
      'kubectl run a --image=nginx --rm',
      'kubectl run a --image=nginx --port=http',
      'kubectl run a --image=NGINX',
      'kubectl run a --image=nginx -f pod.yaml --dry-run=client',
      'kubectl run --help | grep -c -e --filename=',
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    service/web created
    pod/web created
    kind: Service
    ---
    ---
    kind: Pod
    error: invalid restart policy: never
    See 'kubectl run -h' for help and examples
    error: invalid image pull policy: always
    See 'kubectl run -h' for help and examples
    error: --rm should only be used for attached containers
    See 'kubectl run -h' for help and examples
    error: strconv.Atoi: parsing "http": invalid syntax
    error: Invalid image name "NGINX": invalid reference format
    pod/a created (dry run)
    1
    # v1.37
    pod/web created
    service/web created
    kind: Pod
    ---
    kind: Service
    error: invalid restart policy: never, valid values are: Always, OnFailure, Never
    error: invalid image pull policy: always, valid values are: Always, IfNotPresent, Never
    error: --rm should only be used for attached containers
    error: --port must be a number
    error: invalid image name "NGINX": invalid reference format
    Flag shorthand -f has been deprecated, it is ignored by kubectl run and will be removed in a future release
    Flag --filename has been deprecated, it is ignored by kubectl run and will be removed in a future release
    pod/a created (dry run)
    0
    "
  `);
});

it('limits the depth of `explain`, and has the new flags', async () => {
  expect(
    await compareReleases(
      'kubectl explain deployment.spec.strategy --recursive --max-depth=1 | sed -n "/^FIELDS/,\\$p"',
      'kubectl explain pods --max-depth=2',
      'kubectl options | grep -e --proxy-url',
      'kubectl explain deployment | grep "^  spec"',
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    error: unknown flag: --max-depth
    See 'kubectl explain --help' for usage.
    error: unknown flag: --max-depth
    See 'kubectl explain --help' for usage.
      spec	<DeploymentSpec>
    # v1.37
    FIELDS:
      rollingUpdate	<RollingUpdateDeployment>
      type	<string>
      enum: Recreate, RollingUpdate

    error: --max-depth requires --recursive
        --proxy-url='':
      spec	<DeploymentSpec> -required-
    "
  `);
});

it('describes probes and StatefulSets in more detail', async () => {
  expect(
    await compareReleases(
      createPod('web', {}, { livenessProbe: { tcpSocket: { port: 80 } } }),
      'kubectl describe pod web | grep Liveness',
      createStatefulSet(),
      'kubectl describe statefulset db | sed -n "/^Annotations/,/^Pods Status/p"',
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    pod/web created
        Liveness:       tcp-socket :80 delay=0s timeout=1s period=10s #success=1 #failure=3
    statefulset.apps/db created
    Annotations:        <none>
    Replicas:           1 desired | 1 total
    Update Strategy:    RollingUpdate
      Partition:        0
    Pods Status:        0 Running / 1 Waiting / 0 Succeeded / 0 Failed
    # v1.37
    pod/web created
        Liveness:       tcp-socket :80 delay=0s timeout=1s period=10s successThreshold=1 failureThreshold=3
    statefulset.apps/db created
    Annotations:            <none>
    Service Name:           db
    Pod Management Policy:  OrderedReady
    Replicas:               1 desired | 1 total
    Update Strategy:        RollingUpdate
      Partition:            0
      MaxUnavailable:       1
    Persistent Volume Claim Retention Policy:
      WhenDeleted:  Retain
      WhenScaled:   Retain
    Pods Status:    0 Running / 1 Waiting / 0 Succeeded / 0 Failed
    "
  `);
});

it('rejects more mistakes', async () => {
  expect(
    await compareReleases(
      'kubectl get pdb.hpa',
      'kubectl get nodes -L zone -o custom-columns=NAME:.metadata.name',
      'kubectl exec web sh -- date',
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    error: the server doesn't have a resource type "pdb"
    NAME
    controlplane
    node01
    node02
    Error from server (NotFound): pods "web" not found
    # v1.37
    error: the server doesn't have a resource type "pdb" in group "hpa"
    error: --label-columns option cannot be used with custom-columns=NAME:.metadata.name printer
    error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead
    See 'kubectl exec -h' for help and examples
    "
  `);
});

it('selects the Pods of `top` by field, and keeps a dump private', async () => {
  const run = await logIn('1.37');
  expect(
    await run(
      'sleep 60; kubectl top pod -A --field-selector spec.nodeName=controlplane --no-headers | awk "/ etcd-|node01/ {print \\$2}"',
      'kubectl top pod -A --field-selector spec.nodeName=none',
      'kubectl cluster-info dump --namespaces default --output-directory dump; stat -c "%a %n" dump/nodes.json',
    ),
  ).toMatchInlineSnapshot(`
    "etcd-controlplane
    No resources found
    Cluster info dumped to dump
    600 dump/nodes.json
    "
  `);
});
