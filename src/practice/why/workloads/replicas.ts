// Why a controller cannot create a Pod. The Pod is created again as a dry run, because an Event may be out of date.
import { controllerReference, type KubeObject } from '#kubernetes/apimachinery/object.ts';
import type { Pod } from '#kubernetes/apis/types.ts';
import { isControlledBy } from '#kubernetes/controllers/shared/owners.ts';
import { podFromTemplate } from '#kubernetes/controllers/shared/pods.ts';
import { explainRefusal } from '../admission.ts';
import { describeStep, locatePodField, nameOf, quoteMessage, withSteps } from '../objects.ts';
import { printingError, sentence } from '../steps.ts';
import type { Answer, Location, WhyContext } from '../types.ts';

export const listOwnedPods = (owner: KubeObject, { client }: WhyContext): Pod[] =>
  client.list('pods', { namespace: owner.metadata.namespace }).filter((pod) => isControlledBy(pod, owner));

/** Returns undefined if the API server would accept a new Pod of this controller. */
export function explainMissingPods(owner: KubeObject, context: WhyContext): Answer | undefined {
  const { namespace } = owner.metadata;
  const body = podFromTemplate(owner.spec.template, owner, controllerReference(owner));

  // A StatefulSet adds a volume for each of its PVC templates.
  for (const { metadata } of owner.spec.volumeClaimTemplates ?? [])
    body.spec.volumes = [
      ...(body.spec.volumes ?? []).filter(({ name }) => name !== metadata.name),
      { name: metadata.name, persistentVolumeClaim: { claimName: metadata.name } },
    ];

  const response = context.cluster.server.request({
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/pods`,
    query: { dryRun: 'All' },
    body,
    credential: { kind: 'component', user: 'kubernetes-admin', groups: ['system:masters'] },
  });
  const { code, body: status } = response;
  if (code < 400) return undefined;

  const message = quoteMessage(status.message.replace(/^\S+ ".*?" is (forbidden|invalid): /, ''));
  const locateField = (field: string): Location => locatePodField(owner, field, context);
  const invalid = status.reason === 'Invalid' ? status.details?.causes?.[0]?.field : undefined;
  const cause = invalid && {
    text: sentence('workloads.invalidPod', { message }),
    where: [locateField(invalid.replace(/^spec\./, ''))],
  };
  return withSteps(
    [
      printingError(
        describeStep(sentence('workloads.cannotCreate', { object: nameOf(owner), message }), owner, 'FailedCreate'),
      ),
    ],
    explainRefusal({ response, object: body, namespace, locateField }, context) ?? { steps: [], cause },
  );
}
