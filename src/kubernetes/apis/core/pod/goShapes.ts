// Formats Pod specs and templates for error messages as upstream does, with the field names and order of its internal
// Go structs.
import type { Json } from '#lib/json.ts';
import { type GoField, type GoShape, type GoStruct, sortedMap, toGoStruct } from '../../support/goStructs.ts';
import { securityContextShape } from './securityContext.ts';

/** Go field names that are not simply the capitalized JSON name. */
const goNames: Readonly<Record<string, string>> = {
  dnsPolicy: 'DNSPolicy',
  dnsConfig: 'DNSConfig',
  os: 'OS',
  tty: 'TTY',
  httpGet: 'HTTPGet',
  httpHeaders: 'HTTPHeaders',
  tcpSocket: 'TCPSocket',
  grpc: 'GRPC',
  apiVersion: 'APIVersion',
  ip: 'IP',
  nfs: 'NFS',
  iscsi: 'ISCSI',
  rbd: 'RBD',
  fc: 'FC',
  cephfs: 'CephFS',
  csi: 'CSI',
  gcePersistentDisk: 'GCEPersistentDisk',
  awsElasticBlockStore: 'AWSElasticBlockStore',
  storageos: 'StorageOS',
};

const goName = (field: string): string => goNames[field] ?? (field[0] ?? '').toUpperCase() + field.slice(1);

/** Fallback for values without a declared shape: renames their fields to Go names. Label selectors keep their keys. */
function toGoNames(value: Json): Json {
  if (Array.isArray(value)) return value.map(toGoNames);
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(
    Object.entries(value).map(([field, member]) => [
      goName(field),
      field === 'labelSelector' ? member : toGoNames(member),
    ]),
  );
}

const field = (name: string, zero: Json = null, shape?: GoShape): GoField =>
  shape ? [goName(name), name, zero, shape] : [goName(name), name, zero];
const stringFields = (...names: string[]): GoField[] => names.map((name) => field(name, ''));
const pointers = (...names: string[]): GoField[] => names.map((name) => field(name));
const flags = (...names: string[]): GoField[] => names.map((name) => field(name, false));
const numbers = (...names: string[]): GoField[] => names.map((name) => field(name, 0));
const list = (name: string, shape: GoShape): GoField => field(name, null, { items: shape });
const other = (name: string): GoField => field(name, null, toGoNames);
/** Go prints map keys in sorted order. */
const map = (name: string): GoField => field(name, null, sortedMap);

const exec = field('exec', null, pointers('command'));
const httpGet = field('httpGet', null, [
  ...stringFields('path'),
  field('port', 0),
  ...stringFields('host', 'scheme'),
  list('httpHeaders', stringFields('name', 'value')),
]);
const tcpSocket = field('tcpSocket', null, [field('port', 0), ...stringFields('host')]);

const probe: GoStruct = [
  exec,
  httpGet,
  tcpSocket,
  field('grpc', null, [field('port', 0), field('service')]),
  ...numbers('initialDelaySeconds', 'timeoutSeconds', 'periodSeconds', 'successThreshold', 'failureThreshold'),
  field('terminationGracePeriodSeconds'),
];

const hook: GoStruct = [exec, httpGet, tcpSocket, field('sleep', null, numbers('seconds'))];
const keyRef: GoStruct = [...stringFields('name', 'key'), field('optional')];
const nameRef: GoStruct = [...stringFields('name'), field('optional')];
const fieldRef = field('fieldRef', null, stringFields('apiVersion', 'fieldPath'));
const resourceFieldRef = field('resourceFieldRef', null, [
  ...stringFields('containerName', 'resource'),
  field('divisor', '0'),
]);

const variable: GoStruct = [
  ...stringFields('name', 'value'),
  field('valueFrom', null, [
    fieldRef,
    resourceFieldRef,
    field('configMapKeyRef', null, keyRef),
    field('secretKeyRef', null, keyRef),
    field('fileKeyRef', null, [...stringFields('volumeName', 'path', 'key'), field('optional')]),
  ]),
];

const resources: GoStruct = [map('limits'), map('requests'), list('claims', stringFields('name', 'request'))];

const container: GoStruct = [
  ...stringFields('name', 'image'),
  ...pointers('command', 'args'),
  ...stringFields('workingDir'),
  list('ports', [
    ...stringFields('name'),
    ...numbers('hostPort', 'containerPort'),
    ...stringFields('protocol', 'hostIP'),
  ]),
  list('envFrom', [...stringFields('prefix'), field('configMapRef', null, nameRef), field('secretRef', null, nameRef)]),
  list('env', variable),
  field('resources', toGoStruct({}, resources), resources),
  list('resizePolicy', stringFields('resourceName', 'restartPolicy')),
  field('restartPolicy'),
  list('restartPolicyRules', [
    ...stringFields('action'),
    field('exitCodes', null, [...stringFields('operator'), field('values')]),
  ]),
  list('volumeMounts', [
    ...stringFields('name'),
    ...flags('readOnly'),
    field('recursiveReadOnly'),
    ...stringFields('mountPath', 'subPath'),
    field('mountPropagation'),
    ...stringFields('subPathExpr'),
  ]),
  list('volumeDevices', stringFields('name', 'devicePath')),
  field('livenessProbe', null, probe),
  field('readinessProbe', null, probe),
  field('startupProbe', null, probe),
  field('lifecycle', null, [field('postStart', null, hook), field('preStop', null, hook), field('stopSignal')]),
  ...stringFields('terminationMessagePath', 'terminationMessagePolicy', 'imagePullPolicy'),
  field('securityContext', null, securityContextShape),
  ...flags('stdin', 'stdinOnce', 'tty'),
];

const items = list('items', [...stringFields('key', 'path'), field('mode')]);
const files = list('items', [...stringFields('path'), fieldRef, resourceFieldRef, field('mode')]);

const projection: GoStruct = [
  field('secret', null, [...stringFields('name'), items, field('optional')]),
  field('downwardAPI', null, [files]),
  field('configMap', null, [...stringFields('name'), items, field('optional')]),
  field('serviceAccountToken', null, [
    ...stringFields('audience'),
    ...numbers('expirationSeconds'),
    ...stringFields('path'),
  ]),
  other('clusterTrustBundle'),
  other('podCertificate'),
];

const volume: GoStruct = [
  ...stringFields('name'),
  field('hostPath', null, [...stringFields('path'), field('type')]),
  field('emptyDir', null, [...stringFields('medium'), field('sizeLimit')]),
  ...['gcePersistentDisk', 'awsElasticBlockStore', 'gitRepo'].map(other),
  field('secret', null, [...stringFields('secretName'), items, ...pointers('defaultMode', 'optional')]),
  field('nfs', null, [...stringFields('server', 'path'), ...flags('readOnly')]),
  ...['iscsi', 'glusterfs'].map(other),
  field('persistentVolumeClaim', null, [...stringFields('claimName'), ...flags('readOnly')]),
  ...['rbd', 'quobyte', 'flexVolume', 'cinder', 'cephfs', 'flocker'].map(other),
  field('downwardAPI', null, [files, field('defaultMode')]),
  ...['fc', 'azureFile'].map(other),
  field('configMap', null, [...stringFields('name'), items, ...pointers('defaultMode', 'optional')]),
  ...['vsphereVolume', 'azureDisk', 'photonPersistentDisk'].map(other),
  field('projected', null, [list('sources', projection), field('defaultMode')]),
  ...['portworxVolume', 'scaleIO', 'storageos', 'csi', 'ephemeral', 'image'].map(other),
];

/** core.PodSecurityContext, which also holds the host namespace settings. */
const podSecurity: GoStruct = [
  ...flags('hostNetwork', 'hostPID', 'hostIPC'),
  ...pointers('shareProcessNamespace', 'hostUsers'),
  ...securityContextShape.filter(([, name]) => name === 'seLinuxOptions' || name === 'windowsOptions'),
  ...pointers('runAsUser', 'runAsGroup', 'runAsNonRoot', 'supplementalGroups', 'supplementalGroupsPolicy'),
  ['FSGroup', 'fsGroup', null],
  ['FSGroupChangePolicy', 'fsGroupChangePolicy', null],
  list('sysctls', stringFields('name', 'value')),
  ...securityContextShape.filter(([, name]) => name === 'seccompProfile' || name === 'appArmorProfile'),
  ['SELinuxChangePolicy', 'seLinuxChangePolicy', null],
];

const requirements = (name: string): GoField => list(name, [...stringFields('key', 'operator'), field('values')]);
const nodeTerm: GoStruct = [requirements('matchExpressions'), requirements('matchFields')];
const required = 'requiredDuringSchedulingIgnoredDuringExecution';
const preferred = 'preferredDuringSchedulingIgnoredDuringExecution';

/** Selectors are metav1 types and keep their JSON field names. Their labels are sorted. */
const selector = (name: string): GoField =>
  field(name, null, (value) => ({
    ...(value.matchLabels ? { matchLabels: sortedMap(value.matchLabels) } : {}),
    ...(value.matchExpressions ? { matchExpressions: value.matchExpressions } : {}),
  }));
const podTerm: GoStruct = [
  selector('labelSelector'),
  field('namespaces'),
  ...stringFields('topologyKey'),
  selector('namespaceSelector'),
  ...pointers('matchLabelKeys', 'mismatchLabelKeys'),
];
const podAffinity: GoStruct = [
  list(required, podTerm),
  list(preferred, [...numbers('weight'), field('podAffinityTerm', toGoStruct({}, podTerm), podTerm)]),
];
const affinity: GoStruct = [
  field('nodeAffinity', null, [
    field(required, null, [list('nodeSelectorTerms', nodeTerm)]),
    list(preferred, [...numbers('weight'), field('preference', toGoStruct({}, nodeTerm), nodeTerm)]),
  ]),
  field('podAffinity', null, podAffinity),
  field('podAntiAffinity', null, podAffinity),
];
const spread: GoStruct = [
  ...numbers('maxSkew'),
  ...stringFields('topologyKey', 'whenUnsatisfiable'),
  selector('labelSelector'),
  ...pointers('minDomains', 'nodeAffinityPolicy', 'nodeTaintsPolicy', 'matchLabelKeys'),
];

const podSpec: GoStruct = [
  list('volumes', volume),
  list('initContainers', container),
  list('containers', container),
  list('ephemeralContainers', [...container, ...stringFields('targetContainerName')]),
  ...stringFields('restartPolicy'),
  ...pointers('terminationGracePeriodSeconds', 'activeDeadlineSeconds'),
  ...stringFields('dnsPolicy'),
  map('nodeSelector'),
  ...stringFields('serviceAccountName'),
  field('automountServiceAccountToken'),
  ...stringFields('nodeName'),
  field('securityContext', null, podSecurity),
  list('imagePullSecrets', stringFields('name')),
  ...stringFields('hostname', 'subdomain'),
  field('setHostnameAsFQDN'),
  field('affinity', null, affinity),
  ...stringFields('schedulerName'),
  list('tolerations', [...stringFields('key', 'operator', 'value', 'effect'), field('tolerationSeconds')]),
  list('hostAliases', [...stringFields('ip'), field('hostnames')]),
  ...stringFields('priorityClassName'),
  ...pointers('priority', 'preemptionPolicy'),
  field('dnsConfig', null, [
    ...pointers('nameservers', 'searches'),
    list('options', [...stringFields('name'), field('value')]),
  ]),
  list('readinessGates', stringFields('conditionType')),
  field('runtimeClassName'),
  map('overhead'),
  field('enableServiceLinks'),
  list('topologySpreadConstraints', spread),
  field('os', null, stringFields('name')),
  list('schedulingGates', stringFields('name')),
  list('resourceClaims', [...stringFields('name'), ...pointers('resourceClaimName', 'resourceClaimTemplateName')]),
  field('resources', null, resources),
  field('hostnameOverride'),
  other('schedulingGroup'),
];

/** Converts to the layout of core.EphemeralContainer. */
export const toGoEphemeralContainer = (value: Json): Json =>
  toGoStruct(value, [...container, ...stringFields('targetContainerName')]);

/** Converts to the layout of core.PodSpec. */
export function toGoPodSpec(spec: Json): Json {
  const { hostNetwork, hostPID, hostIPC, hostUsers, shareProcessNamespace, ...rest } = spec;
  return toGoStruct(
    {
      ...rest,
      securityContext: spec.securityContext && {
        ...spec.securityContext,
        hostNetwork,
        hostPID,
        hostIPC,
        hostUsers,
        shareProcessNamespace,
      },
    },
    podSpec,
  );
}

/** Converts to the layout of core.PodTemplateSpec, whose metadata fields are inlined next to Spec. */
export const toGoPodTemplate = (template: Json): Json => ({
  ...template.metadata,
  Spec: toGoPodSpec(template.spec ?? {}),
});
