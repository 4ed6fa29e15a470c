// Adds the `cka-lab:` notice to a runtime client that fails to pull a real image.

import { parseImageReference } from '#lib/formats/imageReference.ts';
import { CallbackSink, deriveCall, type ShellCommand } from '#linux/shell/index.ts';
import { findImageNotice } from '../containers/index.ts';
import { machineOf } from './commandEnvironment.ts';

export const withImageNotice = (command: ShellCommand): ShellCommand =>
  function* (call) {
    if (!call.args.some((arg) => arg === 'pull' || arg === 'run')) return yield* command(call);
    let errors = '';
    const err = new CallbackSink((text) => {
      errors += text;
      call.err.push(text);
    });
    const status = yield* command(deriveCall(call, { err }));
    if (status === 0) return status;

    // Almost any word is a valid image name, so the image is the argument whose full name is in the error.
    const { environment } = machineOf(call);
    const rules = { isSandbox: environment.isSandbox?.(), setupImages: environment.setupImages?.() };
    const isInError = (arg: string): boolean => errors.includes(parseImageReference(arg)?.name ?? arg);
    const notice = call.args.map((arg) => findImageNotice(arg, isInError(arg) ? rules : {})).find(Boolean);
    if (notice) call.err.push(notice);
    return status;
  };
