// The cka-lab subcommands, in the order shown by --help.
import { app } from './app.ts';
import { background } from './background.ts';
import { check } from './check.ts';
import { helm, kubectl } from './clients.ts';
import { clock } from './clock.ts';
import { cluster } from './cluster.ts';
import { completion } from './completion.ts';
import { demo } from './demo.ts';
import { dispute } from './dispute.ts';
import { docs } from './docs.ts';
import { drill, drills } from './drill.ts';
import { exam, report } from './exam.ts';
import { help, helpSection, version } from './help.ts';
import { hint } from './hint.ts';
import { incident } from './incident.ts';
import { inside } from './inside.ts';
import { lab } from './lab.ts';
import { labs } from './labs.ts';
import { live } from './live.ts';
import { next } from './next.ts';
import { open, sandbox } from './open.ts';
import { plan } from './plan.ts';
import { play } from './play.ts';
import { progress } from './progress.ts';
import { readiness } from './readiness.ts';
import { relay } from './relay.ts';
import { reset } from './reset.ts';
import { review } from './review.ts';
import { scp } from './scp.ts';
import { serve } from './serve.ts';
import { shell } from './shell.ts';
import { skip } from './skip.ts';
import { solution } from './solution.ts';
import { ssh } from './ssh.ts';
import { start } from './start.ts';
import { status } from './status.ts';
import { stop } from './stop.ts';
import { task } from './task.ts';
import { submit, test } from './test.ts';
import { tutorial } from './tutorial.ts';
import type { AddCommand } from './types.ts';
import { why } from './why.ts';

export const commands: readonly AddCommand[] = [
  helpSection('Labs'),
  labs,
  next,
  start,
  incident,
  play,
  task,
  check,
  skip,
  why,
  hint,
  solution,
  review,
  reset,
  stop,
  helpSection('Tests, drills, and exams'),
  test,
  submit,
  dispute,
  drills,
  drill,
  exam,
  report,
  helpSection('Progress and learning'),
  status,
  progress,
  readiness,
  plan,
  docs,
  demo,
  helpSection('Open the app'),
  open,
  sandbox,
  tutorial,
  live,
  helpSection('Work with the cluster'),
  shell,
  kubectl,
  helm,
  ssh,
  scp,
  serve,
  clock,
  cluster,
  helpSection('Other commands'),
  lab,
  completion,
  version,
  help,
  inside,
  relay,
  background,
  // Must be last: it allows excess arguments, and commands added after it would inherit that setting.
  app,
];
