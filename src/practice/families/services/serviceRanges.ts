// The specification of the goal `service-cidr`, and its subtasks that create and delete a ServiceCIDR.
import { expectValue } from '../checks.ts';
import { kubernetesDocs } from '../docs.ts';
import type { Manifest } from '../manifests.ts';
import { applyCommand, script, stepComment, taskScript } from '../scripts.ts';
import type { Subtask } from '../subtasks.ts';
import { code } from '../text.ts';
import type { Server } from './server.ts';

export interface ServiceCidrSpec extends Server {
  range: string;
  /** The first three octets of the new range. */
  network: string;
  length: number;
  /** The task gives a number of Services instead of the prefix length. */
  capacity?: number;
  /** `fixed` and `any` create a Service. `move` and `retire` recreate one, and `retire` also deletes its old range. */
  use: 'fixed' | 'any' | 'move' | 'retire';
  port: number;
  lastOctet: number;
  /** The ServiceCIDR that `retire` deletes. */
  oldRange: string;
  setsFlags: boolean;
}

export const resource = 'servicecidrs.networking.k8s.io';

export const cidrOf = ({ network, length }: ServiceCidrSpec): string => `${network}.0/${length}`;

export const rangeManifest = (name: string, cidr: string): Manifest => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'ServiceCIDR',
  metadata: { name },
  spec: { cidrs: [cidr] },
});

export const extendDocs = (section: string) =>
  kubernetesDocs(
    'Extend Service IP Ranges',
    'tasks/network/extend-service-ip-ranges',
    'extend service ip ranges',
    section,
  );

export function createRange(spec: ServiceCidrSpec): Subtask {
  const { range, network, length, capacity } = spec;
  const cidr = cidrOf(spec);
  const extent =
    capacity === undefined
      ? `the range ${code(cidr)}`
      : `the smallest range that starts at ${code(`${network}.0`)} and has addresses for ${capacity} Services`;
  return {
    id: 'range',
    steps: [`Create a ServiceCIDR named ${code(range)} for ${extent}.`],
    passage: 'services#add-a-range-of-cluster-ips',
    checks: [
      {
        id: 'range',
        kind: 'converge',
        title: `The ServiceCIDR ${range} has the required range`,
        why: 'The API server allocates cluster IPs only from ServiceCIDRs, and their ranges cannot be changed later.',
        weight: 30,
        resource,
        name: range,
        within: spec.setsFlags ? 90 : 5,
        hold: 0,
        conditions: [
          expectValue(
            'object.spec.cidrs',
            [cidr],
            capacity ? `the smallest range for ${capacity} Services` : `the range ${cidr}`,
          ),
          {
            that: '!has(object.metadata.deletionTimestamp)',
            expect: 'a ServiceCIDR that is not being deleted',
            found: '"it is terminating"',
            why: 'A deleted ServiceCIDR remains while its addresses are in use, but provides no new ones.',
          },
        ],
      },
    ],
    run: script(
      stepComment(
        'Write the ServiceCIDR',
        capacity !== undefined &&
          `A /${length + 1} has ${2 ** (31 - length) - 2} usable addresses, which is too few for ${capacity} Services. A /${length} has ${2 ** (32 - length) - 2}.`,
        extendDocs('Adding a new ServiceCIDR'),
      ),
      applyCommand(rangeManifest(range, cidr)),
    ),
    verify: 'kubectl get servicecidrs',
    wrong: [
      taskScript(
        'size',
        'You chose a range that is half the required size.',
        applyCommand(rangeManifest(range, `${network}.0/${length + 1}`)),
      ),
    ],
    hint: `A ServiceCIDR (\`networking.k8s.io/v1\`) has only the field \`spec.cidrs\`.${capacity ? ' A /24 has 254 usable addresses, and each shorter prefix doubles the range.' : ''}`,
    explanation:
      'A ServiceCIDR adds addresses without a restart of the API server. The first and the last address of a range are not used.',
  };
}

export const retireRange = ({ oldRange }: ServiceCidrSpec): Subtask => ({
  id: 'retire',
  steps: [`Delete the ServiceCIDR ${code(oldRange)}.`],
  passage: 'services#add-a-range-of-cluster-ips',
  checks: [
    {
      id: 'retired',
      needs: ['address'],
      kind: 'converge',
      title: `The ServiceCIDR ${oldRange} is deleted`,
      why: 'A ServiceCIDR provides addresses until it is deleted, and remains until none of them is in use.',
      weight: 20,
      resource,
      within: 90,
      hold: 0,
      conditions: [
        {
          that: `!objects.exists(o, o.metadata.name == "${oldRange}")`,
          expect: `no ServiceCIDR ${oldRange}`,
          found: `objects.filter(o, o.metadata.name == "${oldRange}").map(o, "${oldRange} " + (has(o.metadata.deletionTimestamp) ? "is terminating" : "still exists"))`,
        },
      ],
    },
  ],
  run: script(
    stepComment('Delete the old ServiceCIDR', 'A finalizer keeps it until none of its addresses is in use.'),
    `kubectl delete servicecidr ${oldRange}`,
  ),
  wrong: [
    taskScript(
      'kept',
      'You left the old ServiceCIDR, so new Services can still get addresses from it.',
      'kubectl get servicecidrs',
    ),
  ],
  hint: 'If `kubectl delete` does not return, a Service still has an address from that range.',
  explanation: [],
});
