// The hook through which a work screen reads the session.
import { useState } from 'react';
import type { Session } from '#practice/session/index.ts';
import { useApp } from '../../frame/hooks.ts';

/**
 * Returns what `read` finds in the session, and when it was read. It is read again after each action and command, and
 * after `maxAge` milliseconds, but not for a keystroke. If another window has closed the work, `read` returns undefined
 * and the last value stays.
 */
export function useSession<View>(
  initial: View,
  read: (session: Session) => View | undefined,
  maxAge = Number.POSITIVE_INFINITY,
): [view: View, readAt: number] {
  const { session, revision, deps } = useApp();
  const now = deps.now();
  const [last, setLast] = useState({ view: initial, revision: -1, readAt: now });
  if (last.revision === revision && now - last.readAt < maxAge) return [last.view, last.readAt];
  const view = read(session) ?? last.view;
  setLast({ view, revision, readAt: now });
  return [view, now];
}
