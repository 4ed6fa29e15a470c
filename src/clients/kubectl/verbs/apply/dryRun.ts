// Computes the result of applying an object, using a server-side dry run.
import type { Json } from '#lib/json.ts';
import type { KubectlCall } from '../../call.ts';
import { addSource } from '../../errors.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { createInfo, patchInfo } from '../write.ts';
import { createApplyPatch } from './patcher.ts';
import { serverSideManagerOf } from './serverSide.ts';

export function dryRunApply(call: KubectlCall, info: ResourceInfo, current: Json | undefined): Json {
  const query = { dryRun: 'All', fieldManager: call.flags.string('field-manager') };
  if (call.flags.bool('server-side'))
    return patchInfo(call, info, 'apply', info.object, {
      query: { ...query, fieldManager: serverSideManagerOf(call), force: String(call.flags.bool('force-conflicts')) },
    });
  if (current === undefined) return createInfo(call, info, info.object, query);
  try {
    // Always include annotations, even if empty, as the last applied configuration does. Otherwise they would appear to
    // have been removed.
    const { metadata } = info.object;
    const patch = createApplyPatch(call, info, current, {
      ...info.object,
      metadata: { ...metadata, annotations: metadata?.annotations ?? {} },
    });
    if (Object.keys(patch.body).length === 0) return current;
    // Compare against the live version, regardless of the resourceVersion in the file.
    const body = {
      ...patch.body,
      metadata: { ...patch.body.metadata, resourceVersion: current.metadata.resourceVersion },
    };
    return patchInfo(call, info, patch.type, body, { query });
  } catch (error) {
    throw addSource('patching', info.source, error);
  }
}
