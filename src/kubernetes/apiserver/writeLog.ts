// A log that attributes recent etcd revisions to the requests that wrote them, for observers. The written content is in
// etcd's history.
import type { ApiResponse } from '../client/index.ts';
import type { RejectedRequest, RequestContext, WriteRecord } from './context.ts';
import type { AuthenticatedUser } from './users.ts';

const maxRecords = 200;
/** An error message can quote the whole object, so it is truncated to this length. */
const maxMessageLength = 1_000;
/**
 * Events and Leases are not logged: they are written constantly and do not show which component changed the cluster.
 */
const unloggedResources = new Set(['events', 'leases']);

function add(writes: WriteRecord[], write: WriteRecord): void {
  writes.push(write);
  if (writes.length > maxRecords) writes.splice(0, writes.length - maxRecords);
}

const describeRequest = ({ info, user, now, request }: RequestContext): Omit<WriteRecord, 'revisions'> => {
  const { subresource } = info;
  return {
    at: now,
    by: user.name,
    with: request.headers?.userAgent?.split('/')[0] ?? '',
    method: request.method,
    ...(subresource ? { subresource } : {}),
    ...(request.commandLine ? { commandLine: request.commandLine } : {}),
  };
};

/**
 * `before` is the revision before the request. Revisions written by nested internal requests are attributed to those,
 * because they are recorded first.
 */
export function recordWrite(writes: WriteRecord[], before: number, context: RequestContext): void {
  if (unloggedResources.has(context.info.resource)) return;
  const revisions: WriteRecord['revisions'] = [before + 1, context.server.storage.etcd.revision];
  add(writes, { ...describeRequest(context), revisions });
}

/**
 * Logs a rejected request, except from system components, which routinely retry after write conflicts. `realUser` is
 * the authenticated user, before impersonation.
 */
export function recordRejectedRequest(
  writes: WriteRecord[],
  realUser: AuthenticatedUser,
  isAllowed: boolean,
  context: RequestContext,
  { code, body }: ApiResponse,
): void {
  const { info, request, server } = context;
  const isRelevant = info.isResource && (!isAllowed || (request.method !== 'GET' && code !== 404));
  if (!isRelevant || realUser.name.startsWith('system:')) return;
  const { verb, group, resource, namespace, name = request.body?.metadata?.name ?? '' } = info;
  const { revision } = server.storage.etcd;
  const refused: RejectedRequest = {
    by: isAllowed ? 'admission' : 'authorization',
    message: (body?.message ?? '').slice(0, maxMessageLength),
    verb,
    resource: group ? `${resource}.${group}` : resource,
    name,
    ...(namespace ? { namespace } : {}),
  };
  add(writes, { ...describeRequest(context), revisions: [revision, revision], refused });
}

/** Indexes the successful writes by revision. The first record that covers a revision wins. */
export function writesByRevision(writes: readonly WriteRecord[]): Map<number, WriteRecord> {
  const found = new Map<number, WriteRecord>();
  for (const write of writes.filter(({ refused }) => !refused))
    for (let revision = write.revisions[0]; revision <= write.revisions[1]; revision++)
      if (!found.has(revision)) found.set(revision, write);
  return found;
}
