// Creates Argo CD's initial admin password, and marks every Application as not simulated.
import { type RequeueAt, seededBytes } from '#lib/sim/index.ts';
import type { ComponentContext, ComponentInstance } from '../../../client/index.ts';
import { argoCdLimit } from '../../argoCd.ts';
import type { InformerCache } from '../addonController.ts';
import { reportLimits } from '../limitEvents.ts';

/** `argocd-secret` marks that the password has been set, so the user can delete the initial Secret. */
function createInitialPassword({ client, pod }: ComponentInstance, seed: string): void {
  const { namespace } = pod.metadata;
  if (client.find('secrets', 'argocd-secret', namespace)) return;
  const password = Buffer.from(seededBytes(12, seed, 'argocd', namespace ?? '')).toString('base64url');
  for (const [name, stringData] of Object.entries({ 'argocd-initial-admin-secret': { password }, 'argocd-secret': {} }))
    if (!client.find('secrets', name, namespace))
      client.create('secrets', { apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace }, stringData });
}

export function sync(instance: ComponentInstance, cache: InformerCache, context: ComponentContext): RequeueAt {
  createInitialPassword(instance, context.seed);
  const applications = cache('applications.argoproj.io');
  const status = {
    conditions: [{ type: 'ComparisonError', message: argoCdLimit.trimEnd() }],
    health: { status: 'Unknown' },
    sync: { status: 'Unknown' },
  };
  for (const application of applications)
    instance.client.updateStatus('applications.argoproj.io', application, (draft) => Object.assign(draft, { status }));

  const limits = [...applications, ...cache('applicationsets.argoproj.io')].map((involvedObject) => ({
    involvedObject,
    notice: argoCdLimit,
  }));
  const reported = instance.memory as string[] | undefined;
  instance.memory = reportLimits(instance, context, 'argocd-application-controller', limits, reported);
  return undefined;
}
