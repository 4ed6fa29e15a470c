// Tests `cka-lab review` with the built programs, as separate processes in the user's own shell.
// @module-tag nightly

import { expect, it, onTestFinished } from 'vitest';
import { isReadOnly } from '#practice/walkthrough/readOnly.ts';
import { getLab } from '../../practice/labs/labText.ts';
import { ShippedUser } from '../../shipped/user.ts';

it('reviews, retries, lists and deletes an attempt', () => {
  const user = new ShippedUser(Date.now());
  onTestFinished(() => user.leave());
  const run = (line: string): string => {
    const { stdout, stderr } = user.type(line);
    return (stdout + stderr).replace(/`[^`]*cka-lab\S* /g, '`cka-lab ');
  };
  const lab = getLab('ts-service-selector');
  const { id, namespace } = lab;
  const lines = lab.solution.split('\n').filter((line) => /^kubectl (?!exec)/.test(line));
  // The commands up to the repair.
  const solution = lines.slice(0, lines.findIndex((line) => !isReadOnly(line)) + 1).join('\n');
  expect(run('cka-lab review')).toBe(
    'cka-lab: No attempts have been recorded yet. Run `cka-lab start` to start a lab.\n',
  );
  run(`cka-lab start ${id}; kubectl __complete get ''; helm list -n ${namespace}; cka-lab ssh node01 false`);
  run(solution);
  const { commands } = JSON.parse(run('cka-lab review --json'));
  expect(commands).toMatchObject([
    { line: `helm list -n ${namespace}`, status: 0, points: 0 },
    { line: 'ssh node01 false', status: 1, points: 0 },
    ...solution
      .trim()
      .split('\n')
      .map((line, i, all) => ({ line, status: 0, points: i === all.length - 1 ? 100 : 0 })),
  ]);

  // The shell stays in the working directory, which the retry rewrites.
  const retry = `cd "$CKA_LAB_HOME/work/${id}"; cka-lab review ${id} --retry 4 | tail -1; cka-lab check --json | grep -m1 points`;
  expect(run(retry)).toBe(
    'Restored attempt 1 to the state before command 4. This practice does not count toward your progress.\n  "points": 0,\n',
  );
  expect(run('cka-lab review list').replace(/\d{4}-\d\d-\d\d \d\d:\d\d/g, 'YYYY-MM-DD hh:mm')).toBe(
    `ATTEMPT STARTED          LAB                 NOTE
1       YYYY-MM-DD hh:mm ${id}
2       YYYY-MM-DD hh:mm ${id} retry of attempt 1
`,
  );
  expect(run('cka-lab review delete')).toBe('cka-lab: Specify either an attempt or --all.\n');
  expect(run('cka-lab review delete 1; cka-lab review 1')).toBe(
    'Deleted the record of attempt 1.\ncka-lab: Attempt "1" not found. Run `cka-lab review list` to list the recorded attempts.\n',
  );
  expect(run('cka-lab review delete --all; cka-lab review list --json')).toBe('Deleted 1 record.\n[]\n');
});

it('counts a repair that a review has printed as help for the next attempt', () => {
  const user = new ShippedUser(Date.now());
  onTestFinished(() => user.leave());
  const start = 'cka-lab start gen-rbac-1-1; kubectl delete clusterrolebinding alder';
  const bind = 'kubectl create rolebinding alder --clusterrole=alder --group=finance';

  expect(user.type(`${start}; ${bind}; cka-lab stop --yes; cka-lab review`).stdout).toContain('\nRepair');
  user.type(`${start}; ${bind} -n lagoon; cka-lab check`);
  expect(user.type('cka-lab progress').stdout).toMatch(/^ {2}Roles and bindings +□ learned/m);
});
