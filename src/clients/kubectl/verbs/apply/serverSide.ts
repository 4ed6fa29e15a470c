// Server-side apply of one object: the server merges and tracks field ownership.

import { isReason } from '#kubernetes/apimachinery/status.ts';
import { errorMessage } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import { CommandError, type KubectlCall } from '../../call.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import { patchInfo, writeQuery } from '../write.ts';
import { defaultServerSideManager, keepLastApplied, migrateManagers, type ServerSideApplier } from './migrate.ts';

const hint = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

/** Returns --field-manager if it was given, and otherwise the server-side default. */
export const serverSideManagerOf = ({ flags }: KubectlCall): string =>
  flags.changed('field-manager') ? flags.string('field-manager') : defaultServerSideManager;

/** Migration failures are only warnings, because the object has already been applied. */
const warnings = {
  keep: 'failed to migrate kubectl.kubernetes.io/last-applied-configuration for Server-Side Apply',
  migrate: 'server rejected managed fields migration to Server-Side Apply',
  reapply: 'failed to re-apply configuration after performing Server-Side Apply migration',
};

export function applyServerSide(call: KubectlCall, info: ResourceInfo): Json {
  const subresource = call.flags.has('subresource') ? call.flags.string('subresource') : '';
  const applier: ServerSideApplier = {
    manager: serverSideManagerOf(call),
    query: { ...writeQuery(call), fieldManager: serverSideManagerOf(call) },
    ...(subresource ? { subresource } : {}),
  };
  const send = (): Json =>
    patchInfo(call, info, 'apply', info.object, {
      query: { ...applier.query, force: String(call.flags.bool('force-conflicts')) },
      ...(subresource ? { subresource } : {}),
    });
  let object: Json;
  try {
    object = send();
  } catch (error) {
    if (isReason(error, 'Conflict')) throw new CommandError(`${errorMessage(error)}\n${hint}`);
    throw error;
  }

  let step: keyof typeof warnings = 'keep';
  try {
    object = keepLastApplied(call, info, object, applier);
    step = 'migrate';
    const migrated = migrateManagers(call, info, object, applier);
    step = 'reapply';
    // Apply again after the migration to remove fields that are no longer in the files.
    if (migrated) {
      object = migrated;
      object = send();
    }
  } catch (error) {
    call.printError(
      `Warning: ${warnings[step]}. This is non-fatal and will be retried next time you apply. Error: ${errorMessage(error)}`,
    );
  }

  if (object.metadata.deletionTimestamp)
    call.printError(`Warning: Detected changes to resource ${info.name} which is currently being deleted.`);
  return object;
}
