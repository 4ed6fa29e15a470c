// Waits until deleted objects are gone. An object that was recreated under the same name counts as gone.
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall, type Program } from '../../call.ts';
import { buildResourcePath } from '../../factory.ts';
import type { ResourceInfo } from '../../resources/index.ts';

/** A deleted object and its UID. */
export interface DeletedObject {
  info: Pick<ResourceInfo, 'mapping' | 'namespace' | 'name'>;
  uid: string | undefined;
}

const aWeek = 168 * 3600 * 1000;

function isGone(call: KubectlCall, { info, uid }: DeletedObject): boolean {
  const current = fetchCurrent(call, info);
  return current === undefined || (uid !== undefined && current.metadata.uid !== uid);
}

/** `timeout` is in milliseconds; 0 waits up to a week. */
export function* waitUntilGone(call: KubectlCall, deleted: readonly DeletedObject[], timeout: number): Program<void> {
  const end = call.environment.now() + (timeout === 0 ? aWeek : timeout);
  for (const each of deleted) {
    while (!isGone(call, each)) {
      if (call.environment.now() >= end)
        throw new CommandError(
          `timed out waiting for the condition on ${each.info.mapping.resource}/${each.info.name}`,
        );
      yield { for: 'change', until: end };
    }
  }
}

/** Fetches the current object, or undefined if it does not exist. */
export function fetchCurrent(call: KubectlCall, info: DeletedObject['info']): Json | undefined {
  const { code, body } = call.factory.response(
    'GET',
    buildResourcePath(info.mapping, info.namespace || undefined, info.name),
  );
  if (code === 404) return undefined;
  if (code >= 400) throw new ApiError(body);
  return body;
}
