// Tracks the fields that the API accepts and stores but no component acts on. The list may only shrink.
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import schema from '#kubernetes/apis/facts/schema.json' with { type: 'json' };
import type { Json } from '#lib/json.ts';

/** Types whose fields are not read outside the API server, grouped by reason. */
const typesByReason: Readonly<Record<string, RegExp>> = {
  'the API server itself: admission, and the schemas of custom kinds':
    /^(JSONSchemaProps|ValidationRule|CustomResource\w*|SelectableField|WebhookConversion|WebhookClientConfig|(Mutating|Validating)\w*|MatchResources|ParamRef|Mutation|AuditAnnotation|Validation)$/,
  'devices to be claimed: no machine here has any':
    /^(Device\w*|ExactDeviceRequest|Resource(Claim|Slice|Pool|Health)\w*|Allocat\w+|NodeAllocatable\w+|NetworkDeviceData|CapacityRequestPolicy|Pod(Extended)?ResourceClaim\w*|ContainerExtendedResourceRequest)$/,
  'storage that needs a driver: no machine here has any':
    /^(\w+(Volume|Disk)\w*Source|CSI\w+|VolumeAttachment\w*|VolumeError|VolumeAttributesClass|ModifyVolumeStatus)$/,
  'priority and fairness: nobody here asks more than a server can answer':
    /^(\w*PriorityLevel\w+|FlowSchemaSpec|QueuingConfiguration|LimitResponse|ResourcePolicyRule)$/,
  'no machine here runs Windows': /^Windows\w+$/,
  'feature gates that are off':
    /^(PodCertificateProjection|PodSchedulingGroup|NodeConfigStatus|ConfigMapNodeConfigSource)$/,
};

/** Individual unused fields of types that are otherwise used, grouped by reason. */
const fieldsByReason: Readonly<Record<string, string>> = {
  'the API server itself': `manualSelector maxLimitRequestRatio podFixed rawSelector scopeName scopeSelector
    allowVolumeExpansion lastPhaseTransitionTime shardInfo`,
  'acted on by functions of apis, or by a name that is put together': 'exitCodes restartPolicyRules',
  'volumes that need a driver':
    'dataSource dataSourceRef volumesAttached volumesInUse currentVolumeAttributesClassName modifyVolumeStatus allocatedResourceStatuses',
  'devices to be claimed':
    'allocatedResourcesStatus extendedResourceClaimStatus nodeAllocatableResourceClaimStatuses resourceClaimStatuses',
  'feature gates that are off': 'preferredHolder schedulingGroup volumeStatus',
  'what older versions wrote':
    'currentCPUUtilizationPercentage deprecatedCount deprecatedFirstTimestamp deprecatedLastTimestamp deprecatedSource deprecatedTopology externalID',
  'there is no cloud provider': 'providerID',
  'a cloud’s load balancers, of which there are none': 'loadBalancerSourceRanges',
  'no machine here has SELinux, or runs Windows': 'seLinuxChangePolicy seLinuxOptions windowsOptions',
  'of how large volumes are mounted, which nobody waits for here': 'fsGroupChangePolicy',
  'nothing is mounted by hand, on machines or in containers': 'mountPropagation',
  'needs user namespaces, which the runtime of the machines does not have': 'procMount',
};

const root = resolve(import.meta.dirname, '../../../src');
const isOutside = (path: string): boolean =>
  /\.tsx?$/.test(path) && !/^kubernetes[\\/](apis|apiserver[\\/]admission)[\\/]/.test(path);

test('every API field is either used or listed with a reason', () => {
  const outside = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(isOutside);
  const wordsIn = (paths: string[]): Set<string> =>
    new Set(paths.flatMap((path) => readFileSync(join(root, path), 'utf8').match(/[\w$-]+/g) ?? []));
  const words = wordsIn(outside);
  const isExcused = (type: string): boolean =>
    Object.values(typesByReason).some((types) => types.test(type.slice(type.lastIndexOf('.') + 1)));
  const excused = new Set(Object.values(fieldsByReason).flatMap((names) => names.split(/\s+/)));
  const idle = Object.entries(schema as Record<string, Json>).flatMap(([type, { properties = {} }]) =>
    Object.keys(properties)
      .filter((field) => !words.has(field) && !excused.has(field) && !isExcused(type))
      .map((field) => `${type}.${field}`),
  );
  expect(idle).toEqual([]);
  // A field must be removed from the list once it is implemented. An example, a check or a notice does not implement it.
  const isMention = (path: string) => /addons[\\/]examples|fieldNotices|^(practice|app[\\/]proofs)[\\/]/.test(path);
  const implemented = wordsIn(outside.filter((path) => !isMention(path)));
  expect([...excused].filter((field) => implemented.has(field))).toEqual([]);
});
