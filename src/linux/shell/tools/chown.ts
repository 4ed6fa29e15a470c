// The `chown` and `chgrp` commands: change the owner and group of files.
import { accountExists, accountNameOf } from '../accounts.ts';
import { printToolError } from './options.ts';
import { walkPaths } from './pathHelpers.ts';
import { defineSyncTool, reportMissingOperand, tryFileOperation } from './tool.ts';

export const chown = defineSyncTool(['R|recursive', 'v|verbose', 'f|silent', 'h|no-dereference'], (call, options) => {
  const [ownerSpec, ...words] = options.words;
  if (ownerSpec === undefined) return reportMissingOperand(call);
  if (words.length === 0) return reportMissingOperand(call, ownerSpec);

  const group = call.name === 'chgrp';
  const { files } = call.shell.machine;

  // Resolves a numeric ID to a user or group name if one exists.
  const named = (path: '/etc/passwd' | '/etc/group', word = ''): string | undefined =>
    (/^\d+$/.test(word) && accountNameOf(files, path, Number(word))) || word || undefined;
  const [user, groupName] = group ? [undefined, ownerSpec] : ownerSpec.split(/[:.]/);
  if (user && !accountExists(files, '/etc/passwd', user)) return printToolError(call, `invalid user: ‘${ownerSpec}’`);
  if (groupName && !accountExists(files, '/etc/group', groupName))
    return printToolError(call, `invalid group: ‘${ownerSpec}’`);

  const owner = named('/etc/passwd', user);
  const ownGroup = named('/etc/group', groupName);
  let status = 0;
  for (const word of words) {
    const path = call.shell.resolve(word);
    if (!files.stat(path)) status = printToolError(call, `cannot access '${word}': No such file or directory`);
    else
      for (const one of walkPaths(call, path, options.has('R')))
        if (
          !tryFileOperation(
            call,
            () => files.chown(one, owner, ownGroup),
            (reason) => `changing ownership of '${word}': ${reason}`,
          )
        )
          status = 1;
  }

  return status;
});
