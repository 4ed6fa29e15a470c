// Runs the admission chain, which can mutate or reject a request that is otherwise valid and authorized.

import type { Json } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { formatGroupResource } from '../../apis/resources.ts';
import type { ResourceContext } from '../context.ts';
import { orderedAdmissionPlugins } from './plugins.ts';
import type { AdmissionOperation, AdmissionPlugin, AdmissionRequest } from './types.ts';

export function createAdmissionRequest(
  context: ResourceContext,
  operation: AdmissionOperation,
  object: Json,
  old: KubeObject | undefined,
): AdmissionRequest {
  const { resource, info } = context;
  const name = object?.metadata.name || old?.metadata.name || object?.metadata.generateName || info.name || '';
  return {
    operation,
    resource,
    resourceText: formatGroupResource(resource),
    subresource: info.subresource,
    namespace: info.namespace,
    name,
    object,
    old,
    context,
  };
}

const pluginsByFlags = new WeakMap<object, readonly AdmissionPlugin[]>();

function enabledPlugins(request: AdmissionRequest): readonly AdmissionPlugin[] {
  const { admission } = request.context.server.options.flags();
  let plugins = pluginsByFlags.get(admission);
  if (!plugins) {
    const { enabled, disabled } = admission;
    plugins = orderedAdmissionPlugins.filter(
      ({ name, offByDefault }) => !disabled.includes(name) && (!offByDefault || enabled.includes(name)),
    );
    pluginsByFlags.set(admission, plugins);
  }
  return plugins;
}

export function runMutatingAdmission(request: AdmissionRequest): void {
  for (const plugin of enabledPlugins(request)) plugin.mutate?.(request);
}

export function runValidatingAdmission(request: AdmissionRequest): void {
  for (const plugin of enabledPlugins(request)) plugin.validate?.(request);
}
