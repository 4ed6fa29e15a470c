// The description of an editing session, stored next to its mirror so that other processes can find and sync it.

import { lstatSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { ignoreErrors } from '#lib/errors.ts';
import type { LockOwner } from '../store/lockOwner.ts';
import { type FileMirror, mirrorPrefix } from './mirror.ts';

export interface EditingSession {
  /** The absolute path of the lab home. */
  lab: string;
  /** The cluster whose files are mirrored. They must never be synced to another one. */
  clusterId: string;
  host: string;
  user: string;
  env: Readonly<Record<string, string>>;
  /** The process that runs the editor. Absent once the editor has exited. */
  owner?: LockOwner | undefined;
}

const sessionFile = (directory: string): string => join(directory, 'session.json');

export function writeSession(directory: string, session: EditingSession): void {
  const draft = `${sessionFile(directory)}.draft`;
  writeFileSync(draft, JSON.stringify(session));
  renameSync(draft, sessionFile(directory));
}

export const readSession = (directory: string): EditingSession =>
  JSON.parse(readFileSync(sessionFile(directory), 'utf8'));

/** The current user's sessions for a lab home, by the directory of their mirror. */
export function findSessions(lab: string): Map<string, EditingSession> {
  const sessions = new Map<string, EditingSession>();
  const names = ignoreErrors(() => readdirSync(tmpdir())) ?? [];
  for (const directory of names.filter((name) => name.startsWith(mirrorPrefix)).map((name) => join(tmpdir(), name))) {
    const isOwn = !process.getuid || ignoreErrors(() => lstatSync(directory).uid) === process.getuid();
    const session = isOwn ? ignoreErrors(() => readSession(directory)) : undefined;
    if (session?.lab === resolve(lab)) sessions.set(directory, session);
  }
  return sessions;
}

/** In a vim swap file, this byte is `U` while the buffer has unwritten changes. */
const modifiedFlagOffset = 1007;

/** The swap files that contain changes that were never written with `:w`. */
export const findModifiedSwapFiles = ({ directory }: FileMirror): string[] =>
  readdirSync(directory).filter(
    (name) => /\.sw[a-p]$/.test(name) && readFileSync(join(directory, name))[modifiedFlagOffset] === 0x55,
  );

/**
 * Keeps a mirror for the user to recover by hand, under a name that is never synced or removed. Returns where each file
 * is.
 */
export function preserveUnsavedFiles(mirror: FileMirror): string[] {
  const kept = join(dirname(mirror.directory), basename(mirror.directory).replace(mirrorPrefix, 'cka-lab-unsaved-'));
  const messages = [
    ...mirror
      .unsyncedFiles()
      .map(
        (path) =>
          `Your copy of ${path} is in ${kept}${mirror.path(path).slice(mirror.directory.length)} on your computer.`,
      ),
    ...findModifiedSwapFiles(mirror).map(
      (name) =>
        `Vim had unsaved changes. To recover them, run this on your computer and save with :w FILE: vim -r '${join(kept, name)}'`,
    ),
  ];
  if (messages.length > 0) renameSync(mirror.directory, kept);
  else mirror.remove();
  return messages;
}
