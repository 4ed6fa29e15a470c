// Tests the API that v1.37 serves, side by side with that of v1.36 in one process.
import { expect, it } from 'vitest';
import { builtInApiOf } from '#kubernetes/apis/resources.ts';
import { getSchemaByName, typeNames } from '#kubernetes/apis/schema.ts';
import { releases } from '#releases/index.ts';
import { compareReleases, create, createPod, createStatefulSet, logIn } from './transcript.ts';

it.each(releases)('has a schema for every resource and reference of v$name', (release) => {
  const references = typeNames(release).flatMap((name) =>
    [...JSON.stringify(getSchemaByName(name, release) ?? {}).matchAll(/"\$ref":"(.*?)"/g)].map(([, to]) => to ?? ''),
  );
  const resources = builtInApiOf(release).resources.map(({ typeName }) => typeName);
  expect([...references, ...resources].filter((name) => !getSchemaByName(name, release))).toEqual([]);
});

it('serves four more kinds, with their roles', async () => {
  const added = 'trust|podcertificate|taintrule|storageversionmig|migrator|storagemigration';
  expect(
    await compareReleases(
      `kubectl api-resources | grep -E '${added}' | tr -s ' '`,
      `kubectl get apiservices,clusterroles,serviceaccounts -A -o name | grep -E '${added}'`,
      'kubectl get clustertrustbundles | sed -E "s/[0-9a-f]{24}/HASH/" | tr -s " "',
      'kubectl explain storageversionmigration.spec --recursive',
      'kubectl create namespace old && kubectl delete namespace old',
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    error: the server doesn't have a resource type "clustertrustbundles"
    the server doesn't have a resource type "storageversionmigration"
    namespace/old created
    namespace "old" deleted
    # v1.37
    clustertrustbundles certificates.k8s.io/v1 false ClusterTrustBundle
    podcertificaterequests certificates.k8s.io/v1 true PodCertificateRequest
    devicetaintrules resource.k8s.io/v1 false DeviceTaintRule
    storageversionmigrations storagemigration.k8s.io/v1 false StorageVersionMigration
    apiservice.apiregistration.k8s.io/v1.storagemigration.k8s.io
    clusterrole.rbac.authorization.k8s.io/system:cluster-trust-bundle-discovery
    clusterrole.rbac.authorization.k8s.io/system:controller:kube-apiserver-serving-clustertrustbundle-publisher
    clusterrole.rbac.authorization.k8s.io/system:controller:podcertificaterequestcleaner
    clusterrole.rbac.authorization.k8s.io/system:controller:storage-version-migrator-controller
    serviceaccount/kube-apiserver-serving-clustertrustbundle-publisher
    serviceaccount/podcertificaterequestcleaner
    serviceaccount/storage-version-migrator-controller
    NAME SIGNERNAME
    kubernetes.io:kube-apiserver-serving:HASH kubernetes.io/kube-apiserver-serving
    GROUP:      storagemigration.k8s.io
    KIND:       StorageVersionMigration
    VERSION:    v1

    FIELD: spec <StorageVersionMigrationSpec>


    DESCRIPTION:
        Specification of the migration.
        Spec of the storage version migration.
        
    FIELDS:
      resource	<GroupResource> -required-
        group	<string> -required-
        resource	<string> -required-

    namespace/old created
    namespace "old" deleted
    "
  `);
});

it('knows the new fields, and drops those of disabled feature gates', async () => {
  const probe = { readinessProbe: { httpGet: { port: 80, protocol: 'HTTP2' } } };
  const output = '-o jsonpath="{.spec.volumes[0]} {.spec.containers[0].readinessProbe.httpGet}"; echo';
  expect(
    await compareReleases(
      createPod('web', { volumes: [{ name: 'cache', emptyDir: { mode: 448 } }] }, probe, output),
      'kubectl explain pod.spec.volumes.emptyDir --recursive | grep "<"',
      createStatefulSet(),
      'kubectl get statefulset db -o jsonpath="{.spec.updateStrategy}"; echo',
      'kubectl label namespace default pod-security.kubernetes.io/enforce=baseline',
      createPod('tuned', { securityContext: { sysctls: [{ name: 'net.ipv4.tcp_notsent_lowat', value: '1' }] } }),
      'sleep 30; kubectl get pod tuned -o jsonpath="{.status.phase}"; echo',
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    Error from server (BadRequest): error when creating "STDIN": Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.containers[0].readinessProbe.httpGet.protocol", unknown field "spec.volumes[0].emptyDir.mode"

    FIELD: emptyDir <EmptyDirVolumeSource>
      medium	<string>
      sizeLimit	<Quantity>
    statefulset.apps/db created
    {"rollingUpdate":{"partition":0},"type":"RollingUpdate"}
    namespace/default labeled
    Error from server (Forbidden): error when creating "STDIN": pods "tuned" is forbidden: violates PodSecurity "baseline:latest": forbidden sysctls (net.ipv4.tcp_notsent_lowat)
    Error from server (NotFound): pods "tuned" not found

    # v1.37
    {"emptyDir":{},"name":"cache"} {"path":"/","port":80,"scheme":"HTTP"}
    FIELD: emptyDir <EmptyDirVolumeSource>
      medium	<string>
      mode	<integer>
      sizeLimit	<Quantity>
    statefulset.apps/db created
    {"rollingUpdate":{"maxUnavailable":1,"partition":0},"type":"RollingUpdate"}
    namespace/default labeled
    pod/tuned created
    Running
    "
  `);
});

it('prints the tables of CRDs and StorageClasses differently', async () => {
  const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } };
  const spec = {
    group: 'example.com',
    scope: 'Cluster',
    names: { plural: 'boats', kind: 'Boat' },
    versions: [version],
  };
  const makeDefault = 'storageclass.kubernetes.io/is-default-class=true --overwrite > /dev/null';
  expect(
    await compareReleases(
      create('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'boats.example.com', { spec }),
      'kubectl get crd boats.example.com -o wide | sed -E "s/[0-9T:-]{19}Z/YYYY-MM-DDThh:mm:ssZ/"',
      `sleep 2; ${create('storage.k8s.io/v1', 'StorageClass', 'slow', { provisioner: 'example.com/slow' })}`,
      `kubectl annotate storageclass --all ${makeDefault}`,
      'kubectl get storageclass --no-headers | sed "s/   .*//"',
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    customresourcedefinition.apiextensions.k8s.io/boats.example.com created
    NAME                CREATED AT
    boats.example.com   YYYY-MM-DDThh:mm:ssZ
    storageclass.storage.k8s.io/slow created
    local-path (default)
    slow (default)
    # v1.37
    customresourcedefinition.apiextensions.k8s.io/boats.example.com created
    NAME                SCOPE     VERSIONS      CREATED AT             GROUP         KIND   SHORTNAMES   ESTABLISHED
    boats.example.com   Cluster   v1(storage)   YYYY-MM-DDThh:mm:ssZ   example.com   Boat                true
    storageclass.storage.k8s.io/slow created
    local-path
    slow (default)
    "
  `);
});

it('gives an autoscaler a generation, and lets it scale to zero', async () => {
  const external = { metric: { name: 'queue' }, target: { type: 'Value', value: '1' } };
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  const spec = { scaleTargetRef, minReplicas: 0, maxReplicas: 2 };
  expect(
    await compareReleases(
      create('autoscaling/v2', 'HorizontalPodAutoscaler', 'cpu', { spec }),
      create('autoscaling/v2', 'HorizontalPodAutoscaler', 'queue', {
        spec: { ...spec, metrics: [{ type: 'External', external }] },
      }),
      'kubectl create deployment web --image=nginx; kubectl autoscale deployment web --max=2',
      `kubectl patch hpa web -p '{"spec":{"maxReplicas":3}}'; sleep 20`,
      'kubectl get hpa web -o jsonpath="[{.metadata.generation} {.status.observedGeneration} {.status.conditions[0].observedGeneration}]"; echo',
    ),
  ).toMatchInlineSnapshot(`
    "# v1.36
    The HorizontalPodAutoscaler "cpu" is invalid: 
    * spec.minReplicas: Invalid value: 0: must be greater than or equal to 1
    * spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas
    The HorizontalPodAutoscaler "queue" is invalid: spec.minReplicas: Invalid value: 0: must be greater than or equal to 1
    deployment.apps/web created
    horizontalpodautoscaler.autoscaling/web autoscaled
    horizontalpodautoscaler.autoscaling/web patched
    [  ]
    # v1.37
    The HorizontalPodAutoscaler "cpu" is invalid: spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas
    horizontalpodautoscaler.autoscaling/queue created
    deployment.apps/web created
    horizontalpodautoscaler.autoscaling/web autoscaled
    horizontalpodautoscaler.autoscaling/web patched
    [2 2 2]
    "
  `);
});

it('validates and prints the new kinds', async () => {
  const run = await logIn('1.37');
  const certificates = 'certificates.k8s.io/v1';
  const request = { signerName: 'example.com/pods', podName: 'web', serviceAccountName: 'default', nodeName: 'node01' };
  const uids = { podUID: '1', serviceAccountUID: '2', nodeUID: '3' };
  expect(
    await run(
      create(certificates, 'ClusterTrustBundle', 'roots', {
        spec: { signerName: 'example.com/web', trustBundle: 'text' },
      }),
      create(certificates, 'PodCertificateRequest', 'web', { spec: { ...request, maxExpirationSeconds: 60 } }),
      'openssl genrsa -out key.pem 2048; stub=$(openssl req -new -key key.pem -subj /CN=web | grep -v -e ----- | tr -d "\\n")',
      create(certificates, 'PodCertificateRequest', 'web', {
        spec: { ...request, ...uids, stubPKCS10Request: "'$stub'" },
      }),
      'kubectl get podcertificaterequests -o wide',
      create('resource.k8s.io/v1', 'DeviceTaintRule', 'bad', { spec: { taint: { key: 'broken', effect: 'Evict' } } }),
      create('resource.k8s.io/v1', 'DeviceTaintRule', 'gpu', {
        spec: { taint: { key: 'broken', effect: 'NoSchedule' } },
      }),
      'kubectl get devicetaintrules | sed -E "s/[0-9]s/Ns/g"',
      create('storagemigration.k8s.io/v1', 'StorageVersionMigration', 'none', {}),
    ),
  ).toMatchInlineSnapshot(`
    "The ClusterTrustBundle "roots" is invalid: 
    * metadata.name: Invalid value: "roots": ClusterTrustBundle for signerName example.com/web must be named with prefix example.com:web:
    * spec.trustBundle: Invalid value: "<value omitted>": at least one trust anchor must be provided
    The PodCertificateRequest "web" is invalid: 
    * spec.podUID: Invalid value: "": must not be empty
    * spec.serviceAccountUID: Invalid value: "": must not be empty
    * spec.nodeUID: Invalid value: "": must not be empty
    * spec.maxExpirationSeconds: Invalid value: 60: must be in the range [3600, 7862400]
    * spec: Invalid value: exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set
    podcertificaterequest.certificates.k8s.io/web created
    NAME   PODNAME   SERVICEACCOUNTNAME   NODENAME   SIGNERNAME         STATE     UNVERIFIEDUSERANNOTATIONS
    web    web       default              node01     example.com/pods   Pending   <none>
    The DeviceTaintRule "bad" is invalid: spec.taint.effect: Unsupported value: "Evict": supported values: "NoExecute", "NoSchedule", "None"
    devicetaintrule.resource.k8s.io/gpu created
    NAME   KEY      VALUE   EFFECT       TIMEADDED   AGE
    gpu    broken           NoSchedule   Ns          Ns
    The StorageVersionMigration "none" is invalid: spec.resource.resource: Required value: resource is required to be set
    "
  `);
});

it('adds the default objects of v1.37 in an upgrade, and keeps the stored objects usable', {
  tags: ['nightly'],
}, async () => {
  const run = await logIn('1.37', 'old');
  await run(
    createStatefulSet(),
    'kubectl autoscale statefulset db --max=2',
    'sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && sudo apt-get update',
    "sudo apt-get install -y --allow-change-held-packages kubeadm='1.37.2-*'",
    'sudo kubeadm upgrade apply v1.37.2 --yes; sleep 60',
  );
  expect(
    await run(
      'kubectl get clustertrustbundles -o jsonpath="{.items[*].spec.signerName}"; echo',
      'kubectl get apiservice v1.storagemigration.k8s.io -o jsonpath="{.status.conditions[0].reason}"; echo',
      'kubectl -n kube-system get serviceaccount storage-version-migrator-controller -o name',
      'kubectl auth can-i list devicetaintrules -A --as system:kube-scheduler',
      'kubectl set image statefulset db db=httpd; kubectl rollout status statefulset db | tail -1',
      'kubectl get hpa db -o name',
    ),
  ).toMatchInlineSnapshot(`
    "kubernetes.io/kube-apiserver-serving
    Local
    serviceaccount/storage-version-migrator-controller
    yes
    statefulset.apps/db image updated
    partitioned roll out complete: 1 new pods have been updated...
    horizontalpodautoscaler.autoscaling/db
    "
  `);
});
