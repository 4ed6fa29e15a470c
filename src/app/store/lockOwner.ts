// Identifies the process that holds a lock and checks whether it is still alive.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { hostname, uptime } from 'node:os';
import { errorCode } from '#lib/errors.ts';
import { findOnPath } from '../system/programs.ts';

export interface LockOwner {
  /** Unique to this claim. */
  token: string;
  pid: number;
  host: string;
  /** The process start time as reported by the OS, used to detect PID reuse. */
  started: string;
  /** The wall-clock time of the claim. */
  at: number;
  /** Set if the lock file has no valid content: it is still being written, or was cut off by a power failure. */
  isTorn?: true;
}

/**
 * How long to wait, in milliseconds, for an owner that cannot be checked: one with a torn lock file, or one on another
 * host.
 */
const unverifiableOwnerTimeout = { torn: 2_000, elsewhere: 60_000 };
/** Running ps is slow, so it is done only after waiting this many milliseconds. */
const psDelay = 1_000;
/** The allowed difference, in seconds, between two measurements of the same start time. */
const startTimeTolerance = 3;

/** This process's start time in Unix seconds, computed once because the clock may be changed later. */
const ownStart = Math.round(Date.now() / 1000 - process.uptime());

/** Start of a process since boot, from field 22 of its stat (proc(5)); empty where the system has no /proc. */
function readStartTimeFromProc(pid: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19] ?? '';
  } catch {
    return '';
  }
}

/** Returns a process's start time in Unix seconds as reported by ps, or undefined if it is unavailable. */
function readStartTimeFromPs(pid: number): number | undefined {
  const ps = findOnPath('ps', process.env);
  if (ps === undefined) return undefined;

  const { stdout } = spawnSync(ps, ['-o', 'lstart=', '-p', String(pid)], {
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C', TZ: 'UTC' },
  });
  const at = Date.parse(`${stdout?.trim()} UTC`);
  return Number.isNaN(at) ? undefined : at / 1000;
}

let claims = 0;

export function currentOwner(): LockOwner {
  const at = Date.now();
  const token = `${process.pid}-${at.toString(36)}-${(claims++).toString(36)}${Math.random().toString(36).slice(2, 10)}`;
  return {
    token,
    pid: process.pid,
    host: hostname(),
    started: readStartTimeFromProc(process.pid) || `second ${ownStart}`,
    at,
  };
}

/** Whether a process with this PID exists. */
export function processExists(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM: the process exists but belongs to another user.
    return errorCode(error) === 'EPERM';
  }
}

/**
 * `waited` is how long the caller has been blocked by this owner. Timestamps are not used for this, because the clock
 * may have been changed.
 */
export function ownerIsAlive(owner: LockOwner, waited: number): boolean {
  if (owner.isTorn) return waited < unverifiableOwnerTimeout.torn;
  if (owner.host !== hostname()) return waited < unverifiableOwnerTimeout.elsewhere;
  return processExists(owner.pid) && isSameProcess(owner, waited);
}

/** Whether the PID still belongs to the same process. */
function isSameProcess({ pid, started, at }: LockOwner, waited: number): boolean {
  const now = readStartTimeFromProc(pid);
  if (now && /^\d+$/.test(started)) return now === started;
  const second = Number(/^second (\d+)$/.exec(started)?.[1] ?? at / 1000);
  if (second < Date.now() / 1000 - uptime() - 60) return false;
  if (waited < psDelay || !started) return true;
  const known = readStartTimeFromPs(pid);
  return known === undefined || Math.abs(known - second) <= startTimeTolerance;
}
