// Default values for Deployments.
import type { Json } from '#lib/json.ts';
import { applyTemplateDefaults, setDefaults } from '../../core/pod/defaults.ts';

export function applyDeploymentDefaults(deployment: Json): void {
  deployment.spec ??= {};
  const { spec } = deployment;
  applyTemplateDefaults(spec.template);
  setDefaults(spec, { replicas: 1, revisionHistoryLimit: 10, progressDeadlineSeconds: 600 });
  spec.strategy ??= {};
  spec.strategy.type ||= 'RollingUpdate';
  if (spec.strategy.type !== 'RollingUpdate') return;

  spec.strategy.rollingUpdate ??= {};
  setDefaults(spec.strategy.rollingUpdate, { maxUnavailable: '25%', maxSurge: '25%' });
}
