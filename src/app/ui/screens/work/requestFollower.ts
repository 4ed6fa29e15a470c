// Tracks whether the user's latest command has sent a network request, so that Live can show its connection.
import type { RequestTrace } from '#practice/live/trace/index.ts';
import type { AppDeps } from '../../appDeps.ts';

export class RequestFollower {
  /** Undefined once another command has ended without a request. */
  latest: RequestTrace | undefined;
  /** The serial number of the last request before the running command. */
  private serial: number | undefined;

  constructor(private readonly deps: Pick<AppDeps, 'readLastRequest'>) {
    this.serial = deps.readLastRequest()?.serial;
  }

  /** Finds a request of a command that is still running, such as a shell in a Pod. Returns whether it is new. */
  poll(): boolean {
    const request = this.deps.readLastRequest();
    const isNew = request !== undefined && request.serial !== (this.latest?.serial ?? this.serial);
    if (isNew) this.latest = request;
    return isNew;
  }

  commandEnded(): void {
    const request = this.deps.readLastRequest();
    this.latest = request?.serial === this.serial ? undefined : request;
    this.serial = request?.serial;
  }
}
