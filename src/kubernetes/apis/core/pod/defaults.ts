// Defaults for Pods and Pod templates beyond those in the schema. Mirrors pkg/apis/core/v1/defaults.go.
import type { Json } from '#lib/json.ts';
import { containersOf, isSidecar } from './context.ts';
import { isHugePages } from './resources.ts';
import { volumeSources } from './volumes.ts';

/** Sets each given field that is undefined on the object. */
export function setDefaults(object: Json, values: Record<string, Json>): void {
  for (const field in values) if (object[field] === undefined) object[field] = values[field];
}

const imagePattern =
  /^(?:[A-Za-z0-9][\w.-]*(?::\d+)?\/)?[a-z0-9][a-z0-9._/-]*(?::([\w][\w.-]{0,127}))?(@[a-z0-9]+:[0-9a-f]+)?$/;

/** Whether an image has the tag `latest`, explicitly or implicitly. */
function isLatest(image: string): boolean {
  const parts = imagePattern.exec(image);
  if (!parts) return false;
  return parts[1] === 'latest' || (parts[1] === undefined && parts[2] === undefined);
}

function defaultHttpGet(handler: Json): void {
  if (handler?.httpGet) setDefaults(handler.httpGet, { path: '/', scheme: 'HTTP' });
}

function defaultProbe(probe: Json): void {
  if (!probe) return;
  defaultHttpGet(probe);
  for (const [field, value] of Object.entries({
    timeoutSeconds: 1,
    periodSeconds: 10,
    successThreshold: 1,
    failureThreshold: 3,
  }))
    probe[field] ||= value;
}

function defaultContainer(container: Json): void {
  setDefaults(container, {
    imagePullPolicy: isLatest(container.image ?? '') ? 'Always' : 'IfNotPresent',
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
  });
  for (const probe of ['livenessProbe', 'readinessProbe', 'startupProbe']) defaultProbe(container[probe]);
  for (const hook of ['postStart', 'preStop']) defaultHttpGet(container.lifecycle?.[hook]);
  for (const variable of container.env ?? []) {
    if (variable.valueFrom?.fieldRef) setDefaults(variable.valueFrom.fieldRef, { apiVersion: 'v1' });
    // In Go, the divisor is a Quantity value and is therefore never absent.
    if (variable.valueFrom?.resourceFieldRef) setDefaults(variable.valueFrom.resourceFieldRef, { divisor: '0' });
  }
}

function defaultDownwardFiles(files: Json[] | undefined): void {
  for (const file of files ?? []) {
    if (file.fieldRef) setDefaults(file.fieldRef, { apiVersion: 'v1' });
    if (file.resourceFieldRef) setDefaults(file.resourceFieldRef, { divisor: '0' });
  }
}

function defaultVolume(volume: Json): void {
  if (!volumeSources.some((source) => volume[source])) volume.emptyDir = {};
  for (const source of ['secret', 'configMap', 'downwardAPI', 'projected'])
    if (volume[source]) setDefaults(volume[source], { defaultMode: 420 });
  if (volume.hostPath) setDefaults(volume.hostPath, { type: '' });
  defaultDownwardFiles(volume.downwardAPI?.items);
  for (const source of volume.projected?.sources ?? []) {
    defaultDownwardFiles(source.downwardAPI?.items);
    if (source.serviceAccountToken) setDefaults(source.serviceAccountToken, { expirationSeconds: 3600 });
  }

  const claim = volume.ephemeral?.volumeClaimTemplate?.spec;
  if (claim) setDefaults(claim, { volumeMode: 'Filesystem' });
  if (volume.image)
    setDefaults(volume.image, { pullPolicy: isLatest(volume.image.reference ?? '') ? 'Always' : 'IfNotPresent' });
}

/** Keeps serviceAccountName and the deprecated serviceAccount field in sync. */
export function mirrorServiceAccount(spec: Json): void {
  const name = spec.serviceAccountName || spec.serviceAccount;
  if (!name) return;
  spec.serviceAccountName = name;
  spec.serviceAccount = name;
}

/** Applies the defaults shared by Pods and Pod templates. */
function applyPodSpecDefaults(spec: Json): void {
  setDefaults(spec, {
    dnsPolicy: 'ClusterFirst',
    restartPolicy: 'Always',
    schedulerName: 'default-scheduler',
    securityContext: {},
    terminationGracePeriodSeconds: 30,
  });
  mirrorServiceAccount(spec);
  for (const { container } of containersOf(spec)) defaultContainer(container);
  for (const volume of spec.volumes ?? []) defaultVolume(volume);
}

/** Applies defaults to a Pod template's spec, if it has one. */
export function applyTemplateDefaults(template: Json): void {
  if (template?.spec) applyPodSpecDefaults(template.spec);
}

/** A resource with a limit but no request gets a request equal to the limit. */
function defaultRequestsToLimits(resources: Json): void {
  if (resources?.limits) resources.requests = { ...resources.limits, ...resources.requests };
}

/** Defaults Pod-level requests to the limits, for huge pages and for resources that no container requests. */
function defaultPodResources(spec: Json): void {
  const limits: Record<string, Json> = spec.resources?.limits ?? {};
  const requested = new Set(
    [...(spec.containers ?? []), ...(spec.initContainers ?? []).filter(isSidecar)].flatMap((container: Json) =>
      Object.keys(container.resources?.requests ?? {}),
    ),
  );
  for (const name in limits) {
    if (spec.resources.requests?.[name] !== undefined) continue;
    if (isHugePages(name) || !requested.has(name))
      spec.resources.requests = { ...spec.resources.requests, [name]: limits[name] };
  }
}

function fillHostPorts(containers: Json[] | undefined): void {
  for (const container of containers ?? [])
    for (const port of container.ports ?? []) port.hostPort ||= port.containerPort;
}

/** Applies all Pod defaults, including those that do not apply to templates. */
export function applyPodDefaults(pod: Json): void {
  pod.spec ??= {};
  const { spec } = pod;
  applyPodSpecDefaults(spec);
  for (const container of [...(spec.containers ?? []), ...(spec.initContainers ?? [])])
    defaultRequestsToLimits(container.resources);
  if (spec.resources) defaultPodResources(spec);
  setDefaults(spec, { enableServiceLinks: true });
  if (!spec.hostNetwork) return;

  fillHostPorts(spec.containers);
  fillHostPorts(spec.initContainers);
}
