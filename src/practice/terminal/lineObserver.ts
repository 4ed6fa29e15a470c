// Attributes what happens on the hosts of a terminal to the command line that is running in it.
import type { Transport } from '#kubernetes/client/index.ts';
import type { EffectLog } from '#lib/effects.ts';
import { CallbackSink, type DriverProgram } from '#linux/shell/index.ts';
import { logRequest } from './requestEffects.ts';

/** Live shows one line of the command that sent a request. */
const maxCaptionLength = 160;

/** Returns the standard error of a line, which also goes to its log. */
export const createErrorSink = (
  write: (text: string) => void,
  getLog: () => EffectLog | undefined,
  isTerminal = false,
): CallbackSink =>
  new CallbackSink((text) => {
    getLog()?.errorOutput.add(text);
    write(text);
  }, isTerminal);

export class LineObserver {
  /** Set only while the line computes, so that an editor or a completion during one of its waits does not count. */
  effects: EffectLog | undefined;
  private caption: string | undefined;

  /** Runs a program of the terminal, and reports what it does to `effects`. */
  *log<Result>(effects: EffectLog, program: DriverProgram<Result>): DriverProgram<Result> {
    let resume = (): ReturnType<typeof program.next> => program.next();
    try {
      for (;;) {
        this.effects = effects;
        const step = resume();
        this.effects = undefined;
        if (step.done) return step.value;
        try {
          const answer = yield step.value;
          resume = () => program.next(answer);
        } catch (error) {
          resume = () => program.throw(error);
        }
      }
    } finally {
      this.effects = undefined;
      program.return(undefined as Result);
    }
  }

  /** Labels the requests of the clients that connect while a typed line runs. */
  *label<Result>(line: string, program: DriverProgram<Result>): DriverProgram<Result> {
    this.caption = line.trim().split('\n', 1)[0]?.slice(0, maxCaptionLength);
    try {
      return yield* program;
    } finally {
      this.caption = undefined;
    }
  }

  /** A client keeps the line that started it, also if it continues in the background. */
  observeTransport(transport: Transport): Transport {
    const { effects, caption } = this;
    if (!effects && !caption) return transport;
    return {
      ...transport,
      request(request) {
        const response = transport.request(caption ? { ...request, commandLine: caption } : request);
        if (effects) logRequest(effects, request, response);
        return response;
      },
    };
  }
}
